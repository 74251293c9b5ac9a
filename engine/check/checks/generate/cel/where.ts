/**
 * Compiles `where`, the CEL condition that selects generated objects. Most of their fields are absent, and plain CEL would fail on them,
 * which would silently leave out the very objects that a policy tends to forget. So the expression is rewritten: an absent list or map is
 * empty, and a test of any other absent field is false, except for `!=`. Types are checked first, so a misspelt field is still an error.
 */
import { FUNCTIONS } from '../../../../api/expressions/cel-environment.ts'
import type { Scalar } from '../../../../api/schema.ts'
import type { ConditionMistake } from '../../../../conditions/problems/invalid-condition.ts'
import { checkSource, syntaxMistake } from '../../../../conditions/schema/check-source.ts'
import { compileOrCorrect } from '../../../../conditions/schema/corrections.ts'
import type { FieldSchema } from '../../../../conditions/schema/field-schema.ts'
import { type Call, type Node, parse } from '../../../../lang/cel/parser.ts'
import { childrenOf } from '../../../../lang/cel/tree.ts'
import { BOOL, DYN, INT, isAny, listOf, mapOf, STRING, type Type, typeText } from '../../../../lang/cel/types.ts'
import { optionalValue, type Value, valueOfJson } from '../../../../lang/cel/values.ts'
import { isMap } from '../../../../std/json-value.ts'

interface FieldType extends Type {
  /** The value that the API server drops from the field. */
  readonly zero?: Value
  /** A variable that ranges over a list in which an item may be `ABSENT`. */
  readonly mayBeAbsent?: true
}

type Types = ReadonlyMap<Node, FieldType>

const SCALAR_TYPES: Partial<Record<Scalar, FieldType>> = {
  boolean: { ...BOOL, zero: false },
  int32: { ...INT, zero: 0n },
  int64: { ...INT, zero: 0n },
  string: { ...STRING, zero: '' },
  double: DYN,
  intOrString: DYN,
  any: DYN,
}

function celTypeOf(schema: FieldSchema): FieldType {
  if (schema.is === 'list') return listOf(celTypeOf(schema.item))
  if (schema.is === 'map') return mapOf(STRING, celTypeOf(schema.item))
  if (schema.is === 'scalar') {
    const type = SCALAR_TYPES[schema.scalar] ?? STRING
    return schema.omitsZero ? type : { name: type.name }
  }
  return {
    // Conditions join the lists of all containers.
    name: schema.name.replace(/EphemeralContainer$/, 'Container'),
    field(name) {
      const inner = schema.fields().get(name)
      return inner && celTypeOf(inner)
    },
  }
}

const literal = (value: Value): Node => ({ kind: 'literal', value, at: 0 })

const call = (name: string, args: readonly Node[], target?: Node): Node => ({ kind: 'call', name, target, args, at: 0 })

/** Stands for an absent field in a list that the expression builds, as in `[a.b, a.c]` and `list.map(x, x.b)`. */
const ABSENT = literal(optionalValue(undefined))

const isNull = (node: Node): boolean => node.kind === 'literal' && node.value === null

const isAccess = (node: Node, types: Types): boolean =>
  (node.kind === 'field' || types.get(node)?.mayBeAbsent || (node.kind === 'call' && node.name === '_[_]')) &&
  types.get(node)?.name !== 'optional_type'

/** Turns `a.b[c]` into `a.?b[?c]`. `needs` receives the tests for the presence of the fields without which a value cannot be computed. */
function optionalAccess(node: Node, types: Types, needs: Node[]): Node {
  if (node.kind === 'field') return { ...node, operand: optionalAccess(node.operand, types, needs), isOptional: true }
  if (types.get(node)?.mayBeAbsent)
    return call('_?_:_', [call('_==_', [node, ABSENT]), ABSENT, call('optional.of', [node])])
  if (node.kind !== 'call' || !node.name.startsWith('_[')) return lenientValue(node, types, needs)
  return call('_[?_]', [optionalAccess(node.args[0]!, types, needs), lenientValue(node.args[1]!, types, needs)])
}

function accessOr(node: Node, fallback: Value | undefined, types: Types, needs: Node[]): Node {
  if (!isAccess(node, types)) return lenientValue(node, types, needs)
  const access = optionalAccess(node, types, needs)
  if (fallback !== undefined) return call('orValue', [literal(fallback)], access)
  needs.push(call('hasValue', [], access))
  return call('value', [], access)
}

function lenientCall(node: Call, types: Types, needs: Node[]): Node {
  if (node.name.startsWith('_[')) return optionalAccess(node, types, needs)
  if (['_&&_', '_||_', '!_'].includes(node.name))
    return { ...node, args: node.args.map((one) => lenientTest(one, types)) }
  if (node.name === '_?_:_') {
    const condition = lenientTest(node.args[0]!, types)
    const branchNeeds: Node[][] = [[], []]
    const branches = node.args.slice(1).map((branch, index) => lenientValue(branch, types, branchNeeds[index]!))
    if (branchNeeds.flat().length > 0) needs.push(call(node.name, [condition, ...branchNeeds.map(conjunction)]))
    return { ...node, args: [condition, ...branches] }
  }
  const isEquality = node.name === '_==_' || node.name === '_!=_' || node.name === '@in'
  const hasNull = node.args.some(isNull)
  const operand = (one: Node): Node => {
    const zero = hasNull ? null : types.get(one)?.zero
    return isEquality && zero !== undefined ? accessOr(one, zero, types, needs) : lenientValue(one, types, needs)
  }
  return { ...node, target: node.target && operand(node.target), args: node.args.map(operand) }
}

