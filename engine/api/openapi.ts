/**
 * The OpenAPI v3 document of a group version. kubectl uses it to detect server-side field validation, to find merge
 * keys and for `explain`.
 *
 * Upstream: k8s.io/kube-openapi/pkg/builder3
 * Left out: descriptions of operations and parameters; explicit `x-kubernetes-list-type: atomic`, which is the default.
 */

import { sha256 } from '../std/digests.ts'
import { KUBERNETES_SERIES } from '../std/kubernetes-version.ts'
import { descriptionOf } from './descriptions.ts'
import type { Field, FieldType, Scalar, ServedKind, TypeName } from './schema.ts'
import { allServed, joinGroupVersion, subresourceType, typeOf } from './schema-table.ts'

type Json = { readonly [name: string]: unknown }

export type OpenApiDocument = Json & { readonly paths: Json; readonly components: { readonly schemas: Json } }

const MACHINERY = 'io.k8s.apimachinery.pkg'

const PREFIXES: Readonly<Record<string, string>> = {
  meta: `${MACHINERY}.apis.`,
  apiextensions: 'io.k8s.apiextensions-apiserver.pkg.apis.',
  apiregistration: 'io.k8s.kube-aggregator.pkg.apis.',
}

/** `core.v1.Pod` → `io.k8s.api.core.v1.Pod` */
export const openapiName = (type: TypeName): string =>
  `${PREFIXES[type.slice(0, type.indexOf('.'))] ?? 'io.k8s.api.'}${type}`

const reference = (name: string): Json => ({ $ref: `#/components/schemas/${name}` })

const PLAIN_SCALARS: Readonly<Partial<Record<Scalar, Json>>> = {
  string: { type: 'string' },
  boolean: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  double: { type: 'number', format: 'double' },
  bytes: { type: 'string', format: 'byte' },
}

/** Scalars that have named schemas in the document. */
const NAMED_SCALARS: Readonly<Record<string, Json>> = {
  [`${MACHINERY}.api.resource.Quantity`]: { oneOf: [{ type: 'string' }, { type: 'number' }] },
  [`${MACHINERY}.apis.meta.v1.Time`]: { type: 'string', format: 'date-time' },
  [`${MACHINERY}.apis.meta.v1.MicroTime`]: { type: 'string', format: 'date-time' },
  [`${MACHINERY}.util.intstr.IntOrString`]: {
    format: 'int-or-string',
    oneOf: [{ type: 'integer' }, { type: 'string' }],
  },
  [`${MACHINERY}.runtime.RawExtension`]: { type: 'object' },
  [`${MACHINERY}.apis.meta.v1.FieldsV1`]: { type: 'object' },
}

export const namedScalars = (): readonly string[] => Object.keys(NAMED_SCALARS)

const SCALAR_NAMES: Readonly<Partial<Record<Scalar, string>>> = {
  quantity: `${MACHINERY}.api.resource.Quantity`,
  time: `${MACHINERY}.apis.meta.v1.Time`,
  microTime: `${MACHINERY}.apis.meta.v1.MicroTime`,
  intOrString: `${MACHINERY}.util.intstr.IntOrString`,
}

function anyName(go: string | undefined): string {
  if (go === 'runtime.RawExtension') return `${MACHINERY}.runtime.RawExtension`
  if (go === 'v1.FieldsV1') return `${MACHINERY}.apis.meta.v1.FieldsV1`
  return openapiName(`apiextensions.${go}`)
}

/** Union types, which have empty schemas. */
const isUnionType = (name: string): boolean => name.startsWith(PREFIXES.apiextensions!) && !name.endsWith('Props')

const EMPTY: Readonly<Partial<Record<Scalar, unknown>>> = { string: '', boolean: false, int32: 0, int64: 0, double: 0 }

/** List items, map values and always-present fields default to their zero value. */
function withDefault(schema: Json, fieldType: FieldType, isAlwaysPresent: boolean): Json {
  if (!isAlwaysPresent) return schema
  if ('type' in fieldType) return { ...schema, default: {} }
  return 'scalar' in fieldType && EMPTY[fieldType.scalar] !== undefined
    ? { ...schema, default: EMPTY[fieldType.scalar] }
    : schema
}

