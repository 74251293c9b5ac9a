/**
 * Static estimation of a CEL expression's worst-case cost. Operations on lists, maps and strings scale with their
 * maximum size; an unknown size counts as unbounded.
 *
 * Upstream: github.com/google/cel-go/{checker/cost,parser/macro,ext/sets}.go,
 * staging/src/k8s.io/apiserver/pkg/cel/library/cost.go
 * Left out: an upstream bug that sometimes confuses the fields of a list item (`os.all(o, o.tags.all(t, t !=
 * o.name))`).
 */
import { qualifiedNameOf } from './checker.ts'
import type { Functions } from './functions.ts'
import type { Call, Comprehension, Entry, NamedField, Node } from './parser.ts'
import { DYN, isAny, type Type } from './types.ts'
import { isTaggedValue, type Value } from './values.ts'

/** The maximum size of an input value and of its children. */
export interface SizeBound {
  readonly max: number
  /** Takes a field name, `ITEMS` or `KEYS`. */
  readonly inside: (step: string | typeof ITEMS | typeof KEYS) => SizeBound | undefined
}

export const ITEMS = '@items'
export const KEYS = '@keys'

/** The minimum and maximum number of items, entries or characters. */
interface SizeEstimate {
  readonly min: number
  readonly max: number
}

/** The sizes of the elements of a list or map that the expression builds. */
interface Content {
  readonly key: SizeEstimate
  readonly value: SizeEstimate
}

interface CostEstimate {
  readonly cost: number
  readonly length?: SizeEstimate | undefined
  readonly content?: Content | undefined
  /** Undefined for values that the expression builds. */
  readonly bound?: SizeBound | undefined
}

interface CostContext {
  readonly rootBound: SizeBound
  readonly types: ReadonlyMap<Node, Type>
  readonly functions: Functions
  readonly names: Readonly<Record<string, CostEstimate>>
}

const UNBOUNDED = 2 ** 64

/** Upstream saturates at this value. */
export const capped = (amount: number): number => Math.min(amount, UNBOUNDED)
const exactly = (length: number): SizeEstimate => ({ min: length, max: length })
const upTo = (max: number): SizeEstimate => ({ min: 0, max: capped(max) })

const UNKNOWN = upTo(UNBOUNDED)

const unionSize = (one: SizeEstimate, other: SizeEstimate): SizeEstimate => ({
  min: Math.min(one.min, other.min),
  max: Math.max(one.max, other.max),
})

const addSizes = (one: SizeEstimate, other: SizeEstimate): SizeEstimate => ({
  min: capped(one.min + other.min),
  max: capped(one.max + other.max),
})

/** The cost of traversing a string. */
const traversalCost = ({ max }: SizeEstimate, times = 1): number => capped(Math.ceil(max * (times * 0.1)))

const regexCost = (pattern: SizeEstimate): number => capped(Math.ceil(pattern.max * 0.25))

const LIST_COST = 10
const MAP_COST = 30
const OBJECT_COST = 40

function lengthOfLiteral(value: Value): SizeEstimate | undefined {
  if (typeof value === 'string') return exactly([...value].length)
  return exactly(isTaggedValue(value) && value.type === 'bytes' ? (value.value as readonly number[]).length : 1)
}

/** The size of a literal. */
function literalSizeOf(node: Node): SizeEstimate | undefined {
  if (node.kind === 'literal') return lengthOfLiteral(node.value)
  if (node.kind === 'list') return exactly(node.items.length)
  return node.kind === 'map' ? exactly(node.entries.length) : undefined
}

const SCALARS: readonly string[] = ['bool', 'double', 'duration', 'int', 'timestamp', 'uint']

const isScalar = ({ name, parameters }: Type): boolean =>
  name === 'optional_type' ? isScalar(parameters![0]!) : SCALARS.includes(name)

const lengthOfScalar = (type: Type): SizeEstimate | undefined => (isScalar(type) ? exactly(1) : undefined)

/** The result of a path that leads to no known value. */
const NO_BOUND: SizeBound = { max: Number.NaN, inside: () => undefined }

const lengthAt = (bound: SizeBound | undefined): SizeEstimate | undefined =>
  bound && bound !== NO_BOUND ? upTo(bound.max) : undefined

const lengthOf = ({ length }: CostEstimate): SizeEstimate => length ?? UNKNOWN

/** For values that the expression builds, upstream starts again at the root object. */
const childBound = ({ rootBound }: CostContext, { bound }: CostEstimate, step: string): SizeBound =>
  bound ? (bound.inside(step) ?? NO_BOUND) : rootBound

