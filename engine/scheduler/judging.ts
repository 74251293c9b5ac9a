/**
 * Runs the Filter and Score plugins of a profile. This is the reference implementation, which calls every plugin for
 * every node. `cachedEvaluator` is the fast path.
 */

import type { Place } from './cache/places.ts'
import type { Incoming } from './incoming.ts'
import type { Picked } from './picking.ts'
import type { AnyPlugin, Cluster, Scores } from './plugin.ts'
import type { Profile, Weighted } from './profile.ts'
import { isRefusal, type Refusal } from './refusal.ts'

/** The plugin that rejected a node, and its status. */
export interface Verdict {
  readonly plugin: string
  readonly refusal: Refusal
}

/** A Filter plugin that was not skipped, with its PreFilter state. */
export interface Filter {
  readonly plugin: AnyPlugin
  readonly prepared: unknown
}

export interface Judge {
  /**
   * The fast path to the best node, or undefined if full filtering and scoring are needed. It stays valid when the Pods
   * on the nodes change.
   */
  readonly pick: ((cluster: Cluster, start: number, enough: number) => Picked | undefined) | undefined
  /** Filters the node at a slot, and returns the first failure. */
  readonly verdict: (slot: number) => Verdict | undefined
  /** The total score of each given node. */
  readonly totals: (feasible: readonly number[]) => Scores
}

/** Returns a status if a plugin rejects the Pod outright. */
export function prepareFilters(
  { filters: plugins }: Pick<Profile, 'filters'>,
  incoming: Incoming,
  cluster: Cluster,
): readonly Filter[] | Verdict {
  const filters: Filter[] = []
  for (const plugin of plugins) {
    const prepared = plugin.prepare ? plugin.prepare(incoming, cluster) : true
    if (isRefusal(prepared)) return { plugin: plugin.name, refusal: prepared }
    if (prepared !== undefined) filters.push({ plugin, prepared })
  }
  return filters
}

export function firstRefusal(filters: readonly Filter[], incoming: Incoming, place: Place): Verdict | undefined {
  for (const { plugin, prepared } of filters) {
    const refusal = plugin.filter!(incoming, place, prepared)
    if (refusal) return { plugin: plugin.name, refusal }
  }
  return undefined
}

/** A Score plugin that was not skipped, with its PreScore state. */
export interface Opinion extends Weighted {
  readonly rated: unknown
}

export function opinions(scorers: readonly Weighted[], incoming: Incoming, cluster: Cluster): readonly Opinion[] {
  const held: Opinion[] = []
  for (const { plugin, weight } of scorers) {
    const rated = plugin.rate ? plugin.rate(incoming, cluster) : true
    if (rated !== undefined) held.push({ plugin, weight, rated })
  }
  return held
}

/** One plugin's weighted score for each feasible node. */
export interface Contribution {
  readonly plugin: AnyPlugin
  readonly weighted: Scores
}

export function contributions(
  { scorers }: Profile,
  incoming: Incoming,
  cluster: Cluster,
  feasible: readonly number[],
): readonly Contribution[] {
  return opinions(scorers, incoming, cluster).map(({ plugin, weight, rated }) => {
    const scores = new Float64Array(feasible.length)
    if (plugin.scoreAll) plugin.scoreAll(scores, feasible, rated)
    else feasible.forEach((slot, i) => void (scores[i] = plugin.score!(incoming, cluster.places[slot]!, rated)))
    plugin.spread?.(scores, feasible.length, rated, cluster)
    return { plugin, weighted: scores.map((points) => points * weight) }
  })
}

export function sumOf(said: readonly Contribution[], count: number): Scores {
  const totals: Scores = new Float64Array(count)
  for (const { weighted } of said) for (let i = 0; i < count; i++) totals[i]! += weighted[i]!
  return totals
}

export const totalsFor =
  (profile: Profile, incoming: Incoming, cluster: Cluster): Judge['totals'] =>
  (feasible) =>
    sumOf(contributions(profile, incoming, cluster, feasible), feasible.length)

export function plainJudge(profile: Profile, incoming: Incoming, cluster: Cluster): Judge | Verdict {
  const filters = prepareFilters(profile, incoming, cluster)
  if ('refusal' in filters) return filters
  return {
    pick: undefined,
    verdict: (slot) => firstRefusal(filters, incoming, cluster.places[slot]!),
    totals: totalsFor(profile, incoming, cluster),
  }
}
