/**
 * Values of charts, laid over one another: what somebody sets counts more than what the chart says, maps are merged, everything else is
 * replaced, and null takes a key away.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/common/util/coalesce.go, pkg/chart/v2/loader
 */
import { isInt, isList, isMap, type Value, type ValueMap } from '../../lang/go-template/values.ts'

/** A map that grows while values are put together; nobody else holds it. */
export type Table = Record<string, Value>

export const isTable = (value: Value): value is Table => isMap(value)

export const copyOf = <Copied extends Value>(value: Copied): Copied => {
  if (isList(value)) return value.map(copyOf) as readonly Value[] as Copied
  if (!isMap(value) || isInt(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyOf(item)])) as ValueMap as Copied
}

/** Both, where the second counts. Null stays null, for those who lay it over more. */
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

/** How null is meant: as a wish to have none, or as something to be passed on. */
export interface Laying {
  readonly keepsNulls: boolean
}

/** Fills a table with what lies under it. Null over a value takes that value away. */
export function layOver(over: Table, under: Table, laying: Laying): Table {
  for (const [key, value] of Object.entries(under)) {
    const known = over[key]
    if (!Object.hasOwn(over, key)) over[key] = value
    else if (known === null && value !== null && !laying.keepsNulls) delete over[key]
    else if (isTable(value) && isTable(known)) layOver(known, value, laying)
  }
  return over
}

/** What lies under a chart's own values, key by key. */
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

/** What stands at `a.b.c`; undefined where the way ends before. */
export function valueAt(table: Value, path: string): Value {
  let here = table
  for (const key of path.split('.')) {
    if (!isTable(here) || !Object.hasOwn(here, key)) return undefined
    here = here[key]
  }
  return here
}
