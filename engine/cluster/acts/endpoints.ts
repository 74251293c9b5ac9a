/** Compares the ready endpoints of Services, as the API server has them and as kube-proxy knows them. */
import { type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { EndpointSlice } from '../../api/types.generated.ts'
import { collectionOf, type Store } from '../../etcd/store.ts'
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

/** The cache from which kube-proxy has written its rules. */
export const storeSeenByProxy = (world: World): Store => sharedInformerOf(world, 'kube-proxies').seen

/** The changes of all EndpointSlices from one store to another. */
export function endpointChangesBetween(before: Store, after: Store): EndpointChanges {
  const changes: EndpointChanges[] = []
  visitDifferences(
    collectionOf(before, ENDPOINT_SLICES).objects,
    collectionOf(after, ENDPOINT_SLICES).objects,
    (_key, earlier, later) => changes.push(endpointChanges(earlier, later)),
  )
  return {
    added: changes.flatMap(({ added }) => added),
    removed: changes.flatMap(({ removed }) => removed),
  }
}
