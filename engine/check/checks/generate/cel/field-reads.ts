/**
 * Finds the fields of an object that CEL expressions read, and the constants that each field is compared with. The generator of test
 * objects then knows which fields to vary, and which values to try.
 *
 * For `object.spec.containers.all(c, c.image.startsWith('corp/'))`, the result has the field `spec.containers[].image` with the constant
 * `corp/`. The expression is not evaluated. Instead, `traceReads` works out for each subexpression which fields and constants its value
 * may come from, which are called its origins. Here `c` has the origin `spec.containers[]`. When two operands are compared, the fields
 * among their origins get the constants among them.
 *
 * It follows variables, parameters and comprehensions. The result only steers the generator, so it may contain too much.
 */

import { isUntyped } from '../../../../conditions/schema/field-schema.ts'
import type { Call, Comprehension, Node } from '../../../../lang/cel/parser.ts'
import { childrenOf } from '../../../../lang/cel/tree.ts'
import { jsonOfValue } from '../../../../lang/cel/values.ts'
import { type Budget, spend } from '../../../../std/budget.ts'
import { isRecord } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import { CONTAINER_NAME, exampleKeysOf, smallestValue } from '../space/examples.ts'
import { childField, fieldText, ITEM, type SchemaField } from '../space/field-schema.ts'
import type { Constant } from '../space/near-misses.ts'
import { textsMatching } from '../space/pattern-texts.ts'

export interface ReadField extends SchemaField {
  /** The values that the field is compared with. For a map, such as `metadata.labels`, the texts among them are keys. */
  readonly constants: Set<Constant>
}

export interface FieldReads {
  /** Limits the time that the tracing may take. */
  readonly work: Budget
  /** By the path of the field as a text. */
  readonly fields: Map<string, ReadField>
  /** The fields on which the value of each expression and subexpression depends. */
  readonly byNode: Map<Node, readonly ReadField[]>
}

/** Where a value may come from. A list is not told apart from its items, nor a map from its keys. */
export interface Origins {
  readonly fields: readonly ReadField[]
  readonly constants: readonly unknown[]
}

interface Scope {
  readonly reads: FieldReads
  /** The origins of each name that an expression can use. A variable of a policy is listed as `variables.NAME`, with its expression. */
  readonly names: ReadonlyMap<string, Origins & { readonly definition?: Node }>
}

/** These bound the work for an expression that multiplies its operands. */
const MAX_ORIGINS = 200
const MAX_OPERANDS = 20
const MAX_CONSTANT_LENGTH = 2000

/** What tracing one subexpression or one field takes from the budget, which is counted in the steps of an evaluation. */
const TRACE_STEPS = 100

export const constantOrigins = (constants: readonly unknown[]): Origins => ({
  fields: [],
  constants: constants.flat().slice(0, MAX_ORIGINS),
})

const NOTHING = constantOrigins([])

const merged = (all: readonly Origins[]): Origins => ({
  fields: unique(all.flatMap(({ fields }) => fields)).slice(0, MAX_ORIGINS),
  constants: unique(all.flatMap(({ constants }) => constants)).slice(0, MAX_ORIGINS),
})

/** Records that the field is read, and returns it as an origin. For a list, it does the same for its items. */
export function fieldOrigins(reads: FieldReads, field: SchemaField | undefined): Origins {
  if (!field) return NOTHING
  spend(reads.work, TRACE_STEPS)
  const text = fieldText(field)
  if (!reads.fields.has(text)) reads.fields.set(text, { ...field, constants: new Set() })
  const items = field.schema.is === 'list' ? fieldOrigins(reads, childField(field, ITEM)).fields : []
  return { fields: [reads.fields.get(text)!, ...items], constants: [] }
}

/** The numbers and the texts among the constants. A map contributes its keys. */
const scalarsOf = ({ constants }: Origins): readonly Constant[] =>
  constants
    .flatMap((one) => (isRecord(one) ? Object.keys(one) : [one]))
    .filter((one) => typeof one === 'number' || typeof one === 'string')
    .filter((one) => String(one).length <= MAX_CONSTANT_LENGTH)

const onlyTexts = (values: Iterable<unknown>): readonly string[] => [...values].filter((one) => typeof one === 'string')

const textsOf = (origins: Origins): readonly string[] => onlyTexts(scalarsOf(origins))

/** An ordinary value for each scalar field, as the generator would write it. */
const examplesIn = ({ fields }: Origins): readonly unknown[] =>
  fields.filter(({ schema }) => schema.is === 'scalar').map(smallestValue)

