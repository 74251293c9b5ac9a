/**
 * Compares two versions of an object and returns the changed paths as a field set, the FieldsV1 tree of `managedFields`. Subtrees that are
 * the same reference are skipped, and a `Step` builds a field set one entry at a time.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/typed/compare.go
 */

import { memoizeByString, memoizeWithDependency } from '../../std/cache.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import type { FieldsV1 } from '../object.ts'
import { emptyStep, type FieldSet, LEAF, type Step, setOf, withEntry, withSelf } from './field-set.ts'
import {
  fieldOf,
  isAtomic,
  isEmptyMap,
  itemElement,
  type Json,
  type JsonMap,
  type KeyedShape,
  type MapShape,
  type SetShape,
  type Shape,
  type StructShape,
  valueElement,
} from './shape.ts'

const isEmpty = (value: Json): boolean =>
  value === undefined || value === null || (Array.isArray(value) ? value.length === 0 : isEmptyMap(value as object))

/** Called for each child of a container with its path element and shape. */
type Visit = (element: string, part: Json, shape: Shape) => void

/** Interns `f:name` strings. */
const fieldElement = memoizeByString((name) => `f:${name}`)

const SCALAR: Shape = { kind: 'leaf', of: 'any' }

function visitChildren(value: Json, shape: Shape, visit: Visit): void {
  if (value === null) return
  if (shape.kind === 'struct') visitFields(value as JsonMap, shape, visit)
  else if (shape.kind === 'map')
    for (const key in value as JsonMap) visit(`f:${key}`, getOwn(value as JsonMap, key), shape.item)
  else if (shape.kind === 'keyed') visitItems(value as readonly Json[], shape, visit)
  else for (const item of value as readonly Json[]) visit(valueElement(item), item, SCALAR)
}

function visitFields(value: JsonMap, struct: StructShape, visit: Visit): void {
  for (const name in value) {
    const shape = fieldOf(struct, name)
    if (shape) visit(fieldElement(name), value[name], shape)
  }
}

function visitItems(list: readonly Json[], shape: KeyedShape, visit: Visit): void {
  for (const item of list) {
    const element = itemElement(shape, item)
    if (element) visit(element, item, shape.item)
  }
}

/** The cached result for these two values, if any. */
function cachedComparison(old: Json | undefined, updated: object, shape: Shape): FieldSet | 'unknown' {
  if (shape.kind !== 'struct' || !shape.comparisonCache) return 'unknown'
  const compared = shape.comparisonCache.get(updated)
  return compared && compared.old === old ? compared.set : 'unknown'
}

function cacheComparison(old: Json | undefined, updated: object, shape: Shape, set: FieldSet): FieldSet {
  if (shape.kind === 'struct') shape.comparisonCache?.set(updated, { old, set })
  return set
}

const NO_ELEMENTS: readonly string[] = []

/** Items that share a key, such as two environment variables of one name, are owned together as one leaf. */
function repeatedElements(list: readonly Json[], shape: KeyedShape | SetShape): readonly string[] {
  if (list.length < 2 || shape.kind !== 'keyed') return NO_ELEMENTS
  const seen = new Set<string>()
  let repeated = NO_ELEMENTS
  for (const item of list) {
    const element = itemElement(shape, item)
    if (element === undefined) continue
    if (seen.has(element) && !repeated.includes(element)) repeated = [...repeated, element]
    seen.add(element)
  }
  return repeated
}

/** The set of a newly added value and all its descendants. */
function wholeSet(value: Json, shape: Shape): FieldsV1 {
  if (isAtomic(value, shape) || isEmpty(value)) return LEAF
  const before = cachedComparison(undefined, value as object, shape)
  if (before !== 'unknown') return before!
  let step: Step = emptyStep()
  const repeated = shape.kind === 'keyed' ? repeatedElements(value as readonly Json[], shape) : NO_ELEMENTS
  visitChildren(value, shape, (element, part, below) => {
    if (!repeated.includes(element)) step = withEntry(step, element, wholeSet(part, below))
  })
  for (const element of repeated) step = withEntry(step, element, LEAF)
  return cacheComparison(undefined, value as object, shape, setOf(withSelf(step)))!
}

type Compare = (old: Json | undefined, updated: Json | undefined, shape: Shape) => FieldSet

const partOf = (parts: StructShape | MapShape, name: string): Shape | undefined =>
  parts.kind === 'map' ? parts.item : fieldOf(parts, name)

function changedFields(old: JsonMap, updated: JsonMap, parts: StructShape | MapShape, compare: Compare): FieldSet {
  let step: Step = emptyStep()
  for (const name in updated) {
    const before = getOwn(old, name)
    const after = updated[name]
    if (before === after) continue
    const shape = partOf(parts, name)
    const below = shape && compare(before, after, shape)
    if (below) step = withEntry(step, fieldElement(name), below)
  }
  return setOf(step)
}

const nameOf = (item: Json, shape: KeyedShape | SetShape): string | undefined =>
  shape.kind === 'keyed' ? itemElement(shape, item) : valueElement(item)

const NO_ITEMS: readonly Json[] = []

const isSameItem = (a: Json, b: Json, shape: KeyedShape | SetShape): boolean =>
  shape.kind === 'keyed' && shape.keys.every((key) => getOwn(a as JsonMap, key) === getOwn(b as JsonMap, key))

const MIN_INDEXED_LENGTH = 32

