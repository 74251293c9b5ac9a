/** Compares the ready endpoints of Services, as the API server has them and as kube-proxy knows them. */
import { type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { EndpointSlice } from '../../api/types.generated.ts'
import { HEADLESS } from '../../controllers/endpointslice/endpointslice.ts'
import { type Collection, collectionOf, type Store } from '../../etcd/store.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import { sharedInformerOf, type World } from '../world.ts'

const ENDPOINT_SLICES = 'endpointslices.discovery.k8s.io'

export interface EndpointChanges {
  readonly added: readonly Key[]
  readonly removed: readonly Key[]
}

/** The keys of the Pods that an EndpointSlice lists as ready. */
export const readyPodsIn = (slice: KubeObject | undefined): readonly Key[] =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).flatMap(({ conditions, targetRef }) =>
    conditions?.ready && targetRef?.name ? keyFor(targetRef.namespace, targetRef.name) : [],
  )

export function endpointChanges(before: KubeObject | undefined, after: KubeObject | undefined): EndpointChanges {
  const earlier = readyPodsIn(before)
  const later = readyPodsIn(after)
  return {
    added: later.filter((pod) => !earlier.includes(pod)),
    removed: earlier.filter((pod) => !later.includes(pod)),
  }
}

/** Whether the slice lists the Pod, be it ready or not. */
export const hasEndpointFor = (slice: KubeObject | undefined, pod: KubeObject | undefined): boolean =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).some(({ targetRef }) => targetRef?.uid === pod?.metadata.uid)

/** The cache from which kube-proxy has written its rules. */
export const storeSeenByProxy = (world: World): Store => sharedInformerOf(world, 'kube-proxies').seen

export const slicesSeenByProxy = (world: World): Collection['objects'] =>
  collectionOf(storeSeenByProxy(world), ENDPOINT_SLICES).objects

/** kube-proxy has no rules for a headless Service. */
const unlessHeadless = (slice: KubeObject | undefined): KubeObject | undefined =>
  slice?.metadata.labels?.[HEADLESS] === undefined ? slice : undefined

/** The changes to kube-proxy's rules that follow from the EndpointSlices of two stores. */
export function ruleChangesBetween(before: Store, after: Store): EndpointChanges {
  const changes: EndpointChanges[] = []
  visitDifferences(
    collectionOf(before, ENDPOINT_SLICES).objects,
    collectionOf(after, ENDPOINT_SLICES).objects,
    (_key, earlier, later) => changes.push(endpointChanges(unlessHeadless(earlier), unlessHeadless(later))),
  )
  return {
    added: changes.flatMap(({ added }) => added),
    removed: changes.flatMap(({ removed }) => removed),
  }
}
