/**
 * Compares what a new cluster has by default: its API resources, feature gates, roles and flow schemas. Each topic is
 * reduced to a set of one-line facts, so that the order of rules does not matter, and a difference is easy to read.
 */
import type { KubeObject } from '../../engine/api/object.ts'
import type { ClusterRole, ClusterRoleBinding, PolicyRule } from '../../engine/api/types.generated.ts'
import { type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { textOf } from '../../tests/replay/objects/compare.ts'

/** Returns the body of a successful GET. */
export type Read = (path: string) => unknown

const itemsAt = <Item>(read: Read, path: string, field = 'items'): readonly Item[] =>
  jsonListAt(read(path), field) as readonly Item[]

interface ApiResource {
  readonly name: string
  readonly kind: string
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
}

function resourceFacts(read: Read): readonly string[] {
  const groups = itemsAt<JsonValue>(read, '/apis', 'groups')
  const versions = groups.flatMap((group) => jsonListAt(group, 'versions'))
  const roots = ['/api/v1', ...versions.map((version) => `/apis/${jsonTextAt(version, 'groupVersion')}`)]
  return roots.flatMap((root) =>
    itemsAt<ApiResource>(read, root, 'resources').map(({ name, kind, namespaced, verbs, shortNames, categories }) => {
      const aliases = [...(shortNames ?? []), ...(categories ?? [])]
      const scope = namespaced ? 'namespaced' : 'cluster-scoped'
      return [`${root}/${name}: ${kind}`, scope, verbs.toSorted().join(' '), ...aliases].join(', ')
    }),
  )
}

const FEATURE = /^kubernetes_feature_enabled\{name="(\w+)",stage="(\w*)"\} ([01])$/gm

const featureFacts = (read: Read): readonly string[] =>
  [...String(read('/metrics')).matchAll(FEATURE)].map(
    ([, name, stage, value]) => `${name}: ${stage || 'GA'}, ${value === '1' ? 'on' : 'off'}`,
  )

const titleOf = (kind: string, { metadata }: Pick<KubeObject, 'metadata'>): string =>
  `${kind} ${[metadata.namespace, metadata.name].filter(Boolean).join('/')}`

function permissionsOf({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): readonly string[] {
  const names = resourceNames ? ` named ${resourceNames.join(' ')}` : ''
  const targets = (apiGroups ?? []).flatMap((group) =>
    (resources ?? []).map((resource) => `${resource}${group && ` in ${group}`}${names}`),
  )
  return [...targets, ...(nonResourceURLs ?? [])].flatMap((target) => verbs.map((verb) => `${verb} ${target}`))
}

const RBAC = '/apis/rbac.authorization.k8s.io/v1'

function roleFacts(read: Read): readonly string[] {
  const listed = <Item>(kind: string): readonly (readonly [title: string, Item])[] =>
    itemsAt<KubeObject>(read, `${RBAC}/${kind.toLowerCase()}s`).map((item) => [titleOf(kind, item), item as Item])
  const roles = ['ClusterRole', 'Role'].flatMap((kind) => listed<ClusterRole>(kind))
  const bindings = ['ClusterRoleBinding', 'RoleBinding'].flatMap((kind) => listed<ClusterRoleBinding>(kind))
  return [
    ...[...roles, ...bindings].map(([title]) => title),
    ...roles.flatMap(([title, { rules }]) => (rules ?? []).flatMap(permissionsOf).map((text) => `${title}: ${text}`)),
    ...bindings.flatMap(([title, { roleRef, subjects }]) =>
      (subjects ?? []).map(({ kind, name }) => `${title}: ${roleRef.kind} ${roleRef.name} for ${kind} ${name}`),
    ),
  ]
}

const flowControlFacts = (read: Read): readonly string[] =>
  ['FlowSchema', 'PriorityLevelConfiguration'].flatMap((kind) =>
    itemsAt<KubeObject>(read, `/apis/flowcontrol.apiserver.k8s.io/v1/${kind.toLowerCase()}s`).map(
      (item) => `${titleOf(kind, item)}: ${textOf(jsonAtPath(item, 'spec'))}`,
    ),
  )

const TOPICS = [
  { topic: 'API resources', source: 'scripts/generate/', factsOf: resourceFacts },
  { topic: 'Feature gates', source: 'engine/metrics/exposition/features.ts', factsOf: featureFacts },
  { topic: 'Default roles', source: 'engine/apiserver/bootstrap/', factsOf: roleFacts },
  { topic: 'Flow schemas', source: 'engine/apiserver/bootstrap/', factsOf: flowControlFacts },
] as const

export interface DefaultsComparison {
  readonly topic: string
  /** Where the simulation has them. */
  readonly source: string
  readonly onlyReal: readonly string[]
  readonly onlySimulated: readonly string[]
}

export const compareDefaults = (readReal: Read, readSimulated: Read): readonly DefaultsComparison[] =>
  TOPICS.map(({ topic, source, factsOf }) => {
    const real = new Set(factsOf(readReal))
    const simulated = new Set(factsOf(readSimulated))
    return { topic, source, onlyReal: [...real.difference(simulated)], onlySimulated: [...simulated.difference(real)] }
  })
