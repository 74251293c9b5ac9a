/**
 * Runs the scheduler's Filter and Score plugins for one Pod, as if it were scheduled now, and keeps every result. A Pod
 * that is already bound is first removed from its node, so that it does not compete with itself.
 */

import type { Pod } from '../api/types.generated.ts'
import { viewOf } from '../client/view.ts'
import { lenientStore } from '../etcd/store.ts'
import { uncachedAlgorithm } from '../scheduler/algorithm.ts'
import { forgetPod, removePod } from '../scheduler/cache/snapshot.ts'
import { runFilterPlugins, runPreFilterPlugins, runScorePlugins, sumScores } from '../scheduler/framework.ts'
import { podInfoOf } from '../scheduler/pod-info.ts'
import { profileOf } from '../scheduler/requeue.ts'
import { cycleStateOf } from '../scheduler/schedule-one.ts'
import { simulationContextOf, storeOf, type World } from './world.ts'

export interface Rejection {
  readonly plugin: string
  readonly reasons: readonly string[]
}

export interface NodeResult {
  readonly name: string
  /** The first Filter plugin that rejected the node. Later plugins did not run. */
  readonly rejection: Rejection | undefined
  /** The weighted scores, in the order of `scorers`. Empty for a rejected node. */
  readonly scores: readonly number[]
  readonly total: number
}

export interface SchedulingExplanation {
  /** Set if a PreFilter plugin rejected the Pod for all nodes. */
  readonly rejection: Rejection | undefined
  /** The Filter plugins that apply to the Pod, in the order in which they run. */
  readonly filters: readonly string[]
  /** The Score plugins that give any node a score. */
  readonly scorers: readonly { readonly name: string; readonly weight: number }[]
  /** Sorted by name. */
  readonly nodes: readonly NodeResult[]
}

function withoutNodeName({ spec: { nodeName: _node, ...spec }, ...pod }: Pod): Pod {
  return { ...pod, spec }
}

function schedulerWithout({ scheduler }: World, { spec }: Pod, key: string): World['scheduler'] {
  const snapshot = forgetPod(scheduler.snapshot, key)
  return { ...scheduler, snapshot: spec.nodeName ? removePod(snapshot, key, spec.nodeName) : snapshot }
}

/** Undefined if the Pod's `schedulerName` matches no scheduler profile. In an observed world, it rests on what has been read. */
export function explainPodScheduling(world: World, pod: Pod): SchedulingExplanation | undefined {
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`
  const slice = schedulerWithout(world, pod, key)
  const profile = profileOf(slice, pod)
  if (!profile) return undefined
  const cluster = uncachedAlgorithm.cluster(
    cycleStateOf(slice, profile, viewOf(lenientStore(storeOf(world)), simulationContextOf(world))),
  )
  const podInfo = podInfoOf(withoutNodeName(pod), key)
  const nameAt = (slot: number): string => cluster.nodes[slot]!.nodeInfo.name
  const slots = [...cluster.order].sort((a, b) => (nameAt(a) < nameAt(b) ? -1 : 1))
  const filters = runPreFilterPlugins(profile, podInfo, cluster)
  if ('failure' in filters) {
    const rejection = { plugin: filters.plugin, reasons: filters.failure.reasons }
    const nodes = slots.map((slot) => ({ name: nameAt(slot), rejection, scores: [], total: 0 }))
    return { rejection, filters: [filters.plugin], scorers: [], nodes }
  }
  const verdicts = slots.map((slot) => runFilterPlugins(filters, podInfo, cluster.nodes[slot]!))
  const feasible = slots.filter((_slot, index) => !verdicts[index])
  const results = feasible.length === 0 ? [] : runScorePlugins(profile, podInfo, cluster, feasible)
  const scored = results.filter(({ weighted }) => weighted.some((score) => score !== 0))
  const totals = sumScores(scored, feasible.length)
  const nodes = slots.map((slot, index): NodeResult => {
    const name = nameAt(slot)
    const verdict = verdicts[index]
    const column = feasible.indexOf(slot)
    if (verdict)
      return { name, rejection: { plugin: verdict.plugin, reasons: verdict.failure.reasons }, scores: [], total: 0 }
    return {
      name,
      rejection: undefined,
      scores: scored.map(({ weighted }) => weighted[column]!),
      total: totals[column]!,
    }
  })
  const scorers = scored.map(({ plugin: { name } }) => ({
    name,
    weight: profile.scorers.find(({ plugin }) => plugin.name === name)!.weight,
  }))
  return { rejection: undefined, filters: filters.map(({ plugin }) => plugin.name), scorers, nodes }
}
