/**
 * Selects a node in a single pass. It applies to most Pods: those whose score depends only on cached per-node results and on the number of
 * matching Pods on each node. A property test compares it with the reference implementation.
 */

import { cacheSlot } from '../std/cache.ts'
import type { ByCount, Cluster } from './plugin.ts'
import { tieBreakRanks } from './select-host.ts'

export interface Picked {
  readonly slot: number
  /** The number of nodes evaluated. */
  readonly evaluated: number
}

export interface ScoreTable {
  /** Each node's score by slot, excluding the count-based score. Negative if the node is infeasible. */
  readonly points: Int32Array
  /** One more plugin's raw score for each node. `weightedScores` maps a raw score to its final value. */
  readonly rawScores: Int32Array | undefined
  readonly weightedScores: readonly number[]
  readonly byCount: ByCount | undefined
  readonly weight: number
}

/** Computes a node's score on a cache miss. */
type Evaluate = (slot: number) => unknown

export const UNKNOWN = -2

const cachedZeros = cacheSlot<Int32Array>()

/** Returns at least `length` zeros. The array is shared and must not be written. */
function zeros(length: number): Int32Array {
  const cached = cachedZeros.get()
  return cached && cached.length >= length ? cached : cachedZeros.set(new Int32Array(length))
}

/**
 * The best node for each matching-Pod count. Nodes with equal counts get the same count-based score, so only the best
 * of them can win. `scores` encodes the remaining score and the tie-break rank in one number.
 */
interface BestByCount {
  readonly scores: number[]
  readonly slots: number[]
  /** The numbers of feasible and of evaluated nodes. */
  readonly found: number
  readonly evaluated: number
}

const NO_NODE = Number.NEGATIVE_INFINITY

/** Stops at the first feasible node beyond the limit, like `findFeasible`. */
function scanNodes(
  table: ScoreTable,
  evaluate: Evaluate,
  { order, podCounter }: Cluster,
  start: number,
  limit: number,
): BestByCount {
  const { points, rawScores = zeros(points.length), weightedScores, byCount } = table
  const counts = byCount ? podCounter(byCount.matcher).bySlot : zeros(points.length)
  const { length } = order
  const ranks = tieBreakRanks(length)
  const sortKeys = [NO_NODE]
  const slots = [0]
  let found = 0
  let evaluated = 0
  for (let at = start % length; evaluated < length; evaluated++, at = at + 1 < length ? at + 1 : 0) {
    const slot = order[at]!
    if (points[slot] === UNKNOWN) evaluate(slot)
    if (points[slot]! < 0) continue
    if (found === limit) break
    const count = counts[slot]!
    const sortKey = (points[slot]! + weightedScores[rawScores[slot]!]!) * ranks.length - ranks[found++]!
    if (count < sortKeys.length && sortKey <= sortKeys[count]!) continue
    for (; sortKeys.length <= count; slots.push(0)) sortKeys.push(NO_NODE)
    sortKeys[count] = sortKey
    slots[count] = slot
  }
  return { scores: sortKeys, slots, found, evaluated }
}

/** Undefined if no node is feasible. */
export function pick(
  table: ScoreTable,
  evaluate: Evaluate,
  cluster: Cluster,
  start: number,
  limit: number,
): Picked | undefined {
  const { byCount, weight } = table
  const { scores: sortKeys, slots, found, evaluated } = scanNodes(table, evaluate, cluster, start, limit)
  if (found === 0) return undefined
  const perPoint = tieBreakRanks(cluster.order.length).length
  const fewest = sortKeys.findIndex((top) => top > NO_NODE)
  const pointsOf = byCount?.scorerFor(found, fewest, sortKeys.length - 1)
  let best = fewest
  for (let count = fewest; count < sortKeys.length; count++) {
    sortKeys[count]! += pointsOf ? weight * perPoint * pointsOf(count) : 0
    if (sortKeys[count]! > sortKeys[best]!) best = count
  }
  return { slot: slots[best]!, evaluated }
}
