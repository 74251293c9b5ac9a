/**
 * Static estimation of a CEL expression's worst-case cost. Operations on lists, maps and strings scale with their
 * maximum size; an unknown size counts as unbounded.
 *
 * Upstream: github.com/google/cel-go/{checker/cost,parser/macro,ext/sets}.go,
 * staging/src/k8s.io/apiserver/pkg/cel/library/cost.go
 * Left out: an upstream bug that sometimes confuses the fields of a list item (`os.all(o, o.tags.all(t, t !=
 * o.name))`).
 */
import { ownName } from './check.ts'
import type { Functions } from './functions.ts'
import type { Call, Entry, NamedField, Node, Walk } from './parse.ts'
import { DYN, isAny, type Type } from './types.ts'
import { isSpecial, type Value } from './values.ts'

/** The maximum size of an input value and of its children. */
export interface Place {
  readonly most: number
  /** Takes a field name, `ITEMS` or `KEYS`. */
  readonly inside: (step: string | typeof ITEMS | typeof KEYS) => Place | undefined
}

export const ITEMS = '@items'
export const KEYS = '@keys'

/** The minimum and maximum number of items, entries or characters. */
interface Length {
  readonly least: number
  readonly most: number
}

/** The sizes of the elements of a list or map that the expression builds. */
interface Content {
  readonly key: Length
  readonly value: Length
}

interface Priced {
  readonly cost: number
  readonly length?: Length | undefined
  readonly content?: Content | undefined
  /** Undefined for values that the expression builds. */
  readonly place?: Place | undefined
}

interface Pricing {
  readonly of: Place
  readonly types: ReadonlyMap<Node, Type>
  readonly functions: Functions
  readonly names: Readonly<Record<string, Priced>>
}

const ENDLESS = 2 ** 64

/** Upstream saturates at this value. */
export const capped = (amount: number): number => Math.min(amount, ENDLESS)
const exactly = (length: number): Length => ({ least: length, most: length })
const upTo = (most: number): Length => ({ least: 0, most: capped(most) })

const UNKNOWN = upTo(ENDLESS)

const either = (one: Length, other: Length): Length => ({
  least: Math.min(one.least, other.least),
  most: Math.max(one.most, other.most),
})

const together = (one: Length, other: Length): Length => ({
  least: capped(one.least + other.least),
  most: capped(one.most + other.most),
})

/** The cost of traversing a string. */
const reading = ({ most }: Length, times = 1): number => capped(Math.ceil(most * (times * 0.1)))

const searching = (pattern: Length): number => capped(Math.ceil(pattern.most * 0.25))

const LIST_COST = 10
const MAP_COST = 30
const OBJECT_COST = 40

function lengthOfLiteral(value: Value): Length | undefined {
  if (typeof value === 'string') return exactly([...value].length)
  return exactly(isSpecial(value) && value.type === 'bytes' ? (value.is as readonly number[]).length : 1)
}

/** The size of a literal. */
function lengthShown(node: Node): Length | undefined {
  if (node.is === 'literal') return lengthOfLiteral(node.value)
  if (node.is === 'list') return exactly(node.items.length)
  return node.is === 'map' ? exactly(node.entries.length) : undefined
}

const SCALARS: readonly string[] = ['bool', 'double', 'duration', 'int', 'timestamp', 'uint']

const isScalar = ({ name, of }: Type): boolean =>
  name === 'optional_type' ? isScalar(of![0]!) : SCALARS.includes(name)

const lengthOfScalar = (type: Type): Length | undefined => (isScalar(type) ? exactly(1) : undefined)

/** The result of a path that leads to no known value. */
const NOWHERE: Place = { most: Number.NaN, inside: () => undefined }

const lengthAt = (place: Place | undefined): Length | undefined =>
  place && place !== NOWHERE ? upTo(place.most) : undefined

const lengthOf = ({ length }: Priced): Length => length ?? UNKNOWN

