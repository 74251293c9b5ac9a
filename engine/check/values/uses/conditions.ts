/** Builds conditions, folding constants and keeping them small. */
import type { Condition } from './use.ts'

/** A boolean if the outcome is the same for all values. */
export type Truth = Condition | boolean

export const UNKNOWN: Condition = { type: 'unknown' }

/** Variables let a template double a condition in each action. */
const MAX_SIZE = 80

const sizeOf = (condition: Condition): number => {
  if (condition.type === 'not') return 1 + sizeOf(condition.of)
  return 'of' in condition ? condition.of.reduce((sum, one) => sum + sizeOf(one), 1) : 1
}

export function not(truth: Truth): Truth {
  if (typeof truth === 'boolean') return !truth
  if (truth.type === 'unknown') return truth
  return truth.type === 'not' ? truth.of : { type: 'not', of: truth }
}

function combined(type: 'and' | 'or', truths: readonly Truth[]): Truth {
  if (truths.includes(type === 'or')) return type === 'or'
  const parts = truths.flatMap((one) => (typeof one === 'boolean' ? [] : one.type === type ? one.of : [one]))
  const of = [...new Set(parts)]
  if (of.length <= 1) return of[0] ?? type === 'and'
  return of.length > MAX_SIZE || sizeOf({ type, of }) > MAX_SIZE ? UNKNOWN : { type, of }
}

export const and = (truths: readonly Truth[]): Truth => combined('and', truths)
export const or = (truths: readonly Truth[]): Truth => combined('or', truths)

/** For an approximation, which must not decide that a branch is never taken. */
export const undecided = (truth: Truth): Condition => (typeof truth === 'boolean' ? UNKNOWN : truth)

/** The guards that state a condition. */
export const guardsOf = (truth: Truth): readonly Condition[] =>
  typeof truth === 'boolean' ? [] : truth.type === 'and' ? truth.of : [truth]
