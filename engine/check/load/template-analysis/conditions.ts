/**
 * Combines the conditions of `if`, `with` and `range` actions, such as "`.Values.ingress.enabled` is truthy", with `and`, `or` and `not`,
 * and simplifies constants away.
 */
import { ANY_KEY, type Condition } from './use.ts'

/** A condition on the chart's values, or a plain boolean if the result is the same for all values. */
export type ConditionOrConstant = Condition | boolean

/** A condition that the analysis cannot express. It may be true or false. */
export const UNKNOWN_CONDITION: Condition = { type: 'unknown' }

/**
 * A condition with more nodes than this becomes `UNKNOWN_CONDITION`. Without a limit, a template such as `$a = and $a (not $a)`
 * could double the size with each action.
 */
const MAX_SIZE = 80

const conditionSize = (condition: Condition): number => {
  if (condition.type === 'not') return 1 + conditionSize(condition.of)
  return 'of' in condition ? condition.of.reduce((sum, operand) => sum + conditionSize(operand), 1) : 1
}

export function not(condition: ConditionOrConstant): ConditionOrConstant {
  if (typeof condition === 'boolean') return !condition
  if (condition.type === 'unknown') return condition
  return condition.type === 'not' ? condition.of : { type: 'not', of: condition }
}

function operandsOf(type: 'and' | 'or', condition: ConditionOrConstant): readonly Condition[] {
  if (typeof condition === 'boolean') return []
  return condition.type === type ? condition.of : [condition]
}

/** Asks for no further condition once the result is decided or too large. */
function combined<Item>(
  type: 'and' | 'or',
  items: readonly Item[],
  conditionOf: (item: Item) => ConditionOrConstant,
): ConditionOrConstant {
  // One `true` decides an `or`, and one `false` decides an `and`.
  const decidingConstant = type === 'or'
  const of: Condition[] = []
  let size = 1
  for (const item of items) {
    const condition = conditionOf(item)
    if (condition === decidingConstant) return decidingConstant
    for (const operand of operandsOf(type, condition)) {
      if (of.includes(operand)) continue
      of.push(operand)
      size += conditionSize(operand)
      if (of.length > 1 && size > MAX_SIZE) return UNKNOWN_CONDITION
    }
  }
  return of.length > 1 ? { type, of } : (of[0] ?? !decidingConstant)
}

export const and = (conditions: readonly ConditionOrConstant[]): ConditionOrConstant =>
  !conditions.includes(false) && combined('and', conditions, (condition) => condition)
export const or = (conditions: readonly ConditionOrConstant[]): ConditionOrConstant =>
  conditions.includes(true) || combined('or', conditions, (condition) => condition)

/**
 * Replaces a constant by `UNKNOWN_CONDITION`. Callers use it when their result is only approximate, because a constant would make
 * the analysis skip a branch that may run.
 */
export const unknownIfConstant = (condition: ConditionOrConstant): Condition =>
  typeof condition === 'boolean' ? UNKNOWN_CONDITION : condition

/** An `or` that is never a constant. Of a long list, it needs only the first few items. */
export const approximateOr = <Item>(
  items: readonly Item[],
  conditionOf: (item: Item) => ConditionOrConstant,
): Condition => unknownIfConstant(combined('or', items, conditionOf))

/** A condition on one value. */
export type ValueTest = Extract<Condition, { readonly type: 'truthy' | 'equal' }>

/** Whether the condition can have the desired result. `holds` decides each test of a value that has one fixed path. */
export function mayEvaluateTo(condition: Condition, desired: boolean, holds: (test: ValueTest) => boolean): boolean {
  if (condition.type === 'unknown' || condition.type === 'capability') return true
  if (condition.type === 'not') return mayEvaluateTo(condition.of, !desired, holds)
  if (!('of' in condition)) return condition.path.includes(ANY_KEY) || holds(condition) === desired
  const mayHaveResult = (operand: Condition): boolean => mayEvaluateTo(operand, desired, holds)
  return (condition.type === 'and') === desired ? condition.of.every(mayHaveResult) : condition.of.some(mayHaveResult)
}

/** Splits a condition into guards, which are conditions that must all hold. A constant needs none. */
export const splitIntoGuards = (condition: ConditionOrConstant): readonly Condition[] => operandsOf('and', condition)