/** For values that the expression builds, upstream starts again at the root object. */
const inside = ({ of }: Pricing, { place }: Priced, step: string): Place =>
  place ? (place.inside(step) ?? NOWHERE) : of

interface Given {
  readonly nodes: readonly Node[]
  readonly types: readonly Type[]
  readonly lengths: readonly Length[]
  readonly priced: readonly Priced[]
}

type Price = (given: Given) => Priced

const may = (type: Type, ...names: readonly string[]): boolean => isAny(type) || names.includes(type.name)

const TEXTS = ['string', 'bytes']

const comparing: Price = ({ lengths: [one, other] }) => ({ cost: reading(upTo(Math.min(one!.most, other!.most))) })

const ordering: Price = (given) => (may(given.types[0]!, ...TEXTS) ? comparing(given) : { cost: 1 })

const union = (one: Content | undefined, other: Content | undefined): Content | undefined =>
  one && other && { key: either(one.key, other.key), value: either(one.value, other.value) }

const adding: Price = ({ types: [type], lengths: [one, other], priced }) => {
  if (!may(type!, 'list', ...TEXTS)) return { cost: 1 }
  const length = together(one!, other!)
  const content = union(priced[0]!.content, priced[1]!.content)
  return { cost: may(type!, ...TEXTS) ? reading(length) : 1, length, content }
}

/** The size of a list's items, and the cost of visiting one. */
function itemsIn({ types, priced }: Given): { readonly item: Length; readonly cost: number } {
  const [type] = types[0]!.of ?? []
  const item = lengthAt(priced[0]!.place?.inside(ITEMS)) ?? UNKNOWN
  return { item, cost: type && may(type, ...TEXTS) && !isAny(type) ? 1 + reading(item) : 1 }
}

const lookingThrough: Price = (given) => {
  const { types, lengths } = given
  return { cost: types[0]!.of ? capped(lengths[0]!.most * itemsIn(given).cost) : reading(lengths[0]!) }
}

const rewriting: Price = ({ lengths: [text] }) => ({ cost: reading(text!), length: text })

/** The longest possible result. An empty pattern matches between all characters. */
function longestReplaced(text: Length, old: Length, now: Length): number {
  if (old.least === 0) return (text.most + 1) * now.most + text.most
  return now.most <= old.least ? text.most : Math.ceil(text.most / old.least) * now.most
}

const replacing: Price = ({ lengths: [text, old, now] }) => ({
  cost: reading(text!, 2),
  length: upTo(longestReplaced(text!, old!, now!)),
})

const splitting: Price = ({ lengths: [text] }) => ({ cost: reading(text!, 2), length: upTo(text!.most) })

const joining: Price = (given) => {
  const [list, between = exactly(0)] = given.lengths
  const length = upTo(list!.most * itemsIn(given).item.most + between.most * Math.max(list!.most - 1, 0))
  return { cost: reading(length), length }
}

const matching: Price = ({ lengths: [text, pattern] }) => ({
  cost: capped(reading(together(text!, exactly(1))) * searching(pattern!)),
})

/** The cost of parsing a string. */
const understanding =
  (times = 1): Price =>
  ({ lengths }) => ({ cost: reading(lengths[0]!, times) })

/** A character takes up to four bytes. */
const toBytes: Price = ({ types: [type], lengths: [text] }) =>
  may(type!, 'string') ? { cost: reading(text!), length: upTo(text!.most * 4) } : { cost: 1 }

const toText: Price = ({ types: [type], lengths: [bytes] }) =>
  type!.name === 'bytes' ? { cost: reading(bytes!), length: upTo(bytes!.most) } : { cost: 1 }

/** In the worst case, every character is escaped. */
const quoting: Price = ({ lengths: [text] }) => ({ cost: reading(text!), length: upTo(text!.most * 2 + 2) })

const isText = (type: Type | undefined): boolean => type !== undefined && TEXTS.includes(type.name)

