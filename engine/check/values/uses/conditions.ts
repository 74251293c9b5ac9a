/** Builds conditions, folding constants and keeping them small. */
import type { Condition } from './use.ts'

/** A boolean if the outcome is the same for all values. */
export type Truth = Condition | boolean

export const UNKNOWN: Condition = { is: 'unknown' }

/** Variables let a template double a condition in each action. */
const MAX_SIZE = 80

const sizeOf = (condition: Condition): number => {
  if (condition.is === 'not') return 1 + sizeOf(condition.of)
  return 'of' in condition ? condition.of.reduce((sum, one) => sum + sizeOf(one), 1) : 1
}

export function not(truth: Truth): Truth {
  if (typeof truth === 'boolean') return !truth
  if (truth.is === 'unknown') return truth
  return truth.is === 'not' ? truth.of : { is: 'not', of: truth }
}

function combined(is: 'and' | 'or', truths: readonly Truth[]): Truth {
  if (truths.includes(is === 'or')) return is === 'or'
  const parts = truths.flatMap((one) => (typeof one === 'boolean' ? [] : one.is === is ? one.of : [one]))
  const of = [...new Set(parts)]
  if (of.length <= 1) return of[0] ?? is === 'and'
  return of.length > MAX_SIZE || sizeOf({ is, of }) > MAX_SIZE ? UNKNOWN : { is, of }
}

export const and = (truths: readonly Truth[]): Truth => combined('and', truths)
export const or = (truths: readonly Truth[]): Truth => combined('or', truths)

/** For an approximation, which must not decide that a branch is never taken. */
export const undecided = (truth: Truth): Condition => (typeof truth === 'boolean' ? UNKNOWN : truth)

/** The guards that state a condition. */
export const guardsOf = (truth: Truth): readonly Condition[] =>
  typeof truth === 'boolean' ? [] : truth.is === 'and' ? truth.of : [truth]
