/**
 * Makes the failing input of a test smaller for as long as it still fails. Each function takes a value that is known to
 * fail and returns one that fails too, so a caller can chain the functions that fit its input.
 */
import type { Millis } from '../std/time.ts'

/** Runs a candidate, and returns whether it fails in the same way as the original. */
export type Fails<Value> = (candidate: Value) => boolean

/** Rejects all candidates after the first `maxAttempts`, without running them. */
export function withBudget<Value>(fails: Fails<Value>, maxAttempts: number): Fails<Value> {
  let left = maxAttempts
  return (candidate) => left-- > 0 && fails(candidate)
}

/** Rejects a candidate that equals `original` or an earlier candidate, without running it. */
export function withoutRepeats<Value>(
  fails: Fails<Value>,
  original: Value,
  keyOf: (value: Value) => string,
): Fails<Value> {
  const tried = new Set([keyOf(original)])
  return (candidate) => {
    const key = keyOf(candidate)
    if (tried.has(key)) return false
    tried.add(key)
    return fails(candidate)
  }
}

function firstFailing<Value>(candidates: Iterable<Value>, fails: Fails<Value>): Value | undefined {
  for (const candidate of candidates) if (fails(candidate)) return candidate
  return undefined
}

/** Moves to the first of the simpler values that fails, until none does. */
export function simplify<Value>(value: Value, fails: Fails<Value>, simpler: (value: Value) => Iterable<Value>): Value {
  const next = firstFailing(simpler(value), fails)
  return next === undefined ? value : simplify(next, fails, simpler)
}

/** Shrinks each item in turn, while the others stay as they are. */
export function shrinkEach<Item>(
  items: readonly Item[],
  fails: Fails<readonly Item[]>,
  shrinkItem: (item: Item, fails: Fails<Item>) => Item,
): readonly Item[] {
  let current = items
  for (const [index, item] of items.entries()) {
    const shrunk = shrinkItem(item, (candidate) => fails(current.with(index, candidate)))
    if (shrunk !== item) current = current.with(index, shrunk)
  }
  return current
}

/** The ways to remove the items from `start` up to `end`, the preferred one first. */
type Removal<Item> = (items: readonly Item[], start: number, end: number) => Iterable<readonly Item[]>

const spliced = <Item>(items: readonly Item[], start: number, end: number): readonly (readonly Item[])[] => [
  items.toSpliced(start, end - start),
]

/** Tries once to remove each chunk of `size` items, from the end. The chunk at the start may be shorter. */
export function removeChunks<Item>(
  items: readonly Item[],
  fails: Fails<readonly Item[]>,
  size: number,
  removal: Removal<Item> = spliced,
): readonly Item[] {
  let kept = items
  for (let end = items.length; end > 0; end -= size)
    kept = firstFailing(removal(kept, Math.max(0, end - size), end), fails) ?? kept
  return kept
}

/** Removes ever smaller chunks, until no single item can go. */
export function fewest<Item>(items: readonly Item[], fails: Fails<readonly Item[]>): readonly Item[] {
  let kept = items
  for (let size = Math.ceil(items.length / 2); size > 0; size = Math.ceil(Math.min(size, kept.length) / 2)) {
    const before = kept
    kept = removeChunks(kept, fails, size)
    if (size === 1 && kept === before) break
  }
  return kept
}

/** The least number above `low` that fails, found by bisection. `round` gives the numbers that may be tried. */
export function least(low: number, high: number, fails: Fails<number>, round = Math.floor): number {
  const middle = round((low + high) / 2)
  if (middle <= low || middle >= high) return high
  return fails(middle) ? least(low, middle, fails, round) : least(middle, high, fails, round)
}

const toWholeSeconds = (time: Millis): Millis => Math.round(time / 1000) * 1000

/** The shortest time from `low` on that fails: `low` itself, whole seconds, or `high`. */
export function shortestTime(low: Millis, high: Millis, fails: Fails<Millis>): Millis {
  if (low >= high) return high
  return fails(low) ? low : least(low, high, fails, toWholeSeconds)
}
