/** Every field of a Pod, a Service and a volume either takes effect or produces a warning. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { FieldType } from '../../engine/api/schema.ts'
import { typeOf } from '../../engine/api/schema-table.ts'
import { cluster } from '../../engine/index.ts'
import { EFFECTIVE_FIELDS } from './effective-fields.ts'
import { WARNED_FIELDS } from './warned-fields.ts'

const ROOTS = [
  'core.v1.PodSpec',
  'core.v1.ServiceSpec',
  'core.v1.PersistentVolumeSpec',
  'core.v1.PersistentVolumeClaimSpec',
  'storage.v1.StorageClass',
]

/** Metadata, label selectors and object references, which are the same for every kind. */
const GENERIC_TYPE = /^meta\.|\.(?:Local)?ObjectReference$/
const TYPE_META = /^StorageClass\.(?:kind|apiVersion|metadata)$/

const evidence = Object.entries(EFFECTIVE_FIELDS).flatMap(([type, files]) =>
  Object.entries(files).flatMap(([file, fields]) => fields.split(' ').map((field) => ({ type, field, file }))),
)

const readerOf = new Map(evidence.map(({ type, field, file }) => [`${type}.${field}`, file]))

const elementType = (fieldType: FieldType): string | undefined =>
  'type' in fieldType
    ? fieldType.type
    : 'list' in fieldType
      ? elementType(fieldType.list)
      : 'map' in fieldType
        ? elementType(fieldType.map)
        : undefined

/** The fields below one that is warned about or dropped are covered by it. */
function schemaFields(): readonly string[] {
  const types = new Set(ROOTS)
  const found = new Set<string>()
  for (const type of types)
    for (const [field, { fieldType }] of Object.entries(typeOf(type).fields)) {
      const isShared = type === 'core.v1.EphemeralContainer' && field in typeOf('core.v1.Container').fields
      const name = `${isShared ? 'Container' : type.split('.').at(-1)}.${field}`
      if (!TYPE_META.test(name)) found.add(name)
      const inner = elementType(fieldType)
      const isCovered = name in WARNED_FIELDS || readerOf.get(name)?.endsWith('disabled-fields')
      if (inner && !isCovered && !GENERIC_TYPE.test(inner)) types.add(inner)
    }
  return [...found]
}

test('each field of the schema is in exactly one of the two tables', () => {
  const listed = [...evidence.map(({ type, field }) => `${type}.${field}`), ...Object.keys(WARNED_FIELDS)]
  expect(listed.sort()).toEqual([...schemaFields()].sort())
})

test('the file that is named for a field reads it', () => {
  const unread = evidence.filter(({ field, file }) => {
    const code = readFileSync(new URL(`../../engine/${file}.ts`, import.meta.url), 'utf8').replace(
      /^\s*\/\*[\s\S]*?\*\/|^\s*\/\/.*|^import[^']*'.*/gm,
      '',
    )
    // A property access, a destructured property, or a key in quotes.
    return !new RegExp(`\\.${field}\\b|[{,]\\s*${field}\\s*[,}=:]|'${field}'`).test(code)
  })
  expect(unread).toEqual([])
})

const shared = cluster()

test.each(Object.entries(WARNED_FIELDS))('kubectl warns about %s', (_name, { object, path }) => {
  const { code, err } = shared.run(`echo '${JSON.stringify(object)}' | kubectl create --dry-run=server -f -`)
  expect(err).toContain(`Warning: kubefold does not model ${path}: `)
  expect(code).toBe(0)
})
