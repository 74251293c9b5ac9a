/**
 * The CEL interpreter. Errors are values that propagate, except where `&&`, `||`, `all` or `exists` has a result
 * regardless of them.
 *
 * Upstream: github.com/google/cel-go/interpreter
 * Left out: runtime cost tracking.
 */
import { ownName } from './check.ts'
import { type Functions, perform } from './functions.ts'
import type { Call, Node, Walk } from './parse.ts'
import {
  failed,
  isFailed,
  isLazy,
  isList,
  isMap,
  isOptional,
  kindOf,
  optionalValue,
  type Special,
  typeValue,
  type Value,
} from './values.ts'

export interface Asking {
  readonly names: Readonly<Record<string, Value>>
  readonly functions: Functions
}

const insideOf = (value: Value): Value | undefined => (value as Special).is as Value | undefined

function fieldOf(of: Value, name: string): Value | undefined {
  if (isLazy(of)) return of.lazily(name)
  return isMap(of) ? of.get(name) : undefined
}

const isStructured = (value: Value): boolean => isMap(value) || isLazy(value)

function optionalField(of: Value, name: string): Value {
  const inner = isOptional(of) ? insideOf(of) : of
  return optionalValue(inner === undefined ? undefined : fieldOf(inner, name))
}

function field(of: Value, name: string, mayMiss: boolean): Value {
  if (isFailed(of)) return of
  if (mayMiss || isOptional(of)) return optionalField(of, name)
  if (!isStructured(of)) return failed(`no such key: ${name}`)
  return fieldOf(of, name) ?? failed(`no such key: ${name}`)
}

function has(of: Value, name: string): Value {
  if (isFailed(of)) return of
  const inner = isOptional(of) ? insideOf(of) : of
  if (inner === undefined) return false
  return fieldOf(inner, name) !== undefined
}

/** `&&` and `||` are commutative: a decisive value on either side wins over an error. */
function either(settles: boolean, [left, right]: readonly Node[], asking: Asking): Value {
  const first = answer(left!, asking)
  if (first === settles) return settles
  const second = answer(right!, asking)
  if (second === settles) return settles
  const wrong = [first, second].find((one) => typeof one !== 'boolean')
  return wrong === undefined ? !settles : isFailed(wrong) ? wrong : failed('no such overload')
}

function choice([condition, yes, no]: readonly Node[], asking: Asking): Value {
  const found = answer(condition!, asking)
  if (isFailed(found)) return found
  return typeof found === 'boolean' ? answer((found ? yes : no)!, asking) : failed('no such overload')
}

const SPECIAL: Readonly<Record<string, (args: readonly Node[], asking: Asking) => Value>> = {
  '_&&_': (args, asking) => either(false, args, asking),
  '_||_': (args, asking) => either(true, args, asking),
  '_?_:_': choice,
}

function called(call: Call, asking: Asking): Value {
  const special = SPECIAL[call.name]
  if (special) return special(call.args, asking)
  const whole = ownName(call, asking.functions)
  const target = whole || !call.target ? [] : [call.target]
  const args = [...target, ...call.args].map((node) => answer(node, asking))
  return perform(asking.functions.get(whole ?? call.name) ?? [], target.length > 0, args)
}

function listed({ items, optional }: Extract<Node, { is: 'list' }>, asking: Asking): Value {
  const values = items.flatMap((node, index): readonly (Value | undefined)[] => {
    const value = answer(node, asking)
    return [optional.includes(index) && isOptional(value) ? insideOf(value) : value]
  })
  return values.find(isFailed) ?? values.filter((value) => value !== undefined)
}

function mapped(entries: readonly (readonly [key: Value, value: Value, mayMiss: boolean])[]): Value {
  const map = new Map<Value, Value>()
  for (const [key, given, mayMiss] of entries) {
    const value = mayMiss && isOptional(given) ? insideOf(given) : given
    if (isFailed(key)) return key
    if (isFailed(value)) return value
    if (value !== undefined) map.set(key, value)
  }
  return map
}

/** An object keeps the name of its type. */
const objectOf = (type: string, fields: Value): Value => (isFailed(fields) ? fields : { type, is: fields })

interface Step {
  readonly key: Value
  readonly value: Value
}

function stepsOf(range: Value): readonly Step[] | undefined {
  if (isList(range)) return range.map((value, index) => ({ key: BigInt(index), value }))
  return isMap(range) ? [...range].map(([key, value]) => ({ key, value })) : undefined
}

type Ask = (step: Step, which?: number) => Value

/** Stops at the first decisive result. An error counts only if there is none. */
function search(steps: readonly Step[], ask: Ask, settles: boolean): Value {
  let wrong: Value | undefined
  for (const step of steps) {
    const found = ask(step)
    if (found === settles) return settles
    if (typeof found !== 'boolean') wrong = isFailed(found) ? found : failed('no such overload')
  }
  return wrong ?? !settles
}

