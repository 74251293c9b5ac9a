/**
 * Validation combinators. A check returns the field errors of one value. A kind's checks are listed in the order in
 * which upstream reports errors.
 */
import { byteLength } from '../../std/byte-length.ts'
import { forgetful } from '../../std/remembered.ts'
import type { Problem } from '../problem.ts'
import { invalid, notSupported, required, tooLong, tooMany } from './problems.ts'

export type Check<T> = (value: T, path: string) => readonly Problem[]

export const FINE: readonly Problem[] = []

/** The root object has the empty path. */
export const child = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`)

export const join = (some: readonly Problem[], more: readonly Problem[]): readonly Problem[] =>
  more.length === 0 ? some : some.length === 0 ? more : [...some, ...more]

/** Runs all checks. */
export const all =
  <T>(...checks: readonly Check<T>[]): Check<T> =>
  (value, path) => {
    let problems = FINE
    for (const check of checks) problems = join(problems, check(value, path))
    return problems
  }

/** Stops at the first check that reports errors. */
export const first =
  <T>(...checks: readonly Check<T>[]): Check<T> =>
  (value, path) => {
    for (const check of checks) {
      const problems = check(value, path)
      if (problems.length > 0) return problems
    }
    return FINE
  }

export const when =
  <T>(holds: (value: T) => boolean, check: Check<T>): Check<T> =>
  (value, path) =>
    holds(value) ? check(value, path) : FINE

/** An unset list is undefined, or null if it is always serialised. */
export const itemsOf = <T>(list: readonly T[] | null | undefined): readonly T[] => list ?? []

/** Absent, null, "", 0 or an empty list. */
export const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || value === 0 || (Array.isArray(value) && value.length === 0)

/** Checks a field if it is set. `shown` overrides its name in the path, where upstream's differs. */
export const at =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>>, shown: string = name): Check<T> =>
  (value, path) => {
    const inner = value[name]
    return inner === undefined || inner === null ? FINE : check(inner, child(path, shown))
  }

/** Checks a field if it is not empty. */
export const filled =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>>): Check<T> =>
  (value, path) =>
    isEmpty(value[name]) ? FINE : check(value[name]!, child(path, name))

/** Requires a non-empty field, then checks it. */
export const need =
  <T, K extends keyof T & string>(name: K, check: Check<NonNullable<T[K]>> = () => FINE, detail = ''): Check<T> =>
  (value, path) => {
    const inner = value[name]
    return isEmpty(inner) ? [required(child(path, name), detail)] : check(inner!, child(path, name))
  }

/** Each item of a list, under its index. */
export const each =
  <T>(check: Check<T>): Check<readonly T[]> =>
  (list, path) => {
    let problems = FINE
    for (let i = 0; i < list.length; i++) problems = join(problems, check(list[i]!, `${path}[${i}]`))
    return problems
  }

/** Each entry of a map, under its key. */
export const eachEntry =
  <T>(check: (value: T, path: string, key: string) => readonly Problem[]): Check<Readonly<Record<string, T>>> =>
  (map, path) => {
    let problems = FINE
    for (const key of Object.keys(map).sort()) problems = join(problems, check(map[key]!, `${path}[${key}]`, key))
    return problems
  }

export const must =
  <T>(holds: (value: T) => boolean, detail: string | ((value: T) => string)): Check<T> =>
  (value, path) =>
    holds(value) ? FINE : [invalid(path, value, typeof detail === 'string' ? detail : detail(value))]

export const oneOf =
  (...supported: readonly string[]): Check<string> =>
  (value, path) =>
    supported.includes(value) ? FINE : [notSupported(path, value, supported)]

export const between = (low: number, high: number): Check<number> =>
  must((value) => value >= low && value <= high, `must be between ${low} and ${high}, inclusive`)

export const notNegative: Check<number> = must((value) => value >= 0, 'must be greater than or equal to 0')

export const fewItems =
  (most: number): Check<readonly unknown[]> =>
  (list, path) =>
    list.length > most ? [tooMany(path, list.length, most)] : FINE

export const fewBytes =
  (most: number): Check<string> =>
  (text, path) =>
    byteLength(text) > most ? [tooLong(path, most)] : FINE

/** A string validator that returns error details. `like` turns it into a check. */
export type Format = (text: string) => readonly string[]

export const like =
  (format: Format): Check<string> =>
  (text, path) => {
    const details = format(text)
    return details.length === 0 ? FINE : details.map((detail) => invalid(path, text, detail))
  }

/** Memoizes a check for shared values, such as a template's spec or a selector. */
export function remembered<T extends object>(
  check: (value: T) => readonly Problem[],
): (value: T) => readonly Problem[] {
  const known = forgetful<T, readonly Problem[]>()
  return (value) => {
    let problems = known.get(value)
    if (!problems) known.set(value, (problems = check(value)))
    return problems
  }
}