/** An absent item must not decide the tests of the other items. */
function lenientItem(node: Node, types: Types): Node {
  const needs: Node[] = []
  const value = lenientValue(node, types, needs)
  return needs.length === 0 ? value : call('_?_:_', [conjunction(needs), value, ABSENT])
}

const buildsListOfFields = (node: Node): boolean =>
  (node.kind === 'list' && node.items.some(({ kind }) => kind !== 'literal')) ||
  (node.kind === 'walk' && node.name === 'map') ||
  childrenOf(node).some(buildsListOfFields)

/** The uses of the variables that range over such lists. */
function itemVariablesIn(node: Node, names: readonly string[] = []): readonly Node[] {
  if (node.kind === 'name') return names.includes(node.name) ? [node] : []
  const inScope = node.kind === 'walk' && buildsListOfFields(node.range) ? [...names, ...node.names] : names
  return childrenOf(node).flatMap((child) => itemVariablesIn(child, inScope))
}

/** Rewrites the operands of a node that is not a plain access. */
function lenientOperands(node: Node, types: Types, needs: Node[]): Node {
  switch (node.kind) {
    case 'field':
      return optionalAccess(node, types, needs)
    case 'has':
      return { ...node, operand: optionalAccess(node.operand, types, needs) }
    case 'call':
      return lenientCall(node, types, needs)
    case 'list':
      return { ...node, items: node.items.map((item) => lenientItem(item, types)) }
    case 'walk': {
      const yieldsValues = /map|transform|sort/i.test(node.name)
      const yielded = (step: Node) => (node.name === 'map' ? lenientItem(step, types) : lenientValue(step, types, []))
      const steps = node.steps.map((step) =>
        yieldsValues && step === node.steps.at(-1) ? yielded(step) : lenientTest(step, types),
      )
      return { ...node, range: accessOr(node.range, [], types, needs), steps }
    }
    default:
      return node
  }
}

function lenientValue(node: Node, types: Types, needs: Node[]): Node {
  const type = types.get(node)?.name
  if (!isAccess(node, types)) return type === 'bool' ? lenientTest(node, types) : lenientOperands(node, types, needs)
  if (type === 'list') return accessOr(node, [], types, needs)
  return accessOr(node, type === 'map' ? new Map() : undefined, types, needs)
}

const conjunction = (tests: readonly Node[]): Node =>
  tests.length === 0 ? literal(true) : tests.reduce((all, test) => call('_&&_', [all, test]))

function lenientTest(node: Node, types: Types): Node {
  if (node.kind === 'call' && node.name === '_!=_') return call('!_', [lenientTest({ ...node, name: '_==_' }, types)])
  const needs: Node[] = []
  const test = isAccess(node, types) ? accessOr(node, false, types, needs) : lenientOperands(node, types, needs)
  return conjunction([...needs, test])
}

/** In a policy, `object` has no type, so people write `list == null` and `struct.orValue({})`. Returns the positions of such calls. */
function untypedCallsIn(node: Node): readonly number[] {
  const isNothing = (one: Node): boolean => isNull(one) || (one.kind === 'map' && one.entries.length === 0)
  const isUntyped = node.kind === 'call' && /^(_[=!]=_|_\?_:_|orValue)$/.test(node.name) && node.args.some(isNothing)
  return [...(isUntyped ? [node.at] : []), ...childrenOf(node).flatMap(untypedCallsIn)]
}

/** The value of `object`. A field that is null counts as absent. */
export function whereValueOf(json: unknown): Value {
  if (Array.isArray(json)) return json.map(whereValueOf)
  if (!isMap(json)) return valueOfJson(json)
  const fields = new Map<string, Value>()
  for (const [name, inner] of Object.entries(json))
    if (inner !== null && inner !== undefined) fields.set(name, whereValueOf(inner))
  return fields
}

function checkWhere(
  text: string,
  schema: FieldSchema,
): { readonly node: Node; readonly types: Types } | ConditionMistake {
  const node = parse(text)
  if (!('kind' in node)) return syntaxMistake(text, node)
  const checked = checkSource(text, node, {
    variables: { object: celTypeOf(schema) },
    functions: FUNCTIONS,
    schemas: { variables: new Map([['object', [schema]]]), objects: () => [] },
    untypedOffsets: new Set(untypedCallsIn(node)),
    allowsInvalidQuantities: schema.custom !== undefined,
  })
  return 'type' in checked ? checked : { node, types: checked.types }
}

export function compileWhere(text: string, schema: FieldSchema): Node | ConditionMistake {
  const checked = compileOrCorrect(text, (attempt) => checkWhere(attempt, schema))
  if (!('node' in checked)) return checked
  const { node: written, types } = checked
  const result = types.get(written)!
  if (result.name !== 'bool' && !isAny(result))
    return { type: 'wrong-result-type', expected: 'bool', actual: typeText(result) }
  const marked = new Map<Node, FieldType>(types)
  for (const name of itemVariablesIn(written)) {
    const type = types.get(name) ?? DYN
    if (type.name !== 'optional_type') marked.set(name, { ...type, mayBeAbsent: true })
  }
  return lenientTest(written, marked)
}
