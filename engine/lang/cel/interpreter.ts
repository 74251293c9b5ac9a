/**
 * The CEL interpreter. Errors are values that propagate, except where `&&`, `||`, `all` or `exists` has a result
 * regardless of them. Reaching a limit ends the whole evaluation.
 *
 * Upstream: github.com/google/cel-go/interpreter
 */
import { enforce, isLimitError, type Limit, spend } from '../../std/budget.ts'
import { memoize } from '../../std/cache.ts'
import { has, select } from './access.ts'
import { qualifiedNameOf } from './checker.ts'
import { callOverload, type Functions, type Overload } from './functions.ts'
import { type Loop, MACROS } from './macros.ts'
import {
  CALL_COST,
  COST_LIMIT_EXCEEDED,
  type CostBudget,
  charge,
  type Meter,
  newCostBudget,
  weightOf,
} from './meter.ts'
import type { Call, Comprehension, Entry, Node } from './parser.ts'
import { callCost, callSteps, compileSteps } from './runtime-cost.ts'
import {
  errorValue,
  isErrorValue,
  isList,
  isMap,
  isOptional,
  kindOf,
  NO_OVERLOAD,
  optionalValue,
  plainNumber,
  typeValue,
  type Value,
} from './values.ts'

export interface Activation {
  readonly names: Readonly<Record<string, Value>>
  readonly functions: Functions
  /** The source offsets of the calls whose overload the type checker has determined. */
  readonly resolved?: ReadonlySet<number>
}

/** A comprehension variable. It hides outer variables of the same name. */
interface Local {
  readonly name: string
  readonly value: Value
  readonly outer: Local | undefined
}

interface Run extends Activation, Meter {
  names: Activation['names']
  readonly budget: CostBudget
  locals: Local | undefined
}

const EVALUATION_DEPTH: Limit = { what: 'levels of CEL expressions and the variables that they use', max: 600 }

function variable(name: string, run: Run): Value {
  let local = run.locals
  while (local && local.name !== name) local = local.outer
  if (!local && !Object.hasOwn(run.names, name)) return typeValue(name)
  charge(run, 1)
  return local ? local.value : run.names[name]!
}

function evaluateWith(node: Node, run: Run, locals: Local): Value {
  const outer = run.locals
  run.locals = locals
  const value = evaluateNode(node, run)
  run.locals = outer
  return value
}

/** `&&` and `||` are commutative: a decisive value on either side wins over an error. */
function evaluateLogical(decisive: boolean, args: readonly Node[], run: Run): Value {
  const first = evaluateNode(args[0]!, run)
  if (first === decisive) return decisive
  const second = evaluateNode(args[1]!, run)
  if (second === decisive) return decisive
  const other = typeof first === 'boolean' ? second : first
  return typeof other === 'boolean' || isErrorValue(other) ? other : NO_OVERLOAD
}

function evaluateConditional([condition, yes, no]: readonly Node[], run: Run): Value {
  const found = evaluateNode(condition!, run)
  if (isErrorValue(found)) return found
  return typeof found === 'boolean' ? evaluateNode((found ? yes : no)!, run) : NO_OVERLOAD
}

const isPath = (node: Node): boolean =>
  node.kind === 'name' || node.kind === 'field' || (node.kind === 'call' && node.name.startsWith('_['))

/** The value that a field or index is read from. Starting a path at a computed value costs one unit. */
function evaluateParent(node: Node, run: Run): Value {
  if (!isPath(node)) charge(run, 1)
  return evaluateNode(node, run)
}

function evaluateIndex({ name, args: [parent, key] }: Call, run: Run): Value {
  return access(evaluateParent(parent!, run), evaluateNode(key!, run), name === '_[?_]', run, isPath(key!) ? 0 : 1)
}

/** An optional access that finds nothing is free. */
function access(parent: Value, key: Value, isOptionalAccess: boolean, run: Run, cost = 1): Value {
  const value = select(parent, key, isOptionalAccess)
  if (!isOptional(value) || value.value !== undefined) charge(run, cost)
  return value
}

/** `or` and `orValue` evaluate their argument only if the receiver is empty. */
function evaluateFallback({ name, target, args }: Call, run: Run): Value {
  const first = evaluateNode(target!, run)
  if (!isOptional(first)) return isErrorValue(first) ? first : NO_OVERLOAD
  if (first.value === undefined) return evaluateNode(args[0]!, run)
  return name === 'or' ? first : (first.value as Value)
}

