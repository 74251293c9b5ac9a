/** The wording for an expectation that held with the plain stand-in, and that a run with an ordinary program could not decide. */
import { onlyIfText } from '../../model/check-result.ts'
import type { FindingText } from '../rule.ts'
import { expectationTitle } from './check-wording.ts'
import { describeStepCause, type StepCause } from './step-cause.ts'
import { describeUnmodelled, type UnmodelledDependency } from './unmodelled.ts'

/** Why a run has neither broken nor confirmed an expectation. */
export type RunDoubt = UnmodelledDependency | { readonly type: 'steps-not-run'; readonly step: StepCause }

export interface DoubtedVerdict {
  readonly type: 'undecided-for-programs'
  readonly expectationName: string | undefined
  readonly expectationText: string
  readonly doubt: RunDoubt
}

/** Completes "only if …". */
export const doubtClause = (doubt: RunDoubt): string =>
  doubt.type === 'served-by-last-pod'
    ? `a new Pod of ${doubt.workload} is ready before the last one stops`
    : 'your programs behave like their plain stand-ins'

export function describeDoubtedVerdict({ expectationName, expectationText, doubt }: DoubtedVerdict): FindingText {
  const { message, fix } = doubt.type === 'steps-not-run' ? describeStepCause(doubt.step) : describeUnmodelled(doubt)
  const details = [`With other ordinary programs, it cannot be decided: ${message}.`]
  return {
    message: `${expectationTitle(expectationName)} held ${onlyIfText([doubtClause(doubt)])}: ${expectationText}`,
    because: details,
    brief: details,
    fix: fix ?? 'State in image rules how your programs behave.',
  }
}
