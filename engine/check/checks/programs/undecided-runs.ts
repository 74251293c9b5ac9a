/**
 * Finds the expectations that a run with other programs has neither broken nor confirmed. Such a run is no pass. For example, a slower
 * program may keep a drain from finishing, so that the later steps never run.
 */
import type { UndecidedReason } from '../../findings/checks/undecided-wording.ts'
import type { Expectation } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failureKey } from '../run/failure.ts'

/** The problems with which a step never takes effect: an earlier command has not ended, or the command is not modelled. */
const PROBLEMS_THAT_SKIP_STEPS: readonly string[] = ['blocked', 'unmodelled']

/**
 * Records in `undecided` why the run leaves an expectation undecided. An earlier reason for the same expectation is
 * kept. A run that fails adds nothing, because the search itself follows that up.
 */
export function addUndecidedIn(run: CheckRun, undecided: Map<Expectation, UndecidedReason>): void {
  if (failureKey(run) !== undefined) return
  const problem = run.problems.find(({ kind }) => PROBLEMS_THAT_SKIP_STEPS.includes(kind))
  const ofSteps: UndecidedReason | undefined = problem && { type: 'steps-not-run', step: problem.cause }
  for (const { expectation, unmodelled, unconfirmed } of run.monitors) {
    // A condition that needs something which is not simulated (`unmodelled`), or rests on a guess (`unconfirmed`), confirms nothing.
    const reason = unmodelled ?? unconfirmed ?? ofSteps
    const isJudged = !run.check.alreadyBroken?.includes(expectation)
    if (reason && isJudged && !undecided.has(expectation)) undecided.set(expectation, reason)
  }
}
