/**
 * Runs filtering and scoring for one Pod, and returns either the selected node or the reason each node was
 * rejected. It has no side effects.
 *
 * Upstream: pkg/scheduler/schedule_one.go (schedulePod)
 */

import { getSorted } from '../std/sorted.ts'
import { type Algorithm, defaultAlgorithm } from './algorithm.ts'
import type { CycleState } from './cycle-state.ts'
import type { NodeEvaluator, PluginStatus } from './framework.ts'
import { withNominatedPods } from './nominator.ts'
import type { Cluster } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile } from './profile.ts'
import { chooseBest, findFeasible, numFeasibleNodesToFind, preFilteredSlots, type SearchResult } from './search.ts'
import { cacheSelector } from './selector-cache.ts'

export interface ScheduleResult {
  readonly fits: true
  readonly node: string
  readonly slot: number
  readonly start: number
  /** The feasible nodes. The fast path does not record them. */
  readonly found?: SearchResult
}

export interface FitError {
  readonly fits: false
  readonly start: number
  /** Filter results by node slot. */
  readonly nodeToStatus: ReadonlyMap<number, PluginStatus>
  /** The status of nodes that were not evaluated. */
  readonly absentNodesStatus?: PluginStatus
  /** Set if a PreFilter plugin rejected the Pod. */
  readonly preFilterStatus?: PluginStatus
  /** A plugin error, which fails the cycle regardless of other nodes. */
  readonly error?: string
  readonly rejectingPlugins: readonly string[]
}

export type ScheduleOutcome = ScheduleResult | FitError

export const preFilterError = (start: number, status: PluginStatus): FitError => ({
  fits: false,
  start,
  nodeToStatus: new Map(),
  absentNodesStatus: status,
  preFilterStatus: status,
  rejectingPlugins: [status.plugin],
})

/** The status of nodes that a plugin's PreFilterResult excluded. */
export function excludedNodesStatus({ filters }: Profile, podInfo: PodInfo): PluginStatus | undefined {
  const restricting = filters
    .filter(({ preFilterNodeNames }) => preFilterNodeNames?.(podInfo) !== undefined)
    .map(({ name }) => name)
  const [plugin] = restricting
  if (plugin === undefined) return undefined
  const reason = `node(s) didn't satisfy plugin(s) [${restricting.sort().join(' ')}]`
  return { plugin, failure: { reasons: [reason], unresolvable: true } }
}

export function buildFitError(
  candidates: Int32Array,
  filterNode: NodeEvaluator['filterNode'],
  others: PluginStatus | undefined,
  start: number,
): FitError {
  const nodeToStatus = new Map<number, PluginStatus>()
  for (const slot of candidates) nodeToStatus.set(slot, filterNode(slot)!)
  const plugins = new Set([...nodeToStatus.values(), ...(others ? [others] : [])].map(({ plugin }) => plugin))
  return {
    fits: false,
    start,
    nodeToStatus,
    ...(others && { absentNodesStatus: others }),
    rejectingPlugins: [...plugins].sort(),
  }
}

/** A Pod with a nominated node is evaluated against that node first. */
function evaluateNominatedNode(
  cluster: Cluster,
  podInfo: PodInfo,
  filterNode: NodeEvaluator['filterNode'],
): SearchResult | undefined {
  const nominated = podInfo.pod.status?.nominatedNodeName
  const slot = nominated ? getSorted(cluster.snapshot.slots, nominated) : undefined
  if (slot === undefined || filterNode(slot)) return undefined
  return { feasible: [slot], evaluated: 1 }
}

export const feasibleNodeTarget = ({ profile }: CycleState, candidates: Int32Array): number =>
  profile.scorers.length > 0 ? numFeasibleNodesToFind(profile.percentageOfNodesToScore, candidates.length) : 1

/** Fast path, valid only while no Pod is nominated. */
function pickNode(state: CycleState, pick: NodeEvaluator['pick'], cluster: Cluster): ScheduleResult | undefined {
  const { start } = state
  const { order, nodes } = cluster
  const picked = pick?.(cluster, start, feasibleNodeTarget(state, order))
  if (!picked) return undefined
  const { slot, evaluated } = picked
  return { fits: true, node: nodes[slot]!.nodeInfo.name, slot, start: (start + evaluated) % order.length }
}

export function schedulePod(
  state: CycleState,
  podInfo: PodInfo,
  algorithm: Algorithm = defaultAlgorithm(),
): ScheduleOutcome {
  const { profile, start } = state
  const cluster = algorithm.cluster(state)
  const { nominations } = state
  const hasNominations = nominations.size > 0
  const cachedResult = hasNominations ? undefined : pickNode(state, algorithm.cachedSelector?.(state, podInfo), cluster)
  if (cachedResult) return cachedResult
  const evaluator = algorithm.evaluatorFor(profile, podInfo, cluster)
  if ('failure' in evaluator) return preFilterError(start, evaluator)
  const filterNode = hasNominations
    ? withNominatedPods(nominations, evaluator, profile, podInfo, cluster, algorithm)
    : evaluator.filterNode
  const chosen = (found: SearchResult, next: number): ScheduleResult => {
    const slot = chooseBest(profile, evaluator, found.feasible)
    return { fits: true, node: cluster.nodes[slot]!.nodeInfo.name, slot, found, start: next }
  }
  const onNominatedNode = evaluateNominatedNode(cluster, podInfo, filterNode)
  if (onNominatedNode) return chosen(onNominatedNode, start)
  const named = preFilteredSlots(cluster, profile, podInfo)
  const picked = !named && filterNode === evaluator.filterNode ? pickNode(state, evaluator.pick, cluster) : undefined
  if (picked) {
    if (!hasNominations) cacheSelector(state, podInfo, evaluator.pick!)
    return picked
  }
  const candidates = named ?? cluster.order
  let error: string | undefined
  const filterAndRecordError: NodeEvaluator['filterNode'] = (slot) => {
    const status = filterNode(slot)
    error ??= status?.failure.error
    return status
  }
  const found = findFeasible(candidates, start, feasibleNodeTarget(state, candidates), filterAndRecordError)
  const next = (start + found.evaluated) % cluster.order.length
  if (error) return { fits: false, start: next, nodeToStatus: new Map(), rejectingPlugins: [], error }
  if (found.feasible.length > 0) return chosen(found, next)
  return buildFitError(candidates, filterNode, excludedNodesStatus(profile, podInfo), next)
}
