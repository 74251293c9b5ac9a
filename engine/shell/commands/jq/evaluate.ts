/**
 * The jq evaluator. Each filter takes one input and emits any number of outputs. In path expressions (`path`, `del`,
 * `=`), each value also carries its path.
 */
import { applyFormat } from './formats.ts'
import { nativeFunction, preludeFunction } from './functions.ts'
import {
  describeValue,
  isJqError,
  isList,
  isObject,
  isTruthy,
  type Json,
  type JsonObject,
  jqError,
  textOf,
} from './json.ts'
import { applyOperator } from './operators.ts'
import { deletePaths, elementOf, getPath, type Path, setPath, sliceOf } from './paths.ts'
import type { Definition, Filter, Pattern } from './syntax.ts'

/** A value and, in a path expression, its path. The path is `lost` for a computed value. */
export interface PathValue {
  readonly value: Json
  readonly path?: Path | 'lost'
}

export type Emit = (input: PathValue) => void

/** State shared by the whole run. */
export interface Session {
  steps: number
  readonly inputs: () => Json | undefined
  readonly environment: Readonly<Record<string, string>>
  readonly unixSeconds: () => number
}

interface Closure {
  readonly parameters: readonly string[]
  readonly body: Filter
  readonly scope: () => Scope
}

export interface Scope {
  readonly session: Session
  readonly variables: Readonly<Record<string, Json>>
  /** Keyed by name and arity: `map/1`. */
  readonly functions: Readonly<Record<string, Closure>>
}

const MAX_STEPS = 3_000_000

interface Break {
  readonly breakLabel: object
}

const isBreak = (thrown: unknown): thrown is Break =>
  typeof thrown === 'object' && thrown !== null && 'breakLabel' in thrown

/** Wraps a computed value, which has no path. */
const computed = (value: Json, { path }: PathValue): PathValue =>
  path === undefined ? { value } : { value, path: 'lost' }

const withoutPath = ({ value }: PathValue): PathValue => ({ value })

function descend({ value, path }: PathValue, key: Json, next: (value: Json, key: Json) => Json): PathValue {
  if (path === undefined) return { value: next(value, key) }
  if (path !== 'lost') return { value: next(value, key), path: [...path, key] }
  const keyText = typeof key === 'string' ? JSON.stringify(key) : textOf(key)
  throw jqError(`Invalid path expression near attempt to access element ${keyText} of ${textOf(value)}`)
}

const forEachValue = (filter: Filter, scope: Scope, input: PathValue, emit: (value: Json) => void): void =>
  evaluate(filter, scope, withoutPath(input), ({ value }) => emit(value))

const allValues = (filter: Filter, scope: Scope, input: PathValue): readonly Json[] => {
  const all: Json[] = []
  forEachValue(filter, scope, input, (value) => void all.push(value))
  return all
}

type Rule<Is extends Filter['is']> = (
  filter: Extract<Filter, { is: Is }>,
  scope: Scope,
  input: PathValue,
  emit: Emit,
) => void

type Rules = { readonly [Is in Filter['is']]: Rule<Is> }

function iterate({ of }: { readonly of: Filter }, scope: Scope, input: PathValue, emit: Emit): void {
  evaluate(of, scope, input, (found) => {
    const { value } = found
    if (isList(value)) value.forEach((item, at) => void emit(descend(found, at, () => item)))
    else if (isObject(value)) for (const key of Object.keys(value)) emit(descend(found, key, () => value[key]!))
    else throw jqError(`Cannot iterate over ${describeValue(value)}`)
  })
}

function recurseAll(input: PathValue, emit: Emit): void {
  emit(input)
  const { value } = input
  if (isList(value))
    value.forEach(
      (item, at) =>
        void recurseAll(
          descend(input, at, () => item),
          emit,
        ),
    )
  else if (isObject(value))
    for (const key of Object.keys(value))
      recurseAll(
        descend(input, key, () => value[key]!),
        emit,
      )
}

const ONLY_NULL: readonly Json[] = [null]

function slice({ of, from, to }: Extract<Filter, { is: 'slice' }>, scope: Scope, input: PathValue, emit: Emit): void {
  evaluate(of, scope, input, (found) => {
    for (const end of to ? allValues(to, scope, input) : ONLY_NULL)
      for (const start of from ? allValues(from, scope, input) : ONLY_NULL)
        emit(descend(found, { start, end }, (value) => sliceOf(value, start, end)))
  })
}

function text({ parts, format }: Extract<Filter, { is: 'text' }>, scope: Scope, input: PathValue, emit: Emit): void {
  const build = (at: number, partial: string): void => {
    const part = parts[at]
    if (part === undefined) emit(computed(partial, input))
    else if (typeof part === 'string') build(at + 1, partial + part)
    else forEachValue(part, scope, input, (value) => build(at + 1, partial + applyFormat(format, value)))
  }
  build(0, '')
}

