/**
 * Recognises a Pending Pod of a real cluster that only has to wait until other Pods have gone.
 *
 * Suppose that a Deployment rolls out on a full node. The scheduler rejects the new Pod with `Insufficient cpu`, while the old Pod is still
 * terminating. That looks like a shortage, but it ends by itself in a few seconds. To tell the two apart, this file removes the Pods that are
 * about to go from a copy of the scheduler's state, and runs the scheduler's filters again. If a node accepts the Pod then, it is only
 * waiting.
 */

import { type KubeObject, keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { explainPodScheduling } from '../../cluster/scheduling-explanation.ts'
import { isObserved, type World } from '../../cluster/world.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { removePod } from '../../scheduler/cache/snapshot.ts'
import { lazy, memoize, memoizeWithDependency } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { awaitsPodLink, endingPods, replacedPods } from '../lookup/leaving-pods.ts'
import { lenientWorld } from '../lookup/observed.ts'
import type { Link } from '../model/chain.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { parseSchedulerMessage, type Symptom } from '../reports/symptoms.ts'

/** The reasons for a rejection that can end when another Pod goes away. A taint, for example, is not among them. */
const HELD_BY_PODS: readonly Symptom[] = [
  'insufficient-resources',
  'too-many-pods',
  'pod-anti-affinity',
  'anti-affinity-of-other-pods',
  'topology-spread',
  'host-port',
  'read-write-once-pod',
]

function isBlockedByOtherPods(pod: Pod): boolean {
  const { nodeSymptoms } = parseSchedulerMessage(conditionOf(pod, 'PodScheduled')?.message ?? '')
  return HELD_BY_PODS.some((symptom) => nodeSymptoms.has(symptom))
}

const hasNode = ({ spec }: Pod): boolean => Boolean(spec.nodeName)

/** A copy of the world in which the scheduler no longer counts the Pods that are `gone`. */
function withoutPods(world: World, gone: readonly Pod[]): World {
  const snapshot = gone.reduce(
    (rest, other) => removePod(rest, keyOf(other), other.spec.nodeName!),
    world.scheduler.snapshot,
  )
  return { ...world, scheduler: { ...world.scheduler, snapshot } }
}

/** The terminating Pods that have a node. They are the same for every Pod that waits. */
const departuresIn = memoize((world: World) => {
  const pods = endingPods(world).filter(hasNode)
  return {
    pods,
    byNode: groupBy(pods, ({ spec }) => spec.nodeName!),
    byWorkload: groupBy(pods, (pod) => topWorkloadOf(lenientWorld(world), pod).metadata.uid),
    worldAfter: lazy(() => withoutPods(world, pods)),
  }
})

/** The Pods of one workload that will free a node: those that are terminating (`ending`), and those that its rollout will remove (`replaced`). */
const leavingPodsOf = memoizeWithDependency((workload: KubeObject, world: World) => {
  const ending = departuresIn(world).byWorkload.get(workload.metadata.uid) ?? []
  const replaced = replacedPods(world, workload).filter(hasNode)
  return { ending, replaced, all: [...ending, ...replaced] }
})

/** Whether a Pod may only be waiting for Pods of its own workload. This rough test works even if the Nodes were not read. */
export const mayAwaitOwnPods = (world: World, pod: Pod): boolean =>
  isBlockedByOtherPods(pod) && leavingPodsOf(topWorkloadOf(world, pod), world).all.length > 0

/** The names of the nodes that pass all of the scheduler's filters for `pod`. */
function feasibleNodes(world: World, pod: Pod): readonly string[] {
  const { nodes = [] } = explainPodScheduling(world, pod) ?? {}
  return nodes.filter(({ rejection }) => !rejection).map(({ name }) => name)
}

const podOnAnyOf = (nodes: readonly string[], pods: readonly Pod[]): Pod | undefined =>
  pods.find(({ spec }) => nodes.includes(spec.nodeName!))

/** A Pod of the same workload that `pod` may be waiting for, although kubefold's filters accept `pod` already. */
function awaitedOwnPod(world: World, pod: Pod): Pod | undefined {
  const own = leavingPodsOf(topWorkloadOf(world, pod), world).all
  if (own.length === 0) return undefined
  const nodes = feasibleNodes(withoutPods(world, own), pod)
  return nodes.length > 0 ? (podOnAnyOf(nodes, own) ?? own[0]) : undefined
}

/** A Pod whose departure makes room for `pod`, which fits on no node now. */
function awaitedPod(world: World, pod: Pod): Pod | undefined {
  const own = leavingPodsOf(topWorkloadOf(world, pod), world)
  const terminating = departuresIn(world)

  // The answer names one Pod. The best is one of the same workload on a node that becomes feasible, and the next best is any Pod on such a
  // node. There may be neither, because anti-affinity and topology spread also count the Pods of other nodes.
  const podToName = (nodes: readonly string[], ownPods: readonly Pod[]): Pod | undefined =>
    podOnAnyOf(nodes, ownPods) ??
    nodes.map((node) => terminating.byNode.get(node)?.[0]).find(Boolean) ??
    ownPods[0] ??
    terminating.pods[0]

  // Is it enough that the terminating Pods of all workloads go?
  if (terminating.pods.length > 0) {
    const nodes = feasibleNodes(terminating.worldAfter(), pod)
    if (nodes.length > 0) return podToName(nodes, own.ending)
  }

  // If not, is it enough that the rollout also removes the old Pods?
  if (own.replaced.length === 0) return undefined
  const nodes = feasibleNodes(withoutPods(terminating.worldAfter(), own.replaced), pod)
  return nodes.length > 0 ? podToName(nodes, own.all) : undefined
}

/**
 * Says which Pod a rejected Pod is waiting for. Undefined if no departure would help it.
 *
 * @param fitsNow Whether kubefold's filters already accept the Pod on some node. The real scheduler's rejection is then either a moment old,
 * or about something that kubefold does not see, so the Pods of other workloads are not taken as its reason.
 */
export function freedRoomLink(world: World, pod: Pod, fitsNow: boolean): Link | undefined {
  if (!isObserved(world) || !isBlockedByOtherPods(pod)) return undefined
  const awaited = fitsNow ? awaitedOwnPod(world, pod) : awaitedPod(world, pod)
  return awaited && awaitsPodLink(workloadReference(pod), awaited, 'node')
}