function valueSchema(fieldType: FieldType, isAlwaysPresent: boolean): Json {
  if ('list' in fieldType) return { type: 'array', items: itemSchema(fieldType.list) }
  if ('map' in fieldType) return { type: 'object', additionalProperties: itemSchema(fieldType.map) }
  if ('type' in fieldType)
    return withDefault({ allOf: [reference(openapiName(fieldType.type))] }, fieldType, isAlwaysPresent)
  const plain = PLAIN_SCALARS[fieldType.scalar]
  if (plain)
    return withDefault({ ...plain, ...(fieldType.enum && { enum: fieldType.enum }) }, fieldType, isAlwaysPresent)
  return { allOf: [reference(SCALAR_NAMES[fieldType.scalar] ?? anyName(fieldType.go))] }
}

/** Values without a default stand in lists and maps as plain references. */
function itemSchema(fieldType: FieldType): Json {
  const schema = valueSchema(fieldType, true)
  const [only] = (schema.allOf as readonly Json[] | undefined) ?? []
  return only && schema.default === undefined ? only : schema
}

const listExtensions = ({ listType, listKeys, patch, patchKey, atomic }: Field): Json => ({
  ...(listType && { 'x-kubernetes-list-type': listType }),
  ...(listKeys && { 'x-kubernetes-list-map-keys': listKeys }),
  ...(patch && { 'x-kubernetes-patch-strategy': patch }),
  ...(patchKey && { 'x-kubernetes-patch-merge-key': patchKey }),
  ...(atomic && { 'x-kubernetes-map-type': 'atomic' }),
})

/** The description is a lazy getter, because most clients never read it. */
const withDescription = (schema: Json, type: string, field?: string): Json =>
  Object.defineProperty({ ...schema }, 'description', { enumerable: true, get: () => descriptionOf(type, field) })

const fieldSchema = (field: Field): Json => ({
  ...valueSchema(field.fieldType, field.presence === 'always'),
  ...(field.default !== undefined && { default: field.default }),
  ...listExtensions(field),
})

interface GroupVersionKind extends Json {
  readonly group: string
  readonly version: string
  readonly kind: string
}

function typeSchema(name: TypeName, kind: GroupVersionKind | undefined): Json {
  const { fields, atomic } = typeOf(name)
  const required = Object.keys(fields).filter((field) => fields[field]!.required)
  const properties = Object.entries(fields).map(([field, definition]) => [
    field,
    withDescription(fieldSchema(definition), name, field),
  ])
  const schema = {
    type: 'object',
    ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
    ...(required.length > 0 && { required }),
    ...(kind && { 'x-kubernetes-group-version-kind': [kind] }),
    ...(atomic && { 'x-kubernetes-map-type': 'atomic' }),
  }
  return withDescription(schema, name)
}

function collectReferences(fieldType: FieldType, found: Set<TypeName>, scalars: Set<string>): void {
  if ('list' in fieldType) collectReferences(fieldType.list, found, scalars)
  else if ('map' in fieldType) collectReferences(fieldType.map, found, scalars)
  else if ('type' in fieldType) collectType(fieldType.type, found, scalars)
  else if (!PLAIN_SCALARS[fieldType.scalar]) scalars.add(SCALAR_NAMES[fieldType.scalar] ?? anyName(fieldType.go))
}

function collectType(type: TypeName, found: Set<TypeName>, scalars: Set<string>): void {
  if (found.has(type)) return
  found.add(type)
  for (const { fieldType } of Object.values(typeOf(type).fields)) collectReferences(fieldType, found, scalars)
}

const gvkOf = ({ group, version, kind }: ServedKind): GroupVersionKind => ({ group, version, kind })

const isListed = ({ verbs }: ServedKind): boolean => verbs.includes('list')

/** Custom resources use their reversed group: `com.example.garden.v1.Tree`. */
const nameOfKind = ({ type, group, version, kind, custom }: ServedKind): string =>
  custom ? [...group.split('.').reverse(), version, kind].join('.') : openapiName(type)

