/** Generates TypeScript from the schema: one interface per type, and `Kinds`, which maps each resource to its type. */
import type { Field, FieldType, ObjectType, Schema, ServedKind, TypeName } from '../../engine/api/schema.ts'
import { capitalize } from '../../engine/std/sentences.ts'
import { parseTypeName } from './names.ts'

/** Types that engine/api/object.ts declares itself. */
const BASE = new Set(['ObjectMeta', 'OwnerReference', 'ManagedFieldsEntry'])

const SCALAR_TEXT = {
  string: 'string',
  boolean: 'boolean',
  int32: 'number',
  int64: 'number',
  double: 'number',
  bytes: 'string',
  quantity: 'string',
  time: 'string',
  microTime: 'string',
  intOrString: 'number | string',
  any: 'unknown',
} as const

/**
 * Assigns unique interface names. Kinds come first, in discovery order, then the other types of their groups. On a
 * collision, the first type keeps the unqualified name.
 */
function namesOf({ types, kinds }: Schema): ReadonlyMap<TypeName, string> {
  const groupVersions = [...new Set(kinds.map(({ type }) => type.slice(0, type.lastIndexOf('.'))))]
  const others = groupVersions.flatMap((prefix) => Object.keys(types).filter((type) => type.startsWith(`${prefix}.`)))
  const order = [...new Set([...kinds.map(({ type }) => type), ...others, ...Object.keys(types)])]
  const names = new Map<TypeName, string>()
  const taken = new Set<string>()
  for (const type of order.filter((name) => types[name])) {
    const { group, version, name } = parseTypeName(type)
    const choices = [name, capitalize(group) + capitalize(version) + name]
    const choice = choices.find((text) => !taken.has(text))!
    taken.add(choice)
    names.set(type, choice)
  }
  return names
}

interface Writer {
  readonly names: ReadonlyMap<TypeName, string>
  /** Enum alias name → union type, filled while fields are written. */
  readonly enums: Map<string, string>
}

/** `v1.RestartPolicy` → RestartPolicy, once for each set of values. */
function enumName(go: string, values: readonly string[], { names, enums }: Writer): string {
  const text = values.map((value) => `'${value}'`).join(' | ')
  const taken = new Set(names.values())
  const bare = go.slice(go.lastIndexOf('.') + 1)
  for (const choice of [bare, `${bare}Value`, `${bare}Value2`]) {
    if (taken.has(choice) || (enums.get(choice) ?? text) !== text) continue
    enums.set(choice, text)
    return choice
  }
  throw new Error(`no name left for ${go}`)
}

function typeText(fieldType: FieldType, writer: Writer): string {
  if ('list' in fieldType) return `readonly ${parenthesize(typeText(fieldType.list, writer))}[]`
  if ('map' in fieldType) return `Readonly<Record<string, ${typeText(fieldType.map, writer)}>>`
  if ('type' in fieldType)
    return fieldType.type === 'meta.v1.ObjectMeta' ? 'Partial<ObjectMeta>' : writer.names.get(fieldType.type)!
  return fieldType.enum ? enumName(fieldType.go!, fieldType.enum, writer) : SCALAR_TEXT[fieldType.scalar]
}

const parenthesize = (text: string): string => (/[ ]/.test(text) ? `(${text})` : text)

const key = (name: string): string => (/^\w+$/.test(name) ? name : `'${name}'`)

const fieldText = (name: string, field: Field, writer: Writer, forceRequired = false): string =>
  `  readonly ${key(name)}${field.required || forceRequired ? '' : '?'}: ${typeText(field.fieldType, writer)}`

/**
 * Fields that a request may omit but every stored object has, and that earlier releases of Kubernetes called required.
 * They stay required in TypeScript, so that code which reads them still compiles.
 */
const ALWAYS_STORED = [
  /^apps\.v1\.\w+Condition\.(type|status)$/,
  /^apps\.v1\.ControllerRevision\.revision$/,
  /^resource\.v1\.ResourceClaimTemplateSpec\.spec$/,
]

const isAlwaysStored = (type: TypeName, name: string): boolean =>
  ALWAYS_STORED.some((pattern) => pattern.test(`${type}.${name}`))

function interfaceText(type: TypeName, { fields }: ObjectType, writer: Writer): string {
  const lines = Object.entries(fields).map(([name, field]) =>
    fieldText(name, field, writer, isAlwaysStored(type, name)),
  )
  return `export interface ${writer.names.get(type)} {\n${lines.join('\n')}\n}`
}

/** `kind`, `apiVersion` and `metadata` come from KubeObject; `spec` is there in every stored object that has one. */
function kindText(type: TypeName, { fields }: ObjectType, apiVersion: string, writer: Writer): string {
  const lines = Object.entries(fields)
    .filter(([name]) => !['kind', 'apiVersion', 'metadata'].includes(name))
    .map(([name, field]) =>
      fieldText(name, field, writer, (name === 'spec' && field.presence === 'always') || isAlwaysStored(type, name)),
    )
  const head = [`  readonly apiVersion: '${apiVersion}'`, `  readonly kind: '${parseTypeName(type).name}'`]
  return `export interface ${writer.names.get(type)} extends KubeObject {\n${[...head, ...lines].join('\n')}\n}`
}

/** Kinds that are served, and those that only subresources serve. */
function apiVersionsOf({ kinds }: Schema): ReadonlyMap<TypeName, string> {
  const versions = new Map<TypeName, string>()
  const add = (group: string, version: string, kind: string): void =>
    void versions.set(`${group.split('.')[0] || 'core'}.${version}.${kind}`, group ? `${group}/${version}` : version)
  for (const { group, version, kind, subresources } of kinds) {
    add(group, version, kind)
    for (const sub of subresources ?? []) add(sub.group ?? group, sub.version ?? version, sub.kind)
  }
  return versions
}

function kindsText(kinds: readonly ServedKind[], writer: Writer): string {
  const lines = new Map<string, string>()
  for (const { plural, group, type } of kinds) {
    const resource = group ? `${plural}.${group}` : plural
    if (!lines.has(resource)) lines.set(resource, `  readonly ${key(resource)}: ${writer.names.get(type)}`)
  }
  return `/** What each resource holds, in its preferred version. */\nexport interface Kinds {\n${[...lines.values()].join('\n')}\n}`
}

const HEADER = `/**
 * Every type of the built-in API, as stored objects have them. Generated by \`node scripts/generate/generate.ts\`; do not edit.
 * Quantities and times are strings.
 */
import type { KubeObject, ManagedFieldsEntry, ObjectMeta, OwnerReference } from './object.ts'

export type { ManagedFieldsEntry, ObjectMeta, OwnerReference }`

export function typesText(schema: Schema): string {
  const writer: Writer = { names: namesOf(schema), enums: new Map() }
  const apiVersions = apiVersionsOf(schema)
  const interfaces = [...writer.names.keys()]
    .filter((type) => !BASE.has(parseTypeName(type).name) || !type.startsWith('meta.'))
    .map((type) => {
      const apiVersion = apiVersions.get(type)
      const object = schema.types[type]!
      return apiVersion && object.fields.metadata
        ? kindText(type, object, apiVersion, writer)
        : interfaceText(type, object, writer)
    })
  const enums = [...writer.enums].sort().map(([name, text]) => `export type ${name} = ${text}`)
  return `${[HEADER, enums.join('\n'), kindsText(schema.kinds, writer), ...interfaces].join('\n\n')}\n`
}
