/**
 * The CEL type checker: resolves fields and overloads, and reports all errors with upstream's messages.
 *
 * Upstream: github.com/google/cel-go/checker/{checker,errors}.go
 */
import type { Functions, Overload } from './functions.ts'
import type { Call, Node, Walk } from './parse.ts'
import { withPattern } from './patterns.ts'
import type { Mistake } from './tokens.ts'
import {
  BOOL,
  DYN,
  fits,
  INT,
  isAny,
  type Letters,
  listOf,
  mapOf,
  optionalOf,
  sameType,
  settled,
  type Type,
  typeOf,
  typeText,
  WRONG,
} from './types.ts'
import { kindOf } from './values.ts'

/** The declarations available to an expression. */
export interface Scope {
  readonly variables: Readonly<Record<string, Type>>
  readonly functions: Functions
  /** The object types that it can construct. */
  readonly objects?: (name: string) => Type | undefined
}

interface Checking extends Scope {
  readonly mistakes: Mistake[]
  /** Findings of the AST validators, reported only if there are no type errors. */
  readonly doubts: Mistake[]
  readonly types: Map<Node, Type>
}

function wrong({ mistakes }: Checking, at: number, text: string): Type {
  mistakes.push({ at, text })
  return WRONG
}

const undeclared = (checking: Checking, at: number, name: string): Type =>
  wrong(checking, at, `undeclared reference to '${name}' (in container '')`)

const isOptional = ({ name }: Type): boolean => name === 'optional_type'

const TYPE_NAMES =
  /^(?:int|uint|double|string|bytes|bool|list|map|null_type|type|dyn|google\.protobuf\.(?:Timestamp|Duration))$/

const TYPES_OF_NAMES: Readonly<Record<string, string>> = { null_type: 'null', list: 'list(dyn)', map: 'map(dyn, dyn)' }

function nameType(checking: Checking, name: string, at: number): Type {
  if (Object.hasOwn(checking.variables, name)) return checking.variables[name]!
  if (TYPE_NAMES.test(name)) return { name: 'type', of: [typeOf(TYPES_OF_NAMES[name] ?? name)] }
  const made = checking.objects?.(name)
  return made ? { name: 'type', of: [made] } : undeclared(checking, at, name)
}

/** A field of an optional value is optional too. */
function fieldType(checking: Checking, of: Type, name: string, at: number): Type {
  if (isOptional(of)) return optionalOf(fieldType(checking, of.of![0]!, name, at))
  if (isAny(of)) return of
  if (of.name === 'map') return of.of![1]!
  if (!of.field) return wrong(checking, at, `type '${typeText(of)}' does not support field selection`)
  return of.field(name) ?? wrong(checking, at, `undefined field '${name}'`)
}

const argsText = (takes: readonly Type[], isMember: boolean): string => {
  const texts = takes.map(typeText)
  return isMember ? `${texts[0]}.(${texts.slice(1).join(', ')})` : `(${texts.join(', ')})`
}

function resultOf(overload: Overload, given: readonly Type[]): Type | undefined {
  const letters: Letters = new Map()
  const isFine =
    overload.takes.length === given.length && overload.takes.every((type, i) => fits(given[i]!, type, letters))
  return isFine ? settled(overload.gives, letters) : undefined
}

/** If several overloads match with different result types, the result is `dyn`. */
function callType(checking: Checking, { name, at }: Call, given: readonly Type[], isMember: boolean): Type {
  const overloads = checking.functions.get(name)
  if (!overloads) return undeclared(checking, at, name.replace(/^.*\./, ''))
  const results = overloads
    .filter((one) => one.isMember === isMember)
    .flatMap((overload) => resultOf(overload, given) ?? [])
  const [first] = results
  if (!first) {
    const text = `found no matching overload for '${name}' applied to '${argsText(given, isMember)}'`
    return wrong(checking, at, text)
  }
  return results.every((one) => sameType(one, first)) ? first : DYN
}

