/** The builtins that generate streams, control evaluation or track paths. */
import { spend } from '../../../std/budget.ts'
import { isList, isObject, isTruthy, type Json, jqError, plain } from './json.ts'
import {
  childOf,
  cut,
  descend,
  eachPath,
  eachValue,
  emit,
  emitValue,
  fork,
  type Item,
  type Machine,
  type Next,
  requirePath,
  type Scope,
  type Step,
  times,
} from './machine.ts'
import { asPath, newEdit, setPath } from './paths.ts'
import { describeValue } from './stringify.ts'
import type { Filter } from './syntax.ts'

type Generator = (args: readonly Filter[], scope: Scope, input: Item, next: Next) => Step

/** `.[]`, or `.[]?` if `isOptional`. */
export function iterate(machine: Machine, item: Item, isOptional: boolean, next: Next): Step {
  const { value } = item
  requirePath(item, 'iterate through')
  if (isList(value)) return times(machine, value.length, (at) => next(childOf(item, at, value[at]!)))
  if (isObject(value)) {
    const entries = value.entries()
    return times(machine, value.size, () => next(childOf(item, ...entries.next().value!)))
  }
  if (!isOptional) throw jqError(`Cannot iterate over ${describeValue(value)}`)
  return undefined
}

/** Emits the input, then repeats for each output of `children`. */
function traverse(machine: Machine, input: Item, next: Next, children: (item: Item, visit: Next) => Step): Step {
  const visit: Next = (item) => {
    fork(machine, () => children(item, visit))
    return emit(next, item)
  }
  return visit(input)
}

export const descendants = (machine: Machine, input: Item, next: Next): Step =>
  traverse(machine, input, next, (item, visit) => iterate(machine, item, true, visit))

function range(machine: Machine, bounds: readonly Json[], input: Item, next: Next): Step {
  if (bounds.some((bound) => typeof plain(bound) !== 'number')) throw jqError('Range bounds must be numeric')
  const [from, to, by] = bounds.map(plain) as [number, number, number]
  let current = from
  const resume = (): Step => {
    const value = current
    if (!(by > 0 ? value < to : by < 0 && value > to)) return undefined
    current += by
    fork(machine, resume)
    return emitValue(next, value, input)
  }
  return resume
}

function limit(count: number, filter: Filter, scope: Scope, input: Item, next: Next): Step {
  const { machine } = scope
  const forkCount = machine.forks.length
  let left = count < 0 ? Number.POSITIVE_INFINITY : count
  if (left === 0) return undefined
  return machine.evaluate(filter, scope, input, (output) => {
    if (--left <= 0) cut(machine, forkCount)
    return emit(next, output)
  })
}

function countOf(value: Json): number {
  const count = plain(value)
  if (typeof count !== 'number') throw jqError(`${describeValue(value)} and number (1) cannot be subtracted`)
  return count
}

const loopWhile: Generator = ([condition, update], scope, input, next) => {
  const visit: Next = (item) =>
    eachValue(condition!, scope, item, (holds) => {
      if (!isTruthy(holds)) return undefined
      fork(scope.machine, () => scope.machine.evaluate(update!, scope, item, visit))
      return emit(next, item)
    })
  return visit(input)
}

const loopUntil: Generator = ([condition, update], scope, input, next) => {
  const visit: Next = (item) =>
    eachValue(condition!, scope, item, (holds) =>
      isTruthy(holds) ? emit(next, item) : scope.machine.evaluate(update!, scope, item, visit),
    )
  return visit(input)
}

const repeat: Generator = ([filter], scope, input, next) =>
  times(scope.machine, Number.POSITIVE_INFINITY, () => scope.machine.evaluate(filter!, scope, input, next))

const getpath: Generator = ([path], scope, input, next) =>
  eachValue(path!, scope, input, (keys) => {
    const { budget } = scope.machine
    spend(budget, asPath(keys).length)
    return emit(
      next,
      asPath(keys).reduce<Item>((item, key) => descend(item, key, budget), input),
    )
  })

const pick: Generator = ([paths], scope, input, next) => {
  const edit = newEdit(scope.machine.budget)
  let result: Json = null
  fork(scope.machine, () => emitValue(next, result, input))
  return eachPath(paths!, scope, input.value, (path, value) => {
    result = setPath(result, path, value, edit)
    return undefined
  })
}

const inputs: Generator = (_args, { machine }, input, next) => {
  const resume = (): Step => {
    const value = machine.runtime.nextInput()
    if (value === undefined) return undefined
    fork(machine, resume)
    return emitValue(next, value, input)
  }
  return resume
}

export const GENERATORS: ReadonlyMap<string, Generator> = new Map<string, Generator>([
  ['empty/0', () => undefined],
  ['error/0', (_args, _scope, { value }) => raise(value)],
  ['error/1', ([message], scope, input) => eachValue(message!, scope, input, raise)],
  ['recurse/0', (_args, { machine }, input, next) => descendants(machine, input, next)],
  [
    'recurse/1',
    ([filter], scope, input, next) =>
      traverse(scope.machine, input, next, (item, visit) => scope.machine.evaluate(filter!, scope, item, visit)),
  ],
  [
    'range/3',
    ([from, to, by], scope, input, next) =>
      eachValue(from!, scope, input, (start) =>
        eachValue(to!, scope, input, (end) =>
          eachValue(by!, scope, input, (step) => range(scope.machine, [start, end, step], input, next)),
        ),
      ),
  ],
  [
    'limit/2',
    ([count, filter], scope, input, next) =>
      eachValue(count!, scope, input, (value) => limit(countOf(value), filter!, scope, input, next)),
  ],
  [
    'select/1',
    ([condition], scope, input, next) =>
      eachValue(condition!, scope, input, (holds) => (isTruthy(holds) ? emit(next, input) : undefined)),
  ],
  ['while/2', loopWhile],
  ['until/2', loopUntil],
  ['repeat/1', repeat],
  [
    'path/1',
    ([filter], scope, input, next) => eachPath(filter!, scope, input.value, (path) => emitValue(next, path, input)),
  ],
  ['getpath/1', getpath],
  ['pick/1', pick],
  ['inputs/0', inputs],
])

function raise(error: Json): never {
  throw jqError(error)
}
