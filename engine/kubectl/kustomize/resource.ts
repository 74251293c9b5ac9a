/** An object on its way through a kustomization, with what it was called before: references and patches may mean any of its names. */
import { goJsonOf } from '../../std/go-value.ts'
import { type Tree, type TreeMap, treeAt, withTreeAt } from '../../std/tree.ts'

export interface Identity {
  readonly name: string
  readonly namespace: string
}

export interface Resource {
  readonly object: TreeMap
  readonly earlier: readonly Identity[]
  /** What was put before and behind its name, the first first: those that went the same way belong together. */
  readonly prefixes: readonly string[]
  readonly suffixes: readonly string[]
  /** Its name will end in a hash of its content. */
  readonly isHashed: boolean
  /** It is from a chart, which has put it into its namespace itself. */
  readonly isInflated?: true
  /** The file it is from, and who has changed it: annotations may tell. */
  readonly origin?: TreeMap
  readonly changedBy?: readonly TreeMap[]
  /** The object as it was loaded and after each transformer that changed it. The checker derives source positions from these. */
  readonly revisions?: readonly Revision[]
}

export interface Revision {
  readonly object: TreeMap
  readonly origin: TreeMap
  /** The configuration of the transformer; absent in the first revision. */
  readonly config?: TreeMap
}

/** Records the current object as a revision, unless the transformer left it unchanged. */
export function withRevision(resource: Resource, origin: TreeMap, config: TreeMap): Resource {
  const { object, revisions = [] } = resource
  if (revisions.at(-1)?.object === object) return resource
  return { ...resource, revisions: [...revisions, { object, origin, config }] }
}

const textAt = (object: TreeMap, ...path: readonly string[]): string => {
  const value = treeAt(object, ...path)
  return typeof value === 'string' ? value : ''
}

export const kindOf = ({ object }: Resource): string => textAt(object, 'kind')

export const groupVersionIn = (apiVersion: string): { readonly group: string; readonly version: string } => {
  const [first = '', second] = apiVersion.split('/')
  return second === undefined ? { group: '', version: first } : { group: first, version: second }
}

export const groupVersionOf = ({ object }: Resource) => groupVersionIn(textAt(object, 'apiVersion'))

export const identityOf = ({ object }: Pick<Resource, 'object'>): Identity => ({
  name: textAt(object, 'metadata', 'name'),
  namespace: textAt(object, 'metadata', 'namespace'),
})

/** All it was ever called, now first. */
export const identitiesOf = (resource: Resource): readonly Identity[] => [
  identityOf(resource),
  ...resource.earlier.toReversed(),
]

export const hadName = (resource: Resource, name: string): boolean =>
  identitiesOf(resource).some((identity) => identity.name === name)

export const newResource = (object: TreeMap, isHashed = false): Resource => ({
  object,
  earlier: [],
  prefixes: [],
  suffixes: [],
  isHashed,
})

/** The resource as it is now, which remembers what it was called. */
export const remembering = (resource: Resource, object: Tree): Resource => ({
  ...resource,
  object: object as TreeMap,
  earlier: [...resource.earlier, identityOf(resource)],
})

/** The resource with another name. */
export const renamed = (resource: Resource, name: string): Resource =>
  remembering(resource, withTreeAt(resource.object, ['metadata', 'name'], name))

export const withObject = (resource: Resource, object: Tree): Resource => ({ ...resource, object: object as TreeMap })

/** `Deployment.v1.apps/shop.[noNs]`, as messages name what they looked for. */
export const identityText = (
  { group = '', version = '', kind = '' }: Readonly<Partial<Record<'group' | 'version' | 'kind', string>>>,
  { name = '', namespace = '' }: Partial<Identity>,
): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}/${name || '[noName]'}.${namespace || '[noNs]'}`

export const resourceText = (resource: Resource): string =>
  identityText({ ...groupVersionOf(resource), kind: kindOf(resource) }, identityOf(resource))

/** As errors show it, with what is remembered of it as notes. */
export function rememberedText(resource: Resource): string {
  const { object, earlier, prefixes, suffixes } = resource
  const notes = {
    previousKinds: earlier.map(() => kindOf(resource)),
    previousNames: earlier.map(({ name }) => name),
    previousNamespaces: earlier.map(({ namespace }) => namespace || 'default'),
    prefixes,
    suffixes,
  }
  const annotations = Object.entries(notes)
    .filter(([, values]) => values.length > 0)
    .map(([name, values]) => [`internal.config.kubernetes.io/${name}`, values.join()])
  const own = treeAt(object, 'metadata', 'annotations') as TreeMap | undefined
  return goJsonOf(
    annotations.length > 0
      ? withTreeAt(object, ['metadata', 'annotations'], { ...own, ...Object.fromEntries(annotations) })
      : object,
  )
}