interface CallArguments {
  readonly nodes: readonly Node[]
  readonly types: readonly Type[]
  readonly lengths: readonly SizeEstimate[]
  readonly estimates: readonly CostEstimate[]
  /** The first node is the receiver. */
  readonly isMember: boolean
}

type CostEstimator = (args: CallArguments) => CostEstimate

const mayBe = (type: Type, ...names: readonly string[]): boolean => isAny(type) || names.includes(type.name)

const STRING_TYPES = ['string', 'bytes']

const LIBRARY_TYPE = /^(?:net\.|kubernetes\.(?:Quantity|Semver)$)/

const equalityCost: CostEstimator = ({ types: [type], lengths: [one, other] }) => ({
  cost: LIBRARY_TYPE.test(type!.name) ? 1 : traversalCost(upTo(Math.min(one!.max, other!.max))),
})

const orderingCost: CostEstimator = (args) =>
  mayBe(args.types[0]!, ...STRING_TYPES) ? equalityCost(args) : { cost: 1 }

const union = (one: Content | undefined, other: Content | undefined): Content | undefined =>
  one && other && { key: unionSize(one.key, other.key), value: unionSize(one.value, other.value) }

const additionCost: CostEstimator = ({ types: [type], lengths: [one, other], estimates }) => {
  if (!mayBe(type!, 'list', ...STRING_TYPES)) return { cost: 1 }
  const length = addSizes(one!, other!)
  const content = union(estimates[0]!.content, estimates[1]!.content)
  return { cost: mayBe(type!, ...STRING_TYPES) ? traversalCost(length) : 1, length, content }
}

/** The size of a list's items, and the cost of visiting one. */
function itemsIn({ types, estimates }: CallArguments): { readonly item: SizeEstimate; readonly cost: number } {
  const [type] = types[0]!.parameters ?? []
  const item = lengthAt(estimates[0]!.bound?.inside(ITEMS)) ?? UNKNOWN
  return { item, cost: type && mayBe(type, ...STRING_TYPES) && !isAny(type) ? 1 + traversalCost(item) : 1 }
}

const scanCost: CostEstimator = (args) => {
  const { types, lengths } = args
  return { cost: types[0]!.parameters ? capped(lengths[0]!.max * itemsIn(args).cost) : traversalCost(lengths[0]!) }
}

const transformCost: CostEstimator = ({ lengths: [text] }) => ({ cost: traversalCost(text!), length: text })

/** The longest possible result. An empty pattern matches between all characters. */
function longestReplaced(text: SizeEstimate, old: SizeEstimate, now: SizeEstimate): number {
  if (old.min === 0) return (text.max + 1) * now.max + text.max
  return now.max <= old.min ? text.max : Math.ceil(text.max / old.min) * now.max
}

const replaceCost: CostEstimator = ({ lengths: [text, old, now] }) => ({
  cost: traversalCost(text!, 2),
  length: upTo(longestReplaced(text!, old!, now!)),
})

/** A negative limit wraps around, as an unsigned integer. */
function splitCost({ nodes: [, , limit], lengths: [text] }: CallArguments): CostEstimate {
  const parts = intLiteralOf(limit) ?? text!.max
  return { cost: traversalCost(text!, 2), length: upTo(parts < 0 ? UNBOUNDED : parts) }
}

const joinCost: CostEstimator = (args) => {
  const [list, between = exactly(0)] = args.lengths
  const length = upTo(list!.max * itemsIn(args).item.max + between.max * Math.max(list!.max - 1, 0))
  return { cost: traversalCost(length), length }
}

const matchCost: CostEstimator = ({ lengths: [text, pattern] }) => ({
  cost: capped(traversalCost(addSizes(text!, exactly(1))) * regexCost(pattern!)),
})

/** The cost of parsing a string. */
const parseCost =
  (times = 1): CostEstimator =>
  ({ lengths }) => ({ cost: traversalCost(lengths[0]!, times) })

/** A character takes up to four bytes. */
const toBytes: CostEstimator = ({ types: [type], lengths: [text] }) =>
  mayBe(type!, 'string') ? { cost: traversalCost(text!), length: upTo(text!.max * 4) } : { cost: 1 }

const toText: CostEstimator = ({ types: [type], lengths: [bytes] }) =>
  type!.name === 'bytes' ? { cost: traversalCost(bytes!), length: upTo(bytes!.max) } : { cost: 1 }