function object({ entries }: Extract<Filter, { is: 'object' }>, scope: Scope, input: PathValue, emit: Emit): void {
  const build = (at: number, partial: JsonObject): void => {
    const entry = entries[at]
    if (!entry) emit(computed(partial, input))
    else
      forEachValue(entry.key, scope, input, (key) => {
        if (typeof key !== 'string') throw jqError(`Object keys must be strings`)
        forEachValue(entry.value, scope, input, (value) => build(at + 1, { ...partial, [key]: value }))
      })
  }
  build(0, {})
}

function alternative(
  { left, right }: { left: Filter; right: Filter },
  scope: Scope,
  input: PathValue,
  emit: Emit,
): void {
  const found: PathValue[] = []
  try {
    evaluate(left, scope, input, (output) => {
      if (isTruthy(output.value)) found.push(output)
    })
  } catch (thrown) {
    if (!isJqError(thrown)) throw thrown
  }
  if (found.length > 0) found.forEach(emit)
  else evaluate(right, scope, input, emit)
}

const logicalOperator =
  (shortCircuitOn: boolean) =>
  (
    { left, right }: { readonly left: Filter; readonly right: Filter },
    scope: Scope,
    input: PathValue,
    emit: Emit,
  ): void =>
    forEachValue(left, scope, input, (value) => {
      if (isTruthy(value) === shortCircuitOn) emit(computed(shortCircuitOn, input))
      else forEachValue(right, scope, input, (other) => emit(computed(isTruthy(other), input)))
    })

function evaluateTry(
  { body, handler }: Extract<Filter, { is: 'try' }>,
  scope: Scope,
  input: PathValue,
  emit: Emit,
): void {
  let isDownstream = false
  try {
    evaluate(body, scope, input, (output) => {
      isDownstream = true
      emit(output)
      isDownstream = false
    })
  } catch (thrown) {
    // `try` must not catch errors from filters downstream of it.
    if (isDownstream || !isJqError(thrown)) throw thrown
    if (handler) evaluate(handler, scope, computed(thrown.jq, input), emit)
  }
}

/** Emits a scope for each way in which the pattern destructures the value. */
function bind(pattern: Pattern, value: Json, scope: Scope, emit: (scope: Scope) => void): void {
  if (pattern.is === 'variable') emit({ ...scope, variables: { ...scope.variables, [pattern.name]: value } })
  else bindParts(pattern, value, scope, emit)
}

function bindParts(
  pattern: Exclude<Pattern, { is: 'variable' }>,
  value: Json,
  scope: Scope,
  emit: (scope: Scope) => void,
): void {
  const parts =
    pattern.is === 'list'
      ? pattern.items.map((item, at) => ({ key: { is: 'value', value: at } as Filter, value: item }))
      : pattern.fields
  const each = (at: number, inner: Scope): void => {
    const part = parts[at]
    if (!part) emit(inner)
    else
      forEachValue(part.key, inner, { value }, (key) =>
        bind(part.value, elementOf(value, key), inner, (bound) => each(at + 1, bound)),
      )
  }
  each(0, scope)
}

function fold(filter: Extract<Filter, { is: 'reduce' | 'foreach' }>, scope: Scope, input: PathValue, emit: Emit): void {
  const { source, pattern, start, update, extract } = filter
  evaluate(start, scope, input, (first) => {
    let state: PathValue | undefined = first
    forEachValue(source, scope, input, (value) =>
      bind(pattern, value, scope, (inner) => {
        const before: PathValue = state ?? computed(null, input)
        state = undefined
        evaluate(update, inner, before, (next) => {
          state = next
          if (filter.is === 'foreach') extract ? evaluate(extract, inner, next, emit) : emit(next)
        })
      }),
    )
    if (filter.is === 'reduce') emit(state ?? computed(null, input))
  })
}

/** Emits the path of each output of a filter. */
export function pathsOf(filter: Filter, scope: Scope, value: Json, emit: (path: Path, value: Json) => void): void {
  evaluate(filter, scope, { value, path: [] }, (found) => {
    if (found.path === 'lost' || found.path === undefined)
      throw jqError(`Invalid path expression with result ${textOf(found.value)}`)
    emit(found.path, found.value)
  })
}

const allPaths = (filter: Filter, scope: Scope, value: Json): readonly Path[] => {
  const paths: Path[] = []
  pathsOf(filter, scope, value, (path) => void paths.push(path))
  return paths
}