/** The origins of `value.name`, given those of `value`. */
const selected = (reads: FieldReads, { fields, constants }: Origins, name: string): Origins =>
  merged([
    ...fields.map((field) => fieldOrigins(reads, childField(field, name))),
    constantOrigins(constants.filter(isRecord).map((one) => getOwn(one, name) ?? [])),
  ])

/**
 * The origins of an item of a list, or of the value of a map under any key. A list itself is dropped, because its items are among the
 * origins already. For a map, the keys that it has been compared with are used, and an example key.
 */
function elementsOf(reads: FieldReads, { fields, constants }: Origins): Origins {
  const inFields = fields.flatMap((field): readonly Origins[] => {
    if (isUntyped(field.schema)) return [fieldOrigins(reads, childField(field, ITEM))]
    if (field.schema.is !== 'map') return field.schema.is === 'list' ? [] : [{ fields: [field], constants: [] }]
    const keys = [...exampleKeysOf(field), ...onlyTexts(field.constants)]
    return keys.map((key) => fieldOrigins(reads, childField(field, key)))
  })
  const values = constants.flatMap((one) => (isRecord(one) ? [one, ...Object.values(one)] : [one]))
  return merged([...inFields, constantOrigins(values)])
}

/**
 * The keys to try for a map whose keys are searched for `part`, as with `startsWith`: the part itself, the part with something after or
 * before it, and the part in capitals. What comes after it is the name of a container, because some annotations must end with one.
 */
const keysAround = (part: string): readonly string[] => [
  part,
  `${part}${CONTAINER_NAME}`,
  `x${part}`,
  part.toUpperCase(),
]

/**
 * Records a comparison: each field among the operands gets the constants of all operands. If two operands have fields, they also share
 * their ordinary values and their earlier constants, so that the generator can make them equal.
 *
 * Returns the entries of maps that those constants name, such as `labels.team` for `'team' in labels`.
 * @param isPartial Whether the comparison looks for a part of a text, as `startsWith` does.
 */
function compare(reads: FieldReads, operands: readonly Origins[], isPartial: boolean): readonly ReadField[] {
  const all = merged(operands)
  const comparesFields = operands.filter(({ fields }) => fields.length > 0).length > 1
  const shared = comparesFields ? [...examplesIn(all), ...all.fields.flatMap(({ constants }) => [...constants])] : []
  const constants = scalarsOf(constantOrigins(unique([...all.constants, ...shared])))
  return all.fields.flatMap((field) => {
    const isMap = field.schema.is === 'map'
    const added = isMap && isPartial ? textsOf(all).flatMap(keysAround) : constants
    for (const constant of added) if (field.constants.size < MAX_ORIGINS) field.constants.add(constant)
    const isKeyed = isMap || field.schema.is === 'struct'
    return isKeyed ? onlyTexts(added).flatMap((key) => fieldOrigins(reads, childField(field, key)).fields) : []
  })
}

/**
 * The constants that `+` or `*` may yield, such as 2048 for `2 * 1024`. In `'prefix/' + c.name`, the field counts with an ordinary value.
 */
function computed(name: string, left: Origins, right: Origins): readonly unknown[] {
  const valuesOf = (origins: Origins) =>
    [...scalarsOf(origins), ...onlyTexts(examplesIn(origins))].slice(0, MAX_OPERANDS)
  return valuesOf(left).flatMap((one) =>
    valuesOf(right).flatMap((other): Constant[] => {
      if (typeof one === 'number' && typeof other === 'number') return [name === '_+_' ? one + other : one * other]
      return [`${one}${other}`]
    }),
  )
}

/** The operators and functions that compare their operands. CEL names an operator with `_` for each operand, as in `_==_`. */
const COMPARISON = /^(_[=!]=_|_[<>]=?_|@in|is(Greater|Less)Than|compareTo|intersects|equivalent|contains(IP|CIDR))$/
const TEXT_SEARCH = /^(startsWith|endsWith|contains|indexOf|lastIndexOf)$/

/**
 * The origins of the result of an operator or a function. A result that is only true or false has none, and that of an unknown function has
 * those of all operands. `entries` receives the fields that only the call itself names, such as `labels.team` in `'team' in labels`.
 */
