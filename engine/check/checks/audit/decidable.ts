/**
 * Decides from the text of an expectation whether the objects of a cluster, at one moment, can decide it.
 *
 * They can decide `always: deployments.all(d, d.spec.replicas >= 2)`. They cannot decide
 * `always: answers('http://web')`, which needs a simulated request. The reason is returned as an `AuditGap`.
 */
import { FUNCTIONS } from '../../../api/expressions/cel-environment.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { allNodes, literalArgumentOf } from '../../../conditions/functions/syntax.ts'
import type { Call } from '../../../lang/cel/parser.ts'
import type { AuditGap } from '../../findings/checks/audit-gap.ts'
import { type CheckFile, type Expectation, type ObjectExpectation, START_POINTS } from '../file/check-file.ts'

export type MomentExpectation = Extract<Expectation, { readonly is: 'always' | 'never' | 'sometimes' | 'eventually' }>

/** The functions of Checks that read only API objects. Any other is undecided until it is listed here. */
const FUNCTIONS_OF_OBJECTS = ['ready', 'labelled', 'rolledOut', 'can', 'permissions', 'exactly', 'atMost']

/** Names the first function in the condition that needs a simulation, such as `answers`. Undefined if there is none. */
function functionGapOf({ source }: CelCondition): AuditGap | undefined {
  if (!('root' in source)) return undefined
  const needsSimulation = (call: Call): boolean =>
    source.celEnvironment.functions.has(call.name) &&
    !FUNCTIONS.has(call.name) &&
    !FUNCTIONS_OF_OBJECTS.includes(call.name) &&
    literalArgumentOf(call, 'objects') === undefined
  const call = allNodes(source.root).find((node): node is Call => node.kind === 'call' && needsSimulation(node))
  return call && { type: 'needs-simulation', name: call.name }
}

function followsStepsOrFaults({ steps, faults }: CheckFile, { appliesFrom }: Expectation): boolean {
  if (appliesFrom === START_POINTS.end) return steps.length > 0 || faults !== undefined
  return appliesFrom !== START_POINTS.deployed && appliesFrom !== START_POINTS.installStart
}

/**
 * Returns the expectation if one moment can decide it, and otherwise the reason why it cannot.
 *
 * One moment can break `always` and `never`. It can fulfil `sometimes`, and an `eventually` that need not last. It cannot decide
 * `stable`, `when`, `steady`, `converges` or `generate`. Nor can it decide an expectation that applies after steps or faults, as
 * `eventually` does in a Check that has any.
 */
export function asMomentExpectation(
  check: CheckFile,
  expectation: Expectation | ObjectExpectation,
): MomentExpectation | AuditGap {
  if (expectation.is === 'generate' || expectation.is === 'refused' || followsStepsOrFaults(check, expectation))
    return { type: 'needs-steps' }
  if (expectation.is === 'when' || expectation.is === 'steady' || expectation.is === 'converges')
    return { type: 'needs-time' }
  if (expectation.is === 'eventually' && expectation.for > 0) return { type: 'needs-time' }
  return functionGapOf(expectation.condition) ?? expectation
}