/** Returns the first error, or else `make(values)`. */
const sound = <Given extends Value>(values: readonly Given[], make: (values: readonly Given[]) => Value): Value =>
  values.find(isFailed) ?? make(values)

const chosen = (steps: readonly Step[], ask: Ask, make: (steps: readonly Step[]) => Value): Value => {
  const answers = steps.map((step) => ask(step))
  return sound(answers, () => make(steps.filter((_step, index) => answers[index] === true)))
}

/** With two expressions, the first is a filter. */
const changed = (walk: Walk, steps: readonly Step[], ask: Ask, make: (step: Step, value: Value) => Value): Value => {
  const all = (some: readonly Step[]) =>
    sound(
      some.map((step) => make(step, ask(step, walk.steps.length - 1))),
      (values) => values,
    )
  return walk.steps.length === 2 ? chosen(steps, ask, all) : all(steps)
}

const pairs = (values: Value): Value =>
  isFailed(values) ? values : new Map((values as readonly Value[]).flatMap((map) => [...(map as Map<Value, Value>)]))

const order = (one: Value, other: Value): number => ((one as bigint) < (other as bigint) ? -1 : one === other ? 0 : 1)

function sorted(steps: readonly Step[], ask: Ask): Value {
  const keys = steps.map((step) => ask(step))
  return sound(keys, () =>
    [...steps.keys()].sort((one, other) => order(keys[one]!, keys[other]!)).map((index) => steps[index]!.value),
  )
}

const ofStep = ({ names, range }: { names: readonly string[]; range: Value }, { key, value }: Step): Value =>
  names.length === 2 || isList(range) ? value : key

const WALKS: Readonly<Record<string, (steps: readonly Step[], ask: Ask, walk: Walk, range: Value) => Value>> = {
  all: (steps, ask) => search(steps, ask, false),
  exists: (steps, ask) => search(steps, ask, true),
  exists_one: (steps, ask) => chosen(steps, ask, ({ length }) => length === 1),
  existsOne: (steps, ask) => chosen(steps, ask, ({ length }) => length === 1),
  filter: (steps, ask, { names }, range) =>
    chosen(steps, ask, (some) => some.map((step) => ofStep({ names, range }, step))),
  sortBy: sorted,
  map: (steps, ask, walk) => changed(walk, steps, ask, (_step, value) => value),
  transformList: (steps, ask, walk) => changed(walk, steps, ask, (_step, value) => value),
  transformMap: (steps, ask, walk) =>
    pairs(changed(walk, steps, ask, ({ key }, value) => (isFailed(value) ? value : new Map([[key, value]])))),
  transformMapEntry: (steps, ask, walk) => pairs(changed(walk, steps, ask, (_step, value) => value)),
}

function ofOptional({ name, names, steps }: Walk, range: Value, asking: Asking): Value {
  const inner = insideOf(range)
  if (inner === undefined) return range
  const found = answer(steps[0]!, { ...asking, names: { ...asking.names, [names[0]!]: inner } })
  return isFailed(found) || name === 'optFlatMap' ? found : optionalValue(found)
}

function walked(walk: Walk, asking: Asking): Value {
  const range = answer(walk.range, asking)
  if (isFailed(range)) return range
  if (isOptional(range)) return ofOptional(walk, range, asking)
  const steps = stepsOf(range)
  if (!steps) return failed('no such overload')
  const [first = '', second] = walk.names
  const ask: Ask = (step, which = 0) => {
    const own = second
      ? { [first]: step.key, [second]: step.value }
      : { [first]: isList(range) ? step.value : step.key }
    return answer(walk.steps[which]!, { ...asking, names: { ...asking.names, ...own } })
  }
  return WALKS[walk.name]!(steps, ask, walk, range)
}

export function answer(node: Node, asking: Asking): Value {
  switch (node.is) {
    case 'literal':
      return node.value
    case 'name':
      return Object.hasOwn(asking.names, node.name) ? asking.names[node.name]! : typeValue(node.name)
    case 'field':
      return field(answer(node.of, asking), node.name, node.isOptional)
    case 'has':
      return has(answer(node.of, asking), node.name)
    case 'call':
      return called(node, asking)
    case 'list':
      return listed(node, asking)
    case 'map':
      return mapped(node.entries.map((one) => [answer(one.key, asking), answer(one.value, asking), one.isOptional]))
    case 'object':
      return objectOf(
        node.type,
        mapped(node.fields.map((one) => [one.name, answer(one.value, asking), one.isOptional])),
      )
    case 'walk':
      return walked(node, asking)
  }
}

/** The value of `type(value)`. */
export const typeNamed = (value: Value): Value =>
  typeValue(
    { null: 'null_type', timestamp: 'google.protobuf.Timestamp', duration: 'google.protobuf.Duration' }[
      kindOf(value)
    ] ?? kindOf(value),
  )
