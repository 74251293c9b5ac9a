/**
 * Lets the Job of a CronJob run for longer than its schedule leaves. A Job that takes a few seconds never overlaps with the next, so it
 * cannot test an expectation such as "at most one backup runs at a time".
 *
 * Only an `always` or a `never` that counts something gets such Jobs. An expectation with a deadline says itself how long a Job may take.
 */
import { keyOf } from '../../../api/object.ts'
import type { CronJob } from '../../../api/types.generated.ts'
import type { Millis } from '../../../std/time.ts'
import type { ProgramFact } from '../../model/ordinary-program.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { cronJobsSeenBy, dueTimesOf } from '../run/seen-jobs.ts'
import type { Programs } from './trials.ts'

export const limitsCount = (expectation: Expectation): boolean =>
  (expectation.is === 'always' || expectation.is === 'never') &&
  conditionsOf(expectation).some(({ readsCounts }) => readsCounts)

/** Enough to find the shortest interval of a schedule such as `0 9,10 * * *`. */
const COMPARED_SCHEDULES = 12

/** The Job runs for one and a half intervals, so the next one is due while it still runs. */
const INTERVALS_OF_LONG_JOB = 1.5

/** Infinite if the CronJob is not due twice. */
function shortestIntervalOf(cronJob: CronJob, now: Millis): Millis {
  const times = dueTimesOf(cronJob, now, COMPARED_SCHEDULES)
  return Math.min(...times.slice(1).map((time, index) => time - times[index]!))
}

/** One fact for each CronJob that the expectations speak of, unless a rule states how long one of its containers runs. */
export function longJobFactsOf(programs: Programs, expectations: readonly Expectation[]): readonly ProgramFact[] {
  if (expectations.length === 0) return []
  const initial = programs.startWith([])!
  const cronJobs = new Set(expectations.flatMap((expectation) => cronJobsSeenBy(expectation, initial)))
  return [...cronJobs].flatMap((cronJob): ProgramFact | readonly [] => {
    const own = programs.unknownFacts
      .map(({ program }) => program)
      .filter(({ workload, runsToCompletion }) => runsToCompletion && workload === `CronJob ${keyOf(cronJob)}`)
    const interval = shortestIntervalOf(cronJob, initial.world.now)
    if (own.length === 0 || own.some(({ rule }) => rule?.startup !== undefined) || !Number.isFinite(interval)) return []
    const main = cronJob.spec!.jobTemplate.spec!.template.spec!.containers[0]!.name
    const program = own.find(({ container }) => container === main) ?? own[0]!
    return { program, type: 'startup', time: INTERVALS_OF_LONG_JOB * interval }
  })
}