/** In the worst case, every character is escaped. */
const quoteCost: CostEstimator = ({ lengths: [text] }) => ({
  cost: traversalCost(text!),
  length: upTo(text!.max * 2 + 2),
})

const isText = (type: Type | undefined): boolean => type !== undefined && STRING_TYPES.includes(type.name)

/** The cost of comparing all pairs of items. */
const pairwiseCost = (items: SizeEstimate, areTexts: boolean): number =>
  capped(Math.ceil(items.max ** 2 * (areTexts ? 2.1 : 2)) + LIST_COST + 1)

/** Upstream estimates the result size as the number of comparisons. */
const pairwiseSize = ({ max }: SizeEstimate): SizeEstimate => upTo(max ** 2)

const sortCost: CostEstimator = ({ types: [type], lengths: [list] }) => ({
  cost: pairwiseCost(list!, isText(type!.parameters?.[0])),
  length: pairwiseSize(list!),
})

const copyCost = (length: SizeEstimate): CostEstimate => ({ cost: capped(length.max + LIST_COST + 1), length })

const intLiteralOf = (node: Node | undefined): number | undefined =>
  node?.kind === 'literal' && typeof node.value === 'bigint' ? Number(node.value) : undefined

const sliceCost: CostEstimator = ({ nodes: [, from, to], lengths: [list] }) =>
  copyCost(upTo(Math.max((intLiteralOf(to) ?? list!.max) - (intLiteralOf(from) ?? 0), 0)))

const setCost =
  (times: number): CostEstimator =>
  ({ lengths: [one, other] }) => ({ cost: capped(one!.max * other!.max * times + 1) })

/** An IP address has at most 16 bytes. */
const ADDRESS = exactly(16)

const containsCost =
  (own: number): CostEstimator =>
  ({ types: [, type], lengths: [, other] }) => ({
    cost: traversalCost(addSizes(ADDRESS, ADDRESS)) + own + (mayBe(type!, 'string') ? traversalCost(other!) : 0),
  })

const ESTIMATORS: Readonly<Record<string, CostEstimator>> = {
  '_==_': equalityCost,
  '_!=_': equalityCost,
  '_<_': orderingCost,
  '_<=_': orderingCost,
  '_>_': orderingCost,
  '_>=_': orderingCost,
  '_+_': additionCost,
  '@in': ({ types, lengths }) => ({ cost: mayBe(types[1]!, 'list') ? lengths[1]!.max : 1 }),
  startsWith: ({ lengths }) => ({ cost: traversalCost(lengths[1]!) }),
  endsWith: ({ lengths }) => ({ cost: traversalCost(lengths[1]!) }),
  contains: ({ lengths: [text, part] }) => ({ cost: capped(traversalCost(text!) * traversalCost(part!)) }),
  matches: (args) => (args.isMember ? matchCost(args) : { cost: 1 }),
  find: (args) => ({ ...matchCost(args), length: upTo(args.lengths[0]!.max) }),
  findAll: (args) => ({ ...matchCost(args), length: upTo(args.lengths[0]!.max) }),
  lowerAscii: transformCost,
  upperAscii: transformCost,
  substring: transformCost,
  trim: transformCost,
  replace: replaceCost,
  split: splitCost,
  join: joinCost,
  isSorted: scanCost,
  sum: scanCost,
  min: scanCost,
  max: scanCost,
  indexOf: scanCost,
  lastIndexOf: scanCost,
  bytes: toBytes,
  string: toText,
  quantity: parseCost(),
  isQuantity: parseCost(),
  url: transformCost,
  'jsonpatch.escapeKey': transformCost,
  isIP: parseCost(),
  cidr: parseCost(),
  isCIDR: parseCost(),
  ip: ({ types, lengths }) => ({ cost: mayBe(types[0]!, 'string') ? traversalCost(lengths[0]!) : 1 }),
  'ip.isCanonical': parseCost(2),
  semver: parseCost(),
  isSemver: parseCost(),
  validate: ({ lengths }) => ({ cost: capped(traversalCost(lengths[1]!) * 32) }),
  format: parseCost(),
  'strings.quote': quoteCost,
  distinct: ({ lengths: [list] }) => ({ cost: pairwiseCost(list!, false), length: pairwiseSize(list!) }),
  sort: sortCost,
  reverse: ({ lengths: [list] }) => copyCost(list!),
  slice: sliceCost,
  'lists.range': ({ nodes: [count] }) => copyCost(upTo(intLiteralOf(count) ?? UNBOUNDED)),
  'sets.contains': setCost(1),
  'sets.intersects': setCost(1),
  'sets.equivalent': setCost(2),
  containsIP: containsCost(0),
  containsCIDR: containsCost(traversalCost(ADDRESS) + 1),
  /** The budget allows two authorizer checks per expression. */
  check: () => ({ cost: 350_000 }),
}

