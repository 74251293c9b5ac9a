/**
 * Explains why a CEL condition of a test has the wrong value in a `Snapshot` of the simulated cluster: it finds the
 * subexpression that decides the value, and describes that. The `CelEnvironment` provides kubefold's CEL functions, and
 * a `walk` node is a macro such as `all` or `exists`. Throughout, `actual` is the value that the subexpression has, and
 * a result of undefined means that there is nothing to say beyond that value.
 */

import type { KubeObject } from '../../../api/object.ts'
import { allowListAt } from '../../../conditions/allowed/calls.ts'
import { type Expression, itemTitle, widestReadingOf } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { AccessQuery } from '../../../conditions/functions/access.ts'
import { isMissingKeyError } from '../../../conditions/functions/cel-errors.ts'
import {
  accessIn,
  type CelEnvironment,
  kubeObjectOf,
  selectionIn,
  workloadsFor,
} from '../../../conditions/functions/library.ts'
import { dataLossIn } from '../../../conditions/functions/lost-data.ts'
import {
  objectAt,
  objectReadiness,
  pendingRollout,
  readinessAt,
  type Snapshot,
  shortTitle,
} from '../../../conditions/functions/objects.ts'
import { COMPARISONS, celSource, literalArgumentOf } from '../../../conditions/functions/syntax.ts'
import { isTrafficMetric, type TrafficQuery, trafficCallsIn } from '../../../conditions/functions/traffic-queries.ts'
import { futurePodTitle, isFuturePod } from '../../../conditions/future-pods.ts'
import { openPathText } from '../../../conditions/problems/ways-around-bans.ts'
import { newContext } from '../../../conditions/questions.ts'
import type { Selection } from '../../../conditions/selection.ts'
import type { Readiness } from '../../../diagnosis/readiness/readiness.ts'
import { type Activation, evaluate } from '../../../lang/cel/interpreter.ts'
import type { Call, Comprehension, Node } from '../../../lang/cel/parser.ts'
import { isErrorValue, isList, isMap, jsonOfValue, type Value } from '../../../lang/cel/values.ts'
import { OPTIONAL_FIELD_HINT } from '../../findings/checks/check-wording.ts'
import { explainCan } from './explain-access.ts'
import { allowListViolation } from './explain-allow-list.ts'
import { measurementText } from './explain-measurement.ts'
import { explainPartialObject } from './explain-partial-object.ts'
import { explainSuccess, explainTraffic } from './explain-traffic.ts'
import type { ViolationExplanation } from './explanation.ts'
import { credentialMask, type Mask } from './mask-credentials.ts'

const MAX_CEL_VALUE_LENGTH = 80

export function celValueText(value: Value, mask: Mask): string {
  const object = kubeObjectOf(value)
  if (object) return isFuturePod(object) ? futurePodTitle(object) : shortTitle(object)
  const name = isMap(value) ? value.get('name') : undefined
  if (typeof name === 'string') return `"${name}"`
  if (isList(value))
    return value.length === 0 ? 'an empty list' : value.map((item) => celValueText(item, mask)).join(', ')
  // Each string is masked before it is escaped and cut short, after which it could not be recognised.
  const text = JSON.stringify(jsonOfValue(value), (_key, inner) => (typeof inner === 'string' ? mask(inner) : inner))
  return text.length > MAX_CEL_VALUE_LENGTH ? `${text.slice(0, MAX_CEL_VALUE_LENGTH)}…` : text
}

export interface ExplanationScope extends Activation {
  readonly snapshot: Snapshot
  readonly celEnvironment: CelEnvironment
  readonly mask: Mask
  /** The items of a macro that count. With `forEach`, only some may have missed their deadline. */
  readonly itemsOf: (macro: Comprehension, list: readonly Value[]) => readonly Value[]
}

const readinessDetails = (verdict: Readiness): readonly string[] =>
  verdict.status === 'not ready' ? verdict.explain().because : []

const explainNotReady = (name: string, verdict: Readiness): ViolationExplanation | undefined =>
  verdict.status === 'not ready'
    ? { message: `${name} is not ready: ${verdict.message}`, details: readinessDetails(verdict) }
    : undefined

/** Explains the variable `ready` by one of the applied objects that is not ready. */
function explainReady({ world, applied }: Snapshot): ViolationExplanation | undefined {
  const unready = applied.filter((ref) => readinessAt(world, ref).status === 'not ready')
  // A Service is usually not ready because its workload is not.
  const ref = unready.find(({ resource }) => resource !== 'services') ?? unready[0]
  const object = ref && objectAt(world, ref)
  return ref && explainNotReady(object ? shortTitle(object) : `${ref.resource} ${ref.key}`, readinessAt(world, ref))
}

function explainRollout({ world }: Snapshot, workloads: readonly KubeObject[]): ViolationExplanation | undefined {
  const pending = workloads.find(pendingRollout)
  if (!pending) return undefined
  const details = readinessDetails(objectReadiness(world, pending))
  return { message: `${shortTitle(pending)} is not rolled out: ${pendingRollout(pending)}`, details }
}

function explainConnections(
  scope: ExplanationScope,
  actual: boolean,
  destination: string,
  clients?: Selection,
): ViolationExplanation | undefined {
  const { world } = scope.snapshot
  const { test, findOpenPaths } = scope.celEnvironment.probes(destination, clients)
  const results = test(world)
  if (actual && results.successes === 0)
    return { message: openPathText(destination, findOpenPaths!(scope.snapshot).paths[0]!) }
  return actual ? explainSuccess(world, destination, results) : explainTraffic(world, destination, results)
}