/** List types are not in the schema table, so they are built here. */
const listSchema = (served: ServedKind): Json => ({
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    items: { type: 'array', items: { allOf: [reference(nameOfKind(served))], default: {} } },
    kind: { type: 'string' },
    metadata: { allOf: [reference(openapiName('meta.v1.ListMeta'))], default: {} },
  },
  required: ['items'],
  'x-kubernetes-group-version-kind': [{ ...gvkOf(served), kind: served.custom?.listKind ?? `${served.kind}List` }],
})

/** A CRD's schema plus apiVersion, kind and metadata. */
function customSchema(served: ServedKind): Json {
  const schema = (served.custom?.schema?.openAPIV3Schema ?? { type: 'object' }) as Json
  const common = ['apiVersion', 'kind', 'metadata'].map((name) => {
    const field = typeOf(SAMPLE_TYPE).fields[name]!
    return [name, withDescription({ ...fieldSchema(field), default: undefined }, SAMPLE_TYPE, name)]
  })
  const properties = { ...(schema.properties as Json | undefined), ...Object.fromEntries(common) }
  return { ...schema, properties, 'x-kubernetes-group-version-kind': [gvkOf(served)] }
}

/** Supplies the standard descriptions of apiVersion, kind and metadata. */
const SAMPLE_TYPE = 'core.v1.ConfigMap'

const query = (name: string, type = 'string'): Json => ({ name, in: 'query', schema: { type, uniqueItems: true } })
const inPath = (name: string): Json => ({
  name,
  in: 'path',
  required: true,
  schema: { type: 'string', uniqueItems: true },
})

const WRITE_PARAMETERS = [query('dryRun'), query('fieldManager'), query('fieldValidation')]
const DELETE_PARAMETERS = [
  query('dryRun'),
  query('gracePeriodSeconds', 'integer'),
  query('orphanDependents', 'boolean'),
  query('propagationPolicy'),
]
const LIST_PARAMETERS = [
  query('allowWatchBookmarks', 'boolean'),
  query('continue'),
  query('fieldSelector'),
  query('labelSelector'),
  query('limit', 'integer'),
  query('resourceVersion'),
  query('resourceVersionMatch'),
  query('sendInitialEvents', 'boolean'),
  query('timeoutSeconds', 'integer'),
  query('watch', 'boolean'),
]

interface Operation {
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete'
  readonly action: string
  readonly parameters: readonly Json[]
}

const ON_COLLECTION: Readonly<Record<string, Operation>> = {
  list: { method: 'get', action: 'list', parameters: LIST_PARAMETERS },
  create: { method: 'post', action: 'post', parameters: WRITE_PARAMETERS },
  deletecollection: {
    method: 'delete',
    action: 'deletecollection',
    parameters: [...LIST_PARAMETERS, ...DELETE_PARAMETERS],
  },
}

const ON_ITEM: Readonly<Record<string, Operation>> = {
  get: { method: 'get', action: 'get', parameters: [] },
  update: { method: 'put', action: 'put', parameters: WRITE_PARAMETERS },
  patch: { method: 'patch', action: 'patch', parameters: [...WRITE_PARAMETERS, query('force', 'boolean')] },
  delete: { method: 'delete', action: 'delete', parameters: DELETE_PARAMETERS },
}

const ON_SUBRESOURCE: Readonly<Record<string, Operation>> = {
  ...ON_ITEM,
  create: { method: 'post', action: 'post', parameters: WRITE_PARAMETERS },
}

