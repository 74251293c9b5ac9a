/**
 * The lookups with which checks of references find objects, including those of custom kinds and those that operators create. They extend
 * `ObjectQueries`, and are likewise functions with plain JSON parameters, so that a cache can record each call and its answer. The tables
 * for each `ManifestIndex` are built once, when they are first needed.
 */
import { type Labels, matchesSelector } from '../../../api/selector.ts'
import { isLabels } from '../../../links/fields.ts'
import { lazy, memoize } from '../../../std/cache.ts'
import { builtInKindOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import { lazyIndex, type ManifestIndex } from '../../model/objects/inventory.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { type DecodedManifest, lookupKey, type Workload } from '../../model/objects/workload.ts'
import type { ReferenceBySelector } from './edge.ts'
import { type GeneratedObject, generatedObjects } from './generated-objects.ts'

/** A Service with its labels, or a workload with those of its Pods. */
export type LabelledObject = DecodedManifest & { readonly labels: Labels }

export type Selection = Pick<ReferenceBySelector, 'kind' | 'namespaces' | 'selector'>

/** Here a kind may be in any API group, and the namespace of an object is that of `namespaceOrEmptyOf`. */
export interface ClusterQueries extends ObjectQueries {
  /** The objects of any kind and namespace that have this name. */
  readonly withName: (name: string) => readonly Manifest[]
  readonly ofKind: (kind: string, namespace: string) => readonly Manifest[]
  readonly ofKindWithName: (kind: string, namespace: string, name: string) => readonly Manifest[]
  readonly customResourcesIn: (namespace: string) => readonly Manifest[]
  readonly workloadsWithName: (kind: string, namespace: string, name: string) => readonly Workload[]
  readonly selectedBy: (selection: Selection) => readonly LabelledObject[]
  /** What operators create under this name in the namespace, including what they create in many namespaces. */
  readonly generatedAs: (kind: string, namespace: string, name: string) => readonly GeneratedObject[]
  /** What operators create only in this namespace. */
  readonly generatedIn: (kind: string, namespace: string) => readonly GeneratedObject[]
  /** What operators create under this name in any namespace. */
  readonly generatedWithName: (kind: string, name: string) => readonly GeneratedObject[]
}

/**
 * Empty for a cluster-scoped object. Without its CRD, only the name of a custom kind tells its scope: `ClusterIssuer` and `GatewayClass`
 * are taken to be cluster-scoped.
 */
export const namespaceOrEmptyOf = (manifest: Manifest): string =>
  (builtInKindOf(manifest)?.namespaced ?? !/^Cluster[A-Z]|Class$/.test(kindOf(manifest))) ? namespaceOf(manifest) : ''

export function writtenLabelsOf({ object }: Manifest): Labels {
  const labels = writtenMetadata(object).labels
  return isLabels(labels) ? labels : {}
}

/** Returns the lookup of Pods or Services by a label selector. A selection without `namespaces` covers all of them. */
function selectionIn(inventory: ManifestIndex): ClusterQueries['selectedBy'] {
  const services = lazy(() =>
    inventory.all('Service').map((one) => ({ ...one, labels: writtenLabelsOf(one.manifest) })),
  )
  const withLabel = lazyIndex(
    () => services().flatMap((service) => Object.entries(service.labels).map((label) => ({ service, label }))),
    ({ label }) => label.join('='),
  )
  const podNamespaces = lazy(() => [...new Set(inventory.workloads.map(({ namespace }) => namespace))])
  return ({ kind, namespaces, selector }) => {
    if (kind === 'Pod') return (namespaces ?? podNamespaces()).flatMap((one) => inventory.selected(one, selector))
    // Only the Services that have the rarest label of the selector need to be matched.
    const [withRarestLabel] = Object.entries(selector.matchLabels ?? {})
      .map((label) => withLabel(label.join('=')))
      .sort((first, second) => first.length - second.length)
    return (withRarestLabel?.map(({ service }) => service) ?? services()).filter(
      ({ namespace, labels }) => (namespaces?.includes(namespace) ?? true) && matchesSelector(selector, labels),
    )
  }
}

/** The lists `manifests` and `workloads` of the index are left out, because a cache cannot record what a check reads from them. */
export const queriesOf = memoize((inventory: ManifestIndex): ClusterQueries => {
  const { manifests, workloads, ...objectQueries } = inventory
  const withName = lazyIndex(inventory.allManifests, (one) => nameOf(one) ?? '')
  const byKind = lazyIndex(inventory.allManifests, (one) => `${kindOf(one)} ${namespaceOrEmptyOf(one)}`)
  const workloadsByKey = lazyIndex(
    () => workloads,
    ({ kind, namespace, name }) => lookupKey(kind, namespace, name),
  )
  const generated = lazy(() => generatedObjects(manifests))
  const generatedByName = lazyIndex(generated, ({ kind, name }) => `${kind} ${name}`)
  const generatedByNamespace = lazyIndex(generated, ({ kind, namespace }) =>
    namespace === undefined ? kind : `${kind} ${namespace}`,
  )
  return {
    ...objectQueries,
    withName,
    ofKind: (kind, namespace) => byKind(`${kind} ${namespace}`),
    ofKindWithName: (kind, namespace, name) =>
      withName(name).filter((one) => kindOf(one) === kind && namespaceOrEmptyOf(one) === namespace),
    customResourcesIn: lazyIndex(() => manifests.filter(isCustomResource), namespaceOrEmptyOf),
    workloadsWithName: (kind, namespace, name) => workloadsByKey(lookupKey(kind, namespace, name)),
    selectedBy: selectionIn(inventory),
    // A generated object without a namespace is created in many, so it matches any.
    generatedAs: (kind, namespace, name) =>
      generatedByName(`${kind} ${name}`).filter((one) => (one.namespace ?? namespace) === namespace),
    generatedIn: (kind, namespace) => generatedByNamespace(`${kind} ${namespace}`),
    generatedWithName: (kind, name) => generatedByName(`${kind} ${name}`),
  }
})