function update(filter: Filter, scope: Scope, input: PathValue, change: (value: Json) => Json | undefined): Json {
  let changed = input.value
  const deleted: Path[] = []
  for (const path of allPaths(filter, scope, input.value)) {
    const next = change(getPath(changed, path))
    if (next === undefined) deleted.push(path)
    else changed = setPath(changed, path, next)
  }
  return deleted.length > 0 ? deletePaths(changed, deleted) : changed
}

function assign(filter: Extract<Filter, { is: 'assign' }>, scope: Scope, input: PathValue, emit: Emit): void {
  const { operator, left, right } = filter
  const first = (value: Json): Json | undefined => firstOf(right, scope, value)
  if (operator === '|=') emit(computed(update(left, scope, input, first), input))
  else
    forEachValue(right, scope, input, (value) => {
      const change = (old: Json): Json => {
        if (operator === '=') return value
        return operator === '//=' ? (isTruthy(old) ? old : value) : applyOperator(operator.slice(0, -1), old, value)
      }
      emit(computed(update(left, scope, input, change), input))
    })
}

/** Returns the first output of a filter and stops evaluating it. */
export function firstOf(filter: Filter, scope: Scope, value: Json): Json | undefined {
  const label = {}
  let first: Json | undefined
  try {
    evaluate(filter, scope, { value }, (found) => {
      first = found.value
      throw { breakLabel: label }
    })
  } catch (thrown) {
    if (!isBreak(thrown) || thrown.breakLabel !== label) throw thrown
  }
  return first
}

const closureOf = ({ parameters, body }: Definition, scope: () => Scope): Closure => ({ parameters, body, scope })

function define(
  { definition, rest }: Extract<Filter, { is: 'define' }>,
  scope: Scope,
  input: PathValue,
  emit: Emit,
): void {
  const name = `${definition.name}/${definition.parameters.length}`
  const inner: Scope = {
    ...scope,
    functions: { ...scope.functions, [name]: closureOf(definition, () => inner) },
  }
  evaluate(rest, inner, input, emit)
}

/** Binds a parameter as a filter. A `$name` parameter is also bound to each of the argument's outputs. */
function bindArgument(
  parameter: string,
  argument: Filter,
  inner: Scope,
  scope: Scope,
  input: PathValue,
  emit: (scope: Scope) => void,
): void {
  const name = parameter.replace('$', '')
  const closure: Closure = { parameters: [], body: argument, scope: () => scope }
  const next: Scope = { ...inner, functions: { ...inner.functions, [`${name}/0`]: closure } }
  if (name === parameter) emit(next)
  else
    forEachValue(argument, scope, input, (value) => emit({ ...next, variables: { ...next.variables, [name]: value } }))
}

function callClosure(closure: Closure, args: readonly Filter[], scope: Scope, input: PathValue, emit: Emit): void {
  const closureScope = closure.scope()
  const withArgument = (at: number, inner: Scope): void => {
    const parameter = closure.parameters[at]
    if (parameter === undefined) evaluate(closure.body, inner, input, emit)
    else bindArgument(parameter, args[at]!, inner, scope, input, (next) => withArgument(at + 1, next))
  }
  withArgument(0, closureScope)
}

/** Calls a native function once for each combination of its arguments' outputs. */
function callNative(
  run: (input: Json, args: readonly Json[], session: Session) => Json,
  args: readonly Filter[],
  scope: Scope,
  input: PathValue,
  emit: Emit,
): void {
  const each = (at: number, argValues: readonly Json[]): void => {
    if (at < 0) emit(computed(run(input.value, argValues, scope.session), input))
    else forEachValue(args[at]!, scope, input, (value) => each(at - 1, [value, ...argValues]))
  }
  each(args.length - 1, [])
}

type Special = (args: readonly Filter[], scope: Scope, input: PathValue, emit: Emit) => void

const recurse: Special = ([filter], scope, input, emit) => {
  emit(input)
  evaluate(filter!, scope, input, (next) => recurse([filter!], scope, next, emit))
}

const limit: Special = ([count, filter], scope, input, emit) =>
  forEachValue(count!, scope, input, (maxCount) => {
    let left = maxCount as number
    const label = {}
    if (left <= 0) return
    try {
      evaluate(filter!, scope, input, (output) => {
        left--
        emit(output)
        if (left <= 0) throw { breakLabel: label }
      })
    } catch (thrown) {
      if (!isBreak(thrown) || thrown.breakLabel !== label) throw thrown
    }
  })

function nextInput(scope: Scope): Json {
  const next = scope.session.inputs()
  if (next === undefined) throw jqError('No more inputs')
  return next
}

