/** Calls of jq functions: the user's definitions, closure parameters and builtins. */
import { enforce, spend } from '../../../std/budget.ts'
import { NATIVE_FUNCTIONS } from './functions.ts'
import { GENERATORS } from './generators.ts'
import type { Json } from './json.ts'
import { JQ_CALL_DEPTH } from './limits.ts'
import {
  type Binding,
  type Closure,
  eachValue,
  emitValue,
  type Item,
  lookUp,
  type Next,
  type Scope,
  type Step,
  withBinding,
} from './machine.ts'
import type { NativeFunction } from './native.ts'
import { prelude } from './prelude.ts'
import type { Filter } from './syntax.ts'

type Call = Extract<Filter, { kind: 'call' }>

/** The builtins that a program may call, as `name/arity`. Names that start with `_` are for the prelude only. */
const builtinNames = (): readonly string[] =>
  ['builtins/0', ...GENERATORS.keys(), ...NATIVE_FUNCTIONS.keys(), ...prelude().keys()].filter(
    (name) => name[0] !== '_',
  )

export const isBuiltIn = (name: string): boolean =>
  name[0] !== '_' &&
  (name === 'builtins/0' || GENERATORS.has(name) || NATIVE_FUNCTIONS.has(name) || prelude().has(name))

/** Binds each parameter as a filter. A `$name` parameter is also bound to each of the argument's outputs. */
function callClosure(
  closure: Closure,
  bindings: Binding | undefined,
  { args }: Call,
  scope: Scope,
  input: Item,
  next: Next,
): Step {
  const { machine } = scope
  enforce(JQ_CALL_DEPTH, scope.callDepth + 1)
  spend(machine.budget, args.length * 2)
  const bindFrom = (at: number, inner: Scope): Step => {
    const parameter = closure.parameters[at]
    if (parameter === undefined) return machine.evaluate(closure.body, inner, input, next)
    const argument: Closure = { parameters: [], body: args[at]!, captured: scope }
    const bound = withBinding(inner, `${parameter.replace('$', '')}/0`, { closure: argument })
    if (!parameter.startsWith('$')) return () => bindFrom(at + 1, bound)
    return eachValue(argument.body, scope, input, (value) => bindFrom(at + 1, withBinding(bound, parameter, { value })))
  }
  return bindFrom(0, { machine, bindings, callDepth: scope.callDepth + 1 })
}

/** Calls a native function once for each combination of its arguments' outputs. */
function callNative(run: NativeFunction, { args }: Call, scope: Scope, input: Item, next: Next): Step {
  const bindFrom = (at: number, values: readonly Json[]): Step =>
    at < 0
      ? emitValue(next, run(input.value, values, scope.machine.runtime), input)
      : eachValue(args[at]!, scope, input, (value) => bindFrom(at - 1, [value, ...values]))
  return bindFrom(args.length - 1, [])
}

export function call(filter: Call, scope: Scope, input: Item, next: Next): Step {
  const { name } = filter
  const binding = lookUp(scope, name)
  if (binding?.closure) {
    const { closure } = binding
    return callClosure(closure, closure.captured ? closure.captured.bindings : binding, filter, scope, input, next)
  }
  const generator = GENERATORS.get(name)
  if (generator) return generator(filter.args, scope, input, next)
  const run = NATIVE_FUNCTIONS.get(name)
  if (run) return callNative(run, filter, scope, input, next)
  if (name !== 'builtins/0') return callClosure(prelude().get(name)!, undefined, filter, scope, input, next)
  const names = builtinNames()
  spend(scope.machine.budget, names.length)
  return emitValue(next, names, input)
}
