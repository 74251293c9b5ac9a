/**
 * CEL's list and set extension libraries.
 *
 * Upstream: github.com/google/cel-go/ext/{lists,sets}.go
 */
import type { FunctionTable } from './functions.ts'
import {
  bytesIn,
  compareValues,
  errorValue,
  isList,
  kindOf,
  optionalValue,
  type TaggedValue,
  type Value,
  valueEquals,
} from './values.ts'

type List = readonly Value[]

const has = (list: List, value: Value): boolean => list.some((item) => valueEquals(item, value))

const unique = (list: List): List =>
  list.filter((value, index) => list.findIndex((other) => valueEquals(other, value)) === index)

function flat(list: List, depth = 1n): Value {
  if (depth < 0n) return errorValue('level must be non-negative')
  return (list as readonly unknown[]).flat(Number(depth) as 1) as List
}

function slice(list: List, from: bigint, to: bigint): Value {
  if (from < 0n || to < 0n) return errorValue(`cannot slice(${from}, ${to}), negative indexes not supported`)
  if (from > to) return errorValue(`cannot slice(${from}, ${to}), start index must be less than or equal to end index`)
  if (to > list.length) return errorValue(`cannot slice(${from}, ${to}), list is length ${list.length}`)
  return list.slice(Number(from), Number(to))
}

/** The items in the order of their keys. */
export function sortedBy(keys: List, itemAt: (index: number) => Value): Value {
  const [first] = keys
  if (first === undefined) return []
  if (typeof first !== 'number' && Number.isNaN(compareValues(first, first)))
    return errorValue('list elements must be comparable')
  if (keys.some((key) => kindOf(key) !== kindOf(first))) return errorValue('list elements must have the same type')
  return [...keys.keys()].sort((one, other) => compareValues(keys[one]!, keys[other]!)).map(itemAt)
}

const size = (collection: List | ReadonlyMap<Value, Value>): bigint =>
  BigInt(isList(collection) ? collection.length : (collection as Map<Value, Value>).size)

const bytes = (value: TaggedValue): bigint => BigInt(bytesIn(value).length)

const includes = (list: List, subset: List): boolean => subset.every((value) => has(list, value))

export const LISTS: FunctionTable = {
  'size(list(A)): int': size,
  'size(map(A, B)): int': size,
  'size(bytes): int': bytes,
  'list(A).size(): int': size,
  'map(A, B).size(): int': size,
  'bytes.size(): int': bytes,
  'list(A).slice(int, int): list(A)': slice,
  'list(list(A)).flatten(): list(A)': flat,
  'list(dyn).flatten(int): list(dyn)': flat,
  'lists.range(int): list(int)': (count: bigint) =>
    Array.from({ length: Number(count) }, (_none, index) => BigInt(index)),
  'list(A).distinct(): list(A)': unique,
  'list(A).reverse(): list(A)': (list: List) => [...list].reverse(),
  'list(A).sort(): list(A)': (list: List) => sortedBy(list, (index) => list[index]!),
  'list(A).first(): optional_type(A)': (list: List) => optionalValue(list[0]),
  'list(A).last(): optional_type(A)': (list: List) => optionalValue(list.at(-1)),
  'sets.contains(list(A), list(A)): bool': includes,
  'sets.equivalent(list(A), list(A)): bool': (one: List, other: List) => includes(one, other) && includes(other, one),
  'sets.intersects(list(A), list(A)): bool': (one: List, other: List) => one.some((value) => has(other, value)),
}
