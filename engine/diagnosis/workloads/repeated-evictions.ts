/**
 * Finds a workload of a real cluster whose Pods the kubelet evicts one after the other.
 *
 * Suppose that a program fills its emptyDir in five minutes. The kubelet evicts the Pod, the ReplicaSet creates another, and five minutes
 * later that one is evicted too. At almost any moment the workload has a ready Pod and looks healthy. Only the evicted Pods and their Events
 * show the loop.
 */

import { type KubeObject, keyFor } from '../../api/object.ts'
import type { Event, Pod } from '../../api/types.generated.ts'
import { isObserved, storeOf, type World } from '../../cluster/world.ts'
import { lenientStore, listObjects, type Store } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { memoize } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { distinctBy } from '../../std/lists.ts'
import { eventShows, eventsOfUid, secondsSince } from '../lookup/recorded-events.ts'
import type { Chain, Evidence } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { evictionMessageOf } from '../readiness/pod-problems.ts'
import { evictedFieldOf } from './pods/pods.ts'

interface Eviction {
  /** The UID of the Pod. */
  readonly uid: string
  /** How many seconds ago the Pod was created. Infinite if that is not known. */
  readonly createdAgo: number
  /** How many seconds ago it was evicted. */
  readonly evictedAgo: number
  readonly message: string
  readonly evidence: Evidence
}

/** However briefly the Pods lived, a loop counts as over only after this time without an eviction. */
const MIN_QUIET_SECONDS = 180

/** An older eviction is never reported. Events expire after the same time. */
const RECENT_SECONDS = 3600

/** The Evicted Events, by the namespace and name of the Pod's controller as the Pod's name suggests it: `shop/db` for the Pod `db-0`. */
const evictionsByCreator = memoize((store: Store) =>
  groupBy(
    (listObjects(lenientStore(store), 'events') as readonly Event[]).filter(({ reason }) => reason === 'Evicted'),
    ({ metadata, involvedObject: { name = '' } }) => keyFor(metadata.namespace, name.replace(/-[^-]*$/, '')),
  ),
)

/**
 * The evictions that Events tell of. A StatefulSet or a DaemonSet deletes an evicted Pod, so only the Pod's name tells whose it was: the name
 * of the controller, and then an ordinal or five random characters.
 */
function recordedEvictions(world: World, creator: KubeObject, pods: readonly Pod[]): readonly Eviction[] {
  const { name, namespace } = creator.metadata
  // Kubernetes generates the random characters without vowels.
  const suffix = creator.kind === 'StatefulSet' ? /^\d+$/ : /^[b-df-hj-np-tv-xz2-9]{5}$/
  const podsByUid = new Map(pods.map((pod) => [pod.metadata.uid, pod]))
  return (evictionsByCreator(storeOf(world)).get(keyFor(namespace, name)) ?? []).flatMap((event) => {
    const { uid = '', name: podName = '' } = event.involvedObject
    if (!suffix.test(podName.slice(name.length + 1))) return []
    const birth = podsByUid.get(uid) ?? eventsOfUid(world, namespace, uid).find(({ reason }) => reason === 'Scheduled')
    const createdAgo = birth ? secondsSince(world, birth.metadata.creationTimestamp) : Number.POSITIVE_INFINITY
    const evictedAgo = secondsSince(world, event.metadata.creationTimestamp)
    return { uid, createdAgo, evictedAgo, message: event.message ?? '', evidence: eventShows(event) }
  })
}

/** The eviction that the status of a Pod tells of, if any. A ReplicaSet leaves its evicted Pods in place. */
function evictionOf(world: World, pod: Pod): readonly Eviction[] {
  const message = evictionMessageOf(pod)
  // The kubelet also ends Pods when its node shuts down.
  if (message === undefined || pod.status?.reason !== 'Evicted') return []
  const { uid, creationTimestamp } = pod.metadata
  const createdAgo = secondsSince(world, creationTimestamp)
  const evictedAgo = secondsSince(world, conditionOf(pod, 'Ready')?.lastTransitionTime ?? creationTimestamp)
  return [{ uid, createdAgo, evictedAgo, message, evidence: describeShows(workloadReference(pod), 'Evicted') }]
}

/** Whether the latest eviction continues a loop that is still going on. */
function isOngoingLoop(latest: Eviction, earlier: readonly Eviction[]): boolean {
  // The next eviction is due after about one more lifetime of a Pod. Twice that time without one means that the loop has ended.
  const lifetime = latest.createdAgo - latest.evictedAgo
  const quietSeconds = Math.max(MIN_QUIET_SECONDS, 2 * lifetime)
  if (latest.evictedAgo > Math.min(quietSeconds, RECENT_SECONDS)) return false

  // Replicas that one shortage has evicted together are no loop. The latest Pod must have been created soon after an earlier eviction.
  return earlier.some(({ evictedAgo }) => {
    const secondsUntilReplacement = evictedAgo - latest.createdAgo
    return secondsUntilReplacement >= 0 && secondsUntilReplacement < quietSeconds
  })
}

/**
 * One chain if the evictions are still going on, with the reason of the latest as its root cause. None in a simulated world.
 * @param creator The controller that creates `pods`, such as a ReplicaSet.
 */
export function repeatedEvictionChains(world: World, creator: KubeObject, pods: readonly Pod[]): readonly Chain[] {
  if (!isObserved(world)) return []
  const found = [...recordedEvictions(world, creator, pods), ...pods.flatMap((pod) => evictionOf(world, pod))]
  const all = distinctBy(found, ({ uid }) => uid).toSorted((one, other) => one.evictedAgo - other.evictedAgo)
  const [latest, ...earlier] = all
  if (!latest || !isOngoingLoop(latest, earlier)) return []
  const object = workloadReference(topWorkloadOf(world, creator))
  const message = latest.message.trim()
  const field = ['spec', 'template', ...evictedFieldOf(message)]
  return [
    [
      { cause: { type: 'pods-evicted-repeatedly', count: all.length }, object, evidence: [] },
      { cause: { type: 'pod-was-evicted-by-kubelet', message }, object, field, evidence: [latest.evidence] },
    ],
  ]
}
