/**
 * The text for an expectation that held, but that a further run with slower or more demanding programs could not
 * decide. For example, a slower program may keep a drain from finishing, so that the later steps never run.
 */
import { onlyIfText } from '../../model/results/check-result.ts'
import type { FindingText } from '../rule.ts'
import { expectationTitle } from './check-wording.ts'
import { describeStepCause, type StepCause } from './step-cause.ts'
import { describeUnmodelled, type UnmodelledDependency } from './unmodelled.ts'

/** Why a run has neither broken nor confirmed an expectation. */
export type UndecidedReason = UnmodelledDependency | { readonly type: 'steps-not-run'; readonly step: StepCause }

export interface UndecidedForPrograms {
  readonly type: 'undecided-for-programs'
  readonly expectationName: string | undefined
  readonly expectationText: string
  readonly reason: UndecidedReason
}

/** Completes "only if …". */
export const undecidedClause = (reason: UndecidedReason): string =>
  reason.type === 'served-by-last-pod'
    ? `a new Pod of ${reason.workload} is ready before the last one stops`
    : 'your programs behave like their plain stand-ins'

export function describeUndecidedForPrograms({
  expectationName,
  expectationText,
  reason,
}: UndecidedForPrograms): FindingText {
  const { message, fix } = reason.type === 'steps-not-run' ? describeStepCause(reason.step) : describeUnmodelled(reason)
  const details = [`With other ordinary programs, it cannot be decided: ${message}.`]
  return {
    message: `${expectationTitle(expectationName)} held ${onlyIfText([undecidedClause(reason)])}: ${expectationText}`,
    because: details,
    brief: details,
    fix: fix ?? 'State in image rules how your programs behave.',
  }
}
