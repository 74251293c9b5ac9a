/** Decides whether a finished run of a Check has failed, and whether two runs have failed in the same way. */
import type { CheckRun } from './check-run.ts'
import type { StepProblem } from './step-problem.ts'

/** A step that failed, or a fault step without a target. */
export const stepError = ({ problems }: CheckRun): StepProblem | undefined =>
  problems.find(({ kind }) => kind === 'failed' || kind === 'no target')

/** The violation of a run, unless it may be due to something that the simulation left out. */
export function conclusiveViolation({ violation, problems }: CheckRun): CheckRun['violation'] {
  // `blocked`: a command did not finish, so later steps never ran.
  const isDistorted = problems.some(({ kind }) => kind === 'unmodelled' || kind === 'blocked')
  return isDistorted ? undefined : violation
}

/** Equal for two runs of a Check that fail in the same way, and undefined for a run that does not fail. */
export const failureKey = (run: CheckRun): string | undefined =>
  (stepError(run)?.path ?? conclusiveViolation(run)?.monitor.expectation.path)?.join('.')

export const lacksTarget = (run: CheckRun): boolean => stepError(run)?.kind === 'no target'

/** A generated fault may have removed the target of a step, so that is no failure here. */
export const failsUnderFaults = (run: CheckRun): boolean => failureKey(run) !== undefined && !lacksTarget(run)
