/**
 * Combinators for table-driven defaulting. They return the same reference when nothing changes, and `once` caches
 * results, so Pods from one template cost a lookup.
 *
 * Upstream: pkg/apis/<group>/v1/defaults.go, zz_generated.defaults.go
 */
import { forgetful } from '../std/remembered.ts'

export type Fill<T> = (value: T) => T

/** Defaults for absent fields. A function receives the object and may return undefined for no default. */
export type Defaults<T> = {
  readonly [K in keyof T]?: NonNullable<T[K]> | ((value: T) => T[K] | undefined)
}

/** Defaulters for fields that are present. */
export type Inner<T> = { readonly [K in keyof T]?: Fill<NonNullable<T[K]>> }

const isAbsent = (value: unknown): boolean => value === undefined || value === null

type Fields = Record<string, unknown>

function fillAbsent(value: Fields, defaults: Fields, names: readonly string[]): Fields {
  let filled = value
  for (const name of names) {
    if (!isAbsent(value[name])) continue
    const given = defaults[name]
    const chosen = typeof given === 'function' ? given(filled) : given
    if (chosen === undefined) continue
    if (filled === value) filled = { ...value }
    filled[name] = chosen
  }
  return filled
}

function fillInner(value: Fields, inner: Readonly<Record<string, Fill<unknown>>>, names: readonly string[]): Fields {
  let filled = value
  for (const name of names) {
    const before = filled[name]
    if (isAbsent(before)) continue
    const after = inner[name]!(before)
    if (after === before) continue
    if (filled === value) filled = { ...value }
    filled[name] = after
  }
  return filled
}

/** Defaults an object's own fields, then its nested values. */
export function filling<T extends object>(defaults: Defaults<NoInfer<T>>, inner: Inner<NoInfer<T>> = {}): Fill<T> {
  const ownNames = Object.keys(defaults)
  const innerNames = Object.keys(inner)
  return (value) =>
    fillInner(
      fillAbsent(value as Fields, defaults as Fields, ownNames),
      inner as Readonly<Record<string, Fill<unknown>>>,
      innerNames,
    ) as T
}

export const inTurn =
  <T>(...fills: readonly Fill<T>[]): Fill<T> =>
  (value) =>
    fills.reduce((filled, fill) => fill(filled), value)

export const every =
  <T>(fill: Fill<NoInfer<T>>): Fill<readonly T[]> =>
  (list) => {
    let filled: T[] | undefined
    for (let index = 0; index < list.length; index++) {
      const after = fill(list[index]!)
      if (after !== list[index]) (filled ??= list.slice())[index] = after
    }
    return filled ?? list
  }

const stored = new WeakSet<object>()

/** Marks a value that came from the store, and so is already defaulted. */
export const rememberStored = (part: object): void => void stored.add(part)

/** Memoizes a defaulter, including for its own results. */
export function once<T extends object>(fill: Fill<T>): Fill<T> {
  const known = forgetful<T, T>()
  return (value) => {
    if (stored.has(value)) return value
    const before = known.get(value)
    if (before) return before
    const filled = fill(value)
    known.set(value, filled)
    known.set(filled, filled)
    return filled
  }
}

/** Sets a field, or removes it if the value is undefined. Returns the same reference if nothing changes. */
export function withField<T extends object, K extends keyof T>(object: T, name: K, value: T[K] | undefined): T {
  if (object[name] === value) return object
  if (value !== undefined) return { ...object, [name]: value }
  const { [name]: _dropped, ...rest } = object
  return rest as T
}