const CONVERSIONS = ['bool', 'bytes', 'double', 'duration', 'dyn', 'int', 'string', 'timestamp', 'type', 'uint']

/** Upstream computes these before the evaluation, so they are free. */
const isConstant: (node: Node) => boolean = memoize((node: Node): boolean => {
  if (node.kind === 'list') return node.items.every(isConstant)
  if (node.kind === 'map') return node.entries.every(({ key, value }) => isConstant(key) && isConstant(value))
  return node.kind === 'call' ? CONVERSIONS.includes(node.name) && node.args.every(isConstant) : node.kind === 'literal'
})

const isFree = (call: Call): boolean =>
  call.name === '@in'
    ? call.args[1]!.kind === 'list' && isConstant(call.args[1]!)
    : CONVERSIONS.includes(call.name) && isConstant(call)

const PATTERN_FUNCTIONS = ['matches', 'find', 'findAll']

function countCompilation(pattern: Value | undefined, { budget: { patterns, steps } }: Run): void {
  if (typeof pattern !== 'string' || patterns.has(pattern)) return
  patterns.add(pattern)
  spend(steps, compileSteps(pattern))
}

function evaluateDeferring({ implementation }: Overload, { args }: Call, run: Run): Value {
  const outer = run.names
  const evaluateLast = (names: Activation['names']): Value => {
    run.names = { ...outer, ...names }
    const value = evaluateNode(args.at(-1)!, run)
    run.names = outer
    return value
  }
  return implementation(...args.slice(0, -1).map((node) => evaluateNode(node, run)), evaluateLast)
}

function evaluateFunction(call: Call, run: Run): Value {
  const qualified = qualifiedNameOf(call, run.functions)
  const name = qualified ?? call.name
  const overloads = run.functions.get(name) ?? []
  if (overloads[0]?.defersLastArgument) return evaluateDeferring(overloads[0], call, run)
  const isMember = !qualified && call.target !== undefined
  const args = isMember ? [evaluateNode(call.target!, run)] : []
  for (const node of call.args) args.push(evaluateNode(node, run))
  spend(run.steps, callSteps(name, args))
  if (PATTERN_FUNCTIONS.includes(name) && call.args[isMember ? 0 : 1]?.kind !== 'literal')
    countCompilation(args[1], run)
  if (!isFree(call)) charge(run, callCost(name, args, run.resolved?.has(call.at) === true))
  return callOverload(overloads, isMember, call.convertArguments?.(args) ?? args)
}

function evaluateCall(call: Call, run: Run): Value {
  switch (call.name) {
    case '_&&_':
    case '_||_':
      return evaluateLogical(call.name === '_||_', call.args, run)
    case '_?_:_':
      return evaluateConditional(call.args, run)
    case '_[_]':
    case '_[?_]':
      return evaluateIndex(call, run)
    case 'or':
    case 'orValue':
      return evaluateFallback(call, run)
    default:
      return evaluateFunction(call, run)
  }
}

/** Undefined for an optional element (`?x`) that has no value. */
function evaluateElement(node: Node, isOptionalElement: boolean, run: Run): Value | undefined {
  const value = evaluateNode(node, run)
  if (!isOptionalElement || isErrorValue(value)) return value
  return isOptional(value) ? (value.value as Value | undefined) : NO_OVERLOAD
}

function evaluateList({ items, optional }: Extract<Node, { kind: 'list' }>, run: Run): Value {
  const values: Value[] = []
  for (let index = 0; index < items.length; index++) {
    const value = evaluateElement(items[index]!, optional.has(index), run)
    if (isErrorValue(value)) return value
    if (value !== undefined) values.push(value)
  }
  return values
}

/** Equal uint keys must be the same object to be the same key. */
function interned(key: Value, uints: Map<Value, Value>): Value {
  if (kindOf(key) !== 'uint') return key
  if (!uints.has(plainNumber(key))) uints.set(plainNumber(key), key)
  return uints.get(plainNumber(key))!
}

