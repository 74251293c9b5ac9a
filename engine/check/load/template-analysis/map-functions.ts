/**
 * Models the functions that build, read and change maps, such as `dict`, `index` and `merge`.
 *
 * The count of steps that `spend` keeps is also a clock: `createdAtStep` tells whether a map is older than the loop that changes it.
 */
import { spend } from '../../../std/budget.ts'
import { unknownIfConstant } from './conditions.ts'
import { type Analysis, recordEscape, recordIndirectUse, recordTest, withFunctions } from './recorder.ts'
import { rangeOver, selectBy } from './select.ts'
import {
  booleanOf,
  literalOf,
  mapOf,
  NIL,
  type SymbolicMap,
  type SymbolicValue,
  symbolicList,
  symbolicValueOf,
  UNKNOWN_VALUE,
  union,
} from './term.ts'

/** Computes the symbolic result of a template function, and records the values that the call reads. */
export type FunctionModel = (analysis: Analysis, args: readonly SymbolicValue[], name: string) => SymbolicValue

/**
 * Stores a value in a map. If the key is not a literal, the value joins `computedEntries`, which any key may yield. With `mayKeepOld`, the
 * write may not run, so the earlier value stays as an alternative.
 */
function put(
  analysis: Analysis,
  table: SymbolicMap,
  key: SymbolicValue,
  value: SymbolicValue,
  { mayKeepOld }: { readonly mayKeepOld: boolean },
): void {
  const name = literalOf(key)
  recordIndirectUse(analysis, key.alternatives)
  spend(analysis.steps, table.computedEntries.length)
  if (typeof name !== 'string') table.computedEntries = [...table.computedEntries, value, NIL]
  else table.fields.set(name, mayKeepOld ? union([value, table.fields.get(name) ?? NIL]) : value)
}

const dict: FunctionModel = (analysis, args) => {
  const table: SymbolicMap = {
    fields: new Map(),
    computedEntries: [],
    mergedMaps: [],
    createdAtStep: analysis.steps.spent,
  }
  for (let index = 0; index < args.length; index += 2)
    put(analysis, table, args[index]!, args[index + 1] ?? NIL, { mayKeepOld: false })
  return symbolicValueOf({ type: 'map', table })
}

/**
 * Applies a write to a map. If the map is `.Values` or is unknown, the stored symbolic value may be read under another
 * path, so all of it counts as read.
 */
function mutateMap(
  analysis: Analysis,
  map: SymbolicValue,
  stored: SymbolicValue,
  write: (table: SymbolicMap) => void,
): SymbolicValue {
  for (const alternative of map.alternatives) {
    if (alternative.type === 'reference') analysis.changedValues.add(alternative.path[0])
    if (alternative.type === 'map') {
      write(alternative.table)
      analysis.mutations.push({ createdAtStep: alternative.table.createdAtStep, symbolic: stored })
    } else if (alternative.type !== 'literal') recordEscape(analysis, stored)
  }
  return { alternatives: map.alternatives }
}

/** A new map that has no fields of its own, and the entries of all `maps`. */
const newMapFrom = (analysis: Analysis, maps: readonly SymbolicValue[]): SymbolicValue =>
  mapOf(analysis.steps.spent, [], maps)

const merge: FunctionModel = (analysis, [into = NIL, ...others]) => {
  const result = mutateMap(analysis, into, union(others), (table) => {
    spend(analysis.steps, table.mergedMaps.length)
    table.mergedMaps = [...new Set([...table.mergedMaps, ...others])]
  })
  return result.alternatives.every(({ type }) => type === 'map') ? result : newMapFrom(analysis, [into, ...others])
}

const index: FunctionModel = (analysis, [symbolic = NIL, ...keys]) =>
  keys.reduce((map, key) => selectBy(analysis, map, key), symbolic)

export const MAP_FUNCTIONS: Readonly<Record<string, FunctionModel>> = {
  dict,
  index,
  get: index,
  merge,
  mergeOverwrite: merge,
  set: (analysis, [map = NIL, key = NIL, value = NIL]) => {
    recordIndirectUse(analysis, key.alternatives)
    return mutateMap(analysis, map, value, (table) => put(analysis, table, key, value, { mayKeepOld: true }))
  },
  unset: (analysis, [map = NIL, key = NIL]) => {
    recordIndirectUse(analysis, key.alternatives)
    return mutateMap(analysis, map, NIL, (table) => put(analysis, table, key, NIL, { mayKeepOld: true }))
  },
  dig: (analysis, args, name) => {
    const found = index(analysis, [args.at(-1) ?? NIL, ...args.slice(0, -2)], name)
    return union([found, args.at(-2) ?? NIL])
  },
  hasKey: (analysis, [map = NIL, key = NIL], name) => {
    const { alternatives } = selectBy(analysis, map, key)
    // Adds `hasKey` to the functions that each chart value has passed through, which its use records.
    const tested = alternatives.map((one) => (one.type === 'reference' ? withFunctions(one, [name]) : one))
    return booleanOf(unknownIfConstant(recordTest(analysis, { alternatives: tested })))
  },
  pluck: (analysis, [key = NIL, ...maps]) =>
    symbolicList(
      maps.map((map) => selectBy(analysis, map, key)),
      { isExact: false },
    ),
  pick: (analysis, [map = NIL, ...keys], name) =>
    dict(
      analysis,
      keys.flatMap((key) => [key, selectBy(analysis, map, key)]),
      name,
    ),
  omit: (analysis, [map = NIL, ...keys]) => {
    for (const key of keys) recordIndirectUse(analysis, key.alternatives)
    // The omitted keys are not tracked, so any key may have its old value or be missing.
    return newMapFrom(analysis, [map, NIL])
  },
  deepCopy: (analysis, [symbolic = NIL]) =>
    symbolic.alternatives.every(({ type }) => type === 'literal') ? symbolic : newMapFrom(analysis, [symbolic]),
  keys: (analysis, maps) => {
    for (const map of maps) rangeOver(analysis, map, { hasKey: true })
    for (const { alternatives } of maps)
      recordIndirectUse(
        analysis,
        alternatives.filter(({ type }) => type === 'text'),
      )
    return UNKNOWN_VALUE
  },
}
