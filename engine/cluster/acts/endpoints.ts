/** Compares the ready endpoints of Services, as the API server has them and as kube-proxy knows them. */
import { isDeleting, type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { EndpointSlice } from '../../api/types.generated.ts'
import { type Collection, collectionOf, type Store } from '../../etcd/store.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import { sharedInformerOf, type World } from '../world.ts'
import type { EndpointCause } from './act.ts'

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

/** `without` is the version of the slice in which the Pod is not ready, or is missing. `pod` is the Pod as the API server has it. */
export function endpointCauseOf(without: KubeObject | undefined, pod: KubeObject | undefined): EndpointCause {
  if (!pod || isDeleting(pod)) return 'deletion'
  const endpoints = (without as EndpointSlice | undefined)?.endpoints ?? []
  return endpoints.some(({ targetRef }) => targetRef?.uid === pod.metadata.uid) ? 'readiness' : 'selector'
}

/** The cache from which kube-proxy has written its rules. */
export const storeSeenByProxy = (world: World): Store => sharedInformerOf(world, 'kube-proxies').seen

export const slicesSeenByProxy = (world: World): Collection['objects'] =>
  collectionOf(storeSeenByProxy(world), ENDPOINT_SLICES).objects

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
