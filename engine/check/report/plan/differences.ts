/**
 * Compares two values field by field. List items are matched by their merge key, or else by their name or position.
 *
 * The plan compares meaning and not text, so writing `1000m` for `1`, or spelling out a default, is no change.
 */

import { fieldOf, type Shape } from '../../../api/apply/shape.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals, withSortedKeys } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import { compareQuantities, parseQuantity } from '../../../std/quantity.ts'
import { changesOf } from '../../../std/unified-diff.ts'

export interface Difference {
  /** `spec.containers[web].image` */
  readonly path: string
  readonly before: JsonValue | undefined
  readonly after: JsonValue | undefined
  /** The same items in another order. `before` and `after` list their keys. */
  readonly isOrder?: true
}

type List = readonly JsonValue[]

export interface ComparedPosition {
  readonly path: string
  /** The type of the value, as server-side apply sees it. Undefined if it is unknown. */
  readonly shape: Shape | undefined
  /** Whether the order of the list at a path matters. `isKeyed`: its list type is `map` or `set`. */
  readonly isOrdered: (path: string, isKeyed: boolean) => boolean
}

/** An atomic value is a leaf for server-side apply, but the plan compares its parts too. */
function shapeOfField(parent: Shape | undefined, key: string): Shape | undefined {
  const shape = parent?.kind === 'leaf' ? parent.elementShape?.() : parent
  if (shape?.kind === 'struct') return fieldOf(shape, key)
  return shape?.kind === 'map' ? shape.item : undefined
}

function shapeOfItem(list: Shape | undefined): Shape | undefined {
  if (list?.kind === 'leaf') return list.elementShape?.()
  return list?.kind === 'struct' ? undefined : list?.item
}

/** A key with dots or slashes goes in brackets: `metadata.labels[helm.sh/chart]`. */
function pathWithKey(path: string, key: string): string {
  if (!/^[\w-]+$/.test(key)) return `${path}[${key}]`
  return path ? `${path}.${key}` : key
}

const fieldPosition = (position: ComparedPosition, key: string): ComparedPosition => ({
  ...position,
  path: pathWithKey(position.path, key),
  shape: shapeOfField(position.shape, key),
})

const itemPosition = (position: ComparedPosition, label: string | number): ComparedPosition => ({
  ...position,
  path: `${position.path}[${label}]`,
  shape: shapeOfItem(position.shape),
})

/** Fields that often identify the items of a list without a merge key, such as `host` in the rules of an Ingress. */
const USUAL_KEYS = [['name'], ['metadata', 'name'], ['host'], ['path'], ['key']]

/** A port is identified by its number, and by its protocol unless that is the default. */
function mergeKeyOf(shape: Shape | undefined, item: JsonValue): string | undefined {
  if (shape?.kind !== 'keyed') return undefined
  const keys = shape.keys.filter((key) => jsonAtPath(item, key) !== getOwn(shape.defaults, key))
  return keys.map((key) => scalarAsText(jsonAtPath(item, key)) ?? '').join('/')
}

const scalarAsText = (value: JsonValue | undefined): string | undefined =>
  value === undefined || isMap(value) || isList(value) ? undefined : String(value)

interface ItemKeys {
  readonly oldKeys: readonly string[]
  readonly newKeys: readonly string[]
}

/** The keys of the items of both lists, if some field identifies each of them. */
function itemKeysOf(shape: Shape | undefined, before: List, after: List): ItemKeys | undefined {
  const readers = [
    (item: JsonValue) => mergeKeyOf(shape, item) ?? '',
    ...USUAL_KEYS.map((path) => (item: JsonValue) => scalarAsText(jsonAtPath(item, ...path)) ?? ''),
  ]
  const areIdentifying = (keys: readonly string[]): boolean => !keys.includes('') && new Set(keys).size === keys.length
  return readers
    .map((read) => ({ oldKeys: before.map(read), newKeys: after.map(read) }))
    .find(({ oldKeys, newKeys }) => areIdentifying(oldKeys) && areIdentifying(newKeys))
}

function compareByKey(
  before: List,
  after: List,
  { oldKeys, newKeys }: ItemKeys,
  position: ComparedPosition,
): readonly Difference[] {
  const oldItems = new Map(oldKeys.map((key, index) => [key, before[index]]))
  const newItems = new Map(newKeys.map((key, index) => [key, after[index]]))
  const items = unique([...oldKeys, ...newKeys]).flatMap((key) =>
    valueDifferences(oldItems.get(key), newItems.get(key), itemPosition(position, key)),
  )
  const oldOrder = oldKeys.filter((key) => newItems.has(key))
  const newOrder = newKeys.filter((key) => oldItems.has(key))
  const isReordered =
    !jsonEquals(oldOrder, newOrder) && position.isOrdered(position.path, position.shape?.kind === 'keyed')
  return isReordered ? [...items, { path: position.path, before: oldOrder, after: newOrder, isOrder: true }] : items
}