/** The first of several items with the same name wins. */
const itemsByName = memoizeWithDependency(
  (items: readonly Json[], shape: KeyedShape | SetShape) =>
    new Map(items.map((item) => [nameOf(item, shape), item] as const).reverse()),
)

/** Checks the same index first, because items rarely move. */
function counterpart(old: readonly Json[], index: number, item: Json, shape: KeyedShape | SetShape): Json | undefined {
  const same = old[index]
  if (same !== undefined && isSameItem(same, item, shape)) return same
  const element = nameOf(item, shape)
  if (old.length >= MIN_INDEXED_LENGTH) return itemsByName(old, shape).get(element)
  return old.find((candidate) => nameOf(candidate, shape) === element)
}

function changedItems(
  old: readonly Json[],
  updated: readonly Json[],
  shape: KeyedShape | SetShape,
  compare: Compare,
): FieldSet {
  const part = shape.kind === 'keyed' ? shape.item : SCALAR
  let step: Step = emptyStep()
  let repeated: readonly [old: readonly string[], updated: readonly string[]] | undefined
  for (let i = 0; i < updated.length; i++) {
    const item = updated[i]
    if (item === old[i]) continue
    const changed = compare(counterpart(old, i, item, shape), item, part)
    const element = changed && nameOf(item, shape)
    if (!element) continue
    repeated ??= [repeatedElements(old, shape), repeatedElements(updated, shape)]
    const whole = repeated[1].includes(element) ? LEAF : repeated[0].includes(element) && wholeSet(item, part)
    step = withEntry(step, element, whole || changed)
  }
  return setOf(step)
}

const NOTHING: JsonMap = {}

/** Runs `compare` over the parts of `updated` beside those of `old`. */
function compareChildren(old: Json, updated: Json, shape: Shape, compare: Compare): FieldSet {
  if (shape.kind === 'struct' || shape.kind === 'map')
    return changedFields((old ?? NOTHING) as JsonMap, updated as JsonMap, shape, compare)
  if (shape.kind === 'leaf') return undefined
  return changedItems((old ?? NO_ITEMS) as readonly Json[], updated as readonly Json[], shape, compare)
}

/** The paths that were added or modified. */
export function changedSet(old: Json | undefined, updated: Json | undefined, shape: Shape): FieldSet {
  if (old === updated || updated === undefined) return undefined
  if (old === undefined) return wholeSet(updated, shape)
  if (isAtomic(updated, shape) || (isEmpty(old) && isEmpty(updated))) return jsonEquals(old, updated) ? undefined : LEAF
  if (updated === null) return undefined
  const before = cachedComparison(old, updated as object, shape)
  return before !== 'unknown'
    ? before
    : cacheComparison(old, updated as object, shape, compareChildren(old, updated, shape, changedSet))
}

function hasChangedItem(old: readonly Json[], updated: readonly Json[], shape: KeyedShape | SetShape): boolean {
  const part = shape.kind === 'keyed' ? shape.item : SCALAR
  return updated.some(
    (item, i) =>
      item !== old[i] && hasChanged(counterpart(old, i, item, shape), item, part) && nameOf(item, shape) !== undefined,
  )
}

/** Whether `changedSet` would be non-empty. */
export function hasChanged(old: Json | undefined, updated: Json | undefined, shape: Shape): boolean {
  if (old === updated || updated === undefined) return false
  if (old === undefined) return true
  if (isAtomic(updated, shape) || (isEmpty(old) && isEmpty(updated))) return !jsonEquals(old, updated)
  if (updated === null) return false
  if (shape.kind === 'keyed' || shape.kind === 'set')
    return hasChangedItem((old ?? NO_ITEMS) as readonly Json[], updated as readonly Json[], shape)
  for (const name in updated as JsonMap) {
    const below = partOf(shape as StructShape | MapShape, name)
    if (below && hasChanged(getOwn(old as JsonMap | null, name), getOwn(updated as JsonMap, name), below)) return true
  }
  return false
}

/** The paths that are no longer there. */
export function removedSet(old: Json | undefined, updated: Json | undefined, shape: Shape): FieldSet {
  if (old === updated || old === undefined) return undefined
  if (updated === undefined) return wholeSet(old, shape)
  if (isAtomic(old, shape) || isEmpty(old)) return undefined
  return compareChildren(updated, old, shape, (after, before, below) => removedSet(before, after, below))
}

/**
 * The field set of an apply configuration. Unlike in `wholeSet`, non-empty structs and lists are not members
 * themselves.
 */
export function configuredSet(value: Json, shape: Shape): FieldSet {
  if (isAtomic(value, shape)) return LEAF
  if (value === null || value === undefined) return undefined
  let step: Step = emptyStep()
  const items = shape.kind !== 'struct'
  visitChildren(value, shape, (element, part, below) => {
    const named = configuredChildSet(part, below, items)
    if (named) step = withEntry(step, element, named)
  })
  return setOf(step)
}

const isEmptyPart = (part: Json): boolean =>
  part === null || (typeof part === 'object' && !Array.isArray(part) && isEmptyMap(part as object))

/** Map and list items are always members. Struct fields are members only when empty. */
function configuredChildSet(part: Json, shape: Shape, item: boolean): FieldSet {
  const named = configuredSet(part, shape)
  return item || isEmptyPart(part) ? withSelfMember(named) : named
}

function withSelfMember(set: FieldSet): FieldsV1 {
  if (!set || set === LEAF) return LEAF
  let step: Step = emptyStep()
  for (const element in set) step = withEntry(step, element, set[element]!)
  return '.' in set ? set : setOf(withSelf(step))!
}
