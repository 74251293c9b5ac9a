/**
 * The quick way to a node, for Pods of which there is no more to say than what is known of each node and how many Pods of their kind are
 * there: once round the nodes is enough. That is most Pods there are. A property test compares what is picked with what the plain way
 * finds.
 */
import { turnsOf } from './best.ts'
import type { ByCount, Cluster } from './plugin.ts'

export interface Picked {
  readonly slot: number
  /** How many nodes were looked at. */
  readonly evaluated: number
}

export interface Field {
  /** The points of each node by slot, without those by count; negative where the Pod may not go. */
  readonly points: Int32Array
  /** What one more plugin says of each node, by slot, and what each thing that it says is worth. */
  readonly said: Int32Array | undefined
  readonly worth: readonly number[]
  readonly byCount: ByCount | undefined
  readonly weight: number
}

/** Finds out the points of a node if they are not known. */
type Look = (slot: number) => unknown

export const UNKNOWN = -2

/** Counts nobody on any node. */
let nobody = new Int32Array(0)

/**
 * Nodes with equally many Pods of the kind get equally many points for that, so only the best of them can be taken. These are the best, by
 * that count: how good they are, and their slots. A node is better by its other points, and among equals if its turn comes earlier: one
 * number says both.
 */
interface Tops {
  readonly goodness: number[]
  readonly slots: number[]
  /** How many nodes were feasible, and how many were looked at. */
  readonly found: number
  readonly evaluated: number
}

const NOBODY = Number.NEGATIVE_INFINITY

/** Ends when it meets a feasible node that it no longer needs, as `findFeasible` does. */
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
