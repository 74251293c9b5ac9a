/** Shrinks a failing candidate: fewer settings, then smaller lists and maps, and the shortest release name that still fails. */
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { isSetting, type Part, type Parts } from './trials.ts'

type Holds<Value> = (value: Value) => boolean

/** Removes ever smaller runs of items, from the end, until no single one can go. `holds(items)` is known to be true. */
export function fewest<Item>(items: readonly Item[], holds: Holds<readonly Item[]>): readonly Item[] {
  let kept = items
  for (let size = Math.ceil(items.length / 2); size > 0; ) {
    const before = kept.length
    for (let end = kept.length; end > 0; end -= size) {
      const fewer = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)]
      if (holds(fewer)) kept = fewer
    }
    if (size === 1 && kept.length === before) break
    size = Math.ceil(Math.min(size, kept.length) / 2)
  }
  return kept
}

/** The least number above `low` that holds, found by bisection. `high` is known to hold. */
export function least(low: number, high: number, holds: Holds<number>): number {
  if (high - low <= 1) return high
  const middle = Math.floor((low + high) / 2)
  return holds(middle) ? least(low, middle, holds) : least(middle, high, holds)
}

function eachSimplified<Item>(
  items: readonly Item[],
  holds: Holds<readonly Item[]>,
  simplify: (item: Item, holds: Holds<Item>) => Item,
): readonly Item[] {
  return items.reduce(
    (current, item, index) =>
      current.with(
        index,
        simplify(item, (simpler) => holds(current.with(index, simpler))),
      ),
    items,
  )
}

type Entry = readonly [string, JsonValue]

const simplestEntry = ([key, value]: Entry, holds: Holds<Entry>): Entry => [
  key,
  simplestValue(value, (simpler) => holds([key, simpler])),
]

/** A list or a map keeps an item, because an empty one is not what a user would write. */
function simplestItems<Item>(
  items: readonly Item[],
  holds: Holds<readonly Item[]>,
  simplify: (item: Item, holds: Holds<Item>) => Item,
): readonly Item[] {
  const kept = fewest(items, (fewer) => fewer.length > 0 && holds(fewer))
  return eachSimplified(kept, holds, simplify)
}

function simplestValue(value: JsonValue, holds: Holds<JsonValue>): JsonValue {
  if (isList(value)) return simplestItems(value, holds, simplestValue)
  if (!isMap(value)) return value
  const holdsWith = (entries: readonly Entry[]): boolean => holds(Object.fromEntries(entries))
  return Object.fromEntries(simplestItems<Entry>(Object.entries(value), holdsWith, simplestEntry))
}

function simplestPart(part: Part, holds: Holds<Part>): Part {
  if (isSetting(part)) return { ...part, value: simplestValue(part.value, (value) => holds({ ...part, value })) }
  if (!('releaseName' in part)) return part
  const cut = (length: number): Part => ({ releaseName: part.releaseName.slice(0, length).replace(/[-.]$/, 'x') })
  return cut(least(0, part.releaseName.length, (length) => holds(cut(length))))
}

export const simplest = (parts: Parts, holds: Holds<Parts>): Parts => eachSimplified(parts, holds, simplestPart)
