/** The fields of Pods, Services and volumes in the API schema, named `Type.field`. */
import type { FieldType } from '../../engine/api/schema.ts'
import { typeOf } from '../../engine/api/schema-table.ts'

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

const elementType = (fieldType: FieldType): string | undefined =>
  'type' in fieldType
    ? fieldType.type
    : 'list' in fieldType
      ? elementType(fieldType.list)
      : 'map' in fieldType
        ? elementType(fieldType.map)
        : undefined

function fieldName(type: string, field: string): string {
  const isShared = type === 'core.v1.EphemeralContainer' && field in typeOf('core.v1.Container').fields
  return `${isShared ? 'Container' : type.split('.').at(-1)}.${field}`
}

/** Lists all fields, except those below one of `opaque`. */
export function schemaFields(opaque: readonly string[]): string[] {
  const types = new Set(ROOTS)
  const found = new Set<string>()
  for (const type of types)
    for (const [field, { fieldType }] of Object.entries(typeOf(type).fields)) {
      const name = fieldName(type, field)
      if (!TYPE_META.test(name)) found.add(name)
      const inner = elementType(fieldType)
      if (inner && !opaque.includes(name) && !GENERIC_TYPE.test(inner)) types.add(inner)
    }
  return [...found]
}

export interface Occurrence {
  readonly name: string
  /** The fields that contain this one. */
  readonly parents: readonly string[]
  readonly holder: Record<string, unknown>
  readonly key: string
}

function occurrencesIn(value: object, type: string, parents: readonly string[]): Occurrence[] {
  const holder = value as Record<string, unknown>
  return Object.entries(holder).flatMap(([key, child]) => {
    const name = fieldName(type, key)
    const inner = elementType(typeOf(type).fields[key]!.fieldType)
    const children = inner && !GENERIC_TYPE.test(inner) ? ([child].flat() as object[]) : []
    const below = children.flatMap((item) => occurrencesIn(item, inner!, [...parents, name]))
    return [{ name, parents, holder, key }, ...below]
  })
}

/** Lists the fields that an object sets, in the order of its keys. */
export function fieldsSetIn(object: { kind: string; spec?: object }): Occurrence[] {
  if (object.kind === 'StorageClass') return occurrencesIn(object, 'storage.v1.StorageClass', [])
  const type = `core.v1.${object.kind}Spec`
  return ROOTS.includes(type) ? occurrencesIn(object.spec!, type, []) : []
}