/** The cost of comparing all pairs of items. */
const comparingAll = (items: Length, areTexts: boolean): number =>
  capped(Math.ceil(items.most ** 2 * (areTexts ? 2.1 : 2)) + LIST_COST + 1)

/** Upstream estimates the result size as the number of comparisons. */
const compared = ({ most }: Length): Length => upTo(most ** 2)

const sorting: Price = ({ types: [type], lengths: [list] }) => ({
  cost: comparingAll(list!, isText(type!.of?.[0])),
  length: compared(list!),
})

const copying = (length: Length): Priced => ({ cost: capped(length.most + LIST_COST + 1), length })

const written = (node: Node | undefined): number | undefined =>
  node?.is === 'literal' && typeof node.value === 'bigint' ? Number(node.value) : undefined

const slicing: Price = ({ nodes: [, from, to], lengths: [list] }) =>
  copying(upTo(Math.max((written(to) ?? list!.most) - (written(from) ?? 0), 0)))

const ofSets =
  (times: number): Price =>
  ({ lengths: [one, other] }) => ({ cost: capped(one!.most * other!.most * times + 1) })

/** An IP address has at most 16 bytes. */
const ADDRESS = exactly(16)

const containing =
  (own: number): Price =>
  ({ types: [, type], lengths: [, other] }) => ({
    cost: reading(together(ADDRESS, ADDRESS)) + own + (may(type!, 'string') ? reading(other!) : 0),
  })

const PRICES: Readonly<Record<string, Price>> = {
  '_==_': comparing,
  '_!=_': comparing,
  '_<_': ordering,
  '_<=_': ordering,
  '_>_': ordering,
  '_>=_': ordering,
  '_+_': adding,
  '@in': ({ types, lengths }) => ({ cost: may(types[1]!, 'list') ? lengths[1]!.most : 1 }),
  startsWith: ({ lengths }) => ({ cost: reading(lengths[1]!) }),
  endsWith: ({ lengths }) => ({ cost: reading(lengths[1]!) }),
  contains: ({ lengths: [text, part] }) => ({ cost: capped(reading(text!) * reading(part!)) }),
  matches: matching,
  find: (given) => ({ ...matching(given), length: upTo(given.lengths[0]!.most) }),
  findAll: (given) => ({ ...matching(given), length: upTo(given.lengths[0]!.most) }),
  lowerAscii: rewriting,
  upperAscii: rewriting,
  substring: rewriting,
  trim: rewriting,
  replace: replacing,
  split: splitting,
  join: joining,
  isSorted: lookingThrough,
  sum: lookingThrough,
  min: lookingThrough,
  max: lookingThrough,
  indexOf: lookingThrough,
  lastIndexOf: lookingThrough,
  bytes: toBytes,
  string: toText,
  quantity: understanding(),
  isQuantity: understanding(),
  url: understanding(),
  isIP: understanding(),
  cidr: understanding(),
  isCIDR: understanding(),
  ip: ({ types, lengths }) => ({ cost: may(types[0]!, 'string') ? reading(lengths[0]!) : 1 }),
  'ip.isCanonical': understanding(2),
  semver: understanding(),
  isSemver: understanding(),
  validate: ({ lengths }) => ({ cost: capped(reading(lengths[1]!) * 32) }),
  format: understanding(),
  'strings.quote': quoting,
  distinct: ({ lengths: [list] }) => ({ cost: comparingAll(list!, false), length: compared(list!) }),
  sort: sorting,
  reverse: ({ lengths: [list] }) => copying(list!),
  slice: slicing,
  'lists.range': ({ nodes: [count] }) => copying(upTo(written(count) ?? ENDLESS)),
  'sets.contains': ofSets(1),
  'sets.intersects': ofSets(1),
  'sets.equivalent': ofSets(2),
  containsIP: containing(0),
  containsCIDR: containing(reading(ADDRESS) + 1),
  /** The budget allows two authorizer checks per expression. */
  check: () => ({ cost: 350_000 }),
}

