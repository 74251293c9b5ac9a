/**
 * Makes the scheduler take another of the choices that it could make in a real cluster. There, the load of other applications
 * outweighs its default preferences, so only the filters and the preferences that a Pod states itself are certain.
 *
 * For example, a Check steers the Pods of `Deployment default/web` to the nodes of zone a, to see whether it survived the loss of
 * that zone only by luck. Steering exists only in such trials, and is never saved.
 *
 * Upstream: none.
 */
import type { Pod } from '../api/types.generated.ts'
import type { SchedulerHooks } from '../scheduler/hooks.ts'
import { schedulePod } from '../scheduler/schedule-pod.ts'
import type { Steering } from '../scheduler/slice.ts'
import { sum } from '../std/lists.ts'
import { getSorted } from '../std/sorted.ts'
import { ownerTitle } from './pod-workloads.ts'
import { explainPodScheduling, type NodeResult } from './scheduling-explanation.ts'
import type { World } from './world.ts'

const STATED_PREFERENCES = ['InterPodAffinity', 'NodeAffinity', 'TaintToleration']

/** The nodes that pass the filters. With `followsPreferences`, only those that best meet the Pod's own preferences. */
export function possibleNodesOf(world: World, pod: Pod, followsPreferences: boolean): readonly string[] {
  const { nodes = [], scorers = [] } = explainPodScheduling(world, pod) ?? {}
  const stated = pod.spec.topologySpreadConstraints?.length
    ? [...STATED_PREFERENCES, 'PodTopologySpread']
    : STATED_PREFERENCES
  const scoreOf = ({ scores }: NodeResult): number =>
    followsPreferences ? sum(scores.filter((_score, index) => stated.includes(scorers[index]!.name))) : 0
  const feasible = nodes.filter(({ rejection }) => !rejection)
  const best = Math.max(...feasible.map(scoreOf))
  return feasible.filter((node) => scoreOf(node) === best).map(({ name }) => name)
}

export const withSteering = (world: World, steering: Steering): World => ({
  ...world,
  scheduler: { ...world.scheduler, steering },
})

/** A Pod that none of the favoured nodes can take, or that competes with a preempting Pod, is scheduled as usual. */
export const steeringHooks = (world: World, { workloads, nodes, followsPreferences }: Steering): SchedulerHooks => ({
  schedulePod(state, podInfo) {
    const usual = schedulePod(state, podInfo)
    if (!usual.fits || state.nominations.size > 0 || !workloads.includes(ownerTitle(world, podInfo.pod))) return usual
    const possible = possibleNodesOf(world, podInfo.pod, followsPreferences)
    const node = nodes.find((favoured) => possible.includes(favoured))
    if (node === undefined) return usual
    return { fits: true, node, slot: getSorted(state.snapshot.slots, node)!, start: usual.start }
  },
  filterCandidates: (_state, _podInfo, candidates) => candidates,
})