function callOrigins({ name }: Call, operands: readonly Origins[], reads: FieldReads, entries: ReadField[]): Origins {
  const [first = NOTHING, second = NOTHING] = operands
  if (COMPARISON.test(name) || TEXT_SEARCH.test(name)) {
    entries.push(...compare(reads, operands, TEXT_SEARCH.test(name)).slice(0, MAX_ORIGINS))
    return NOTHING
  }
  switch (name) {
    case '_&&_':
    case '_||_':
    case '!_':
      return NOTHING
    case '_?_:_':
      return merged(operands.slice(1))
    case '_[_]':
    case '_[?_]': {
      // A constant key, as in `labels['team']`, selects one entry. With any other key or index, the result may be any element.
      const named = textsOf(second).map((key) => selected(reads, first, key))
      if (second.fields.length === 0 && named.length > 0) return merged(named)
      compare(reads, [second, constantOrigins(first.constants)], false)
      return merged([...named, elementsOf(reads, first)])
    }
    case 'matches':
    case 'find':
    case 'findAll': {
      const texts = constantOrigins(textsOf(second).flatMap(textsMatching))
      entries.push(...compare(reads, [first, texts], true).slice(0, MAX_ORIGINS))
      return name === 'matches' ? NOTHING : first
    }
    case 'split': {
      const parts = textsOf(first).flatMap((text) => text.split(textsOf(second)[0] ?? ','))
      return { ...constantOrigins(parts.map((part) => part.trim())), fields: first.fields }
    }
    case 'size': {
      const lists = first.fields.filter(({ schema }) => schema.is === 'list')
      return { fields: lists.length > 0 ? lists : first.fields, constants: [] }
    }
    case '_+_':
    case '_*_':
      return merged([first, second, constantOrigins(computed(name, first, second))])
    default:
      return merged(operands)
  }
}

/**
 * Traces a macro such as `list.all(x, …)`. A single variable stands for the items of a list, the keys of a map, or, in `optMap` and the
 * like, the value itself. Of two variables, the first stands for the keys and the second for the values. `filter` and `sortBy` yield what
 * they were given, the macros that map yield their last expression, and the others are only true or false.
 */
function comprehensionOrigins({ name, names, range, steps }: Comprehension, scope: Scope): Origins {
  const whole = traceReads(range, scope)
  const keys = { ...whole, fields: whole.fields.filter(({ schema }) => schema.is === 'map') }
  const others = { fields: whole.fields.filter((field) => !keys.fields.includes(field)), constants: [] }
  const items = name.startsWith('opt') ? whole : merged([keys, elementsOf(scope.reads, others)])
  const inner = new Map(scope.names).set(names[0]!, names[1] ? keys : items)
  if (names[1]) inner.set(names[1], elementsOf(scope.reads, whole))
  const results = steps.map((step) => traceReads(step, { ...scope, names: inner }))
  if (name === 'filter' || name === 'sortBy') return whole
  return /map|transform/i.test(name) ? results.at(-1)! : NOTHING
}

/** `variables.NAME`, if the node is that. */
export const variableNameOf = (node: Node): string | undefined =>
  node.kind === 'field' && node.operand.kind === 'name' && node.operand.name === 'variables'
    ? `variables.${node.name}`
    : undefined

function originsOf(node: Node, scope: Scope, entries: ReadField[]): Origins {
  if (node.kind === 'literal') return constantOrigins([jsonOfValue(node.value)])
  if (node.kind === 'walk') return comprehensionOrigins(node, scope)
  const named = scope.names.get(node.kind === 'name' ? node.name : (variableNameOf(node) ?? ''))
  if (named?.definition) entries.push(...scope.reads.byNode.get(named.definition)!)
  if (named) return named
  const operands = childrenOf(node).map((child) => traceReads(child, scope))
  if (node.kind === 'field' || node.kind === 'has') return selected(scope.reads, operands[0]!, node.name)
  return node.kind === 'call' ? callOrigins(node, operands, scope.reads, entries) : merged(operands)
}

/**
 * Adds what the expression reads to `scope.reads`, and returns the origins of its value. A second call also uses the keys and constants
 * that the first one found.
 */
export function traceReads(node: Node, scope: Scope): Origins {
  const { byNode } = scope.reads
  spend(scope.reads.work, TRACE_STEPS)
  const entries: ReadField[] = []
  const origins = originsOf(node, scope, entries)
  const inner = childrenOf(node).flatMap((child) => byNode.get(child) ?? [])
  byNode.set(node, unique([...origins.fields, ...entries, ...inner, ...(byNode.get(node) ?? [])]))
  return origins
}
