/** The jq evaluator: one rule for each kind of filter. A filter takes one input and emits any number of outputs. */
import { spend } from '../../../std/budget.ts'
import { assign } from './assignment.ts'
import { call } from './calls.ts'
import { applyFormat } from './formats.ts'
import { descendants, iterate } from './generators.ts'
import { isJqError, isTruthy, type Json, jqError, objectOf, plain } from './json.ts'
import { spendOnObject, spendOnText } from './limits.ts'
import {
  collect,
  computed,
  cut,
  descend,
  eachValue,
  emit,
  emitValue,
  fork,
  guarded,
  type Item,
  itemOf,
  lookUp,
  type Machine,
  type Next,
  runMachine,
  type Scope,
  type Step,
  withBinding,
} from './machine.ts'
import type { Runtime } from './native.ts'
import { applyOperator, concatenate } from './operators.ts'
import { destructure } from './patterns.ts'
import { describeValue } from './stringify.ts'
import type { Filter } from './syntax.ts'

type Rule<Is extends Filter['kind']> = (filter: Filter & { kind: Is }, scope: Scope, input: Item, next: Next) => Step

/** With `?`, only the last access is optional: errors in the term and in the key still propagate. */
function access(item: Item, key: Json, isOptional: boolean, { machine }: Scope, next: Next): Step {
  if (!isOptional || item.path === 'lost') return emit(next, descend(item, key, machine.budget))
  try {
    return emit(next, descend(item, key, machine.budget))
  } catch (thrown) {
    if (!isJqError(thrown)) throw thrown
    return void spend(machine.budget, 30)
  }
}

const index: Rule<'index'> = ({ operand, key, isOptional = false }, scope, input, next) => {
  const withKey = (value: Json): Step =>
    operand.kind === 'identity'
      ? access(input, value, isOptional, scope, next)
      : evaluate(operand, scope, input, (item) => access(item, value, isOptional, scope, next))
  return key.kind === 'value' ? withKey(key.value) : eachValue(key, scope, input, withKey)
}

const slice: Rule<'slice'> = ({ operand, from, to, isOptional = false }, scope, input, next) =>
  eachValue(from, scope, input, (start) =>
    eachValue(to, scope, input, (end) => {
      spendOnObject(scope.machine.budget, 2)
      return evaluate(operand, scope, input, (item) => access(item, objectOf({ start, end }), isOptional, scope, next))
    }),
  )

/** Later interpolations are the outer loops. */
const text: Rule<'text'> = ({ parts, format }, scope, input, next) => {
  const { budget } = scope.machine
  const build = (at: number, suffix: string): Step => {
    const part = parts[at]
    if (part === undefined) return emitValue(next, suffix, input)
    const prepend = (piece: string): Step => build(at - 1, concatenate(piece, suffix, budget))
    if (typeof part === 'string') return prepend(part)
    return eachValue(part, scope, input, (value) => prepend(applyFormat(format, value, budget)))
  }
  return build(parts.length - 1, '')
}

const object: Rule<'object'> = ({ entries }, scope, input, next) => {
  const { budget } = scope.machine
  // Backtracking into an entry overwrites it and all later ones, so one array serves every combination.
  const fields: [string, Json][] = []
  const build = (at: number): Step => {
    const entry = entries[at]
    if (!entry) {
      spendOnObject(budget, fields.length)
      return emitValue(next, new Map(fields), input)
    }
    return eachValue(entry.key, scope, input, (key) =>
      eachValue(entry.value, scope, input, (value) => {
        if (typeof key !== 'string') throw jqError(`Cannot use ${describeValue(key)} as object key`)
        spendOnText(budget, key.length)
        fields[at] = [key, value]
        return build(at + 1)
      }),
    )
  }
  return build(0)
}

const alternative: Rule<'alternative'> = ({ left, right }, scope, input, next) => {
  let isFound = false
  fork(scope.machine, () => (isFound ? undefined : evaluate(right, scope, input, next)))
  return evaluate(left, scope, input, (output) => {
    if (!isTruthy(output.value)) return undefined
    isFound = true
    return emit(next, output)
  })
}

const logical: Rule<'and' | 'or'> = ({ kind, left, right }, scope, input, next) =>
  eachValue(left, scope, input, (value) =>
    isTruthy(value) === (kind === 'or')
      ? emitValue(next, kind === 'or', input)
      : eachValue(right, scope, input, (other) => emitValue(next, isTruthy(other), input)),
  )