const unitCost: CostEstimator = () => ({ cost: 1 })

const sum = (estimates: readonly CostEstimate[]): number =>
  capped(estimates.reduce((total, { cost }) => total + cost, 0))

const estimateAll = (ctx: CostContext, nodes: readonly Node[]): readonly CostEstimate[] =>
  nodes.map((node) => estimate(ctx, node))

/** The conditional operator. */
function conditionalCost([condition, one, other]: readonly CostEstimate[]): CostEstimate {
  return {
    cost: capped(condition!.cost + Math.max(one!.cost, other!.cost)),
    length: unionSize(lengthOf(one!), lengthOf(other!)),
    content: union(one!.content, other!.content),
  }
}

function indexCost(ctx: CostContext, estimates: readonly CostEstimate[]): CostEstimate {
  const [from] = estimates
  return { cost: capped(sum(estimates) + 1), length: from!.content?.value, bound: childBound(ctx, from!, ITEMS) }
}

function callCost(ctx: CostContext, call: Call): CostEstimate {
  const own = qualifiedNameOf(call, ctx.functions)
  const nodes = own || !call.target ? call.args : [call.target, ...call.args]
  const estimates = estimateAll(ctx, nodes)
  if (call.name === 'dyn') return { ...estimates[0]!, cost: estimates[0]!.cost + 1 }
  if (call.name === '_&&_' || call.name === '_||_') return { cost: sum(estimates) }
  if (call.name === '_?_:_') return conditionalCost(estimates)
  if (call.name === '_[_]') return indexCost(ctx, estimates)
  const types = nodes.map((node) => ctx.types.get(node)!)
  const result = (ESTIMATORS[own ?? call.name] ?? unitCost)({
    nodes,
    types,
    estimates,
    isMember: nodes !== call.args,
    lengths: estimates.map(lengthOf),
  })
  return { ...result, cost: capped(sum(estimates) + result.cost) }
}

/** The estimate for a comprehension's loop variable. */
function loopVariable(ctx: CostContext, range: CostEstimate, type: Type, isKey: boolean): CostEstimate {
  const bound = childBound(ctx, range, isKey ? KEYS : ITEMS)
  return { cost: 1, bound, length: lengthAt(bound) ?? lengthOfScalar(type) ?? range.content?.[isKey ? 'key' : 'value'] }
}

/** One variable binds the list item or map key; two bind index or key and value. */
function namesIn(
  ctx: CostContext,
  { name, range, names: [one, two] }: Comprehension,
  estimates: CostEstimate,
): CostContext['names'] {
  const type = ctx.types.get(range)!
  const [first = DYN, last = first] = type.parameters ?? []
  if (name.startsWith('opt')) return { ...ctx.names, [one!]: { cost: 1, length: lengthOfScalar(first) } }
  const item = loopVariable(ctx, estimates, last, false)
  const key = type.name === 'map' ? loopVariable(ctx, estimates, first, true) : { cost: 1, length: exactly(1) }
  if (two !== undefined) return { ...ctx.names, [one!]: key, [two]: item }
  return { ...ctx.names, [one!]: type.name === 'map' ? key : item }
}

interface MacroOverhead {
  /** The overhead per iteration. */
  readonly round: number
  /** The fixed overhead. */
  readonly fixedCost: number
}

/** The cost of each macro's expansion: initializer, loop condition and accumulator. */
const MACRO_OVERHEAD: Readonly<Record<string, MacroOverhead>> = {
  all: { round: 3, fixedCost: 1 },
  exists: { round: 4, fixedCost: 1 },
  exists_one: { round: 2, fixedCost: 2 },
  existsOne: { round: 2, fixedCost: 2 },
  filter: { round: 13, fixedCost: LIST_COST + 1 },
  map: { round: 12, fixedCost: LIST_COST + 1 },
  transformList: { round: 12, fixedCost: LIST_COST + 1 },
  transformMap: { round: 3, fixedCost: MAP_COST + 1 },
  transformMapEntry: { round: 2, fixedCost: MAP_COST + 1 },
  sortBy: { round: 12, fixedCost: 2 * LIST_COST + 3 },
}