/** Equal for two values that differ only in orders that do not matter. */
function canonicalText(value: JsonValue, isOrdered: boolean): string {
  if (isOrdered || !(isList(value) || isMap(value))) return stringifyJson(withSortedKeys(value))
  const parts = isList(value)
    ? value.map((item) => `:${canonicalText(item, false)}`)
    : Object.entries(value).map(([key, inner]) => `${key}:${canonicalText(inner, false)}`)
  return `(${parts.sort()})`
}

/** The positions in two sequences that differ, in pairs. A position without a partner was added or removed. */
export function changedPositions(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [number | undefined, number | undefined])[] {
  return changesOf(before, after).flatMap(({ equal, aLow, aHigh, bLow, bHigh }) =>
    Array.from(
      { length: equal ? 0 : Math.max(aHigh - aLow, bHigh - bLow) },
      (_, offset) =>
        [aLow + offset < aHigh ? aLow + offset : undefined, bLow + offset < bHigh ? bLow + offset : undefined] as const,
    ),
  )
}

/** Like `changedPositions`, for lists whose order does not matter. */
function unmatchedPositions(before: readonly string[], after: readonly string[]): ReturnType<typeof changedPositions> {
  const missingFrom = (other: ReadonlySet<string>, texts: readonly string[]): readonly number[] =>
    texts.flatMap((text, index) => (other.has(text) ? [] : [index]))
  const removed = missingFrom(new Set(after), before)
  const added = missingFrom(new Set(before), after)
  return Array.from({ length: Math.max(removed.length, added.length) }, (_, index) => [removed[index], added[index]])
}

function compareLists(before: List, after: List, position: ComparedPosition): readonly Difference[] {
  const keys = itemKeysOf(position.shape, before, after)
  if (keys) return compareByKey(before, after, keys, position)
  const isOrdered = position.isOrdered(position.path, position.shape?.kind === 'set')
  const oldTexts = before.map((item) => canonicalText(item, isOrdered))
  const newTexts = after.map((item) => canonicalText(item, isOrdered))
  const pairs = isOrdered ? changedPositions(oldTexts, newTexts) : unmatchedPositions(oldTexts, newTexts)
  return pairs.flatMap(([from, to]) =>
    valueDifferences(before[from ?? -1], after[to ?? -1], itemPosition(position, (to ?? from)!)),
  )
}

function isSameQuantity(
  before: JsonValue | undefined,
  after: JsonValue | undefined,
  { shape, path }: ComparedPosition,
): boolean {
  // A custom resource has no shape that says so, but `resources.limits.memory` is a quantity there too.
  const isQuantity = (shape?.kind === 'leaf' && shape.of === 'quantity') || /\.(?:requests|limits)\.[\w-]+$/.test(path)
  if (!isQuantity) return false
  const oldAmount = parseQuantity(scalarAsText(before) ?? '')
  const newAmount = parseQuantity(scalarAsText(after) ?? '')
  return oldAmount !== undefined && newAmount !== undefined && compareQuantities(oldAmount, newAmount) === 0
}

/** What an absent value is compared as. A mapping or list that is added or removed is listed by its contents, but a list item whole. */
function substituteForAbsent(counterpart: JsonValue | undefined, { path }: ComparedPosition): JsonValue | undefined {
  const hasContent = (isMap(counterpart) || isList(counterpart)) && Object.keys(counterpart).length > 0
  if (!hasContent || path.endsWith(']')) return undefined
  return isList(counterpart) ? [] : {}
}

export function valueDifferences(
  before: JsonValue | undefined,
  after: JsonValue | undefined,
  position: ComparedPosition,
): readonly Difference[] {
  if (jsonEquals(before, after) || isSameQuantity(before, after, position)) return []
  const old = before === undefined ? substituteForAbsent(after, position) : before
  const next = after === undefined ? substituteForAbsent(before, position) : after
  if (isList(old) && isList(next)) return compareLists(old, next, position)
  if (!isMap(old) || !isMap(next)) return [{ path: position.path, before, after }]
  const keys = unique([...Object.keys(old), ...Object.keys(next)])
  return keys.flatMap((key) => valueDifferences(getOwn(old, key), getOwn(next, key), fieldPosition(position, key)))
}
