/**
 * Part of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read. This
 * file models the functions that build, read and change maps, such as `dict`, `index` and `merge`. A term is a symbolic
 * value: the list of alternatives that a template expression may evaluate to.
 */
import { spend } from '../../../std/budget.ts'
import { unknownIfConstant } from './conditions.ts'
import { type Analysis, recordConsumed, recordEscape, recordTest, withFunctions } from './recorder.ts'
import { rangeOver, selectBy } from './select.ts'
import { booleanOf, listOf, literalOf, mapOf, NIL, OPAQUE, type Table, type Term, termOf, union } from './term.ts'

/** Computes the symbolic result of a template function, and records the values that the call reads. */
export type Model = (analysis: Analysis, args: readonly Term[], name: string) => Term

function put(analysis: Analysis, table: Table, key: Term, value: Term, mayKeepOld: boolean): void {
  const name = literalOf(key)
  recordConsumed(analysis, key.options)
  spend(analysis.steps, table.rest.length)
  if (typeof name !== 'string') table.rest = [...table.rest, value, NIL]
  else table.fields.set(name, mayKeepOld ? union([value, table.fields.get(name) ?? NIL]) : value)
}

const dict: Model = (analysis, args) => {
  const table: Table = { fields: new Map(), rest: [], bases: [], createdAtStep: analysis.steps.spent }
  for (let index = 0; index < args.length; index += 2) put(analysis, table, args[index]!, args[index + 1] ?? NIL, false)
  return termOf({ type: 'map', table })
}

/**
 * Applies a write to a map. If the map is `.Values` or is unknown, the stored term may be read under another path, so
 * all of it counts as read.
 */
function change(analysis: Analysis, map: Term, stored: Term, write: (table: Table) => void): Term {
  for (const option of map.options) {
    if (option.type === 'map') {
      write(option.table)
      analysis.writes.push({ createdAtStep: option.table.createdAtStep, term: stored })
    } else if (option.type !== 'literal') recordEscape(analysis, stored)
  }
  return { options: map.options }
}

const merge: Model = (analysis, [into = NIL, ...others]) => {
  const result = change(analysis, into, union(others), (table) => {
    spend(analysis.steps, table.bases.length)
    table.bases = [...new Set([...table.bases, ...others])]
  })
  return result.options.every(({ type }) => type === 'map')
    ? result
    : mapOf(analysis.steps.spent, [], [into, ...others])
}

const index: Model = (analysis, [term = NIL, ...keys]) => keys.reduce((map, key) => selectBy(analysis, map, key), term)

export const MAP_FUNCTIONS: Readonly<Record<string, Model>> = {
  dict,
  index,
  get: index,
  merge,
  mergeOverwrite: merge,
  set: (analysis, [map = NIL, key = NIL, value = NIL]) => {
    recordConsumed(analysis, key.options)
    return change(analysis, map, value, (table) => put(analysis, table, key, value, true))
  },
  unset: (analysis, [map = NIL, key = NIL]) => {
    recordConsumed(analysis, key.options)
    return change(analysis, map, NIL, (table) => put(analysis, table, key, NIL, true))
  },
  dig: (analysis, args, name) => {
    const found = index(analysis, [args.at(-1) ?? NIL, ...args.slice(0, -2)], name)
    return union([found, args.at(-2) ?? NIL])
  },
  hasKey: (analysis, [map = NIL, key = NIL], name) => {
    const { options } = selectBy(analysis, map, key)
    const tested = options.map((one) => (one.type === 'reference' ? withFunctions(one, [name]) : one))
    return booleanOf(unknownIfConstant(recordTest(analysis, { options: tested })))
  },
  pluck: (analysis, [key = NIL, ...maps]) =>
    listOf(
      maps.map((map) => selectBy(analysis, map, key)),
      false,
    ),
  pick: (analysis, [map = NIL, ...keys], name) =>
    dict(
      analysis,
      keys.flatMap((key) => [key, selectBy(analysis, map, key)]),
      name,
    ),
  omit: (analysis, [map = NIL, ...keys]) => {
    for (const key of keys) recordConsumed(analysis, key.options)
    return mapOf(analysis.steps.spent, [], [map, NIL])
  },
  deepCopy: (analysis, [term = NIL]) =>
    term.options.every(({ type }) => type === 'literal') ? term : mapOf(analysis.steps.spent, [], [term]),
  keys: (analysis, maps) => {
    for (const map of maps) rangeOver(analysis, map, true)
    for (const { options } of maps)
      recordConsumed(
        analysis,
        options.filter(({ type }) => type === 'text'),
      )
    return OPAQUE
  },
}
