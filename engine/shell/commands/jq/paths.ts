/** Gets, sets and deletes nested jq values by path. */
import { type Budget, enforce, spend } from '../../../std/budget.ts'
import { compare } from './compare.ts'
import {
  codePointCount,
  isList,
  isObject,
  type Json,
  type JsonObject,
  jqError,
  kindOf,
  plain,
  skipCodePoints,
} from './json.ts'
import { JQ_VALUE_DEPTH, spendOnArray, spendOnObject, spendOnText } from './limits.ts'

/** Keys, indexes, and `{start, end}` for slices. */
export type Path = readonly Json[]

export function asPath(value: Json): Path {
  if (!isList(value)) throw jqError('Path must be specified as an array')
  return value
}

const indexError = (value: Json, key: Json): unknown =>
  jqError(`Cannot index ${kindOf(value)} with ${typeof key === 'string' ? `string "${key}"` : kindOf(key)}`)

/** Resolves an index; a negative one counts from the end. */
function resolveIndex(list: readonly Json[], index: number): number {
  const whole = Math.trunc(index)
  return whole < 0 ? list.length + whole : whole
}

/** `value[key]`. */
export function elementOf(value: Json, index: Json, budget: Budget): Json {
  const key = plain(index)
  if (typeof key === 'string') spendOnText(budget, key.length)
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null
  if (isList(value) && typeof key === 'number') return value[resolveIndex(value, key)] ?? null
  if (value === null && (typeof key === 'string' || typeof key === 'number' || isObject(key))) return null
  if (isObject(key) && (isList(value) || typeof value === 'string')) return sliceOf(value, key, budget)
  if (isList(value) && isList(key)) return indexesOf(value, key, budget)
  throw indexError(value, key)
}

/** The positions at which `part` occurs in `whole`. */
function indexesOf(whole: readonly Json[], part: readonly Json[], budget: Budget): readonly number[] {
  const found: number[] = []
  for (let at = 0; part.length > 0 && at + part.length <= whole.length; at++)
    if (part.every((item, offset) => compare(whole[at + offset]!, item, budget) === 0)) found.push(at)
  return found
}

function rangeOf(length: number, slice: JsonObject): readonly [from: number, to: number] {
  const bound = (name: string, fallback: number): number => {
    const value = slice.has(name) ? plain(slice.get(name)!) : false
    if (value === null || Number.isNaN(value)) return fallback
    if (typeof value !== 'number') throw jqError('Array/string slice indices must be integers')
    return Math.min(Math.max(value < 0 ? length + value : value, 0), length)
  }
  const from = Math.floor(bound('start', 0))
  return [from, Math.max(from, Math.ceil(bound('end', length)))]
}

function sliceOf(value: string | readonly Json[], slice: JsonObject, budget: Budget): Json {
  if (typeof value !== 'string') {
    const [from, to] = rangeOf(value.length, slice)
    spendOnArray(budget, to - from)
    return value.slice(from, to)
  }
  spendOnText(budget, value.length)
  const length = codePointCount(value)
  const [from, to] = rangeOf(length, slice)
  if (length === value.length) return value.slice(from, to)
  const start = skipCodePoints(value, 0, from)
  return value.slice(start, skipCodePoints(value, start, to - from))
}

export function getPath(value: Json, path: Path, budget: Budget): Json {
  spend(budget, path.length)
  return path.reduce<Json>((found, key) => elementOf(found, key, budget), value)
}

/** A series of writes. A container is copied at the first write and changed in place after that. */
export interface Edit {
  readonly budget: Budget
  readonly copies: Set<Json>
}

export const newEdit = (budget: Budget): Edit => ({ budget, copies: new Set() })

function withField(object: JsonObject | null, key: string, value: Json, { budget, copies }: Edit): Json {
  if (copies.has(object)) return (object as Map<string, Json>).set(key, value)
  spendOnObject(budget, object?.size ?? 0)
  const copy = new Map(object).set(key, value)
  copies.add(copy)
  return copy
}

