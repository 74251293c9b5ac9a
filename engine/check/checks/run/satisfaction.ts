/** Says whether one state of the cluster satisfies an expectation. */
import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import type { Expectation } from '../file/check-file.ts'

/** The expectations that judge one state at a time. */
export type StateExpectation = Exclude<Expectation, { readonly is: 'converges' | 'steady' | 'refused' }>

export const requiredConditionOf = (expectation: StateExpectation): CelCondition =>
  expectation.is === 'when' ? expectation.consequence : expectation.condition

/**
 * Whether this value of the condition is the one that the expectation wants: false for a `never`, and true for the
 * others. A condition that cannot be evaluated satisfies no expectation.
 *
 * The value has two parts, because a connection may succeed with only some endpoints of a Service. `mustHold` says that
 * the condition is true whichever endpoint is chosen, and `mayHold` that it is true for some choice.
 */
export function isSatisfied({ is }: StateExpectation, { mustHold, mayHold, error }: ConditionValue): boolean {
  if (is === 'never') return !mayHold && error === undefined
  return is === 'sometimes' ? mayHold : mustHold
}

export const satisfiesExpectation = (expectation: StateExpectation, snapshot: Snapshot): boolean =>
  isSatisfied(expectation, requiredConditionOf(expectation).evaluate(snapshot))

/**
 * The value of the condition for each item of its `forEach`, keyed by the item's title, such as `Pod web-1`. A
 * condition without `forEach` has a single item, whose title is empty.
 */
export const valuesByItem = (value: ConditionValue): ReadonlyMap<string, ConditionValue> =>
  value.items ?? new Map([['', value]])

/** The titles of the items that satisfy the expectation in this state. */
export function satisfiedItemsIn(expectation: Expectation, snapshot: Snapshot): readonly string[] {
  if (!('condition' in expectation) || expectation.is === 'steady') return []
  const values = valuesByItem(requiredConditionOf(expectation).evaluate(snapshot))
  return [...values].flatMap(([title, value]) => (isSatisfied(expectation, value) ? title : []))
}
