/** Evaluates a CEL expression of any type, which a reader has typed, in each frame of a run. */
import type { ConditionValue, Expression } from '../../../conditions/evaluate.ts'
import { compileExpression } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { type ConditionMistake, describeConditionMistake } from '../../../conditions/problems/invalid-condition.ts'
import type { CheckProblemText } from '../../../conditions/problems/problem-text.ts'
import { evaluate } from '../../../lang/cel/interpreter.ts'
import { isErrorValue } from '../../../lang/cel/values.ts'
import { getOrCompute } from '../../../std/cache.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { celValueText, scopesOf } from '../explain/explain.ts'

interface FrameValue {
  /** The value, or why there is none in this frame. */
  readonly text: string
  readonly number?: number
  /** Set for a condition, which is judged as `always` would judge it. */
  readonly holds?: boolean
  readonly isError?: true
}

export type Evaluation =
  | { readonly values: readonly FrameValue[] }
  /** `column` counts from 1. */
  | { readonly error: CheckProblemText & { readonly column?: number; readonly mistake: ConditionMistake } }

function frameValueOf(
  expression: Expression,
  { mustHold }: ConditionValue,
  snapshot: Snapshot,
  secrets: Secrets,
): FrameValue {
  const [scope] = scopesOf(expression, snapshot)
  const mask = (text: string): string => secrets.mask(scope!.mask(text))
  const value = evaluate(expression.root, scope!)
  if (isErrorValue(value)) return { text: mask(value.errorMessage), isError: true }
  if (typeof value === 'boolean') return { text: String(mustHold), holds: mustHold }
  const isNumber = typeof value === 'bigint' || Number.isFinite(value)
  return { text: celValueText(value, mask), ...(isNumber && { number: Number(value) }) }
}

export function evaluateInFrames(text: string, snapshots: () => readonly Snapshot[], secrets: Secrets): Evaluation {
  const compiled = compileExpression(text)
  if (!('evaluate' in compiled)) {
    const column = compiled.type === 'invalid-cel' ? compiled.column : undefined
    return {
      error: { ...describeConditionMistake(compiled), mistake: compiled, ...(column !== undefined && { column }) },
    }
  }
  // The result is the same object while nothing that the expression reads has changed.
  const known = new Map<ConditionValue, FrameValue>()
  const valueIn = (snapshot: Snapshot): FrameValue =>
    getOrCompute(known, compiled.evaluate(snapshot), (result) =>
      frameValueOf(compiled.source as Expression, result, snapshot, secrets),
    )
  return { values: snapshots().map(valueIn) }
}