function explainFunction(
  { name, args }: Call,
  scope: ExplanationScope,
  actual: boolean,
): ViolationExplanation | undefined {
  const { snapshot } = scope
  const values = args.map((argument) => evaluate(argument, scope))
  const [first, second] = values
  if (name === 'can') return explainCan(snapshot.world, accessIn(values) as AccessQuery, actual)
  if (name === 'answers') return explainConnections(scope, actual, first as string)
  if (name === 'reaches') return explainConnections(scope, actual, second as string, selectionIn(first!))
  if (name === 'lostData' && actual) return { message: dataLossIn(snapshot, ...(values as [string, string, string]))! }
  // That an object is ready or rolled out needs no explanation.
  if (actual) return undefined
  if (name === 'rolledOut') return explainRollout(snapshot, workloadsFor(snapshot, first))
  const object = name === 'ready' && first !== undefined ? kubeObjectOf(first) : undefined
  return object && explainNotReady(shortTitle(object), objectReadiness(snapshot.world, object))
}

function operandText(node: Node, scope: ExplanationScope): string {
  if (node.kind !== 'call' || !isTrafficMetric(node.name)) return celValueText(evaluate(node, scope), scope.mask)
  return measurementText(scope.snapshot, trafficCallsIn(node)[0] as TrafficQuery)
}

function explainCall(call: Call, scope: ExplanationScope, actual: boolean): ViolationExplanation | undefined {
  const [left, right] = call.args
  if (call.name === '!_') return explainNode(left!, scope, !actual)
  // One operand decides a true `||` or a false `&&`. CEL names an operator with `_` for each operand.
  if (call.name === (actual ? '_||_' : '_&&_'))
    return explainNode(evaluate(left!, scope) === actual ? left! : right!, scope, actual)
  const list = allowListAt(call, (node) => evaluate(node, scope))
  if (list) return allowListViolation(scope.snapshot, list)?.explanation
  if (!COMPARISONS.includes(call.name)) return explainFunction(call, scope, actual)
  const sides = call.args.filter((side) => side.kind !== 'literal' && literalArgumentOf(side, 'duration') === undefined)
  const values = sides.map((side) => `${celSource(side)} is ${operandText(side, scope)}`)
  return sides.length > 0 ? { message: values.join(' and ') } : undefined
}

/** The item for which `all` fails or `exists` succeeds. */
function explainComprehension(
  macro: Comprehension,
  scope: ExplanationScope,
  actual: boolean,
): ViolationExplanation | undefined {
  const {
    name,
    names,
    range,
    steps: [body],
  } = macro
  const items = evaluate(range, scope)
  if (name !== (actual ? 'exists' : 'all') || names.length > 1 || !isList(items)) return undefined
  const scopeOf = (item: Value): ExplanationScope => ({ ...scope, names: { ...scope.names, [names[0]!]: item } })
  const item = scope.itemsOf(macro, items).find((candidate) => evaluate(body!, scopeOf(candidate)) === actual)
  if (item === undefined) return undefined
  const inner = explainNode(body!, scopeOf(item), actual)
  // Nested macros list their items in one sentence.
  const rest = inner.quantified?.actual === actual ? `, ${inner.quantified.text}` : `: ${inner.message}`
  const text = celValueText(item, scope.mask) + rest
  const result = actual ? 'holds' : 'does not hold'
  return { ...inner, message: `it ${result} for ${text}`, quantified: { actual, text } }
}

export function explainNode(node: Node, scope: ExplanationScope, actual: boolean): ViolationExplanation {
  const fallback = { message: `${celSource(node)} is ${actual}` }
  if (node.kind === 'call') return explainCall(node, scope, actual) ?? fallback
  if (node.kind === 'walk') return explainComprehension(node, scope, actual) ?? fallback
  return (node.kind === 'name' && node.name === 'ready' && explainReady(scope.snapshot)) || fallback
}

/** A scope for each reading, the narrowest first. They share one environment, so each is valid only until the next is made. */
export function* scopesOf(
  expression: Expression,
  snapshot: Snapshot,
  lateItems?: readonly string[],
): Iterable<ExplanationScope> {
  const { root, celEnvironment } = expression
  const mask = credentialMask(snapshot.world.server.store)
  const itemsOf: ExplanationScope['itemsOf'] = (macro, list) =>
    lateItems && macro === root ? list.filter((item) => lateItems.includes(itemTitle(item))) : list
  for (const reading of ['certain', widestReadingOf(expression)] as const) {
    const names = celEnvironment.bindContext(newContext(snapshot, reading))
    yield { names, functions: celEnvironment.functions, snapshot, celEnvironment, mask, itemsOf }
  }
}

export function explainError(error: string, mask: Mask): ViolationExplanation {
  const message = `the condition cannot be evaluated: ${mask(error)}`
  return isMissingKeyError(error) ? { message, details: [OPTIONAL_FIELD_HINT] } : { message }
}

/** Why the condition does not have the expected value. `lateItems` limits a `forEach` to the items with these titles. */
export function explainCondition(
  { source }: CelCondition,
  snapshot: Snapshot,
  expected: boolean,
  lateItems?: readonly string[],
): ViolationExplanation {
  if (!('root' in source)) return explainPartialObject(source, snapshot)
  for (const scope of scopesOf(source, snapshot, lateItems)) {
    const value = evaluate(source.root, scope)
    if (isErrorValue(value)) return explainError(value.errorMessage, scope.mask)
    if (value !== expected) return { ...explainNode(source.root, scope, !expected), ...(lateItems && { lateItems }) }
  }
  return { message: source.isForEach ? 'the list of "forEach" is empty' : `the condition is ${expected} too late` }
}
