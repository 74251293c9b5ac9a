/**
 * Decides which parts of the routes have to be computed again. An input reads plain data from a world. A derived query
 * calls inputs and other queries, and its result is reused, in any world, while they return equal values.
 * `queries.nightly.test.ts` compares the cached routes with fresh ones.
 *
 * Invariant: whatever a derived query reads from `scope.world` is covered by an input that it calls.
 */

import { memoize, optimizationsEnabled, sizedCache } from '../../../std/cache.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import type { World } from '../../world.ts'

export interface Scope {
  readonly world: World
  /** Identifies the world without keeping it in memory. */
  readonly version: symbol
  /** What the running query has read, in order. */
  readonly reads?: Map<Cell, unknown>
}

/** A query with its arguments, and its value in the world that asked last. */
interface Cell {
  /** `cell` is undefined with optimizations off. */
  readonly evaluate: (scope: Scope, cell?: Cell) => unknown
  version: symbol | undefined
  value: unknown
  /** What `evaluate` returned last. It equals `value`, but shares more objects with the next result, so comparing is faster. */
  evaluated: unknown
  /** Its recent values, of which no two are equal. */
  readonly distinctValues: unknown[]
}

interface Execution {
  readonly cells: readonly Cell[]
  readonly values: unknown[]
  result: unknown
}

/** The arguments and the result are JSON. An unchanged result keeps its identity. */
export type Query<Args extends readonly unknown[], Result> = (scope: Scope, ...args: Args) => Result

const CELLS_PER_GENERATION = 2000

/** The runs of a search return to the same few states. */
const EXECUTIONS_PER_CELL = 16
const VALUES_PER_CELL = 24

const versionOf = memoize((_world: World) => Symbol('world'))

export const scopeOf = (world: World): Scope => ({ world, version: versionOf(world) })

/** A value that returns gets its former identity, so that what has read it is validated by comparing references. */
function internedValue({ distinctValues }: Cell, value: unknown): unknown {
  const identical = distinctValues.indexOf(value)
  const index = identical >= 0 ? identical : distinctValues.findIndex((known) => jsonEquals(known, value))
  const interned = index >= 0 ? distinctValues.splice(index, 1)[0] : value
  if (distinctValues.unshift(interned) > VALUES_PER_CELL) distinctValues.pop()
  return interned
}

function currentValue(scope: Scope, cell: Cell): unknown {
  if (cell.version === scope.version) return cell.value
  const value = cell.evaluate(scope, cell)
  const isUnchanged =
    value === cell.evaluated || (!cell.distinctValues.includes(value) && jsonEquals(value, cell.evaluated))
  if (!isUnchanged) cell.value = internedValue(cell, value)
  cell.evaluated = value
  cell.version = scope.version
  return cell.value
}

function isCurrent(scope: Scope, { cells, values }: Execution): boolean {
  for (let index = 0; index < cells.length; index++) {
    const cell = cells[index]!
    const value = currentValue(scope, cell)
    if (value === values[index]) continue
    if (cell.distinctValues.includes(values[index]) || !jsonEquals(value, values[index])) return false
    // The next comparison is then one of references.
    values[index] = value
  }
  return true
}

function reusingExecutions(compute: Cell['evaluate']): (scope: Scope) => Execution {
  let executions: readonly Execution[] = []
  const execute = ({ world, version }: Scope): Execution => {
    const reads = new Map<Cell, unknown>()
    const result = compute({ world, version, reads })
    return { cells: [...reads.keys()], values: [...reads.values()], result }
  }
  return (scope) => {
    let index = 0
    while (index < executions.length && !isCurrent(scope, executions[index]!)) index++
    const latest = executions[index] ?? execute(scope)
    if (latest !== executions[0])
      executions = [latest, ...executions.filter((other) => other !== latest)].slice(0, EXECUTIONS_PER_CELL)
    return latest
  }
}

function perArguments<Args extends readonly unknown[], Value>(create: (args: Args) => Value): (args: Args) => Value {
  const values = sizedCache<string, Value>(CELLS_PER_GENERATION, () => 1)
  return (args) => {
    const key = args.length === 1 && typeof args[0] === 'string' ? args[0] : JSON.stringify(args)
    const known = values.get(key)
    if (known) return known
    const value = create(args)
    values.set(key, value)
    return value
  }
}

function withCells<Args extends readonly unknown[], Result>(
  evaluatorFor: (args: Args) => Cell['evaluate'],
): Query<Args, Result> {
  const cellFor = perArguments(
    (args: Args): Cell => ({
      evaluate: evaluatorFor(args),
      version: undefined,
      value: undefined,
      evaluated: undefined,
      distinctValues: [],
    }),
  )
  return (scope, ...args) => {
    if (!optimizationsEnabled()) return evaluatorFor(args)(scope) as Result
    const cell = cellFor(args)
    const value = currentValue(scope, cell)
    scope.reads?.set(cell, value)
    return value as Result
  }
}

/** It runs once for each world, so it must be cheap. */
export const input = <Args extends readonly unknown[], Result>(
  read: (world: World, ...args: Args) => Result,
): Query<Args, Result> => withCells((args) => (scope) => read(scope.world, ...args))

export const derived = <Args extends readonly unknown[], Result>(compute: Query<Args, Result>): Query<Args, Result> =>
  withCells((args) => {
    const executionIn = reusingExecutions((scope) => compute(scope, ...args))
    return (scope, cell) => {
      const execution = executionIn(scope)
      // The execution keeps the interned result, so that its next use needs no deep comparison.
      if (cell && execution.result !== cell.value) execution.result = internedValue(cell, execution.result)
      return execution.result
    }
  })

/** Like `derived`, but its caller depends directly on what it has read. What many calls have in common is then checked once. */
export function inlined<Args extends readonly unknown[], Result>(compute: Query<Args, Result>): Query<Args, Result> {
  const executionsFor = perArguments((args: Args) => reusingExecutions((scope) => compute(scope, ...args)))
  return (scope, ...args) => {
    const { cells, values, result } = executionsFor(args)(scope)
    for (const [index, cell] of cells.entries()) scope.reads?.set(cell, values[index])
    return result as Result
  }
}

/** A query that calls this may read anything, and runs again in every other world. */
export const dependOnWholeWorld: Query<[], symbol> = input(versionOf)
