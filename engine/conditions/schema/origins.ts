/**
 * Finds the fields and constants from which each part of a CEL expression may get its value. CEL's own types cannot say that: they know
 * no enums, and a list of several kinds is `dyn`.
 */
import type { Call, Comprehension, Node } from '../../lang/cel/parser.ts'
import { childrenOf } from '../../lang/cel/tree.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { stringLiteral } from '../functions/syntax.ts'
import { type FieldSchema, schemaOfKey, UNTYPED } from './field-schema.ts'

/** The schema of a field, or an untyped one that stands for a constant or for a key of a map. */
export type Origin = FieldSchema & { readonly constant?: JsonValue; readonly keyOf?: FieldSchema }

export type Origins = readonly Origin[]

export interface SchemaScope {
  readonly variables: ReadonlyMap<string, Origins>
  /** The schemas of the items of `objects(resource)`. */
  readonly objects: (resource: string) => Origins
}

interface Trace extends SchemaScope {
  readonly origins: Map<Node, Origins>
}

export const listsOf = (items: Origins): Origins => items.map((item) => ({ is: 'list', item }))

export const itemsOf = (origins: Origins): Origins =>
  origins.map((origin) => {
    if ('item' in origin) return origin.item
    return origin.is === 'scalar' ? origin : UNTYPED
  })

/** What `in` and a macro with one variable see: the items of a list, or the keys of a map. */
export const membersOf = (origins: Origins): Origins =>
  origins.map((origin) => {
    if (origin.is === 'list') return origin.item
    return origin.is === 'scalar' ? origin : { ...UNTYPED, keyOf: origin }
  })

const INDEX_OPERATORS = ['_[_]', '_[?_]']

/** Reads `a.b`, `a.?b`, `has(a.b)` and `a['b']`. */
export function fieldAccessOf(node: Node): { readonly operand: Node; readonly name: string } | undefined {
  if (node.kind === 'field' || node.kind === 'has') return node
  if (node.kind !== 'call' || !INDEX_OPERATORS.includes(node.name)) return undefined
  const name = stringLiteral(node.args[1])
  return name === undefined ? undefined : { operand: node.args[0]!, name }
}

const RETURNS_FIRST_OPERAND = ['dyn', 'value', 'labelled', 'distinct', 'slice', 'sort', 'reverse']

/** `operands` start with the receiver, if the call has one. */
function callOrigins({ name, target, args }: Call, operands: readonly Origins[], { objects }: Trace): Origins {
  const [first = [UNTYPED], ...others] = operands
  if (RETURNS_FIRST_OPERAND.includes(name) || (name === 'ready' && target)) return first
  if ([...INDEX_OPERATORS, 'first', 'last'].includes(name))
    // In a pair such as `['web', 'NodePort']`, each position has its own meaning.
    return itemsOf(first).map((item) => (item.constant === undefined ? item : UNTYPED))
  switch (name) {
    case 'objects':
      return listsOf(objects(stringLiteral(args[0]) ?? ''))
    case 'runningPods':
      return listsOf(objects('pods'))
    case 'at':
    case 'of':
    case '_?_:_':
      return others.flat()
    case 'or':
    case 'orValue':
      return operands.flat()
    case '_+_':
      return operands.flat().map((origin) => (origin.is === 'list' ? origin : UNTYPED))
    case 'flatten':
      return args.length > 0 ? [UNTYPED] : itemsOf(first).map((item) => (item.is === 'list' ? item : UNTYPED))
    case 'string':
      return first.map((origin) =>
        origin.is === 'scalar' && ['string', 'quantity'].includes(origin.scalar) ? origin : UNTYPED,
      )
    default:
      return [UNTYPED]
  }
}

function macroOrigins({ name, names, range, steps }: Comprehension, trace: Trace): Origins {
  const ranges = visit(range, trace)
  const isOfOptional = name.startsWith('opt')
  const variables = new Map(trace.variables).set(names[0]!, isOfOptional ? ranges : membersOf(ranges))
  if (names[1]) variables.set(names[0]!, [UNTYPED]).set(names[1], itemsOf(ranges))
  const result = steps.map((step) => visit(step, { ...trace, variables })).at(-1)!
  if (name === 'filter' || name === 'sortBy') return listsOf(membersOf(ranges))
  if (name === 'map' || name === 'transformList') return listsOf(result)
  return isOfOptional ? result : [UNTYPED]
}

/** `[]`, `{}` and `null` have no origin, so `orValue([])` leaves the schema of its field in force. */
function nodeOrigins(node: Node, trace: Trace): Origins {
  if (node.kind === 'walk') return macroOrigins(node, trace)
  const operands = childrenOf(node).map((child) => visit(child, trace))
  const access = node.kind !== 'has' && fieldAccessOf(node)
  if (access) return operands[0]!.flatMap((origin) => schemaOfKey(origin, access.name) ?? [])
  switch (node.kind) {
    case 'literal':
      if (node.value === null) return []
      return [typeof node.value === 'object' ? UNTYPED : { ...UNTYPED, constant: node.value }]
    case 'name':
      return trace.variables.get(node.name) ?? [UNTYPED]
    case 'call':
      return callOrigins(node, operands, trace)
    case 'list':
      return listsOf(operands.flat())
    default:
      return operands.length === 0 ? [] : [UNTYPED]
  }
}

/** Each nested list can double the origins. A value with more than these counts as untyped. */
const MAX_ORIGINS = 200

function visit(node: Node, trace: Trace): Origins {
  const distinct = new Set(nodeOrigins(node, trace))
  const origins = distinct.size > MAX_ORIGINS ? [UNTYPED] : [...distinct]
  trace.origins.set(node, origins)
  return origins
}

/** Children come before their parents. */
export function traceOrigins(root: Node, scope: SchemaScope): ReadonlyMap<Node, Origins> {
  const origins = new Map<Node, Origins>()
  visit(root, { ...scope, origins })
  return origins
}
