/**
 * JSON values as they appear in manifests. The YAML reader returns integers beyond double precision as bigints. They
 * take their stored form (int64.ts) when sent to the API server.
 */

import { isExactNumber } from './exact-number.ts'
import { exactInteger, storedInteger } from './int64.ts'
import { getOwn } from './own.ts'

export type JsonValue = null | boolean | number | bigint | string | readonly JsonValue[] | JsonObject

export interface JsonObject {
  readonly [key: string]: JsonValue
}

/** An object or an array. */
export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

/** An object that is not an array. Use `isMap` for parsed JSON, in which an `ExactNumber` is an object too. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const isMap = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isExactNumber(value)

export const isList = (value: unknown): value is readonly JsonValue[] => Array.isArray(value)

export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Keys in the order in which Go's encoding/json writes a map. */
export const sortedKeysOf = (map: object): string[] => Object.keys(map).sort(compareText)

/** Sorts all keys recursively, as an unstructured object is printed. */
export function withSortedKeys(value: JsonValue): JsonValue {
  if (isList(value)) return value.map(withSortedKeys)
  if (!isMap(value)) return value
  return Object.fromEntries(sortedKeysOf(value).map((key) => [key, withSortedKeys(value[key]!)]))
}

/** Converts bigints to their stored form. */
export function toPlainJson(value: JsonValue): Exclude<JsonValue, bigint> {
  if (typeof value === 'bigint') return storedInteger(value)
  if (isList(value)) return value.map(toPlainJson)
  if (!isMap(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toPlainJson(item)]))
}

/** The value at a path, or undefined. */
export function jsonAtPath(value: unknown, ...path: readonly (string | number)[]): JsonValue | undefined {
  let current = value
  for (const step of path) {
    if (typeof current !== 'object' || current === null) return undefined
    current = getOwn(current as Record<string, unknown>, step)
  }
  return current as JsonValue | undefined
}

/** The string at a path. It is empty if the value is missing or has another type. */
export function jsonTextAt(value: unknown, ...path: readonly (string | number)[]): string {
  const found = jsonAtPath(value, ...path)
  return typeof found === 'string' ? found : ''
}

/** The list at a path. It is empty if the value is missing or has another type. */
export function jsonListAt(value: unknown, ...path: readonly (string | number)[]): readonly JsonValue[] {
  const found = jsonAtPath(value, ...path)
  return isList(found) ? found : []
}

/** The map at a path. It is empty if the value is missing or has another type. */
export function jsonMapAt(value: unknown, ...path: readonly (string | number)[]): JsonObject {
  const found = jsonAtPath(value, ...path)
  return isMap(found) ? found : {}
}

/** The keys of the map at a path. */
export const jsonKeysAt = (value: unknown, ...path: readonly (string | number)[]): readonly string[] =>
  Object.keys(jsonMapAt(value, ...path))

/** Each value inside `value` that is neither a map nor a list, with the key that holds it. `key` is that of `value` itself. */
export function scalarsIn(value: JsonValue | undefined, key: string): readonly (readonly [string, JsonValue])[] {
  if (isList(value)) return value.flatMap((item) => scalarsIn(item, key))
  if (isMap(value)) return Object.entries(value).flatMap(([innerKey, inner]) => scalarsIn(inner, innerKey))
  return value === undefined ? [] : [[key, value]]
}

/** Sets the value at a path, creating missing objects. */
export function withJsonAtPath(
  value: JsonValue | undefined,
  path: readonly (string | number)[],
  leaf: JsonValue,
): JsonValue {
  const [step, ...rest] = path
  if (step === undefined) return leaf
  if (isList(value)) return value.map((item, index) => (index === step ? withJsonAtPath(item, rest, leaf) : item))
  const map = isMap(value) ? value : {}
  return { ...map, [step]: withJsonAtPath(getOwn(map, step), rest, leaf) }
}

/** Removes the key or the list item at a path that is not empty, if it is there. */
export function withoutJsonAtPath(value: JsonValue, path: readonly (string | number)[]): JsonValue {
  if (jsonAtPath(value, ...path) === undefined) return value
  const parentPath = path.slice(0, -1)
  const parent = jsonAtPath(value, ...parentPath)
  const last = path.at(-1)
  const rest = isList(parent) ? parent.toSpliced(Number(last), 1) : withoutKey(jsonMapAt(parent), String(last))
  return withJsonAtPath(value, parentPath, rest)
}

export function withoutKey(map: JsonObject, key: string): JsonObject {
  if (!(key in map)) return map
  const { [key]: _dropped, ...rest } = map
  return rest
}

/** Deep equality of JSON values. An integer is the same as a number, as a bigint and in its stored form. */
export function jsonEquals(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== typeof b) return isSameInteger(a, b)
  if (!isObject(a) || !isObject(b)) return false
  if (Array.isArray(a)) return Array.isArray(b) && listEquals(a, b)
  return !Array.isArray(b) && mapEquals(a, b)
}

function listEquals(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let index = 0; index < a.length; index++) if (!jsonEquals(a[index], b[index])) return false
  return true
}

function mapEquals(a: Readonly<Record<string, unknown>>, b: Readonly<Record<string, unknown>>): boolean {
  let unmatched = 0
  for (const key in a) {
    unmatched++
    if (!Object.hasOwn(b, key) || !jsonEquals(a[key], b[key])) return false
  }
  for (const _ in b) unmatched--
  return unmatched === 0
}

const isSameInteger = (a: unknown, b: unknown): boolean => (exactInteger(a) ?? Number.NaN) === exactInteger(b)
