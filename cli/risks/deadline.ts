/**
 * Enforces `--time`. The pool starts no experiment after that time, but one step, such as a deployment, can take minutes, and the engine
 * reads no clock. So such a step is interrupted from outside, after which nothing more is simulated.
 */

import { runInNewContext } from 'node:vm'
import type { Executor } from '../../engine/check/model/executor.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import { InconclusiveError } from '../arguments/command.ts'
import { MAX_TIMER_DELAY } from '../process/timer-limit.ts'

/** How long a step that is in progress at the end of `--time` may go on. */
const GRACE = seconds(5)

/** The time for making a report of the results, once the last step has been interrupted. */
const TIME_TO_REPORT = seconds(2)

/** A batch is opened even after the deadline, so that a shard records it as empty. */
const TIME_TO_OPEN: Millis = 100

/** Like `time`, it counts from the start of the process. */
export const deadlineAfter = (time: Millis | undefined): Millis | undefined =>
  time === undefined ? undefined : time + GRACE

export const outOfTimeError = (activity: string): InconclusiveError =>
  new InconclusiveError(`--time ran out while ${activity}, so there is no report. Give more time, or less input.`)

function runBefore<Result>(deadline: Millis, work: () => Result): Result | undefined {
  const timeout = Math.min(Math.ceil(deadline - performance.now()), MAX_TIMER_DELAY)
  if (timeout <= 0) return undefined
  try {
    return runInNewContext('work()', { work }, { timeout, displayErrors: false })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return undefined
    throw error
  }
}

export const interrupting = (executor: Executor, deadline: Millis): Executor => ({
  ...executor,
  interruptibly: (work) => runBefore(deadline, work),
  *results(batch) {
    const results = executor.results(batch)[Symbol.iterator]()
    for (;;) {
      const next = runBefore(Math.max(deadline, performance.now() + TIME_TO_OPEN), () => results.next())
      if (!next || next.done) return
      yield next.value
    }
  },
})

/**
 * An interrupted step is left out of the report. Work without which there is no report, such as loading, ends with an
 * error. The exit code is then 4. The downloads of `--fetch` are not interrupted.
 */
export function searchBefore<Result extends object>(
  deadline: Millis | undefined,
  executor: Executor,
  search: (executor: Executor) => Result,
): Result {
  if (deadline === undefined) return search(executor)
  const result = runBefore(deadline + TIME_TO_REPORT, () => search(interrupting(executor, deadline)))
  if (!result) throw outOfTimeError('the input was being processed')
  return result
}
