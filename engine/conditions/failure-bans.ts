/**
 * Recognises a condition that a single failed request can violate, however it is written. It evaluates each term that measures traffic
 * twice: without a failure, and with one. `0 == failedRequests('web')` tells the two apart, and `failedRequests('web') < 10` does not.
 *
 * Left out: a term that compares the failures with something in the cluster, such as the number of Pods.
 */
import { evaluate } from '../lang/cel/interpreter.ts'
import type { Node } from '../lang/cel/parser.ts'
import type { Value } from '../lang/cel/values.ts'
import { seconds } from '../std/time.ts'
import type { CelCondition } from './expression.ts'
import { allNodes, CLUSTER_FUNCTIONS, freeNames, isCallOf } from './functions/syntax.ts'
import { isTrafficMetric, type TrafficQuery, trafficCallsIn } from './functions/traffic-queries.ts'
import { termsOf } from './terms.ts'

export interface MeasuredSource {
  readonly name: string
  /** In requests per second. */
  readonly peakRate: number
}

/** @param failing The source of which one request has failed, if any. */
function measuredValue({ metric, source, window }: TrafficQuery, failing: MeasuredSource | undefined): Value {
  const hasFailure = source === failing?.name
  if (metric === 'failedRequests') return hasFailure ? 1n : 0n
  return hasFailure ? 1 / Math.max(1, (failing.peakRate * window!) / seconds(1)) : 0
}

/** Replaces each measure of failures with its value. `at` looks back to a time before the failure. */
function withMeasuredValues(node: Node, failing: MeasuredSource | undefined): Node {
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

/** @param expected The value that the condition must have. */
export function bansFailuresOf({ source }: CelCondition, expected: boolean, measured: MeasuredSource): boolean {
  if (!('root' in source)) return false
  const valueWith = (term: Node, failing: MeasuredSource | undefined): Value | undefined => {
    const constant = withMeasuredValues(term, failing)
    if (readsCluster(constant)) return undefined
    return evaluate(constant, { names: {}, functions: source.celEnvironment.functions })
  }
  return termsOf(source.root, expected).some(
    (term) => valueWith(term.node, undefined) === term.expected && valueWith(term.node, measured) === !term.expected,
  )
}
