/**
 * Simplifies the changes that reproduce a failure: lists and maps get fewer items, and the release name gets as short as possible.
 * In each function, `fails` tests whether the failure still occurs.
 */
import { type Fails, fewest, least, shrinkEach } from '../../search/shrink.ts'
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { type Change, type Changes, isValueOverride } from './trials.ts'

type MapEntry = readonly [string, JsonValue]

const simplestEntry = ([key, value]: MapEntry, fails: Fails<MapEntry>): MapEntry => [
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
  // An item without its name is not what a user would write.
  const keepsName = (entries: readonly MapEntry[]): boolean =>
    !('name' in value) || entries.some(([key]) => key === 'name')
  const failsWith = (entries: readonly MapEntry[]): boolean => keepsName(entries) && fails(Object.fromEntries(entries))
  return Object.fromEntries(simplestItems<MapEntry>(Object.entries(value), failsWith, simplestEntry))
}

function simplestChange(change: Change, fails: Fails<Change>): Change {
  // A part of a command, such as `86400` without `sleep`, is not what a user would write.
  if (isValueOverride(change) && change.path.at(-1) !== 'command')
    return { ...change, value: simplestValue(change.value, (value) => fails({ ...change, value })) }
  if (!('releaseName' in change)) return change
  // A release name cannot end in a dash or a dot.
  const cut = (length: number): Change => ({ releaseName: change.releaseName.slice(0, length).replace(/[-.]$/, 'x') })
  return cut(least(0, change.releaseName.length, (length) => fails(cut(length))))
}

export const simplest = (changes: Changes, fails: Fails<Changes>): Changes => shrinkEach(changes, fails, simplestChange)
