/** The schema as text: the other direction of engine/api/schema-text.ts, whose header explains the form. */

import type { Field, FieldType, ObjectType, Schema, ServedKind } from '../../engine/api/schema.ts'
import type { GeneratedSchema, GeneratedTypes } from '../../engine/api/schema-table.ts'
import { type GroupVersionContext, SCALARS, typeFromLine } from '../../engine/api/schema-text.ts'
import { partsOf } from './names.ts'

const CODES = Object.fromEntries(Object.entries(SCALARS).map(([code, scalar]) => [scalar, code]))

const shortGo = (go: string, { version }: GroupVersionContext): string =>
  go.startsWith(`${version}.`) && !/[[{]/.test(go) ? go.slice(version.length + 1) : go

/** Types of the same table are written without group and version. */
function codeOf(type: string, { groupVersion }: GroupVersionContext): string {
  return type.startsWith(`${groupVersion}.`) ? type.slice(groupVersion.length + 1) : type
}

function typeWord(
  is: FieldType,
  home: GroupVersionContext,
  names: readonly string[] = [],
): readonly [code: string, names: readonly string[]] {
  if ('type' in is) return [codeOf(is.type, home), names]
  const named = [...names, is.go === undefined ? '' : shortGo(is.go, home)]
  if ('scalar' in is) return [CODES[is.scalar]!, named]
  const [code, inner] = typeWord('list' in is ? is.list : is.map, home, named)
  return [('list' in is ? '[' : '{') + code, inner]
}

function marksOf({ required, presence }: Field): string {
  if (presence === 'always') return required ? '!' : '+'
  if (presence === 'null') return required ? '!?' : '?'
  return (required ? '^' : '') + (presence ? '*' : '')
}

const listMark = ({ listType, listKeys }: Field): string =>
  listType === 'map' ? `@${listKeys!.join(',')}` : listType === 'set' ? '@' : ''

const patchMark = ({ patch, patchKey }: Field): string =>
  (patch?.includes('merge') ? `~${patchKey ?? ''}` : '') +
  (patch === 'replace' ? '%%' : patch?.includes('retainKeys') ? '%' : '')

function fieldWord(name: string, field: Field, before: number, home: GroupVersionContext): string {
  const [code, names] = typeWord(field.is, home)
  const go = names
    .map((word) => `=${word}`)
    .join('')
    .replace(/=+$/, '')
  const number = field.number === before + 1 ? '' : `#${field.number}`
  const value = field.default === undefined ? '' : `|${field.default}`
  return `${name}${marksOf(field)}${code === 's' ? '' : `:${code}`}${go}${listMark(field)}${patchMark(field)}${field.atomic ? '&' : ''}${number}${value}`
}

export function typeLine({ goName, atomic, fields }: ObjectType, home: GroupVersionContext): string {
  const words = [goName + (atomic ? '&' : '')]
  let before = 0
  let embedded = ''
  for (const [name, field] of Object.entries(fields)) {
    if ((field.embedded ?? '') !== embedded) words.push(`>${(embedded = field.embedded ?? '')}`)
    words.push(fieldWord(name, field, before, home))
    before = field.number
  }
  return words.join(' ')
}

function enumsIn(is: FieldType, found: Map<string, readonly string[]>): void {
  if ('list' in is) enumsIn(is.list, found)
  else if ('map' in is) enumsIn(is.map, found)
  else if ('scalar' in is && is.enum) {
    const known = found.get(is.go ?? '')
    if (!is.go || (known && known.join() !== is.enum.join())) throw new Error(`two enumerations named ${is.go}`)
    found.set(is.go, is.enum)
  }
}

function homeOf(groupVersion: string, types: readonly ObjectType[]): GroupVersionContext {
  const found = new Map<string, readonly string[]>()
  for (const { fields } of types) for (const { is } of Object.values(fields)) enumsIn(is, found)
  return { groupVersion, version: groupVersion.split('.')[1]!, enums: Object.fromEntries([...found].sort()) }
}

/** What is written must read back as the same. */
function checkedLine(type: ObjectType, home: GroupVersionContext): string {
  const line = typeLine(type, home)
  const [wanted, got] = [type, typeFromLine(line, home)].map((value) => JSON.stringify(sorted(value)))
  if (wanted !== got) throw new Error(`does not read back: ${line}\n${wanted}\n${got}`)
  return line
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return entries.map(([key, inner]) => [key, sorted(inner)])
}

const ALL_VERBS = 'create delete deletecollection get list patch update watch'
const verbsText = (verbs: readonly string[]): string => (verbs.join(' ') === ALL_VERBS ? '*' : verbs.join(' '))

/** `Pod pods pod namespaced * po all` and the subresources, one string each. */
function kindLines({
  kind,
  plural,
  singular,
  namespaced,
  type,
  verbs,
  shortNames,
  categories,
  subresources,
}: ServedKind): string[] {
  const head = [
    kind,
    plural,
    singular,
    namespaced ? 'n' : 'c',
    type,
    verbsText(verbs),
    shortNames?.join(' ') ?? '',
    categories?.join(' ') ?? '',
  ]
  const tails = (subresources ?? []).map((sub) =>
    [
      sub.name,
      sub.kind === kind && sub.group === undefined ? '' : sub.kind,
      sub.group === undefined ? '' : `${sub.group}/${sub.version}`,
      verbsText(sub.verbs),
    ].join('|'),
  )
  return [head.join('|'), ...tails]
}

function generatedTypes(types: Schema['types']): GeneratedTypes {
  const tables: Record<string, string> = {}
  const enums: Record<string, string> = {}
  for (const groupVersion of new Set(Object.keys(types).map((name) => name.slice(0, name.lastIndexOf('.'))))) {
    const members = Object.entries(types).filter(([name]) => name.startsWith(`${groupVersion}.`) && partsOf(name).name)
    const home = homeOf(
      groupVersion,
      members.map(([, type]) => type),
    )
    tables[groupVersion] = members.map(([, type]) => checkedLine(type, home)).join('\n')
    const values = Object.entries(home.enums).map(([name, list]) => [name, ...list].join('|'))
    if (values.length > 0) enums[groupVersion] = values.join('\n')
  }
  return { types: tables, enums }
}

function servedKinds(kinds: Schema['kinds']): GeneratedSchema['kinds'] {
  const served: Record<string, string[][]> = {}
  for (const kind of kinds)
    (served[kind.group ? `${kind.group}/${kind.version}` : kind.version] ??= []).push(kindLines(kind))
  return served
}

/** What every cluster has. Types that none of them leads to are read when somebody first asks for one. */
const COMMON_KINDS = `
  apps.v1.Deployment apps.v1.ReplicaSet coordination.v1.Lease core.v1.Binding core.v1.ConfigMap core.v1.Endpoints core.v1.Event
  core.v1.Namespace core.v1.Node core.v1.Pod core.v1.Secret core.v1.Service core.v1.ServiceAccount discovery.v1.EndpointSlice
  meta.v1.DeleteOptions meta.v1.Status rbac.v1.ClusterRole rbac.v1.ClusterRoleBinding scheduling.v1.PriorityClass
`

const typeIn = (is: FieldType): string | undefined =>
  'type' in is ? is.type : 'list' in is ? typeIn(is.list) : 'map' in is ? typeIn(is.map) : undefined

/** The types of these names and all that their fields are made of. */
function reachable(types: Schema['types'], names: readonly string[]): ReadonlySet<string> {
  const found = new Set(names)
  for (const name of found)
    for (const { is } of Object.values(types[name]!.fields)) {
      const type = typeIn(is)
      if (type) found.add(type)
    }
  return found
}

const some = (types: Schema['types'], isMeant: (name: string) => boolean): Schema['types'] =>
  Object.fromEntries(Object.entries(types).filter(([name]) => isMeant(name)))

const METADATA_ONLY = 'meta.v1.PartialObjectMetadata'

/** What all kinds have in common, which no path of the API names: custom resources begin with it. */
function withMetadataOnly(types: Schema['types']): Schema['types'] {
  const { apiVersion, kind, metadata } = types['core.v1.ConfigMap']!.fields
  const type = {
    goName: 'PartialObjectMetadata',
    fields: { kind: kind!, apiVersion: apiVersion!, metadata: metadata! },
  }
  return { ...types, [METADATA_ONLY]: type }
}

/** The schema in two: what is there from the start, and the types that come when they are needed. */
export function splitSchema(schema: Schema): readonly [GeneratedSchema, GeneratedTypes] {
  const types = withMetadataOnly(schema.types)
  const { kinds } = schema
  const common = reachable(types, [METADATA_ONLY, ...COMMON_KINDS.trim().split(/\s+/)])
  const isCommon = (name: string) => common.has(name)
  return [
    { ...generatedTypes(some(types, isCommon)), kinds: servedKinds(kinds) },
    generatedTypes(some(types, (name) => !isCommon(name))),
  ]
}