function withItem(list: readonly Json[], index: number, item: Json, { budget, copies }: Edit): Json {
  if (Number.isNaN(index)) throw jqError('Cannot set array element at NaN index')
  const at = resolveIndex(list, index)
  if (at < 0) throw jqError('Out of bounds negative array index')
  const isCopy = copies.has(list)
  if (!isCopy || at > list.length) spendOnArray(budget, Math.max(list.length, at + 1))
  const items = isCopy ? (list as Json[]) : list.slice()
  copies.add(items)
  while (items.length < at) items.push(null)
  items[at] = item
  return items
}

function withSlice(list: readonly Json[], slice: JsonObject, items: Json, { budget }: Edit): Json {
  const [from, to] = rangeOf(list.length, slice)
  if (!isList(items)) throw jqError('A slice of an array can only be assigned another array')
  spendOnArray(budget, list.length - (to - from) + items.length)
  return list.slice(0, from).concat(items, list.slice(to))
}

function withElement(value: Json, key: Json, element: Json, edit: Edit): Json {
  if (typeof key === 'string' && (value === null || isObject(value))) return withField(value, key, element, edit)
  if (typeof key === 'number' && (value === null || isList(value))) return withItem(value ?? [], key, element, edit)
  if (isObject(key) && (value === null || isList(value))) return withSlice(value ?? [], key, element, edit)
  if (isObject(key) && typeof value === 'string') throw jqError('Cannot update string slices')
  throw jqError(`Cannot update field at ${kindOf(key)} index of ${kindOf(value)}`)
}

export function setPath(value: Json, path: Path, next: Json, edit: Edit, depth = 0): Json {
  if (depth === path.length) return next
  enforce(JQ_VALUE_DEPTH, depth)
  spend(edit.budget, 2)
  const key = plain(path[depth]!)
  return withElement(value, key, setPath(elementOf(value, key, edit.budget), path, next, edit, depth + 1), edit)
}

function withoutItems(list: readonly Json[], keys: readonly Json[], budget: Budget): Json {
  spend(budget, list.length)
  const removed = new Uint8Array(list.length)
  for (const key of keys) {
    if (typeof key === 'number') removed[resolveIndex(list, key)] = 1
    else if (!isObject(key)) throw jqError(`Cannot delete ${kindOf(key)} element of array`)
    else {
      spend(budget, list.length >> 6)
      removed.fill(1, ...rangeOf(list.length, key))
    }
  }
  return list.filter((_item, at) => !removed[at])
}

function without(value: Json, keys: readonly Json[], budget: Budget): Json {
  if (value === null || keys.length === 0) return value
  if (isList(value)) return withoutItems(value, keys, budget)
  if (!isObject(value)) throw jqError(`Cannot delete fields from ${kindOf(value)}`)
  spendOnObject(budget, value.size)
  const rest = new Map(value)
  for (const key of keys) {
    if (typeof key !== 'string') throw jqError(`Cannot delete ${kindOf(key)} field of object`)
    rest.delete(key)
  }
  return rest
}

/** Deletes the members of a container last and all at once, so that every index refers to the original array. */
function deleteSorted(value: Json, paths: readonly Path[], edit: Edit, depth: number): Json {
  enforce(JQ_VALUE_DEPTH, depth)
  const keys: Json[] = []
  let result = value
  for (let from = 0, to = 1; from < paths.length; from = to++) {
    const key = plain(paths[from]![depth]!)
    while (to < paths.length && compare(paths[to]![depth]!, key, edit.budget) === 0) to++
    const isWhole = paths[from]!.length === depth + 1
    const inner = isWhole ? null : elementOf(result, key, edit.budget)
    if (isWhole) keys.push(key)
    if (inner !== null)
      result = withElement(result, key, deleteSorted(inner, paths.slice(from, to), edit, depth + 1), edit)
  }
  return without(result, keys, edit.budget)
}

export function deletePaths(value: Json, paths: readonly Path[], budget: Budget): Json {
  const sorted = [...paths].sort((a, b) => compare(a, b, budget))
  return sorted[0]?.length === 0 ? null : deleteSorted(value, sorted, newEdit(budget), 0)
}
