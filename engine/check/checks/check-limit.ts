/**
 * Runs a Check again for other values of its `spec.vary`, and adds the limit to its result. `spec.vary` names one
 * number and a range, such as 1 to 10 replicas. The limit says at which values of that range the Check holds.
 */

import { jsonAtPath } from '../../std/json-value.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import type { Limit } from '../model/results/limit.ts'
import type { CheckOptions } from './check-options.ts'
import { MAX_RUNS } from './file/max-runs.ts'
import { readCheckFile } from './file/read-check.ts'
import { findLimit, type LimitScheduling, type RunWithValue } from './limit/find-limit.ts'
import { runValidCheck, writtenSetupOf } from './run-check.ts'

export const variesNumber = ({ object }: Manifest): boolean => jsonAtPath(object, 'spec', 'vary') !== undefined

/** Undefined if the Check varies nothing, or if `runCheck` reports that it cannot. */
export function limitOfCheck(options: CheckOptions, scheduling: LimitScheduling = {}): Limit | undefined {
  const check = variesNumber(options.manifest) ? readCheckFile(options.manifest.object).check : undefined
  const written = check && writtenSetupOf(check, options.inputsOf(check), options)
  if (!written) return undefined
  // `onRun` is dropped, because the search for a limit reports its progress by value and not by run.
  const { runs, scheduling: { stopAfter, isExhaustive } = {}, onRun: _, onFirstRunState: _first, ...common } = options
  // `--time` lifts the limit on runs, with which the first value would take the whole budget.
  const isUnlimited = runs === MAX_RUNS
  const run: RunWithValue = ({ check: varied, inputs, environment }, executor, ofTrial) => {
    // A warning can make a verdict conditional, and only the trials with every ordinary program report conditions.
    const skipsLints = ofTrial.keepsPlainStandIns === true
    return runValidCheck(
      { ...varied, vary: undefined, ...(skipsLints && { lints: {} }) },
      {
        ...common,
        ...(runs !== undefined && !isUnlimited && { runs }),
        environment,
        ...ofTrial,
        inputsOf: () => inputs,
        ...(skipsLints && { lints: { all: false } }),
        skipsFixTrials: true,
        stopsAtFirstViolation: true,
        scheduling: { executor, isExhaustive, stopAfter: isUnlimited ? undefined : stopAfter },
      },
    )
  }
  return findLimit(written, run, scheduling)
}

/** An invalid Check is undecided at every value, and its error says more. */
export function withLimit(result: CheckResult, limit: Limit | undefined): CheckResult {
  const isInvalid = result.findings.some(({ rule, severity }) => rule === invalidCheckRule.name && severity === 'error')
  return limit && !isInvalid ? { ...result, limit } : result
}