/** The optional macros expand to a `hasValue()` check followed by `value()`. */
const optionalMacroCost = (range: CostEstimate, steps: readonly CostEstimate[], own: number): CostEstimate => ({
  cost: capped(2 * (range.cost + 1) + LIST_COST + sum(steps) + own),
})

const BOOLEAN_MACROS: readonly string[] = ['all', 'exists', 'exists_one', 'existsOne']

function comprehensionCost(ctx: CostContext, walk: Comprehension): CostEstimate {
  const range = estimate(ctx, walk.range)
  const within = { ...ctx, names: namesIn(ctx, walk, range) }
  const steps = estimateAll(within, walk.steps)
  if (walk.name.startsWith('opt')) return optionalMacroCost(range, steps, walk.name === 'optMap' ? 1 : 0)
  const { round, fixedCost } = MACRO_OVERHEAD[walk.name]!
  const length = lengthOf(range)
  const cost = capped(range.cost + fixedCost + length.max * (sum(steps) + round))
  if (walk.name === 'sortBy') {
    const areTexts = isText(ctx.types.get(walk.steps[0]!))
    return { cost: capped(cost + pairwiseCost(length, areTexts)), length: pairwiseSize(length) }
  }
  if (BOOLEAN_MACROS.includes(walk.name)) return { cost, length: exactly(1) }
  if (walk.name.startsWith('transformMap')) return { cost, length }
  const element = walk.name === 'filter' ? within.names[walk.names[0]!]! : steps.at(-1)!
  return { cost, length, content: { key: exactly(1), value: unionSize(exactly(0), lengthOf(element)) } }
}

function fieldCost(ctx: CostContext, node: Extract<Node, { kind: 'field' }>): CostEstimate {
  const operandCost = estimate(ctx, node.operand)
  const type = ctx.types.get(node.operand)!
  if (node.isOptional) return { cost: operandCost.cost + 1 }
  const isLookedUp = type.name === 'map' || type.field !== undefined
  return { cost: operandCost.cost + (isLookedUp ? 1 : 0), bound: childBound(ctx, operandCost, node.name) }
}

/** The size range of a literal's elements. */
const elementSizeOf = (estimates: readonly CostEstimate[]): SizeEstimate =>
  estimates.map(lengthOf).reduce(unionSize, estimates[0] ? lengthOf(estimates[0]) : exactly(0))

function listCost(ctx: CostContext, items: readonly Node[]): CostEstimate {
  const estimates = estimateAll(ctx, items)
  return { cost: capped(sum(estimates) + LIST_COST), content: { key: exactly(1), value: elementSizeOf(estimates) } }
}

function mapCost(ctx: CostContext, entries: readonly Entry[]): CostEstimate {
  const keys = entries.map(({ key }) => estimate(ctx, key))
  const values = entries.map(({ value }) => estimate(ctx, value))
  const cost = capped(sum([...keys, ...values]) + MAP_COST)
  return { cost, content: { key: elementSizeOf(keys), value: elementSizeOf(values) } }
}

function objectCost(ctx: CostContext, fields: readonly NamedField[]): CostEstimate {
  return { cost: capped(sum(fields.map(({ value }) => estimate(ctx, value))) + OBJECT_COST) }
}

function costIn(ctx: CostContext, node: Node): CostEstimate {
  switch (node.kind) {
    case 'literal':
      return { cost: 0 }
    case 'name':
      return Object.hasOwn(ctx.names, node.name) ? ctx.names[node.name]! : { cost: 1, bound: ctx.rootBound }
    case 'field':
      return fieldCost(ctx, node)
    case 'has':
      return { cost: estimate(ctx, node.operand).cost }
    case 'call':
      return callCost(ctx, node)
    case 'list':
      return listCost(ctx, node.items)
    case 'map':
      return mapCost(ctx, node.entries)
    case 'object':
      return objectCost(ctx, node.fields)
    case 'walk':
      return comprehensionCost(ctx, node)
  }
}

function estimate(ctx: CostContext, node: Node): CostEstimate {
  const estimates = costIn(ctx, node)
  const length =
    estimates.length ?? literalSizeOf(node) ?? lengthAt(estimates.bound) ?? lengthOfScalar(ctx.types.get(node)!)
  return { ...estimates, length }
}

/** One cost unit is about 50 nanoseconds. */
export const estimateMaxCost = (node: Node, options: Omit<CostContext, 'names'>): number =>
  estimate({ ...options, names: {} }, node).cost
