/**
 * Recognises a condition that a single failed request can violate, however it is written. It evaluates each term that measures traffic
 * twice: without a failure, and with one. `0 == failedRequests('web')` tells the two apart, and `failedRequests('web') < 10` does not.
 *
 * `toleratesOutage` asks the opposite, with every request failed.
 *
 * Left out: a term that compares the failures with something in the cluster, such as the number of Pods.
 */
import { evaluate } from '../lang/cel/interpreter.ts'
import type { Node } from '../lang/cel/parser.ts'
import type { Value } from '../lang/cel/values.ts'
import { type Millis, seconds } from '../std/time.ts'
import type { CelCondition } from './expression.ts'
import { allNodes, CLUSTER_FUNCTIONS, freeNames, isCallOf } from './functions/syntax.ts'
import { isTrafficMetric, type TrafficQuery, trafficCallsIn } from './functions/traffic-queries.ts'
import { needsOnlyOneOperand, subtermsOf, type Term } from './terms.ts'

export interface MeasuredSource {
  readonly name: string
  /** In requests per second. */
  readonly peakRate: number
}

interface Failures extends MeasuredSource {
  readonly count: number
}

/** @param failing The source whose requests have failed, if any. */
function measuredValue({ metric, source, window }: TrafficQuery, failing: Failures | undefined): Value {
  if (source !== failing?.name) return metric === 'failedRequests' ? 0n : 0
  if (metric === 'failedRequests') return BigInt(failing.count)
  const requestsInWindow = (failing.peakRate * window!) / seconds(1)
  return failing.count / Math.max(failing.count, requestsInWindow)
}

/**
 * Replaces each call of `failedRequests` and `errorRate` with its value. The function `at('release', x)` gives the value that `x` had at the
 * step named `release`. The failure is taken to come after that step, so `x` is measured without it.
 */
function withMeasuredValues(node: Node, failing: Failures | undefined): Node {
  if (node.kind !== 'call') return node
  if (node.name === 'at') return withMeasuredValues(node.args[1]!, undefined)
  if (!isCallOf(node, 'failedRequests', 'errorRate'))
    return { ...node, args: node.args.map((argument) => withMeasuredValues(argument, failing)) }
  const [query] = trafficCallsIn(node)
  return { kind: 'literal', value: measuredValue(query as TrafficQuery, failing), at: node.at }
}

const readsCluster = (root: Node): boolean =>
  freeNames(root).length > 0 ||
  allNodes(root).some(
    (node) => node.kind === 'call' && (isTrafficMetric(node.name) || isCallOf(node, 'at', ...CLUSTER_FUNCTIONS)),
  )

/** The value of a part of the condition. It is undefined if that part also depends on the cluster. */
type ValueOfNode = (node: Node) => Value | undefined

function valuesWith({ source }: CelCondition, failing: Failures | undefined): ValueOfNode {
  return (node) => {
    const constant = withMeasuredValues(node, failing)
    if (readsCluster(constant) || !('root' in source)) return undefined
    return evaluate(constant, { names: {}, functions: source.celEnvironment.functions })
  }
}

/** Whether the term has its expected value in any state of the cluster. */
function isSatisfied(term: Term, valueOfNode: ValueOfNode): boolean {
  const value = valueOfNode(term.node)
  if (value !== undefined) return value === term.expected
  const operands = subtermsOf(term).map((operand) => isSatisfied(operand, valueOfNode))
  return needsOnlyOneOperand(term) ? operands.includes(true) : operands.length > 0 && !operands.includes(false)
}

/**
 * Whether one failed request of the source `measured` can take the expected value from the condition.
 * @param expected The value that the condition must have.
 */
export function canOneFailureViolate(condition: CelCondition, expected: boolean, measured: MeasuredSource): boolean {
  const { source } = condition
  if (!('root' in source)) return false
  const withoutFailure = valuesWith(condition, undefined)
  const withFailure = valuesWith(condition, { ...measured, count: 1 })
  const canViolate = (term: Term): boolean => {
    // In `failedRequests('web') == 0 || failedRequests('web') < 10`, the second operand makes up for the first.
    if (isSatisfied(term, withFailure)) return false
    const operands = subtermsOf(term)
    if (operands.length > 0) return operands.some(canViolate)
    return withoutFailure(term.node) === term.expected && withFailure(term.node) === !term.expected
  }
  return canViolate({ node: source.root, expected })
}

/** Whether the condition is sure to keep its expected value if every request of the source fails for this long. */
export function toleratesOutage(
  condition: CelCondition,
  expected: boolean,
  measured: MeasuredSource,
  duration: Millis,
): boolean {
  const { source } = condition
  const count = Math.max(1, Math.ceil((measured.peakRate * duration) / seconds(1)))
  return 'root' in source && isSatisfied({ node: source.root, expected }, valuesWith(condition, { ...measured, count }))
}
