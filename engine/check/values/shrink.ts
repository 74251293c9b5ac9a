/** Shrinks a failing candidate: fewer settings, then smaller lists and maps, and the shortest release name that still fails. */
import { type Fails, fewest, least, shrinkEach } from '../../search/shrink.ts'
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { isSetting, type Part, type Parts } from './trials.ts'

type Entry = readonly [string, JsonValue]

const simplestEntry = ([key, value]: Entry, fails: Fails<Entry>): Entry => [
  key,
  simplestValue(value, (simpler) => fails([key, simpler])),
]

/** A list or a map keeps an item, because an empty one is not what a user would write. */
function simplestItems<Item>(
  items: readonly Item[],
  fails: Fails<readonly Item[]>,
  simplify: (item: Item, fails: Fails<Item>) => Item,
): readonly Item[] {
  const kept = fewest(items, (fewer) => fewer.length > 0 && fails(fewer))
  return shrinkEach(kept, fails, simplify)
}

function simplestValue(value: JsonValue, fails: Fails<JsonValue>): JsonValue {
  if (isList(value)) return simplestItems(value, fails, simplestValue)
  if (!isMap(value)) return value
  const failsWith = (entries: readonly Entry[]): boolean => fails(Object.fromEntries(entries))
  return Object.fromEntries(simplestItems<Entry>(Object.entries(value), failsWith, simplestEntry))
}

function simplestPart(part: Part, fails: Fails<Part>): Part {
  if (isSetting(part)) return { ...part, value: simplestValue(part.value, (value) => fails({ ...part, value })) }
  if (!('releaseName' in part)) return part
  const cut = (length: number): Part => ({ releaseName: part.releaseName.slice(0, length).replace(/[-.]$/, 'x') })
  return cut(least(0, part.releaseName.length, (length) => fails(cut(length))))
}

export const simplest = (parts: Parts, fails: Fails<Parts>): Parts => shrinkEach(parts, fails, simplestPart)