function logical(checking: Checking, { args }: Call): Type {
  for (const node of args) mustBe(checking, node, BOOL, typeIn(checking, node))
  return BOOL
}

function mustBe(checking: Checking, { at }: Node, wanted: Type, found: Type): void {
  if (!fits(found, wanted, new Map()))
    wrong(checking, at, `expected type '${typeText(wanted)}' but found '${typeText(found)}'`)
}

/** `sets.contains(…)` is a namespaced function, not a member call. */
export const ownName = ({ name, target }: Call, functions: Functions): string | undefined =>
  target?.is === 'name' && functions.has(`${target.name}.${name}`) ? `${target.name}.${name}` : undefined

const LITERALS: Readonly<Record<string, RegExp>> = {
  timestamp: /^\d{4}-\d\d-\d\d[Tt]\d\d:\d\d:\d\d/,
  duration: /^[-+]?(?:0|(?:\d*\.?\d+(?:ns|us|µs|ms|s|m|h))+)$/,
}

const isPattern = (source: string): boolean => withPattern(source, () => true) === true

/** Validates literal timestamps, durations and regular expressions at compile time. */
function doubtLiteral({ doubts }: Checking, { name, args }: Call): void {
  const last = args.at(-1)
  if (last?.is !== 'literal' || typeof last.value !== 'string') return
  const isFine = name === 'matches' ? isPattern(last.value) : (LITERALS[name]?.test(last.value) ?? true)
  if (!isFine) doubts.push({ at: last.at, text: `invalid ${name} argument` })
}

function callIn(checking: Checking, call: Call): Type {
  if (call.name === '_&&_' || call.name === '_||_') return logical(checking, call)
  const whole = ownName(call, checking.functions)
  const target = whole || !call.target ? [] : [typeIn(checking, call.target)]
  const within = call.name === 'format' ? { ...checking, doubts: [] } : checking
  const given = [...target, ...call.args.map((node) => typeIn(within, node))]
  doubtLiteral(checking, call)
  return callType(checking, whole ? { ...call, name: whole } : call, given, target.length > 0)
}

const isEmpty = (node: Node): boolean =>
  (node.is === 'list' && node.items.length === 0) || (node.is === 'map' && node.entries.length === 0)

/** The common type of the elements; `dyn` if they differ. */
function common(checking: Checking, nodes: readonly Node[], types: readonly Type[]): Type {
  const told = types.filter((_type, index) => !isEmpty(nodes[index]!))
  const first = told[0] ?? types[0] ?? DYN
  const other = types.findIndex((type, index) => !isEmpty(nodes[index]!) && !sameType(type, first))
  if (other < 0) return first
  const text = `expected type '${typeText(first)}' but found '${typeText(types[other]!)}'`
  checking.doubts.push({ at: nodes[other]!.at, text })
  return DYN
}

const inner = (type: Type): Type => (isOptional(type) ? type.of![0]! : type)

function listIn(checking: Checking, { items, optional }: Extract<Node, { is: 'list' }>): Type {
  const types = items.map((node, index) =>
    optional.includes(index) ? inner(typeIn(checking, node)) : typeIn(checking, node),
  )
  return listOf(common(checking, items, types))
}

function mapIn(checking: Checking, { entries }: Extract<Node, { is: 'map' }>): Type {
  const keys = entries.map(({ key }) => typeIn(checking, key))
  const values = entries.map(({ value, isOptional: may }) =>
    may ? inner(typeIn(checking, value)) : typeIn(checking, value),
  )
  return mapOf(
    common(
      checking,
      entries.map(({ key }) => key),
      keys,
    ),
    common(
      checking,
      entries.map(({ value }) => value),
      values,
    ),
  )
}