const tryCatch: Rule<'try'> = ({ body, handler }, scope, input, next) =>
  guarded(
    scope.machine,
    (leave) =>
      evaluate(body, scope, input, (output) => {
        leave()
        return emit(next, output)
      }),
    (error) => handler && evaluate(handler, scope, computed(error, input), next),
  )

const fold: Rule<'reduce' | 'foreach'> = ({ kind, source, patterns, start, update, extract }, scope, input, next) =>
  evaluate(start, scope, input, (first) => {
    let state = first
    const advance = (inner: Scope, onOutput: Next): Step => {
      const before = state
      state = computed(null, input)
      return evaluate(update, inner, before, (after) => {
        state = after
        if (kind === 'reduce') return undefined
        return extract ? evaluate(extract, inner, after, onOutput) : emit(onOutput, after)
      })
    }
    if (kind === 'reduce') fork(scope.machine, () => emit(next, state))
    return eachValue(source, scope, input, (value) => destructure(patterns, value, scope, next, advance))
  })

const RULES: { readonly [Is in Filter['kind']]: Rule<Is> } = {
  identity: (_filter, _scope, input, next) => next(input),
  everything: (_filter, { machine }, input, next) => descendants(machine, input, next),
  value: ({ value }, _scope, input, next) => next(computed(value, input)),
  text,
  format: ({ name }, { machine }, input, next) =>
    emitValue(next, applyFormat(name, input.value, machine.budget), input),
  index,
  slice,
  iterate: ({ operand, isOptional = false }, scope, input, next) =>
    evaluate(operand, scope, input, (item) => iterate(scope.machine, item, isOptional, next)),
  negative: ({ operand }, scope, input, next) =>
    eachValue(operand, scope, input, (value) => {
      const number = plain(value)
      if (typeof number !== 'number') throw jqError(`${describeValue(value)} cannot be negated`)
      return emitValue(next, -number, input)
    }),
  list: ({ operand }, scope, input, next) => {
    spend(scope.machine.budget, 2)
    return operand
      ? collect(operand, scope, input, (values) => emitValue(next, values, input))
      : emitValue(next, [], input)
  },
  object,
  pipe: ({ left, right }, scope, input, next) =>
    evaluate(left, scope, input, (item) => evaluate(right, scope, item, next)),
  comma: ({ left, right }, scope, input, next) => {
    fork(scope.machine, () => evaluate(right, scope, input, next))
    return evaluate(left, scope, input, next)
  },
  alternative,
  and: logical,
  or: logical,
  binary: ({ operator, left, right }, scope, input, next) =>
    eachValue(right, scope, input, (other) =>
      eachValue(left, scope, input, (value) =>
        emitValue(next, applyOperator(operator, value, other, scope.machine.budget), input),
      ),
    ),
  assign,
  if: ({ condition, then, otherwise }, scope, input, next) =>
    eachValue(condition, scope, input, (value) => evaluate(isTruthy(value) ? then : otherwise, scope, input, next)),
  try: tryCatch,
  bind: ({ source, patterns, body }, scope, input, next) =>
    eachValue(source, scope, input, (value) =>
      destructure(patterns, value, scope, next, (inner, onOutput) => evaluate(body, inner, input, onOutput)),
    ),
  reduce: fold,
  foreach: fold,
  define: ({ definition, rest }, scope, input, next) =>
    evaluate(rest, withBinding(scope, definition.name, { closure: definition }), input, next),
  call,
  variable: ({ name }, scope, input, next) => next(computed(lookUp(scope, name)!.value!, input)),
  label: ({ name, body }, scope, input, next) =>
    evaluate(body, withBinding(scope, name, { value: scope.machine.forks.length }), input, next),
  break: ({ name }, scope) => cut(scope.machine, lookUp(scope, name)!.value as number),
}

function evaluate(filter: Filter, scope: Scope, input: Item, next: Next): Step {
  spend(scope.machine.budget)
  return () => (RULES[filter.kind] as Rule<Filter['kind']>)(filter, scope, input, next)
}

export interface Program {
  readonly filter: Filter
  /** Keyed by name with `$`. */
  readonly variables: ReadonlyMap<string, Json>
}

/** Runs a program on one input. Throws a JqError, a Halt or a LimitError. */
export function runProgram(
  { filter, variables }: Program,
  input: Json,
  runtime: Runtime,
  output: (value: Json) => void,
): void {
  const machine: Machine = { runtime, budget: runtime.budget, forks: [], handler: undefined, evaluate }
  let scope: Scope = { machine, bindings: undefined, callDepth: 0 }
  for (const [name, value] of variables) scope = withBinding(scope, name, { value })
  runMachine(
    machine,
    eachValue(filter, scope, itemOf(input), (value) => void output(value)),
  )
}