/** Builtins that need access to filters, paths or the input stream. */
const SPECIAL: Readonly<Record<string, Special>> = {
  'empty/0': () => undefined,
  'recurse/1': recurse,
  'limit/2': limit,
  'path/1': ([filter], scope, input, emit) =>
    pathsOf(filter!, scope, input.value, (path) => emit(computed(path, input))),
  'getpath/1': ([path], scope, input, emit) =>
    forEachValue(path!, scope, input, (keys) => {
      const found = getPath(input.value, keys as Path)
      emit(
        (keys as Path).reduce<PathValue>((at, key, index) => {
          const value = index === (keys as Path).length - 1 ? found : at.value
          return descend(at, key, () => value)
        }, input),
      )
    }),
  'del/1': ([filter], scope, input, emit) =>
    emit(computed(deletePaths(input.value, allPaths(filter!, scope, input.value)), input)),
  'input/0': (_args, scope, input, emit) => emit(computed(nextInput(scope), input)),
  'inputs/0': (_args, scope, input, emit) => {
    for (let next = scope.session.inputs(); next !== undefined; next = scope.session.inputs())
      emit(computed(next, input))
  },
}

export const isSpecial = (name: string): boolean => Object.hasOwn(SPECIAL, name)

function call(filter: Extract<Filter, { is: 'call' }>, scope: Scope, input: PathValue, emit: Emit): void {
  const name = `${filter.name}/${filter.args.length}`
  const closure = scope.functions[name]
  const special = SPECIAL[name]
  const run = nativeFunction(name)
  if (closure) callClosure(closure, filter.args, scope, input, emit)
  else if (special) special(filter.args, scope, input, emit)
  else if (run) callNative(run, filter.args, scope, input, emit)
  else
    callClosure(
      closureOf(preludeFunction(name)!, () => bareScope(scope)),
      filter.args,
      scope,
      input,
      emit,
    )
}

const bareScope = ({ session }: Scope): Scope => ({ session, variables: {}, functions: {} })

const label: Rule<'label'> = ({ name, body }, scope, input, emit) => {
  const mark = {}
  const inner = { ...scope, variables: { ...scope.variables, [`*${name}`]: mark as Json } }
  try {
    evaluate(body, inner, input, emit)
  } catch (thrown) {
    if (!isBreak(thrown) || thrown.breakLabel !== mark) throw thrown
  }
}

const RULES: Rules = {
  identity: (_filter, _scope, input, emit) => emit(input),
  everything: (_filter, _scope, input, emit) => recurseAll(input, emit),
  value: ({ value }, _scope, input, emit) => emit(computed(value, input)),
  text,
  format: ({ name }, _scope, input, emit) => emit(computed(applyFormat(name, input.value), input)),
  index: ({ of, key }, scope, input, emit) =>
    evaluate(of, scope, input, (found) => forEachValue(key, scope, input, (at) => emit(descend(found, at, elementOf)))),
  slice,
  iterate,
  negative: ({ of }, scope, input, emit) =>
    forEachValue(of, scope, input, (value) => {
      if (typeof value !== 'number') throw jqError(`${describeValue(value)} cannot be negated`)
      emit(computed(-value, input))
    }),
  list: ({ of }, scope, input, emit) => emit(computed(of ? allValues(of, scope, input) : [], input)),
  object,
  pipe: ({ left, right }, scope, input, emit) =>
    evaluate(left, scope, input, (found) => evaluate(right, scope, found, emit)),
  comma: ({ left, right }, scope, input, emit) => {
    evaluate(left, scope, input, emit)
    evaluate(right, scope, input, emit)
  },
  alternative,
  and: logicalOperator(false),
  or: logicalOperator(true),
  binary: ({ operator, left, right }, scope, input, emit) =>
    forEachValue(right, scope, input, (other) =>
      forEachValue(left, scope, input, (value) => emit(computed(applyOperator(operator, value, other), input))),
    ),
  assign,
  if: ({ condition, then, otherwise }, scope, input, emit) =>
    forEachValue(condition, scope, input, (value) => evaluate(isTruthy(value) ? then : otherwise, scope, input, emit)),
  try: evaluateTry,
  bind: ({ source, pattern, body }, scope, input, emit) =>
    forEachValue(source, scope, input, (value) =>
      bind(pattern, value, scope, (inner) => evaluate(body, inner, input, emit)),
    ),
  reduce: fold,
  foreach: fold,
  define,
  call,
  variable: ({ name }, scope, input, emit) =>
    emit(computed(name === 'ENV' ? scope.session.environment : scope.variables[name]!, input)),
  label,
  break: ({ name }, scope) => {
    const breakLabel = scope.variables[`*${name}`] as object | undefined
    throw breakLabel ? { breakLabel } : jqError(`$*label-${name} is not defined`)
  },
}

export function evaluate(filter: Filter, scope: Scope, input: PathValue, emit: Emit): void {
  if (++scope.session.steps > MAX_STEPS) throw jqError('program stopped: step limit exceeded')
  ;(RULES[filter.is] as Rule<Filter['is']>)(filter, scope, input, emit)
}
