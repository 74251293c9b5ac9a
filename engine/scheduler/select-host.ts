/**
 * Selects the highest-scoring node. Ties are not broken at random: upstream heapifies the feasible nodes and takes the
 * root. A child moves up only past a strictly lower parent, and the left child wins a tie, so the winner is the first
 * top-scoring node in a pre-order traversal of the heap.
 *
 * Upstream: pkg/scheduler/schedule_one.go (prioritizeNodes, selectHost)
 */
import { cacheSlot } from '../std/cache.ts'

/** The pre-order rank of each heap position. The relative order of two positions does not depend on the heap size. */
const cachedRanks = cacheSlot<Int32Array>()

function preorderRanks(size: number): Int32Array {
  const order = new Int32Array(size)
  let next = 0
  const visit = (position: number): void => {
    if (position >= size) return
    order[position] = next++
    visit(2 * position + 1)
    visit(2 * position + 2)
  }
  visit(0)
  return order
}

/** Returns the ranks of at least `count` positions. The lowest rank wins a tie. */
export function tieBreakRanks(count: number): Int32Array {
  const ranks = cachedRanks.get()
  return ranks && ranks.length >= count ? ranks : cachedRanks.set(preorderRanks(2 * count + 1))
}

/** Returns the index of the winning score. */
export function selectHost(scores: ArrayLike<number>, count: number = scores.length): number {
  const ranks = tieBreakRanks(count)
  let top = 0
  for (let i = 1; i < count; i++) {
    const difference = scores[i]! - scores[top]!
    if (difference > 0 || (difference === 0 && ranks[i]! < ranks[top]!)) top = i
  }
  return top
}
