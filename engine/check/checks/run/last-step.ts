/**
 * Decides how long a run must be judged, whatever its `duration`, so that no expectation holds only because the run
 * ended with a step.
 *
 * If an expectation has no deadline of its own, a run is judged for `CHECK_DEFAULTS.afterSteps` after the last step,
 * and for `REACTION_TIME` after the end of the last command. With `traffic`, the first of these periods starts only
 * when the faults and the changes of rate in the steps have ended. Without a `duration`, a run also lasts until the
 * longest window of a measurement is full.
 */
import { REACTION_TIME } from '../../../search/reaction.ts'
import type { Millis } from '../../../std/time.ts'
import { defaultMillis, type Expectation, lastStepEndOf } from '../file/check-file.ts'
import { CHECK_DEFAULTS } from '../file/schema.ts'
import type { CheckRun } from './check-run.ts'
import { awaitedReactionsOf } from './disturbances.ts'

/**
 * Whether the expectation is judged for as long as the run lasts. The other two have a deadline, for which the run
 * waits anyway.
 */
const judgesEveryState = ({ is }: Expectation): boolean => is !== 'eventually' && is !== 'converges'

/** The time of the world by which the generated faults have had their effect. */
export const effectOfFaultsEnd = ({ initial, waitingTime, injected }: CheckRun): Millis =>
  initial.world.now +
  Math.max(0, ...injected.map((step) => ('fault' in step ? waitingTime + step.at + REACTION_TIME : 0)))

/** The time of the world by which the steps have had their effect. A generated fault may change that effect. */
function effectOfStepsEnd({ check, initial, waitingTime, lastCommandEnd }: CheckRun): Millis {
  const start = initial.world.now
  if (check.steps.length === 0 || !check.expect.some(judgesEveryState)) return start
  const afterSteps = start + waitingTime + lastStepEndOf(check) + defaultMillis(CHECK_DEFAULTS.afterSteps)
  return lastCommandEnd === undefined ? afterSteps : Math.max(afterSteps, lastCommandEnd + REACTION_TIME)
}

/** The time of the world until which the run must be judged, as far as is known now. */
export function judgedUntil(run: CheckRun): Millis {
  const reactions = awaitedReactionsOf(run, run.check.expect.some(judgesEveryState))
  return Math.max(effectOfStepsEnd(run), ...reactions.map(({ until }) => until))
}
