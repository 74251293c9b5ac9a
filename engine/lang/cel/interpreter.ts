/**
 * The CEL interpreter. Errors are values that propagate, except where `&&`, `||`, `all` or `exists` has a result
 * regardless of them.
 *
 * Upstream: github.com/google/cel-go/interpreter
 * Left out: runtime cost tracking.
 */
import { qualifiedNameOf } from './checker.ts'
import { callOverload, type Functions } from './functions.ts'
import type { Call, Comprehension, Node } from './parser.ts'
import {
  errorValue,
  isErrorValue,
  isLazy,
  isList,
  isMap,
  isOptional,
  kindOf,
  optionalValue,
  type TaggedValue,
  typeValue,
  type Value,
} from './values.ts'

export interface Activation {
  readonly names: Readonly<Record<string, Value>>
  readonly functions: Functions
}

const unwrap = (value: Value): Value | undefined => (value as TaggedValue).is as Value | undefined

function fieldOf(of: Value, name: string): Value | undefined {
  if (isLazy(of)) return of.lazily(name)
  return isMap(of) ? of.get(name) : undefined
}

const isStructured = (value: Value): boolean => isMap(value) || isLazy(value)

function optionalField(of: Value, name: string): Value {
  const inner = isOptional(of) ? unwrap(of) : of
  return optionalValue(inner === undefined ? undefined : fieldOf(inner, name))
}

function field(of: Value, name: string, isOptionalAccess: boolean): Value {
  if (isErrorValue(of)) return of
  if (isOptionalAccess || isOptional(of)) return optionalField(of, name)
  if (!isStructured(of)) return errorValue(`no such key: ${name}`)
  return fieldOf(of, name) ?? errorValue(`no such key: ${name}`)
}

function has(of: Value, name: string): Value {
  if (isErrorValue(of)) return of
  const inner = isOptional(of) ? unwrap(of) : of
  if (inner === undefined) return false
  return fieldOf(inner, name) !== undefined
}

/** `&&` and `||` are commutative: a decisive value on either side wins over an error. */
function evaluateLogical(decisive: boolean, [left, right]: readonly Node[], activation: Activation): Value {
  const first = evaluate(left!, activation)
  if (first === decisive) return decisive
  const second = evaluate(right!, activation)
  if (second === decisive) return decisive
  const error = [first, second].find((one) => typeof one !== 'boolean')
  return error === undefined ? !decisive : isErrorValue(error) ? error : errorValue('no such overload')
}

function evaluateConditional([condition, yes, no]: readonly Node[], activation: Activation): Value {
  const found = evaluate(condition!, activation)
  if (isErrorValue(found)) return found
  return typeof found === 'boolean' ? evaluate((found ? yes : no)!, activation) : errorValue('no such overload')
}

const SPECIAL: Readonly<Record<string, (args: readonly Node[], activation: Activation) => Value>> = {
  '_&&_': (args, activation) => evaluateLogical(false, args, activation),
  '_||_': (args, activation) => evaluateLogical(true, args, activation),
  '_?_:_': evaluateConditional,
}

function evaluateCall(call: Call, activation: Activation): Value {
  const special = SPECIAL[call.name]
  if (special) return special(call.args, activation)
  const qualified = qualifiedNameOf(call, activation.functions)
  const target = qualified || !call.target ? [] : [call.target]
  const args = [...target, ...call.args].map((node) => evaluate(node, activation))
  return callOverload(activation.functions.get(qualified ?? call.name) ?? [], target.length > 0, args)
}

function evaluateList({ items, optional }: Extract<Node, { is: 'list' }>, activation: Activation): Value {
  const values = items.flatMap((node, index): readonly (Value | undefined)[] => {
    const value = evaluate(node, activation)
    return [optional.includes(index) && isOptional(value) ? unwrap(value) : value]
  })
  return values.find(isErrorValue) ?? values.filter((value) => value !== undefined)
}

function buildMap(entries: readonly (readonly [key: Value, value: Value, mayMiss: boolean])[]): Value {
  const map = new Map<Value, Value>()
  for (const [key, raw, isOptionalAccess] of entries) {
    const value = isOptionalAccess && isOptional(raw) ? unwrap(raw) : raw
    if (isErrorValue(key)) return key
    if (isErrorValue(value)) return value
    if (value !== undefined) map.set(key, value)
  }
  return map
}

/** An object keeps the name of its type. */
const objectOf = (type: string, fields: Value): Value => (isErrorValue(fields) ? fields : { type, is: fields })

interface Step {
  readonly key: Value
  readonly value: Value
}

function stepsOf(range: Value): readonly Step[] | undefined {
  if (isList(range)) return range.map((value, index) => ({ key: BigInt(index), value }))
  return isMap(range) ? [...range].map(([key, value]) => ({ key, value })) : undefined
}

type StepEvaluator = (step: Step, which?: number) => Value

/** Stops at the first decisive result. An error counts only if there is none. */
function search(steps: readonly Step[], evaluateStep: StepEvaluator, decisive: boolean): Value {
  let error: Value | undefined
  for (const step of steps) {
    const found = evaluateStep(step)
    if (found === decisive) return decisive
    if (typeof found !== 'boolean') error = isErrorValue(found) ? found : errorValue('no such overload')
  }
  return error ?? !decisive
}

/** Returns the first error, or else `make(values)`. */
const unlessFailed = <Given extends Value>(
  values: readonly Given[],
  make: (values: readonly Given[]) => Value,
): Value => values.find(isErrorValue) ?? make(values)

