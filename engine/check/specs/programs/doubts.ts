/**
 * Finds the expectations that a run with other programs has neither broken nor confirmed. Such a run is no pass. For example, a slower
 * program may keep a drain from finishing, so that the later steps never run.
 */
import type { RunDoubt } from '../../findings/checks/doubt-wording.ts'
import type { Expectation } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failureKey } from '../run/failure.ts'

/** Unlike a command that is still running at the end, these keep a step from taking effect. */
const DISTORTING_PROBLEMS: readonly string[] = ['blocked', 'unmodelled']

/** Adds the first doubt about each expectation that the run has judged. A run that fails is followed up by the search itself. */
export function addDoubtsOf(run: CheckRun, doubts: Map<Expectation, RunDoubt>): void {
  if (failureKey(run) !== undefined) return
  const problem = run.problems.find(({ kind }) => DISTORTING_PROBLEMS.includes(kind))
  const ofSteps: RunDoubt | undefined = problem && { type: 'steps-not-run', step: problem.cause }
  for (const { expectation, unmodelled, unconfirmed } of run.monitors) {
    const doubt = unmodelled ?? unconfirmed ?? ofSteps
    const isJudged = !run.check.alreadyBroken?.includes(expectation)
    if (doubt && isJudged && !doubts.has(expectation)) doubts.set(expectation, doubt)
  }
}
