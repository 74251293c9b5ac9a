/** The CEL function `at(step, expression)`, which gives the value that an expression had just before a named step began. */
import { type Functions, functionsOf } from '../../lang/cel/functions.ts'
import type { Node } from '../../lang/cel/parser.ts'
import type { Value } from '../../lang/cel/values.ts'
import type { EvaluationContext } from '../questions.ts'
import { allNodes, stringLiteral } from './syntax.ts'

/** The step that each call names. Undefined stands for one that is not a constant. */
export const stepsNamedIn = (root: Node): readonly (string | undefined)[] =>
  allNodes(root).flatMap((node) => (node.kind === 'call' && node.name === 'at' ? [stringLiteral(node.args[0])] : []))

/** Until the step begins, the expression has its present value. */
export function atStepFunction(
  currentContext: () => EvaluationContext,
  bindContext: (context: EvaluationContext) => Readonly<Record<string, Value>>,
): Functions {
  const at = (step: string, evaluateWith: (names: Readonly<Record<string, Value>>) => Value): Value => {
    const context = currentContext()
    const snapshot = context.snapshot.stepStarts?.get(step)
    context.dependencies.push(({ stepStarts }) => stepStarts?.get(step) === snapshot)
    if (!snapshot) return evaluateWith({})
    const earlier: EvaluationContext = { ...context, snapshot, dependencies: [] }
    const value = evaluateWith(bindContext(earlier))
    context.unmodelled ??= earlier.unmodelled
    context.borrowedPort ??= earlier.borrowedPort
    if (earlier.missingMeasurement) context.missingMeasurement ??= earlier.missingMeasurement
    bindContext(context)
    return value
  }
  const [overload] = functionsOf({ 'at(string, A): A': at }).get('at')!
  return new Map([['at', [{ ...overload!, defersLastArgument: true }]]])
}