const plain: Price = () => ({ cost: 1 })

const sum = (priced: readonly Priced[]): number => capped(priced.reduce((total, { cost }) => total + cost, 0))

const inOrder = (pricing: Pricing, nodes: readonly Node[]): readonly Priced[] =>
  nodes.map((node) => price(pricing, node))

/** The conditional operator. */
function choosing([condition, one, other]: readonly Priced[]): Priced {
  return {
    cost: capped(condition!.cost + Math.max(one!.cost, other!.cost)),
    length: either(lengthOf(one!), lengthOf(other!)),
    content: union(one!.content, other!.content),
  }
}

function picking(pricing: Pricing, priced: readonly Priced[]): Priced {
  const [from] = priced
  return { cost: capped(sum(priced) + 1), length: from!.content?.value, place: inside(pricing, from!, ITEMS) }
}

function callCost(pricing: Pricing, call: Call): Priced {
  const own = ownName(call, pricing.functions)
  const nodes = own || !call.target ? call.args : [call.target, ...call.args]
  const priced = inOrder(pricing, nodes)
  if (call.name === 'dyn') return { ...priced[0]!, cost: priced[0]!.cost + 1 }
  if (call.name === '_&&_' || call.name === '_||_') return { cost: sum(priced) }
  if (call.name === '_?_:_') return choosing(priced)
  if (call.name === '_[_]') return picking(pricing, priced)
  const types = nodes.map((node) => pricing.types.get(node)!)
  const made = (PRICES[own ?? call.name] ?? plain)({ nodes, types, priced, lengths: priced.map(lengthOf) })
  return { ...made, cost: capped(sum(priced) + made.cost) }
}

/** The estimate for a comprehension's loop variable. */
function stepped(pricing: Pricing, range: Priced, type: Type, isKey: boolean): Priced {
  const place = inside(pricing, range, isKey ? KEYS : ITEMS)
  return { cost: 1, place, length: lengthAt(place) ?? lengthOfScalar(type) ?? range.content?.[isKey ? 'key' : 'value'] }
}

/** One variable binds the list item or map key; two bind index or key and value. */
function namesIn(pricing: Pricing, { name, range, names: [one, two] }: Walk, priced: Priced): Pricing['names'] {
  const type = pricing.types.get(range)!
  const [first = DYN, last = first] = type.of ?? []
  if (name.startsWith('opt')) return { ...pricing.names, [one!]: { cost: 1, length: lengthOfScalar(first) } }
  const item = stepped(pricing, priced, last, false)
  const key = type.name === 'map' ? stepped(pricing, priced, first, true) : { cost: 1, length: exactly(1) }
  if (two !== undefined) return { ...pricing.names, [one!]: key, [two]: item }
  return { ...pricing.names, [one!]: type.name === 'map' ? key : item }
}

interface Steps {
  /** The overhead per iteration. */
  readonly round: number
  /** The fixed overhead. */
  readonly once: number
}

/** The cost of each macro's expansion: initializer, loop condition and accumulator. */
const ROUNDS: Readonly<Record<string, Steps>> = {
  all: { round: 3, once: 1 },
  exists: { round: 4, once: 1 },
  exists_one: { round: 2, once: 2 },
  existsOne: { round: 2, once: 2 },
  filter: { round: 13, once: LIST_COST + 1 },
  map: { round: 12, once: LIST_COST + 1 },
  transformList: { round: 12, once: LIST_COST + 1 },
  transformMap: { round: 3, once: MAP_COST + 1 },
  transformMapEntry: { round: 2, once: MAP_COST + 1 },
  sortBy: { round: 12, once: 2 * LIST_COST + 3 },
}

/** The optional macros expand to a `hasValue()` check followed by `value()`. */
const maybe = (range: Priced, steps: readonly Priced[], own: number): Priced => ({
  cost: capped(2 * (range.cost + 1) + LIST_COST + sum(steps) + own),
})

