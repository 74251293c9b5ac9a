/** Validation combinators. A kind's checks are listed in the order in which upstream reports errors. */
import { byteLength } from '../../std/byte-length.ts'
import { boundedWeakCache } from '../../std/cache.ts'
import type { FieldError } from '../field-error.ts'
import { invalid, notSupported, required, tooLong, tooMany } from './field-errors.ts'

/** A validator: it takes a value and its field path, and returns field errors. */
export type Check<T> = (value: T, path: string) => readonly FieldError[]

export const NO_ERRORS: readonly FieldError[] = []

/** The root object has the empty path. */
export const child = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`)

export const join = (some: readonly FieldError[], more: readonly FieldError[]): readonly FieldError[] =>
  more.length === 0 ? some : some.length === 0 ? more : [...some, ...more]

/** Runs all checks. */
export const all =
  <T>(...checks: readonly Check<T>[]): Check<T> =>
  (value, path) => {
    let errors = NO_ERRORS
    for (const check of checks) errors = join(errors, check(value, path))
    return errors
  }

/** Stops at the first check that reports errors. */
export const first =
  <T>(...checks: readonly Check<T>[]): Check<T> =>
  (value, path) => {
    for (const check of checks) {
      const errors = check(value, path)
      if (errors.length > 0) return errors
    }
    return NO_ERRORS
  }

/** An unset list is undefined, or null if it is always serialised. */
export const itemsOf = <T>(list: readonly T[] | null | undefined): readonly T[] => list ?? []

/** Absent, null, "", 0 or an empty list. */
export const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || value === 0 || (Array.isArray(value) && value.length === 0)

/** Checks a field if it is set. `pathName` overrides its name in the path, where upstream's differs. */
export const ifSet =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>>, pathName: string = name): Check<T> =>
  (value, path) => {
    const inner = value[name]
    return inner === undefined || inner === null ? NO_ERRORS : check(inner, child(path, pathName))
  }

/** Checks a field if it is not empty. */
export const ifNotEmpty =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>>): Check<T> =>
  (value, path) =>
    isEmpty(value[name]) ? NO_ERRORS : check(value[name]!, child(path, name))

/** Requires a non-empty field, then checks it. */
export const requiredField =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>> = () => NO_ERRORS, detail = ''): Check<T> =>
  (value, path) => {
    const inner = value[name]
    return isEmpty(inner) ? [required(child(path, name), detail)] : check(inner!, child(path, name))
  }

/** Each item of a list, under its index. */
export const each =
  <T>(check: Check<T>): Check<readonly T[]> =>
  (list, path) => {
    let errors = NO_ERRORS
    for (let i = 0; i < list.length; i++) errors = join(errors, check(list[i]!, `${path}[${i}]`))
    return errors
  }

/** Each entry of a map, under its key. */
export const eachEntry =
  <T>(check: (value: T, path: string, key: string) => readonly FieldError[]): Check<Readonly<Record<string, T>>> =>
  (map, path) => {
    let errors = NO_ERRORS
    for (const key of Object.keys(map).sort()) errors = join(errors, check(map[key]!, `${path}[${key}]`, key))
    return errors
  }

export const must =
  <T>(predicate: (value: T) => boolean, detail: string | ((value: T) => string)): Check<T> =>
  (value, path) =>
    predicate(value) ? NO_ERRORS : [invalid(path, value, typeof detail === 'string' ? detail : detail(value))]

export const oneOf =
  (...supported: readonly string[]): Check<string> =>
  (value, path) =>
    supported.includes(value) ? NO_ERRORS : [notSupported(path, value, supported)]

export const between = (low: number, high: number): Check<number> =>
  must((value) => value >= low && value <= high, `must be between ${low} and ${high}, inclusive`)

export const notNegative: Check<number> = must((value) => value >= 0, 'must be greater than or equal to 0')

export const atMostItems =
  (max: number): Check<readonly unknown[]> =>
  (list, path) =>
    list.length > max ? [tooMany(path, list.length, max)] : NO_ERRORS

export const atMostBytes =
  (max: number): Check<string> =>
  (text, path) =>
    byteLength(text) > max ? [tooLong(path, max)] : NO_ERRORS

/** A string validator that returns error details. `matchesFormat` turns it into a check. */
export type Format = (text: string) => readonly string[]

export const matchesFormat =
  (format: Format): Check<string> =>
  (text, path) => {
    const details = format(text)
    return details.length === 0 ? NO_ERRORS : details.map((detail) => invalid(path, text, detail))
  }

/** Memoizes a check for shared values, such as a template's spec or a selector. */
export function memoizeCheck<T extends object>(
  check: (value: T) => readonly FieldError[],
): (value: T) => readonly FieldError[] {
  const cache = boundedWeakCache<T, readonly FieldError[]>()
  return (value) => {
    let errors = cache.get(value)
    if (!errors) cache.set(value, (errors = check(value)))
    return errors
  }
}
