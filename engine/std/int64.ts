/**
 * Exact int64 values in plain JSON data. A safe integer is a JavaScript number. Any other int64 is a `LargeInteger`: its
 * decimal digits in a string, after an invisible marker.
 *
 * A string survives `JSON.stringify` and `structuredClone`, compares with `===`, and is a leaf for code that walks trees.
 * JavaScript reads the marker as white space, so `*`, `-`, `<`, `Math.min`, `Number()` and `BigInt()` work on it as on a
 * number. `+` and `typeof` do not: convert an int64 field with `Number()` before adding to it, and call `isLargeInteger`
 * before `typeof value === 'string'` on a value of unknown type.
 *
 * Write JSON for users with `stringifyJson`, which prints a `LargeInteger` as a number.
 *
 * Left out: a user's string that consists of two U+FEFF and the digits of such an integer is read as that integer.
 */

export type LargeInteger = `\ufeff\ufeff${bigint}`

export const MIN_INT64: bigint = -(2n ** 63n)
export const MAX_INT64: bigint = 2n ** 63n - 1n

const MARKER = '\ufeff\ufeff'
const LARGE_INTEGER = /^\ufeff\ufeff-?[1-9]\d{15,18}$/
const QUOTED_LARGE_INTEGERS = /(?<!\\)"\ufeff\ufeff(-?[1-9]\d{15,18})"(?!:)/g

export const isLargeInteger = (value: unknown): value is LargeInteger =>
  typeof value === 'string' && value.charCodeAt(0) === 0xfeff && LARGE_INTEGER.test(value)

/** Whether a JSON value is a string, and not an integer that is stored as one. */
export const isJsonString = (value: unknown): value is string => typeof value === 'string' && !isLargeInteger(value)

export const isInt64 = (value: bigint): boolean => value >= MIN_INT64 && value <= MAX_INT64

/** The stored form of an integer. Outside the range of int64 it is the nearest double, as in an unstructured object. */
export function storedInteger(value: bigint): number | LargeInteger {
  const nearest = Number(value)
  return Number.isSafeInteger(nearest) || !isInt64(value) ? nearest : `${MARKER}${value}`
}

/** The exact value of an integer in any form: a number, a bigint or a `LargeInteger`. Undefined for any other value. */
export function exactInteger(value: unknown): bigint | undefined {
  if (typeof value === 'bigint') return value
  return Number.isInteger(value) || isLargeInteger(value) ? BigInt(value as number | string) : undefined
}

/** Converts a `LargeInteger` to a bigint and returns any other value unchanged. */
export const unpackInteger = <T>(value: T): T | bigint => (isLargeInteger(value) ? BigInt(value) : value)

/** The decimal digits of an int64 field, for a message or a table. */
export const integerText = (value: number | bigint | LargeInteger): string => String(unpackInteger(value))

const packInteger = (_key: string, value: unknown): unknown =>
  typeof value === 'bigint' ? storedInteger(value) : value

/** Rewrites the output of `JSON.stringify` so that each `LargeInteger` is a JSON number. */
export const unquoteLargeIntegers = (json: string): string =>
  json.includes(MARKER) ? json.replace(QUOTED_LARGE_INTEGERS, '$1') : json

/** `JSON.stringify` for text that leaves the world: a `LargeInteger` or a bigint is written as a number with all its digits. */
export function stringifyJson(value: unknown, indent?: string | number): string {
  let json: string | undefined
  try {
    json = JSON.stringify(value, undefined, indent)
  } catch {
    // A replacer is several times slower, so it is used only after a bigint was met.
    json = JSON.stringify(value, packInteger, indent)
  }
  return json && unquoteLargeIntegers(json)
}
