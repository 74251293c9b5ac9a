/**
 * Reduces the result of a Check with one value to a verdict, and to the failure that a report can show. The value is
 * that of `spec.vary`, the number that the Check tries over a range.
 */

import { unique } from '../../../std/lists.ts'
import { checkBrokenRule } from '../../findings/checks/check-broken.ts'
import { checkInconclusiveRule } from '../../findings/checks/check-inconclusive.ts'
import { checkNotStartedRule } from '../../findings/checks/check-not-started.ts'
import { checkStepFailedRule } from '../../findings/checks/check-step-failed.ts'
import { invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import { causeUnder } from '../../findings/rule.ts'
import { type Finding, headline, isBlockingError } from '../../model/findings/finding.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { LimitFailure, LimitTrial, ProgramTrial, TrialVerdict } from '../../model/results/limit.ts'

export type TrialOutcome = Pick<
  CheckResult,
  'runs' | 'expectations' | 'findings' | 'counterexample' | 'playbacks' | 'triedPrograms'
>

export interface JudgedTrial {
  readonly trial: LimitTrial
  readonly failure?: LimitFailure
}

const isConclusiveError = (finding: Finding): boolean => isBlockingError(finding) && !finding.isInconclusive

/** The error that kept the manifests from rendering or from becoming ready. */
function startErrorOf({ runs, findings }: TrialOutcome): Finding | undefined {
  const hasStarted = runs > 0 && !findings.some(({ rule }) => rule === checkNotStartedRule.name)
  return hasStarted ? undefined : findings.find((one) => isConclusiveError(one) && one.rule !== invalidCheckRule.name)
}

export const hasStepWithoutChange = ({ findings }: TrialOutcome): boolean =>
  findings.some((finding) => {
    const cause = causeUnder(checkInconclusiveRule, finding)
    return cause?.type === 'untested-steps' && cause.steps.type === 'changed-nothing'
  })

export function judgeTrial(value: number, outcome: TrialOutcome): JudgedTrial {
  const { runs, expectations, findings, counterexample, playbacks: [playback] = [] } = outcome
  const open = expectations.find(({ verdict }) => verdict !== 'held')
  if (!open) return { trial: { value, verdict: 'held', runs } }
  const failed = (verdict: TrialVerdict, message: string, { because = [] }: Finding): JudgedTrial => ({
    trial: { value, verdict, reason: message, runs },
    failure: {
      value,
      message,
      details: because,
      ...(counterexample && { counterexample }),
      ...(playback && { playback }),
    },
  })
  const broken = findings.find(({ rule }) => rule === checkBrokenRule.name)
  if (broken) return failed('broken', broken.message, broken)
  const failedStep = findings.find(({ rule }) => rule === checkStepFailedRule.name)
  if (failedStep) return failed('step failed', failedStep.message, failedStep)
  const startError = startErrorOf(outcome)
  if (startError) return failed('not ready', `the manifests do not become ready: ${headline(startError)}`, startError)
  const obstacle =
    runs === 0 ? findings.find(({ severity, isInconclusive }) => isInconclusive || severity === 'error') : undefined
  const reason = obstacle ? headline(obstacle) : (open.reason ?? open.verdict)
  return { trial: { value, verdict: 'undecided', reason, runs } }
}

/** Undefined if the Check held, and had no program to vary. */
export function judgeProgramTrial(value: number, outcome: TrialOutcome): ProgramTrial | undefined {
  const { verdict, reason } = judgeTrial(value, outcome).trial
  if (reason !== undefined) return { value, verdict, reason }
  const onlyIf = unique(outcome.expectations.flatMap((expectation) => expectation.onlyIf ?? []))
  if (onlyIf.length > 0) return { value, verdict, onlyIf }
  return outcome.triedPrograms ? { value, verdict } : undefined
}
