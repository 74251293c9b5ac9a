/**
 * Merges and coalesces chart values. Overrides take precedence over defaults, maps are merged, other values are
 * replaced, and null deletes a key.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/common/util/coalesce.go, pkg/chart/v2/loader
 */
import { isInt, isList, isMap, type Value, type ValueMap } from '../../lang/go-template/values.ts'

/** A mutable map that is private to the code that merges values. */
export type Table = Record<string, Value>

export const isTable = (value: Value): value is Table => isMap(value)

export const copyOf = <Copied extends Value>(value: Copied): Copied => {
  if (isList(value)) return value.map(copyOf) as readonly Value[] as Copied
  if (!isMap(value) || isInt(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyOf(item)])) as ValueMap as Copied
}

/** Merges two maps; the second takes precedence. Nulls are kept for later coalescing. */
export function merged(under: ValueMap, over: ValueMap): ValueMap {
  const all: Table = { ...under }
  for (const [key, value] of Object.entries(over)) {
    const known = all[key]
    all[key] = isTable(value) && isTable(known) ? merged(known, value) : value
  }
  return all
}

function dropNulls(table: Table): Table {
  for (const [key, value] of Object.entries(table)) {
    if (value === null) delete table[key]
    else if (isTable(value)) dropNulls(value)
  }
  return table
}

/** Whether null is preserved, or deletes the key. */
export interface Laying {
  readonly keepsNulls: boolean
}

/**
 * Fills `overrides` in place with missing values from `base`. A null override deletes the key unless nulls are kept.
 */
export function layOver(over: Table, under: Table, laying: Laying): Table {
  for (const [key, value] of Object.entries(under)) {
    const known = over[key]
    if (!Object.hasOwn(over, key)) over[key] = value
    else if (known === null && value !== null && !laying.keepsNulls) delete over[key]
    else if (isTable(value) && isTable(known)) layOver(known, value, laying)
  }
  return over
}

/** Fills `overrides` in place with a chart's default values. */
export function layOverDefaults(over: Table, defaults: ValueMap, parts: readonly string[], laying: Laying): Table {
  for (const [key, value] of Object.entries(copyOf(defaults))) {
    const known = over[key]
    if (!Object.hasOwn(over, key)) {
      if (value === null && !laying.keepsNulls) continue
      over[key] = isTable(value) && !laying.keepsNulls ? dropNulls(value) : value
    } else if (known === null && !laying.keepsNulls) delete over[key]
    else if (isTable(known) && isTable(value)) {
      const keepsNulls = laying.keepsNulls || parts.includes(key)
      layOver(known, keepsNulls ? value : dropNulls(value), { keepsNulls })
    }
  }
  return over
}

/** The value at `a.b.c`, or undefined if the path does not exist. */
export function valueAt(table: Value, path: string): Value {
  let here = table
  for (const key of path.split('.')) {
    if (!isTable(here) || !Object.hasOwn(here, key)) return undefined
    here = here[key]
  }
  return here
}
