/**
 * Decides how long a run must go on after its steps, even if its `duration` is over. Suppose that the last step deletes
 * a Pod. If the run ended there, `always: ready` would hold only because the effect was never observed.
 *
 * If the Check has an expectation that is judged in every state, the run lasts until the latest of these times:
 *
 * - two minutes (`CHECK_DEFAULTS.afterSteps`) after the last step. With `traffic`, they count from when the faults and
 *   the changes of rate in the steps have ended (`lastStepEndOf`);
 * - one minute (`REACTION_TIME`) after the last command has ended.
 *
 * Any run also waits for the reactions of the cluster that could still change a verdict (`disturbances.ts`). The
 * planned length of a run, which includes the windows of its measurements, comes from `durationOf` in
 * `file/check-file.ts`.
 */
import { REACTION_TIME } from '../../../search/reaction.ts'
import type { Millis } from '../../../std/time.ts'
import { defaultMillis, type Expectation, lastStepEndOf } from '../file/check-file.ts'
import { CHECK_DEFAULTS } from '../file/schema.ts'
import type { CheckRun } from './check-run.ts'
import { awaitedReactionsOf } from './disturbances.ts'

/**
 * Whether the expectation is judged for as long as the run lasts. An `eventually` and a `converges` have a deadline
 * instead, for which the run waits anyway.
 */
const judgesEveryState = ({ is }: Expectation): boolean => is !== 'eventually' && is !== 'converges'

/**
 * The simulated time by which the generated faults have had their effect: `REACTION_TIME` after the start of the last
 * one. `waitingTime` is the time by which `wait` steps have delayed the run.
 */
export const effectOfFaultsEnd = ({ initial, waitingTime, injected }: CheckRun): Millis =>
  initial.world.now +
  Math.max(0, ...injected.map((step) => ('fault' in step ? waitingTime + step.at + REACTION_TIME : 0)))

/**
 * The simulated time by which the steps have had their effect. It is the start of the run if there is nothing to wait
 * for. It also applies to runs with a generated fault, which may change that effect.
 */
function effectOfStepsEnd({ check, initial, waitingTime, lastCommandEnd }: CheckRun): Millis {
  const start = initial.world.now
  if (check.steps.length === 0 || !check.expect.some(judgesEveryState)) return start
  const afterSteps = start + waitingTime + lastStepEndOf(check) + defaultMillis(CHECK_DEFAULTS.afterSteps)
  return lastCommandEnd === undefined ? afterSteps : Math.max(afterSteps, lastCommandEnd + REACTION_TIME)
}

/** The simulated time until which the run must be judged, as far as is known now. It can move later as the run goes on. */
export function judgedUntil(run: CheckRun): Millis {
  const reactions = awaitedReactionsOf(run, run.check.expect.some(judgesEveryState))
  return Math.max(effectOfStepsEnd(run), ...reactions.map(({ until }) => until))
}
