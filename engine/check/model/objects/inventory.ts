/**
 * What a set of manifests contains, before a cluster has seen it. Objects are decoded leniently, so that code which
 * inspects them can rely on the types of their fields, though not on required fields being present.
 */

import { decode } from '../../../api/decode.ts'
import type { KubeObject } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { ConfigMap } from '../../../api/types.generated.ts'
import { LIST_GENERATION, lazy, lazyTable, memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, namespaceOf, titleOf } from './identity.ts'
import type { Manifest } from './manifest.ts'
import type { ObjectQueries, PodLabels } from './object-queries.ts'
import { type DecodedManifest, lookupKey, type Workload, workloadsAmong } from './workload.ts'

export interface ManifestIndex extends ObjectQueries {
  readonly manifests: readonly Manifest[]
  readonly workloads: readonly Workload[]
}

/** Schemas are large, and nothing here needs to look inside one. */
const isOpaque = (kind: string): boolean => kind === 'CustomResourceDefinition'

/**
 * Every stage of a check indexes the manifests again, so the cache must hold all those of a large application. `LIST_GENERATION` is the
 * cache size for that. `engine/check/plain-check/optimizations.long.test.ts` checks that a result is the same with the caches and
 * without them (`withoutOptimizations`).
 */
const entriesOf = memoize((manifest: Manifest): readonly DecodedManifest[] => {
  const served = builtInKindOf(manifest)
  if (!served) return []
  const object: unknown = isOpaque(served.kind)
    ? manifest.object
    : decode(manifest.object, served.type, 'Ignore').object
  const namespace = served.namespaced ? namespaceOf(manifest) : ''
  return [{ manifest, object: object as KubeObject, kind: served.kind, name: nameOf(manifest) ?? '', namespace }]
}, LIST_GENERATION)

function selectorLookup(workloads: readonly Workload[]): ManifestIndex['selected'] {
  const byNamespace = groupBy(workloads, ({ namespace }) => namespace)
  const labelled = workloads.flatMap((workload) =>
    Object.entries(workload.labels).map((label) => ({ workload, label })),
  )
  const byLabel = groupBy(labelled, ({ workload, label }) => `${workload.namespace}/${label.join('=')}`)
  return (namespace, selector) => {
    // Only the workloads that have the rarest label of the selector need to be matched.
    const [fewest] = Object.entries(selector?.matchLabels ?? {})
      .map((label) => byLabel.get(`${namespace}/${label.join('=')}`) ?? [])
      .sort((one, other) => one.length - other.length)
    const candidates = fewest?.map(({ workload }) => workload) ?? byNamespace.get(namespace) ?? []
    return candidates.filter(({ labels }) => matchesSelector(selector, labels))
  }
}

const NO_ITEMS: readonly never[] = []

/** Groups the items when the first of them is asked for. The same key always gets the same list. */
export function lazyIndex<Item>(
  items: () => readonly Item[],
  keyOf: (item: Item) => string,
): (key: string) => readonly Item[] {
  const index = lazy(() => groupBy(items(), keyOf))
  return (key) => index().get(key) ?? NO_ITEMS
}

const isThirdPartyPolicy = (manifest: Manifest): boolean =>
  kindOf(manifest).endsWith('NetworkPolicy') && groupOf(manifest) !== 'networking.k8s.io'

/** Kinds such as CiliumClusterwideNetworkPolicy and GlobalNetworkPolicy apply to every namespace. */
const appliesToNamespace = (policy: Manifest, namespace: string): boolean =>
  /Cluster|Global|Admin/.test(kindOf(policy)) || namespaceOf(policy) === namespace

const valuesWith = (configMaps: readonly DecodedManifest<ConfigMap>[], text: string): readonly string[] =>
  configMaps
    .flatMap(({ object }) => Object.values(object.data ?? {}))
    .filter((value) => typeof value === 'string' && value.includes(text))

const podLabelsOf = ({ manifest, namespace, labels }: Workload): PodLabels => ({
  workload: titleOf(manifest),
  namespace,
  labels,
})

export function indexManifests(manifests: readonly Manifest[]): ManifestIndex {
  const entries = manifests.flatMap(entriesOf)
  const entriesBy = (keyOf: (entry: DecodedManifest) => string) => lazyIndex(() => entries, keyOf)
  const byKind = entriesBy(({ kind }) => kind)
  const byNamespace = entriesBy(({ kind, namespace }) => `${kind} ${namespace}`)
  const byName = entriesBy(({ kind, name }) => `${kind} ${name}`)
  const byKey = entriesBy(({ kind, namespace, name }) => lookupKey(kind, namespace, name))
  const all = <T>(kind: string) => byKind(kind) as readonly DecodedManifest<T>[]
  const workloads = workloadsAmong(entries)
  const selection = lazy(() => selectorLookup(workloads))
  const thirdPartyPolicies = lazy(() => manifests.filter(isThirdPartyPolicy))
  return {
    manifests,
    workloads,
    allManifests: () => manifests,
    all,
    allInNamespace: <T>(kind: string, namespace: string) =>
      byNamespace(`${kind} ${namespace}`) as readonly DecodedManifest<T>[],
    allNamed: (kind, name) => byName(`${kind} ${name}`),
    namesInNamespace: (kind, namespace) => byNamespace(`${kind} ${namespace}`).map(({ name }) => name),
    find: <T>(kind: string, namespace: string, name: string) =>
      byKey(lookupKey(kind, namespace, name))[0] as DecodedManifest<T> | undefined,
    has: (kind, namespace, name) => byKey(lookupKey(kind, namespace, name)).length > 0,
    selected: (namespace, selector) => selection()(namespace, selector),
    hasSelected: (namespace, selector) => selection()(namespace, selector).length > 0,
    allPodLabels: lazy(() => workloads.map(podLabelsOf)),
    configMapValuesWith: lazyTable((text: string) => valuesWith(all<ConfigMap>('ConfigMap'), text)),
    hasThirdPartyPolicies: (namespace) => thirdPartyPolicies().some((policy) => appliesToNamespace(policy, namespace)),
  }
}
