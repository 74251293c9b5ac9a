/**
 * What is different between two versions of a sorted map. Versions share what they have in common, so finding the few
 * entries that changed costs as much as they are, not as much as the map is: the way to keep a dense copy up to date.
 */
import { childIndex, emptySorted, type Sorted } from './sorted.ts'

export type VisitDifference<V, K> = (key: K, before: V | undefined, after: V | undefined) => void

/** Tells of every key whose value is not the very same in both, in order. */
export function visitDifferences<V, K extends string | number>(
  before: Sorted<V, K>,
  after: Sorted<V, K>,
  visit: VisitDifference<V, K>,
): void {
  if (before === after) return
  if (before.keys === after.keys) visitAlike(before, after, visit)
  else visitPartDifferences([before], [after], visit)
}

/** Two nodes with the very same keys differ child by child. */
function visitAlike<V, K extends string | number>(
  before: Sorted<V, K>,
  after: Sorted<V, K>,
  visit: VisitDifference<V, K>,
): void {
  const { height, keys } = before
  for (let i = 0; i < keys.length; i++) {
    const old = before.values[i]!
    const now = after.values[i]!
    if (old === now) continue
    if (height === 0) visit(keys[i]!, old as V, now as V)
    else visitDifferences(old as Sorted<V, K>, now as Sorted<V, K>, visit)
  }
}

/** Nodes of a map, in order. */
export type Parts<V, K extends string | number = string> = readonly Sorted<V, K>[]

/** How far somebody has gone through a map: the nodes that lie ahead, the next one last, and how many entries of it he has passed. */
interface Cursor<V, K extends string | number> {
  readonly ahead: Sorted<V, K>[]
  passed: number
}

const nextNode = <V, K extends string | number>({ ahead }: Cursor<V, K>) => ahead.at(-1) ?? emptySorted<V, K>()

function passNode<V, K extends string | number>(cursor: Cursor<V, K>): void {
  cursor.ahead.pop()
  cursor.passed = 0
}

/** Its children take the place of the next node. */
function openNode<V, K extends string | number>({ ahead }: Cursor<V, K>): void {
  const children = ahead.pop()!.values as Parts<V, K>
  for (let i = children.length - 1; i >= 0; i--) ahead.push(children[i]!)
}

/** Goes through two leaves side by side, until one of them ends. */
function visitLeaves<V, K extends string | number>(
  before: Cursor<V, K>,
  after: Cursor<V, K>,
  visit: VisitDifference<V, K>,
): void {
  const old = nextNode(before)
  const now = nextNode(after)
  do {
    const oldKey = old.keys[before.passed]
    const newKey = now.keys[after.passed]
    const stays = oldKey === newKey
    const isGone = !stays && (newKey === undefined || (oldKey !== undefined && oldKey < newKey))
    const was = stays || isGone ? old.values[before.passed++] : undefined
    const is = isGone ? undefined : now.values[after.passed++]
    if (was !== is) visit(isGone ? oldKey! : newKey!, was as V, is as V)
  } while (before.passed < old.size && after.passed < now.size)
  if (before.passed >= old.size) passNode(before)
  if (after.passed >= now.size) passNode(after)
}

/** The same as between two maps, for parts of them, which may be built differently. */
export function visitPartDifferences<V, K extends string | number>(
  oldParts: Parts<V, K>,
  newParts: Parts<V, K>,
  visit: VisitDifference<V, K>,
): void {
  const before = { ahead: oldParts.toReversed(), passed: 0 }
  const after = { ahead: newParts.toReversed(), passed: 0 }
  while (before.ahead.length + after.ahead.length > 0) {
    const old = nextNode(before)
    const now = nextNode(after)
    if (old === now && before.passed === after.passed) {
      passNode(before)
      passNode(after)
    } else if (old.height + now.height > 0) openNode(old.height < now.height ? after : before)
    else visitLeaves(before, after, visit)
  }
}

/**
 * The parts of a map that hold the keys from `first` to `last`, and a few neighbours. Whoever keeps them keeps nothing else of that version
 * of the map.
 */
export function partsBetween<V, K extends string | number>(map: Sorted<V, K>, first: K, last: K): Parts<V, K> {
  if (map.height === 0) return [map]
  const children = map.values as Parts<V, K>
  const [from, to] = [childIndex(map.keys, first), childIndex(map.keys, last)]
  if (from === to) return partsBetween(children[from]!, first, last)
  return [
    ...partsBetween(children[from]!, first, last),
    ...children.slice(from + 1, to),
    ...partsBetween(children[to]!, first, last),
  ]
}
