/**
 * Runs the Filter and Score plugins of a profile. This is the reference implementation, which calls every plugin for every node.
 * `cachedEvaluator` is the fast path.
 */

import type { NodeState } from './cache/node-list.ts'
import type { Picked } from './fast-path.ts'
import type { AnyPlugin, Cluster, Scores } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile, WeightedPlugin } from './profile.ts'
import { type FilterFailure, isFilterFailure } from './status.ts'

/** The plugin that rejected a node, and its status. */
export interface PluginStatus {
  readonly plugin: string
  readonly failure: FilterFailure
}

/** A Filter plugin that was not skipped, with its PreFilter state. */
export interface Filter {
  readonly plugin: AnyPlugin
  readonly preFilterState: unknown
}

export interface NodeEvaluator {
  /**
   * The fast path to the best node, or undefined if full filtering and scoring are needed. It stays valid when the Pods
   * on the nodes change.
   */
  readonly pick: ((cluster: Cluster, start: number, enough: number) => Picked | undefined) | undefined
  /** Filters the node at a slot, and returns the first failure. */
  readonly filterNode: (slot: number) => PluginStatus | undefined
  /** The total score of each given node. */
  readonly totals: (feasible: readonly number[]) => Scores
}

/** Returns a status if a plugin rejects the Pod outright. */
export function runPreFilterPlugins(
  { filters: plugins }: Pick<Profile, 'filters'>,
  podInfo: PodInfo,
  cluster: Cluster,
): readonly Filter[] | PluginStatus {
  const filters: Filter[] = []
  for (const plugin of plugins) {
    const preFilterState = plugin.preFilter ? plugin.preFilter(podInfo, cluster) : true
    if (isFilterFailure(preFilterState)) return { plugin: plugin.name, failure: preFilterState }
    if (preFilterState !== undefined) filters.push({ plugin, preFilterState })
  }
  return filters
}

export function runFilterPlugins(
  filters: readonly Filter[],
  podInfo: PodInfo,
  nodeState: NodeState,
): PluginStatus | undefined {
  for (const { plugin, preFilterState } of filters) {
    const status = plugin.filter!(podInfo, nodeState, preFilterState)
    if (status) return { plugin: plugin.name, failure: status }
  }
  return undefined
}

/** A Score plugin that was not skipped, with its PreScore state. */
export interface ActiveScorer extends WeightedPlugin {
  readonly preScoreState: unknown
}

export function runPreScorePlugins(
  scorers: readonly WeightedPlugin[],
  podInfo: PodInfo,
  cluster: Cluster,
): readonly ActiveScorer[] {
  const active: ActiveScorer[] = []
  for (const { plugin, weight } of scorers) {
    const preScoreState = plugin.preScore ? plugin.preScore(podInfo, cluster) : true
    if (preScoreState !== undefined) active.push({ plugin, weight, preScoreState })
  }
  return active
}

/** One plugin's weighted score for each feasible node. */
export interface PluginScores {
  readonly plugin: AnyPlugin
  readonly weighted: Scores
}

export function runScorePlugins(
  { scorers }: Profile,
  podInfo: PodInfo,
  cluster: Cluster,
  feasible: readonly number[],
): readonly PluginScores[] {
  return runPreScorePlugins(scorers, podInfo, cluster).map(({ plugin, weight, preScoreState }) => {
    const scores = new Float64Array(feasible.length)
    if (plugin.scoreAll) plugin.scoreAll(scores, feasible, preScoreState)
    else feasible.forEach((slot, i) => void (scores[i] = plugin.score!(podInfo, cluster.nodes[slot]!, preScoreState)))
    plugin.normalizeScore?.(scores, feasible.length, preScoreState, cluster)
    return { plugin, weighted: scores.map((points) => points * weight) }
  })
}

export function sumScores(results: readonly PluginScores[], count: number): Scores {
  const totals: Scores = new Float64Array(count)
  for (const { weighted } of results) for (let i = 0; i < count; i++) totals[i]! += weighted[i]!
  return totals
}

export const totalsFor =
  (profile: Profile, podInfo: PodInfo, cluster: Cluster): NodeEvaluator['totals'] =>
  (feasible) =>
    sumScores(runScorePlugins(profile, podInfo, cluster, feasible), feasible.length)

export function uncachedEvaluator(profile: Profile, podInfo: PodInfo, cluster: Cluster): NodeEvaluator | PluginStatus {
  const filters = runPreFilterPlugins(profile, podInfo, cluster)
  if ('failure' in filters) return filters
  return {
    pick: undefined,
    filterNode: (slot) => runFilterPlugins(filters, podInfo, cluster.nodes[slot]!),
    totals: totalsFor(profile, podInfo, cluster),
  }
}