const YES_OR_NO: readonly string[] = ['all', 'exists', 'exists_one', 'existsOne']

function walkCost(pricing: Pricing, walk: Walk): Priced {
  const range = price(pricing, walk.range)
  const within = { ...pricing, names: namesIn(pricing, walk, range) }
  const steps = inOrder(within, walk.steps)
  if (walk.name.startsWith('opt')) return maybe(range, steps, walk.name === 'optMap' ? 1 : 0)
  const { round, once } = ROUNDS[walk.name]!
  const length = lengthOf(range)
  const cost = capped(range.cost + once + length.most * (sum(steps) + round))
  if (walk.name === 'sortBy') {
    const areTexts = isText(pricing.types.get(walk.steps[0]!))
    return { cost: capped(cost + comparingAll(length, areTexts)), length: compared(length) }
  }
  if (YES_OR_NO.includes(walk.name)) return { cost, length: exactly(1) }
  if (walk.name.startsWith('transformMap')) return { cost, length }
  const kept = walk.name === 'filter' ? within.names[walk.names[0]!]! : steps.at(-1)!
  return { cost, length, content: { key: exactly(1), value: either(exactly(0), lengthOf(kept)) } }
}

function fieldCost(pricing: Pricing, node: Extract<Node, { is: 'field' }>): Priced {
  const of = price(pricing, node.of)
  const type = pricing.types.get(node.of)!
  if (node.isOptional) return { cost: of.cost + 1 }
  const isLookedUp = type.name === 'map' || type.field !== undefined
  return { cost: of.cost + (isLookedUp ? 1 : 0), place: inside(pricing, of, node.name) }
}

/** The size range of a literal's elements. */
const common = (priced: readonly Priced[]): Length =>
  priced.map(lengthOf).reduce(either, priced[0] ? lengthOf(priced[0]) : exactly(0))

function listCost(pricing: Pricing, items: readonly Node[]): Priced {
  const priced = inOrder(pricing, items)
  return { cost: capped(sum(priced) + LIST_COST), content: { key: exactly(1), value: common(priced) } }
}

function mapCost(pricing: Pricing, entries: readonly Entry[]): Priced {
  const keys = entries.map(({ key }) => price(pricing, key))
  const values = entries.map(({ value }) => price(pricing, value))
  const cost = capped(sum([...keys, ...values]) + MAP_COST)
  return { cost, content: { key: common(keys), value: common(values) } }
}

function objectCost(pricing: Pricing, fields: readonly NamedField[]): Priced {
  return { cost: capped(sum(fields.map(({ value }) => price(pricing, value))) + OBJECT_COST) }
}

function costIn(pricing: Pricing, node: Node): Priced {
  switch (node.is) {
    case 'literal':
      return { cost: 0 }
    case 'name':
      return Object.hasOwn(pricing.names, node.name) ? pricing.names[node.name]! : { cost: 1, place: pricing.of }
    case 'field':
      return fieldCost(pricing, node)
    case 'has':
      return { cost: price(pricing, node.of).cost }
    case 'call':
      return callCost(pricing, node)
    case 'list':
      return listCost(pricing, node.items)
    case 'map':
      return mapCost(pricing, node.entries)
    case 'object':
      return objectCost(pricing, node.fields)
    case 'walk':
      return walkCost(pricing, node)
  }
}

function price(pricing: Pricing, node: Node): Priced {
  const priced = costIn(pricing, node)
  const length =
    priced.length ?? lengthShown(node) ?? lengthAt(priced.place) ?? lengthOfScalar(pricing.types.get(node)!)
  return { ...priced, length }
}

/** One cost unit is about 50 nanoseconds. */
export const worstCost = (node: Node, about: Omit<Pricing, 'names'>): number =>
  price({ ...about, names: {} }, node).cost
