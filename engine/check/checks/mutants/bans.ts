/**
 * Recognises a ban, which is a condition that forbids one particular thing: a kind of object, a setting, a permission
 * or a connection. An example is `services.all(s, s.spec.type != 'ExternalName')`.
 *
 * `--mutate` fails if no mutant breaks an expectation. A ban may be excused (`out-of-reach.ts`), because perhaps no
 * mutant makes the mistake that it forbids. A limit, as in `pods.size() > 40`, is no ban, because it may simply be too
 * loose. Neither is a condition that nothing could violate.
 *
 * Throughout this file, `expected` is the value that an expression must have. It is false under `never` or `!`.
 */
import type { CelCondition } from '../../../conditions/expression.ts'
import { countRequiredZero, listRequiredEmpty } from '../../../conditions/functions/empty-list.ts'
import {
  allNodes,
  celSource,
  freeNames,
  isCallOf,
  operandsOf,
  stringLiteral,
} from '../../../conditions/functions/syntax.ts'
import type { Call, Node } from '../../../lang/cel/parser.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'

export interface Ban {
  /** The fields, keys and values that it names. */
  readonly words: readonly string[]
  readonly isAboutConnections: boolean
}

/** The functions that ask whether a permission or a connection exists. */
const QUESTIONS = ['can', 'reaches']
/** The operators and functions that ask whether a value is there, or fits a pattern. */
const MATCHES = ['@in', 'startsWith', 'endsWith', 'contains', 'matches', 'hasValue', 'orValue']

/** Whether the expression reads nothing from the cluster. */
const isConstant = (node: Node): boolean =>
  freeNames(node).length === 0 && !allNodes(node).some((one) => isCallOf(one, ...QUESTIONS, 'objects', 'atMost'))

/** Whether the node compares a size, or compares with `<` or `>`. A test of whether a list is empty is no limit. */
const isLimit = (node: Node): boolean =>
  node.kind === 'call' &&
  (isCallOf(node, '_<_', '_<=_', '_>_', '_>=_') || node.args.some((operand) => isCallOf(operand, 'size'))) &&
  !countRequiredZero(node, true) &&
  !countRequiredZero(node, false)

/**
 * Whether no object could violate all of these operands of an `&&` or `||` at once. Examples are `a == 'x' && a == 'y'`, where `||` was
 * meant, and `a && !a`.
 */
function contradictEachOther(terms: readonly Node[], expected: boolean): boolean {
  const subjectsOf = (operator: string): readonly string[] =>
    terms.flatMap((term) => (term.kind === 'call' && term.name === operator ? celSource(term.args[0]!) : []))
  const fixed = subjectsOf(expected ? '_!=_' : '_==_')
  const isRepeated = new Set(fixed).size < fixed.length
  const isExcluded = subjectsOf(expected ? '_==_' : '_!=_').some((subject) => fixed.includes(subject))
  return isRepeated || isExcluded || subjectsOf('!_').some((subject) => terms.map(celSource).includes(subject))
}

/**
 * Whether an `==` or a `!=` rules out one constant, as `s.spec.type != 'NodePort'` does. To require a constant is no
 * ban.
 */
function forbidsValue({ name, args }: Call, expected: boolean): boolean {
  const [left, right] = args
  const mustEqual = (name === '_==_') === expected
  if (right?.kind === 'literal' && typeof right.value === 'boolean')
    return forbidsSomething(left!, mustEqual === right.value) || (!mustEqual && left!.kind === 'field')
  return !mustEqual && args.some(isConstant) && !args.some((operand) => isCallOf(operand, 'size'))
}

/** Whether a chain of `&&` or of `||` is a ban. */
function forbidsByTerms(call: Call, expected: boolean): boolean {
  const terms = operandsOf(call, call.name)
  const forbids = (term: Node): boolean => forbidsSomething(term, expected)
  const isViolatedByAnyTerm = call.name === (expected ? '_&&_' : '_||_')
  if (isViolatedByAnyTerm) return terms.every(forbids)
  // A violation needs all terms, so one ban is enough. The others may only pick the objects to which it applies.
  return terms.some(forbids) && !terms.some(isConstant) && !contradictEachOther(terms, expected)
}

/** Whether a call or an operator is a ban: a list that must be empty, a value that is ruled out, or a question that must be false. */
function forbidsByCall(call: Call, expected: boolean): boolean {
  const empty = listRequiredEmpty(call, expected)
  if (empty?.kind === 'walk' && empty.name === 'filter') return forbidsSomething(empty.steps[0]!, false)
  if (countRequiredZero(call, expected)) return true
  if (isCallOf(call, '!_')) return forbidsSomething(call.args[0]!, !expected)
  if (isCallOf(call, '_&&_', '_||_')) return forbidsByTerms(call, expected)
  if (isCallOf(call, '_==_', '_!=_')) return forbidsValue(call, expected)
  // `atMost` on permissions is no ban. One mutant grants cluster-admin, and a list that even this does not exceed is too loose.
  if (isCallOf(call, 'atMost')) return expected && !isCallOf(call.target, 'permissions')
  return !expected && isCallOf(call, ...QUESTIONS, ...MATCHES)
}

/** Whether the expression loses its expected value when something that it names appears. */
function forbidsSomething(node: Node, expected: boolean): boolean {
  if (isConstant(node)) return false
  if (node.kind === 'has' || node.kind === 'field') return !expected
  if (node.kind === 'call') return forbidsByCall(node, expected)
  return (
    node.kind === 'walk' && node.name === (expected ? 'all' : 'exists') && forbidsSomething(node.steps[0]!, expected)
  )
}

function wordsIn(value: JsonValue | undefined): readonly string[] {
  if (isList(value)) return value.flatMap(wordsIn)
  return isMap(value) ? Object.entries(value).flatMap(([key, inner]) => [key, ...wordsIn(inner)]) : [String(value)]
}

/**
 * Describes the ban, or returns undefined if the condition is none. A partial object is a ban if it stands under
 * `never`.
 */
export function banOf({ source }: CelCondition, expected: boolean): Ban | undefined {
  if (!('root' in source)) return expected ? undefined : { words: wordsIn(source.fields), isAboutConnections: false }
  const nodes = allNodes(source.root)
  if (nodes.some(isLimit) || !forbidsSomething(source.root, expected)) return undefined
  return {
    words: nodes.flatMap((node) =>
      node.kind === 'field' || node.kind === 'has' ? node.name : (stringLiteral(node) ?? []),
    ),
    isAboutConnections: nodes.some((node) => isCallOf(node, 'reaches', 'atMost')),
  }
}