function evaluateMap(entries: readonly Entry[], run: Run): Value {
  const map = new Map<Value, Value>()
  const uints = new Map<Value, Value>()
  for (const entry of entries) {
    const key = interned(evaluateNode(entry.key, run), uints)
    if (isErrorValue(key)) return key
    const value = evaluateElement(entry.value, entry.isOptional, run)
    if (isErrorValue(value)) return value
    if (value === undefined) map.delete(key)
    else map.set(key, value)
  }
  return map
}

/** An object keeps the name of its type. */
function evaluateObject({ type, fields }: Extract<Node, { kind: 'object' }>, run: Run): Value {
  const entries = fields.map(
    (field): Entry => ({ ...field, key: { kind: 'literal', value: field.name, at: field.at } }),
  )
  const map = evaluateMap(entries, run)
  return isErrorValue(map) ? map : { type, value: map }
}

function evaluateOptionalMacro({ name, names, steps }: Comprehension, range: Value, run: Run): Value {
  if (!isOptional(range)) return NO_OVERLOAD
  if (range.value === undefined) return range
  const found = evaluateWith(steps[0]!, run, { name: names[0]!, value: range.value as Value, outer: run.locals })
  return isErrorValue(found) || name === 'optFlatMap' ? found : optionalValue(found)
}

function loopOver(
  range: readonly Value[] | ReadonlyMap<Value, Value>,
  { names, steps, at }: Comprehension,
  run: Run,
): Loop {
  const items = isList(range) ? range : [...range.keys()]
  if (!isList(range)) spend(run.steps, items.length)
  const [first = '', second] = names
  const outer = run.locals
  const itemAt = (index: number): Value => items[index]!
  const keyAt = isList(range) ? BigInt : itemAt
  const localsAt = (index: number): Local => {
    if (second === undefined) return { name: first, value: itemAt(index), outer }
    const value = isList(range) ? itemAt(index) : range.get(itemAt(index))!
    return { name: second, value, outer: { name: first, value: keyAt(index), outer } }
  }
  const evaluator = (node: Node) => (index: number) => evaluateWith(node, run, localsAt(index))
  const test = steps.length === 2 ? evaluator(steps[0]!) : undefined
  const isResolved = run.resolved?.has(at) === true
  return { meter: run, isResolved, length: items.length, itemAt, keyAt, test, body: evaluator(steps.at(-1)!) }
}

function evaluateComprehension(node: Comprehension, run: Run): Value {
  const range = evaluateNode(node.range, run)
  if (isErrorValue(range)) return range
  if (node.name.startsWith('opt')) return evaluateOptionalMacro(node, range, run)
  return isList(range) || isMap(range) ? MACROS[node.name]!(loopOver(range, node, run)) : NO_OVERLOAD
}

function evaluateNode(node: Node, run: Run): Value {
  spend(run.steps)
  enforce(EVALUATION_DEPTH, ++run.budget.depth)
  const value = valueOfNode(node, run)
  run.budget.depth--
  return value
}

function valueOfNode(node: Node, run: Run): Value {
  switch (node.kind) {
    case 'literal':
      return node.value
    case 'name':
      return variable(node.name, run)
    case 'field':
      return access(evaluateParent(node.operand, run), node.name, node.isOptional, run)
    case 'has':
      return has(evaluateParent(node.operand, run), node.name)
    case 'call':
      return evaluateCall(node, run)
    case 'list':
      if (!isConstant(node)) charge(run, 10)
      return evaluateList(node, run)
    case 'map':
      if (!isConstant(node)) charge(run, 30)
      return evaluateMap(node.entries, run)
    case 'object':
      charge(run, 40)
      return evaluateObject(node, run)
    case 'walk':
      return evaluateComprehension(node, run)
  }
}

/** Evaluates an expression and charges its cost to `budget`. A limit that is reached becomes an error value. */
export function evaluate(node: Node, activation: Activation, budget: CostBudget = newCostBudget()): Value {
  const run: Run = { ...activation, locals: undefined, cost: 0, steps: budget.steps, budget }
  const { depth } = budget
  try {
    const value = evaluateNode(node, run)
    // The caller may convert or print the whole result.
    spend(run.steps, weightOf(value))
    return value
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    return errorValue(thrown.limit === CALL_COST ? COST_LIMIT_EXCEEDED : `operation cancelled: ${thrown.message}`)
  } finally {
    budget.depth = depth
    budget.remaining -= run.cost
  }
}
