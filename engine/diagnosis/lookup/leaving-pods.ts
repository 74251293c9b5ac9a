/**
 * The Pods of a real cluster that are about to go away without anyone's help: those that are terminating, and the old Pods of a Deployment
 * whose rollout can go on.
 *
 * Such a Pod gives back what it holds, which may be room on a node, a share of a ResourceQuota, or a volume. A new Pod that waits for one of
 * these is therefore in progress, and not broken.
 */

import { isDeleting, type KubeObject } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { isObserved, storeOf, type World } from '../../cluster/world.ts'
import { type Deployment, minAvailable } from '../../controllers/deployment/deployment.ts'
import { listObjects } from '../../etcd/store.ts'
import { conditionOf, isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { memoize } from '../../std/cache.ts'
import { seconds } from '../../std/time.ts'
import { isOfOldRevision } from '../history/disruption.ts'
import type { Link } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import { workloadReference } from '../model/pod-owner.ts'
import type { ObjectReference } from '../model/subject.ts'
import { podsOf } from '../readiness/readiness.ts'
import { lenientWorld } from './observed.ts'
import { timeSince } from './recorded-events.ts'

/** The time that controllers and the kubelet get to finish a deletion that nothing holds. */
export const CLEANUP_TIME = seconds(60)

/** Whether a Pod is terminating and not yet overdue. Its deletionTimestamp is the end of its grace period, and not the time of the deletion. */
export const isEnding = (world: World, pod: Pod): boolean =>
  isDeleting(pod) && timeSince(world, pod.metadata.deletionTimestamp) < CLEANUP_TIME

/** All Pods that are terminating and not yet overdue. None in a simulated world. */
export const endingPods = memoize((world: World): readonly Pod[] =>
  isObserved(world)
    ? (listObjects(storeOf(lenientWorld(world)), 'pods') as readonly Pod[]).filter((pod) => isEnding(world, pod))
    : [],
)

/**
 * The old Pods of a Deployment, if its controller will be able to remove one.
 *
 * A rolling update removes an old Pod as soon as more Pods are available than it must keep. With 3 replicas and `maxUnavailable: 0`, that
 * takes a fourth Pod, so the rollout is stuck if only three have a node. A Pod that has a node is assumed to become available, because its
 * failure would be reported separately.
 */
function removablePods(world: World, deployment: Deployment, pods: readonly Pod[]): readonly Pod[] {
  const placed = pods.filter(
    (pod) => !isDeleting(pod) && !isPodTerminal(pod) && conditionOf(pod, 'PodScheduled')?.status !== 'False',
  )
  if (placed.length === 0 || deployment.spec.paused || conditionOf(deployment, 'Progressing')?.status === 'False')
    return []
  const isRolling = deployment.spec.strategy?.type === 'RollingUpdate'
  if (isRolling && placed.length <= minAvailable(deployment)) return []
  return placed.filter((pod) => isOfOldRevision(storeOf(world), pod))
}

/**
 * The old Pods of `workload`, if its rollout can go on. None in a simulated world.
 * @param strict The world as it was read, in which a lookup of anything else throws.
 * @param isBlocked Whether a Pod that has a node cannot become available before the old ones have left.
 */
export function replacedPods(
  strict: World,
  workload: KubeObject | undefined,
  isBlocked: (pod: Pod) => boolean = () => false,
): readonly Pod[] {
  if (!isObserved(strict) || workload?.kind !== 'Deployment') return []
  const world = lenientWorld(strict)
  const pods = podsOf(world, workload).filter((pod) => !isBlocked(pod))
  return removablePods(world, workload as Deployment, pods)
}

/** Says that `object` only waits until `holder` has gone and given back what it has `held`. */
export function awaitsPodLink(object: ObjectReference, holder: Pod, held: 'node' | 'quota' | 'volume'): Link {
  const pod = workloadReference(holder)
  const isTerminating = isDeleting(holder)
  return {
    cause: { type: 'awaiting-leaving-pod', pod: pod.name, held, isTerminating },
    object,
    evidence: [getShows(pod, [], isTerminating ? 'Terminating' : pod.name)],
  }
}
