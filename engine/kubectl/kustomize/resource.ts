/** A resource during a kustomize build, with its previous names. References and patches can use any of them. */
import { memoizeByString } from '../../std/cache.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { type JsonObject, type JsonValue, jsonAtPath, jsonTextAt, withJsonAtPath } from '../../std/json-value.ts'

export interface Identity {
  readonly name: string
  readonly namespace: string
}

export interface Resource {
  readonly object: JsonObject
  readonly previousIds: readonly Identity[]
  /** The prefixes and suffixes added to its name, in order. They disambiguate name references. */
  readonly prefixes: readonly string[]
  readonly suffixes: readonly string[]
  /** A content hash is to be appended to its name. */
  readonly isHashed: boolean
  /** It was rendered from a Helm chart, which has already set its namespace. */
  readonly isInflated?: true
  /** The names of the fields that its source leaves without a value. See `empty-fields.ts`. */
  readonly emptyFields?: readonly string[]
  /** Its source and the transformers that ran on it, for build annotations. */
  readonly origin?: JsonObject
  readonly changedBy?: readonly JsonObject[]
  /** The object as it was loaded and after each transformer that changed it. The checker derives source positions from these. */
  readonly revisions?: readonly Revision[]
}

export interface Revision {
  readonly object: JsonObject
  readonly origin: JsonObject
  /** The configuration of the transformer; absent in the first revision. */
  readonly config?: JsonObject
}

/** Records the current object as a revision, unless the transformer left it unchanged. */
export function withRevision(resource: Resource, origin: JsonObject, config: JsonObject): Resource {
  const { object, revisions = [] } = resource
  if (revisions.at(-1)?.object === object) return resource
  return { ...resource, revisions: [...revisions, { object, origin, config }] }
}

export const kindOf = ({ object }: Resource): string => jsonTextAt(object, 'kind')

export const groupVersionIn = memoizeByString((apiVersion): { readonly group: string; readonly version: string } => {
  const [first = '', second] = apiVersion.split('/')
  return second === undefined ? { group: '', version: first } : { group: first, version: second }
})

export const groupVersionOf = ({ object }: Resource) => groupVersionIn(jsonTextAt(object, 'apiVersion'))

export const identityOf = ({ object }: Pick<Resource, 'object'>): Identity => ({
  name: jsonTextAt(object, 'metadata', 'name'),
  namespace: jsonTextAt(object, 'metadata', 'namespace'),
})

/** The current identity, then the previous ones from newest to oldest. */
export const identitiesOf = (resource: Resource): readonly Identity[] => [
  identityOf(resource),
  ...resource.previousIds.toReversed(),
]

export const hadName = (resource: Resource, name: string): boolean =>
  identitiesOf(resource).some((identity) => identity.name === name)

export const newResource = (object: JsonObject, isHashed = false): Resource => ({
  object,
  previousIds: [],
  prefixes: [],
  suffixes: [],
  isHashed,
})

/** Replaces the object and records its previous identity. */
export const storePreviousId = (resource: Resource, object: JsonValue): Resource => ({
  ...resource,
  object: object as JsonObject,
  previousIds: [...resource.previousIds, identityOf(resource)],
})

export const withName = (resource: Resource, name: string): Resource =>
  storePreviousId(resource, withJsonAtPath(resource.object, ['metadata', 'name'], name))

export const withObject = (resource: Resource, object: JsonValue): Resource => ({
  ...resource,
  object: object as JsonObject,
})

/** Formats a resource ID as in kustomize's messages: `Deployment.v1.apps/shop.[noNs]`. */
export const formatResId = (
  { group = '', version = '', kind = '' }: Readonly<Partial<Record<'group' | 'version' | 'kind', string>>>,
  { name = '', namespace = '' }: Partial<Identity>,
): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}/${name || '[noName]'}.${namespace || '[noNs]'}`

export const formatResourceId = (resource: Resource): string =>
  formatResId({ ...groupVersionOf(resource), kind: kindOf(resource) }, identityOf(resource))

/** Formats a resource for error messages, including kustomize's internal annotations. */
export function formatWithInternalAnnotations(resource: Resource): string {
  const { object, previousIds, prefixes, suffixes } = resource
  const internal = {
    previousKinds: previousIds.map(() => kindOf(resource)),
    previousNames: previousIds.map(({ name }) => name),
    previousNamespaces: previousIds.map(({ namespace }) => namespace || 'default'),
    prefixes,
    suffixes,
  }
  const annotations = Object.entries(internal)
    .filter(([, values]) => values.length > 0)
    .map(([name, values]) => [`internal.config.kubernetes.io/${name}`, values.join()])
  const own = jsonAtPath(object, 'metadata', 'annotations') as JsonObject | undefined
  return goJsonOf(
    annotations.length > 0
      ? withJsonAtPath(object, ['metadata', 'annotations'], { ...own, ...Object.fromEntries(annotations) })
      : object,
  )
}