function operations(
  verbs: readonly string[],
  known: Readonly<Record<string, Operation>>,
  kind: GroupVersionKind,
): Json {
  const entries = verbs.flatMap((verb) => (known[verb] ? [known[verb]] : []))
  return Object.fromEntries(
    entries.map(({ method, action, parameters }) => [
      method,
      {
        parameters,
        responses: { 200: { description: 'OK' } },
        'x-kubernetes-action': action,
        'x-kubernetes-group-version-kind': kind,
      },
    ]),
  )
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const

type Path = readonly [path: string, item: Json]

function pathsOf(served: ServedKind): readonly Path[] {
  const { group, version, plural, namespaced, verbs, subresources = [] } = served
  const root = `/${group ? 'apis' : 'api'}/${joinGroupVersion(group, version)}`
  const collection = `${root}/${namespaced ? 'namespaces/{namespace}/' : ''}${plural}`
  const scope = namespaced ? [inPath('namespace')] : []
  const named = [inPath('name'), ...scope]
  const allNamespaces: readonly Path[] =
    namespaced && isListed(served) ? [[`${root}/${plural}`, operations(['list'], ON_COLLECTION, gvkOf(served))]] : []
  const all: readonly Path[] = [
    ...allNamespaces,
    [collection, { ...operations(verbs, ON_COLLECTION, gvkOf(served)), parameters: scope }],
    [`${collection}/{name}`, { ...operations(verbs, ON_ITEM, gvkOf(served)), parameters: named }],
    ...subresources.map(
      ({ name, verbs: subresourceVerbs, kind, group: owner = group, version: inside = version }): Path => {
        const gvk = { group: owner, version: inside, kind }
        return [
          `${collection}/{name}/${name}`,
          { ...operations(subresourceVerbs, ON_SUBRESOURCE, gvk), parameters: named },
        ]
      },
    ),
  ]
  return all.filter(([, item]) => METHODS.some((method) => item[method]))
}

/** Types that every document includes. */
const COMMON_TYPES = ['meta.v1.DeleteOptions', 'meta.v1.Status', 'meta.v1.ListMeta']

function rootTypes(kinds: readonly ServedKind[]): readonly TypeName[] {
  const inner = kinds.flatMap((served) => (served.subresources ?? []).map((sub) => subresourceType(served, sub)))
  const isInTable = (type: TypeName) => !type.endsWith('Options') && type !== 'meta.v1.PartialObjectMetadata'
  const own = kinds.map(({ type, custom }) => (custom ? 'meta.v1.ObjectMeta' : type))
  return [...COMMON_TYPES, ...own, ...inner.filter(isInTable)]
}

/** The kinds of resources and subresources, by type. */
function kindsByType(kinds: readonly ServedKind[]): ReadonlyMap<TypeName, GroupVersionKind> {
  const found = new Map<TypeName, GroupVersionKind>()
  for (const served of kinds) {
    for (const sub of served.subresources ?? []) {
      const { group = served.group, version = served.version, kind } = sub
      found.set(subresourceType(served, sub), { group, version, kind })
    }
    found.set(served.type, gvkOf(served))
  }
  return found
}

function schemasOf(kinds: readonly ServedKind[], all: readonly ServedKind[]): Json {
  const known = kindsByType(all)
  const types = new Set<TypeName>()
  const scalars = new Set<string>()
  for (const type of rootTypes(kinds)) collectType(type, types, scalars)
  const entries: (readonly [string, Json])[] = [...types].map((type) => [
    openapiName(type),
    typeSchema(type, known.get(type)),
  ])
  for (const served of kinds.filter(isListed)) entries.push([`${nameOfKind(served)}List`, listSchema(served)])
  for (const served of kinds.filter(({ custom }) => custom)) entries.push([nameOfKind(served), customSchema(served)])
  for (const name of scalars) entries.push([name, isUnionType(name) ? {} : withDescription(NAMED_SCALARS[name]!, name)])
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** `/openapi/v3/apis/apps/v1`; undefined when nothing of that version is served. */
export function openapiDocument(
  group: string,
  version: string,
  all: readonly ServedKind[] = allServed(),
): OpenApiDocument | undefined {
  const kinds = all.filter((kind) => kind.group === group && kind.version === version)
  if (kinds.length === 0) return undefined
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: KUBERNETES_SERIES },
    paths: Object.fromEntries(kinds.flatMap(pathsOf)),
    components: { schemas: schemasOf(kinds, all) },
  }
}

const pathOf = ({ group, version }: ServedKind): string => (group ? `apis/${group}/${version}` : `api/${version}`)

/** `/openapi/v3`. Each hash changes with its document, so clients can cache it indefinitely. */
export function openapiIndex(kinds: readonly ServedKind[] = allServed()): Json {
  const byPath = new Map<string, ServedKind[]>()
  for (const kind of kinds) byPath.set(pathOf(kind), [...(byPath.get(pathOf(kind)) ?? []), kind])
  const entries = [...byPath]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, served]) => {
      const hash = sha256(JSON.stringify(served)).toUpperCase()
      return [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }] as const
    })
  return { paths: Object.fromEntries(entries) }
}
