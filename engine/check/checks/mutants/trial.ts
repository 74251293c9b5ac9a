/** Runs one Check on one mutant, up to the first violation. */

import { minutes } from '../../../std/time.ts'
import { checkNotStartedRule } from '../../findings/checks/check-not-started.ts'
import { checkStepFailedRule } from '../../findings/checks/check-step-failed.ts'
import { kindOf } from '../../model/objects/identity.ts'
import { allExpectationsOf, type CheckFile } from '../file/check-file.ts'
import { runValidCheck } from '../run-check.ts'
import { expectationKey } from './expectations.ts'
import type { Candidate } from './list-mutants.ts'
import { mutantInputs } from './mutant-inputs.ts'
import type { MutantOutcome } from './result.ts'

export interface Trial {
  readonly outcome: MutantOutcome
  readonly reason?: string | undefined
  /** The keys of the expectations that the mutant has broken. */
  readonly broken: readonly string[]
  /** It was missed by a search that ended after the required faults. */
  readonly isShortened?: boolean
}

export function runTrial(
  { subject, target, mutation }: Candidate,
  check: CheckFile,
  endsAfterRequiredFaults = false,
): Trial {
  const { options, original } = subject
  const inputs = mutantInputs(subject.inputs, target, mutation)
  const { expectations, findings, runs } = runValidCheck(check, {
    ...options,
    inputsOf: () => inputs,
    keepsPlainStandIns: true,
    scheduling: { ...options.scheduling, endsAfterRequiredFaults },
    // An error about a missing object fails the installation, unless the original gets by with such errors too.
    suppliesMissingObjects: original.findings.some(({ severity }) => severity === 'error'),
    // The replicas of a StatefulSet start one after another.
    ...(mutation.type === 'slow-start' &&
      kindOf(target) === 'StatefulSet' && { timeout: (options.timeout ?? 0) + minutes(60) }),
  })
  const uncaught = (outcome: MutantOutcome, reason?: string): Trial => ({ outcome, reason, broken: [] })
  // A violation after a failed step is usually its consequence.
  const failedStep = findings.find(({ rule }) => rule === checkStepFailedRule.name)
  if (failedStep) return uncaught('step failed', failedStep.message)
  const judged = allExpectationsOf(check).flatMap((one, index) =>
    check.alreadyBroken?.some((other) => other === one) ? [] : { ...expectations[index]!, key: expectationKey(one) },
  )
  const broken = judged.filter(({ verdict }) => verdict === 'broken').map(({ key }) => key)
  if (broken.length > 0) return { outcome: 'caught', broken }
  const notStarted = findings.find(({ rule }) => rule === checkNotStartedRule.name)
  if (notStarted) return uncaught('not deployed', notStarted.message)
  const open = judged.find(({ verdict }) => verdict !== 'held')
  if (open) return uncaught('inconclusive', open.reason)
  return { ...uncaught('missed'), isShortened: endsAfterRequiredFaults && runs < original.runs }
}

/**
 * Most mistakes have nothing to do with a Check, and each would cost its whole search. Those get only the runs that the verdict `held`
 * requires, unless the user has chosen the number of runs.
 */
export function firstTrial(candidate: Candidate): Trial {
  const { check, options } = candidate.subject
  if (candidate.isOnTopic || !check.faults || options.runs !== undefined) return runTrial(candidate, check)
  const short = runTrial(candidate, check, true)
  return short.outcome === 'inconclusive' ? runTrial(candidate, check) : short
}
