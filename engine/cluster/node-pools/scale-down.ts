/**
 * Finds the unneeded nodes, whose requests are low and whose Pods fit elsewhere, and starts to remove those that have
 * been unneeded for long enough.
 *
 * Upstream: kubernetes/autoscaler, cluster-autoscaler/core/scaledown/{eligibility,planner,unneeded}
 * Left out: the limits on the number of candidates in one scan.
 */

import { controllerOf, isDeleting, keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { listObjects } from '../../etcd/store.ts'
import { isNodeReady } from '../../kinds/core/node/node.ts'
import { isPodActive } from '../../kinds/core/pod/pod-state.ts'
import { removeNode, removePod, type Snapshot, updateNode } from '../../scheduler/cache/snapshot.ts'
import { formatDuration } from '../../std/duration.ts'
import { groupBy } from '../../std/group-by.ts'
import { getSorted, hasSorted, sortedEntries, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { needsEviction } from '../evict-pods.ts'
import { storeOf, type World } from '../world.ts'
import { isCorednsPod } from './coredns.ts'
import { podListText, withDecision } from './decisions.ts'
import { autoscalerAnnotation, blocksScaleDown } from './drainability.ts'
import { isAboveMinimum, poolOfMember, withAutoscaler } from './instances.ts'
import { DELETION_CANDIDATE, podsToDrain, setTaint, startRemoval, TO_BE_DELETED } from './removal.ts'
import { currentView, hasStarted, storedNode } from './requests.ts'
import { nodeStateIn, type Placement, placePods } from './simulation.ts'
import { isUpgrading } from './upgrade.ts'

/** --scale-down-unready-time */
const UNREADY_TIME = minutes(20)
/** --unremovable-node-recheck-timeout */
export const RECHECK_TIMEOUT: Millis = minutes(5)
/** --max-scale-down-parallelism. Only one of these nodes may need a drain. */
const MAX_REMOVALS = 10

const GPU = 'nvidia.com/gpu'

/** The requested fraction of the GPUs if the node has any, and otherwise the larger of those of CPU and memory. */
export function utilizationOf(snapshot: Snapshot, node: string): number {
  const { usage, nodeInfo } = nodeStateIn(snapshot, node)
  const { cpu, memory, others } = nodeInfo.allocatable
  if (others[GPU]) return (usage.requests.others[GPU] ?? 0) / others[GPU]
  return Math.max(usage.requests.cpu / cpu, usage.requests.memory / memory)
}

/** Includes the Pods that the simulation has put on the node. */
function podsToMove(world: World, snapshot: Snapshot, node: string): readonly Pod[] {
  const view = currentView(world)
  return nodeStateIn(snapshot, node)
    .usage.pods.flatMap((key) => view.get<Pod>('pods', key) ?? [])
    .filter(needsEviction)
}

/** For each node, the largest fraction of one controller's Pods that runs on it. CoreDNS does not count. */
function disruptionByNode(world: World): ReadonlyMap<string, number> {
  const pods = (listObjects(storeOf(world), 'pods') as readonly Pod[]).filter(
    (pod) => isPodActive(pod) && needsEviction(pod) && !isCorednsPod(pod),
  )
  const fractions = new Map<string, number>()
  for (const replicas of groupBy(pods, (pod) => (controllerOf(pod) ?? pod.metadata).uid).values())
    for (const [node, { length }] of groupBy(replicas, ({ spec }) => spec.nodeName ?? ''))
      fractions.set(node, Math.max(fractions.get(node) ?? 0, length / replicas.length))
  return fractions
}

/**
 * Empty nodes come first, and then those that were already unneeded, so that their time keeps counting. Upstream leaves the
 * rest of the order to chance. Here the node with the largest share of some workload is next, which reports list as an assumption.
 */
function scaleDownCandidates(world: World, snapshot: Snapshot): readonly string[] {
  const autoscaler = world.autoscaler!
  const { members, pools, removals, unneededSince, unremovableUntil } = autoscaler
  const mayShrink = pools.map((_, pool) => isAboveMinimum(autoscaler, pool))
  const eligible = sortedEntries(members).filter(([name, { pool, requestedAt }]) => {
    const node = storedNode(world, name)
    if (!node || !mayShrink[pool] || requestedAt !== undefined || hasSorted(removals, name)) return false
    if (autoscalerAnnotation(node, 'scale-down-disabled') === 'true') return false
    if ((getSorted(unremovableUntil, name) ?? world.now) > world.now) return false
    return utilizationOf(snapshot, name) <= pools[pool]!.utilizationThreshold
  })
  const rankOf = (name: string): number => {
    if (podsToMove(world, snapshot, name).length === 0) return 0
    return hasSorted(unneededSince, name) ? 1 : 2
  }
  if (eligible.length === 0) return []
  const disruptions = disruptionByNode(world)
  return eligible
    .map(([name]) => ({ name, rank: rankOf(name), disruption: disruptions.get(name) ?? 0 }))
    .sort((a, b) => a.rank - b.rank || b.disruption - a.disruption)
    .map(({ name }) => name)
}

/** The node stays in the snapshot while its Pods are placed, because a tainted node still counts as a topology domain. */
function simulateDrain(world: World, snapshot: Snapshot, node: string, pods: readonly Pod[]): Placement {
  const { nodeInfo } = nodeStateIn(snapshot, node)
  const tainted = updateNode(snapshot, nodeInfo, { ...nodeInfo, taints: [...nodeInfo.taints, TO_BE_DELETED] })
  const drained = pods.reduce((next, pod) => removePod(next, keyOf(pod), node), tainted)
  const destinations = sortedKeys(snapshot.slots).filter((name) => name !== node && hasStarted(world, name))
  // A terminating Pod already has a replacement, or needs none.
  const placement = placePods(
    world,
    drained,
    pods.filter((pod) => !isDeleting(pod)),
    destinations,
  )
  return { ...placement, snapshot: removeNode(placement.snapshot, node) }
}

/** Each candidate is judged in a cluster that has already lost the unneeded nodes before it. */
function updateUnneeded(world: World, start: Snapshot, candidates: readonly string[]): World {
  const { removals, unneededSince, unremovableUntil } = world.autoscaler!
  const unneeded = new Map<string, Millis>()
  const unremovable = new Map(sortedEntries(unremovableUntil).filter(([, until]) => until > world.now))
  const leaving: Pod[] = []
  let snapshot = start
  for (const node of sortedKeys(removals))
    if (hasSorted(snapshot.slots, node))
      snapshot = simulateDrain(world, snapshot, node, podsToMove(world, snapshot, node)).snapshot
  for (const node of candidates) {
    const pods = podsToMove(world, snapshot, node)
    const drained = pods.some((pod) => blocksScaleDown(world, pod, leaving))
      ? undefined
      : simulateDrain(world, snapshot, node, pods)
    if (drained?.unplaced.length === 0) {
      snapshot = drained.snapshot
      leaving.push(...pods)
      unneeded.set(node, getSorted(unneededSince, node) ?? world.now)
    } else unremovable.set(node, world.now + RECHECK_TIMEOUT)
  }
  return withAutoscaler(world, {
    unneededSince: sortedFrom([...unneeded]),
    unremovableUntil: sortedFrom([...unremovable]),
  })
}

/** When an unneeded node may be removed. */
export function removalTime(world: World, name: string): Millis {
  const autoscaler = world.autoscaler!
  const node = storedNode(world, name)
  const wait = node && isNodeReady(node) ? poolOfMember(autoscaler, name).unneededTime : UNREADY_TIME
  return Math.max(getSorted(autoscaler.unneededSince, name)! + wait, autoscaler.cooldownUntil)
}

function removeIfDue(world: World, snapshot: Snapshot, node: string): World {
  const autoscaler = world.autoscaler!
  const { removals, members, unneededSince } = autoscaler
  const since = getSorted(unneededSince, node)
  if (since === undefined || world.now < removalTime(world, node)) return world
  if (removals.size >= MAX_REMOVALS || !isAboveMinimum(autoscaler, getSorted(members, node)!.pool)) return world
  const pods = podsToDrain(world, node)
  const isEmpty = pods.length === 0
  if (!isEmpty && sortedValues(removals).some((removal) => !removal.isEmpty)) return world
  const percent = Math.round(100 * utilizationOf(snapshot, node))
  const cause = isEmpty ? 'it is empty' : `${percent}% of it is requested, and ${podListText(pods)} can run elsewhere`
  const decision = `removes ${node}, which has been unneeded for ${formatDuration(world.now - since)}: ${cause}`
  return startRemoval(withDecision(world, decision), node, isEmpty)
}

export function scaleDown(start: World, snapshot: Snapshot): World {
  // The new node of an upgrade is empty at first, and must stay.
  const candidates = start.autoscaler!.scalesDown && !isUpgrading(start) ? scaleDownCandidates(start, snapshot) : []
  const world = candidates.reduce(
    (next, node) => removeIfDue(next, snapshot, node),
    updateUnneeded(start, snapshot, candidates),
  )
  const { members, unneededSince } = world.autoscaler!
  return sortedKeys(members).reduce(
    (next, node) => setTaint(next, node, DELETION_CANDIDATE, hasSorted(unneededSince, node)),
    world,
  )
}