const filterSteps = (
  steps: readonly Step[],
  evaluateStep: StepEvaluator,
  make: (steps: readonly Step[]) => Value,
): Value => {
  const results = steps.map((step) => evaluateStep(step))
  return unlessFailed(results, () => make(steps.filter((_step, index) => results[index] === true)))
}

/** With two expressions, the first is a filter. */
const transformSteps = (
  walk: Comprehension,
  steps: readonly Step[],
  evaluateStep: StepEvaluator,
  make: (step: Step, value: Value) => Value,
): Value => {
  const all = (some: readonly Step[]) =>
    unlessFailed(
      some.map((step) => make(step, evaluateStep(step, walk.steps.length - 1))),
      (values) => values,
    )
  return walk.steps.length === 2 ? filterSteps(steps, evaluateStep, all) : all(steps)
}

const pairs = (values: Value): Value =>
  isErrorValue(values)
    ? values
    : new Map((values as readonly Value[]).flatMap((map) => [...(map as Map<Value, Value>)]))

const order = (one: Value, other: Value): number => ((one as bigint) < (other as bigint) ? -1 : one === other ? 0 : 1)

function sorted(steps: readonly Step[], evaluateStep: StepEvaluator): Value {
  const keys = steps.map((step) => evaluateStep(step))
  return unlessFailed(keys, () =>
    [...steps.keys()].sort((one, other) => order(keys[one]!, keys[other]!)).map((index) => steps[index]!.value),
  )
}

const ofStep = ({ names, range }: { names: readonly string[]; range: Value }, { key, value }: Step): Value =>
  names.length === 2 || isList(range) ? value : key

const MACROS: Readonly<
  Record<string, (steps: readonly Step[], evaluateStep: StepEvaluator, walk: Comprehension, range: Value) => Value>
> = {
  all: (steps, evaluateStep) => search(steps, evaluateStep, false),
  exists: (steps, evaluateStep) => search(steps, evaluateStep, true),
  exists_one: (steps, evaluateStep) => filterSteps(steps, evaluateStep, ({ length }) => length === 1),
  existsOne: (steps, evaluateStep) => filterSteps(steps, evaluateStep, ({ length }) => length === 1),
  filter: (steps, evaluateStep, { names }, range) =>
    filterSteps(steps, evaluateStep, (some) => some.map((step) => ofStep({ names, range }, step))),
  sortBy: sorted,
  map: (steps, evaluateStep, walk) => transformSteps(walk, steps, evaluateStep, (_step, value) => value),
  transformList: (steps, evaluateStep, walk) => transformSteps(walk, steps, evaluateStep, (_step, value) => value),
  transformMap: (steps, evaluateStep, walk) =>
    pairs(
      transformSteps(walk, steps, evaluateStep, ({ key }, value) =>
        isErrorValue(value) ? value : new Map([[key, value]]),
      ),
    ),
  transformMapEntry: (steps, evaluateStep, walk) =>
    pairs(transformSteps(walk, steps, evaluateStep, (_step, value) => value)),
}

function evaluateOptionalMacro({ name, names, steps }: Comprehension, range: Value, activation: Activation): Value {
  const inner = unwrap(range)
  if (inner === undefined) return range
  const found = evaluate(steps[0]!, { ...activation, names: { ...activation.names, [names[0]!]: inner } })
  return isErrorValue(found) || name === 'optFlatMap' ? found : optionalValue(found)
}

function evaluateComprehension(walk: Comprehension, activation: Activation): Value {
  const range = evaluate(walk.range, activation)
  if (isErrorValue(range)) return range
  if (isOptional(range)) return evaluateOptionalMacro(walk, range, activation)
  const steps = stepsOf(range)
  if (!steps) return errorValue('no such overload')
  const [first = '', second] = walk.names
  const evaluateStep: StepEvaluator = (step, which = 0) => {
    const bindings = second
      ? { [first]: step.key, [second]: step.value }
      : { [first]: isList(range) ? step.value : step.key }
    return evaluate(walk.steps[which]!, { ...activation, names: { ...activation.names, ...bindings } })
  }
  return MACROS[walk.name]!(steps, evaluateStep, walk, range)
}

export function evaluate(node: Node, activation: Activation): Value {
  switch (node.is) {
    case 'literal':
      return node.value
    case 'name':
      return Object.hasOwn(activation.names, node.name) ? activation.names[node.name]! : typeValue(node.name)
    case 'field':
      return field(evaluate(node.of, activation), node.name, node.isOptional)
    case 'has':
      return has(evaluate(node.of, activation), node.name)
    case 'call':
      return evaluateCall(node, activation)
    case 'list':
      return evaluateList(node, activation)
    case 'map':
      return buildMap(
        node.entries.map((one) => [evaluate(one.key, activation), evaluate(one.value, activation), one.isOptional]),
      )
    case 'object':
      return objectOf(
        node.type,
        buildMap(node.fields.map((one) => [one.name, evaluate(one.value, activation), one.isOptional])),
      )
    case 'walk':
      return evaluateComprehension(node, activation)
  }
}

/** The value of `type(value)`. */
export const typeNamed = (value: Value): Value =>
  typeValue(
    { null: 'null_type', timestamp: 'google.protobuf.Timestamp', duration: 'google.protobuf.Duration' }[
      kindOf(value)
    ] ?? kindOf(value),
  )
