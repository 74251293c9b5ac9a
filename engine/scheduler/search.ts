/**
 * Finds feasible nodes and selects the best. In a large cluster the search stops early (`percentageOfNodesToScore`), and the next one
 * resumes where it stopped.
 *
 * Upstream: pkg/scheduler/schedule_one.go
 */
import { getSorted } from '../std/sorted.ts'
import type { NodeEvaluator } from './framework.ts'
import type { Cluster } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile } from './profile.ts'
import { selectHost } from './select-host.ts'

const MIN_FEASIBLE_NODES = 100

/** The number of feasible nodes after which the search stops. */
export function numFeasibleNodesToFind(percentage: number, nodes: number): number {
  if (nodes < MIN_FEASIBLE_NODES) return nodes
  const share = percentage || Math.max(5, 50 - Math.trunc(nodes / 125))
  return Math.max(MIN_FEASIBLE_NODES, Math.trunc((nodes * share) / 100))
}

export interface SearchResult {
  /** Slots, in search order. */
  readonly feasible: readonly number[]
  readonly evaluated: number
}

/** The candidate slots, if a PreFilterResult restricts them. */
export function preFilteredSlots(
  { snapshot }: Cluster,
  { filters }: Profile,
  podInfo: PodInfo,
): Int32Array | undefined {
  let names: readonly string[] | undefined
  for (const { preFilterNodeNames } of filters) {
    const named = preFilterNodeNames?.(podInfo)
    if (named) names = names ? intersect(names, named) : named
  }
  return names && Int32Array.from(names.flatMap((name) => getSorted(snapshot.slots, name) ?? []))
}

const intersect = (some: readonly string[], others: readonly string[]): readonly string[] =>
  some.filter((name) => others.includes(name))

/**
 * Searches from `start`, wrapping around, and stops at the first feasible node beyond `limit`. Nodes rejected just
 * before that one still count as evaluated.
 */
export function findFeasible(
  candidates: Int32Array,
  start: number,
  limit: number,
  filterNode: NodeEvaluator['filterNode'],
): SearchResult {
  const count = candidates.length
  const feasible: number[] = new Array(Math.min(limit, count))
  let found = 0
  let rejected = 0
  for (let i = 0, at = count > 0 ? start % count : 0; i < count; i++, at = at + 1 === count ? 0 : at + 1) {
    const slot = candidates[at]!
    if (filterNode(slot)) rejected++
    else if (found === limit) break
    else feasible[found++] = slot
  }
  feasible.length = found
  return { feasible, evaluated: found + rejected }
}

/** Returns the slot of the best node. A single feasible node is not scored. */
export function chooseBest({ scorers }: Profile, evaluator: NodeEvaluator, feasible: readonly number[]): number {
  if (feasible.length === 1 || scorers.length === 0) return feasible[0]!
  return feasible[selectHost(evaluator.totals(feasible), feasible.length)]!
}
