/**
 * Selects the highest-scoring node. Ties are not broken at random: upstream heapifies the feasible nodes and takes the
 * root. A child moves up only past a strictly lower parent, and the left child wins a tie, so the winner is the first
 * top-scoring node in a pre-order traversal of the heap.
 *
 * Upstream: pkg/scheduler/schedule_one.go (prioritizeNodes, selectHost)
 */

/** The pre-order rank of each heap position. The relative order of two positions does not depend on the heap size. */
let passed = walk(1023)

function walk(size: number): Int32Array {
  const order = new Int32Array(size)
  let next = 0
  const pass = (place: number): void => {
    if (place >= size) return
    order[place] = next++
    pass(2 * place + 1)
    pass(2 * place + 2)
  }
  pass(0)
  return order
}

/** Returns the ranks of at least `count` positions. The lowest rank wins a tie. */
export function turnsOf(count: number): Int32Array {
  if (passed.length < count) passed = walk(2 * count + 1)
  return passed
}

/** Returns the index of the winning score. */
export function best(scores: ArrayLike<number>, count: number = scores.length): number {
  const turns = turnsOf(count)
  let top = 0
  for (let i = 1; i < count; i++) {
    const better = scores[i]! - scores[top]!
    if (better > 0 || (better === 0 && turns[i]! < turns[top]!)) top = i
  }
  return top
}