function objectIn(checking: Checking, { type, fields, at }: Extract<Node, { is: 'object' }>): Type {
  const made = checking.objects?.(type)
  if (!made) return undeclared(checking, at, type)
  for (const { name, value, isOptional: may, at: colon } of fields) {
    const found = may ? inner(typeIn(checking, value)) : typeIn(checking, value)
    const wanted = fieldType(checking, made, name, colon)
    if (!fits(found, wanted, new Map())) {
      const text = `expected type of field '${name}' is '${typeText(wanted)}' but provided type is '${typeText(found)}'`
      wrong(checking, colon, text)
    }
  }
  return made
}

const WALKED: Readonly<Record<string, (range: Type) => readonly Type[]>> = {
  list: ({ of }) => [INT, of![0]!],
  map: ({ of }) => of!,
  dyn: () => [DYN, DYN],
  '!error!': () => [DYN, DYN],
}

/** The comprehension's variables: one binds the list item or map key, two bind index or key and value. */
function namesOf(checking: Checking, { range, names, name }: Walk, type: Type): Readonly<Record<string, Type>> {
  if (name.startsWith('opt')) return { [names[0]!]: inner(type) }
  const text = `expression of type '${typeText(type)}' cannot be range of a comprehension (must be list, map, or dynamic)`
  const [key, value] = WALKED[type.name]?.(type) ?? [wrong(checking, range.at, text), WRONG]
  if (names.length === 2) return { [names[0]!]: key!, [names[1]!]: value! }
  return { [names[0]!]: type.name === 'list' ? value! : key! }
}

const RESULTS: Readonly<Record<string, (range: Type, last: Type) => Type>> = {
  filter: (range) => (range.name === 'map' ? listOf(range.of![0]!) : range),
  sortBy: (range) => range,
  map: (_range, last) => listOf(last),
  transformList: (_range, last) => listOf(last),
  transformMap: (range, last) => mapOf(range.name === 'map' ? range.of![0]! : INT, last),
  transformMapEntry: (_range, last) => last,
  optMap: (_range, last) => optionalOf(last),
  optFlatMap: (_range, last) => last,
}

function walkIn(checking: Checking, walk: Walk): Type {
  const range = typeIn(checking, walk.range)
  const inside = { ...checking, variables: { ...checking.variables, ...namesOf(checking, walk, range) } }
  const types = walk.steps.map((step) => typeIn(inside, step))
  const result = RESULTS[walk.name]
  const asks = !result || walk.name === 'filter' || walk.steps.length === 2
  if (asks) mustBe(checking, walk.steps[0]!, BOOL, types[0]!)
  return result?.(range, types.at(-1)!) ?? BOOL
}

function typeIn(checking: Checking, node: Node): Type {
  const type = typeOfNode(checking, node)
  checking.types.set(node, type)
  return type
}

function typeOfNode(checking: Checking, node: Node): Type {
  switch (node.is) {
    case 'literal':
      return typeOf(kindOf(node.value))
    case 'name':
      return nameType(checking, node.name, node.at)
    case 'field': {
      const found = fieldType(checking, typeIn(checking, node.of), node.name, node.at)
      return node.isOptional && !isOptional(found) ? optionalOf(found) : found
    }
    case 'has':
      fieldType(checking, typeIn(checking, node.of), node.name, node.at)
      return BOOL
    case 'call':
      return callIn(checking, node)
    case 'list':
      return listIn(checking, node)
    case 'map':
      return mapIn(checking, node)
    case 'object':
      return objectIn(checking, node)
    case 'walk':
      return walkIn(checking, node)
  }
}

export interface Checked {
  /** The type of every subexpression. */
  readonly types: ReadonlyMap<Node, Type>
  readonly mistakes: readonly Mistake[]
}

export function check(node: Node, scope: Scope): Checked {
  const [mistakes, doubts, types]: [Mistake[], Mistake[], Map<Node, Type>] = [[], [], new Map()]
  typeIn({ ...scope, mistakes, doubts, types }, node)
  return { types, mistakes: mistakes.length > 0 ? mistakes : doubts }
}
