/**
 * Selects a node in a single pass. It applies to most Pods: those whose score depends only on cached per-node results
 * and on the number of matching Pods on each node. A property test compares it with the reference implementation.
 */
import { turnsOf } from './best.ts'
import type { ByCount, Cluster } from './plugin.ts'

export interface Picked {
  readonly slot: number
  /** The number of nodes evaluated. */
  readonly evaluated: number
}

export interface Field {
  /** Each node's score by slot, excluding the count-based score. Negative if the node is infeasible. */
  readonly points: Int32Array
  /** One more plugin's raw score for each node. `worth` maps a raw score to its final value. */
  readonly said: Int32Array | undefined
  readonly worth: readonly number[]
  readonly byCount: ByCount | undefined
  readonly weight: number
}

/** Computes a node's score on a cache miss. */
type Look = (slot: number) => unknown

export const UNKNOWN = -2

/** A shared array of zeros. */
let nobody = new Int32Array(0)

/**
 * The best node for each matching-Pod count. Nodes with equal counts get the same count-based score, so only the best
 * of them can win. `goodness` encodes the remaining score and the tie-break rank in one number.
 */
interface Tops {
  readonly goodness: number[]
  readonly slots: number[]
  /** The numbers of feasible and of evaluated nodes. */
  readonly found: number
  readonly evaluated: number
}

const NOBODY = Number.NEGATIVE_INFINITY

/** Stops at the first feasible node beyond the limit, like `findFeasible`. */
function goRound(field: Field, look: Look, { order, tallies }: Cluster, start: number, enough: number): Tops {
  const { points, said = nobody, worth, byCount } = field
  const counts = byCount ? tallies(byCount.counted).bySlot : nobody
  const { length } = order
  const turnOf = turnsOf(length)
  const goodness = [NOBODY]
  const slots = [0]
  let found = 0
  let evaluated = 0
  for (let at = start % length; evaluated < length; evaluated++, at = at + 1 < length ? at + 1 : 0) {
    const slot = order[at]!
    if (points[slot] === UNKNOWN) look(slot)
    if (points[slot]! < 0) continue
    if (found === enough) break
    const count = counts[slot]!
    const own = (points[slot]! + worth[said[slot]!]!) * turnOf.length - turnOf[found++]!
    if (count < goodness.length && own <= goodness[count]!) continue
    for (; goodness.length <= count; slots.push(0)) goodness.push(NOBODY)
    goodness[count] = own
    slots[count] = slot
  }
  return { goodness, slots, found, evaluated }
}

/** Undefined if no node is feasible. */
export function pick(field: Field, look: Look, cluster: Cluster, start: number, enough: number): Picked | undefined {
  const { byCount, weight, points } = field
  if (nobody.length < points.length) nobody = new Int32Array(points.length)
  const { goodness, slots, found, evaluated } = goRound(field, look, cluster, start, enough)
  if (found === 0) return undefined
  const perPoint = turnsOf(cluster.order.length).length
  const fewest = goodness.findIndex((top) => top > NOBODY)
  const pointsOf = byCount?.points(found, fewest, goodness.length - 1)
  let best = fewest
  for (let count = fewest; count < goodness.length; count++) {
    goodness[count]! += pointsOf ? weight * perPoint * pointsOf(count) : 0
    if (goodness[count]! > goodness[best]!) best = count
  }
  return { slot: slots[best]!, evaluated }
}
