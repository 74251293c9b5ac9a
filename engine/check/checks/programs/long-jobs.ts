/**
 * Makes the stand-ins of Jobs run for a long time, for the two kinds of expectation that a short Job cannot test.
 *
 * - "At most one backup runs at a time." The Job of a CronJob never overlaps with the next if it takes only a few
 *   seconds.
 * - "No new Pod is ready before the migration has succeeded." A migration that takes a few seconds ends before any new
 *   Pod is ready, even if nothing makes that Pod wait for it.
 *
 * Only an `always` or a `never` gets such Jobs. An expectation with a deadline says itself how long a Job may take.
 */
import { keyOf } from '../../../api/object.ts'
import type { CronJob } from '../../../api/types.generated.ts'
import type { Millis } from '../../../std/time.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import { ORDINARY_PROGRAM, type ProgramFact } from '../../model/runs/ordinary-program.ts'
import { appliesThroughout, conditionsOf, type Expectation } from '../file/check-file.ts'
import { cronJobsSeenBy, dueTimesOf } from '../run/seen-jobs.ts'
import { listsKind } from '../run/seen-objects.ts'
import type { Programs } from './trials.ts'

/** Whether it is an `always` or a `never` that counts objects, as "at most one backup runs at a time" does. */
export const limitsCount = (expectation: Expectation): boolean =>
  appliesThroughout(expectation) && conditionsOf(expectation).some(({ readsCounts }) => readsCounts)

/**
 * Whether it is an `always` or a `never` that relates the status of a Job to Pods, as in "no Pod of the new version is
 * ready before the migration has succeeded".
 */
export const ordersPodsAfterJob = (expectation: Expectation): boolean =>
  appliesThroughout(expectation) &&
  conditionsOf(expectation).some((one) => one.readsStatus && listsKind(one, 'Job') && listsKind(one, 'Pod'))

/** Returns the facts that make each Job take `ORDINARY_PROGRAM.longJob`, except for the Jobs of CronJobs. */
export const longMigrationFactsOf = ({ unknownFacts }: Programs): readonly ProgramFact[] =>
  unknownFacts.flatMap((fact) =>
    fact.type === 'startup' && fact.program.runsToCompletion && kindInTitle(fact.program.workload) === 'Job'
      ? { ...fact, time: ORDINARY_PROGRAM.longJob }
      : [],
  )

/** How many due times are compared. They are enough to find the shortest interval of a schedule such as `0 9,10 * * *`. */
const COMPARED_SCHEDULES = 12

/** The Job runs for one and a half intervals, so the next one is due while it still runs. */
const INTERVALS_OF_LONG_JOB = 1.5

/** Returns the shortest time between two due times of the CronJob. It is infinite if the CronJob is not due twice. */
function shortestIntervalOf(cronJob: CronJob, now: Millis): Millis {
  const times = dueTimesOf(cronJob, now, COMPARED_SCHEDULES)
  return Math.min(...times.slice(1).map((time, index) => time - times[index]!))
}

/**
 * Returns up to two facts for each CronJob that the expectations are about. The first makes its Job outlast the
 * interval of its schedule, unless an image rule states how long one of its containers runs. The second applies with
 * `concurrencyPolicy: Replace`, and makes the Job that is being replaced go on after SIGTERM.
 */
export function longJobFactsOf(programs: Programs, expectations: readonly Expectation[]): readonly ProgramFact[] {
  const initial = programs.startWith([])!
  const cronJobs = new Set(expectations.flatMap((expectation) => cronJobsSeenBy(expectation, initial)))
  return [...cronJobs].flatMap((cronJob): readonly ProgramFact[] => {
    const own = programs.unknownFacts
      .map(({ program }) => program)
      .filter(({ workload, runsToCompletion }) => runsToCompletion && workload === `CronJob ${keyOf(cronJob)}`)
    const interval = shortestIntervalOf(cronJob, initial.world.now)
    if (own.length === 0 || !Number.isFinite(interval)) return []
    const main = cronJob.spec!.jobTemplate.spec!.template.spec!.containers[0]!.name
    const program = own.find(({ container }) => container === main) ?? own[0]!
    const longRun: ProgramFact = { program, type: 'startup', time: INTERVALS_OF_LONG_JOB * interval }
    const slowStop: ProgramFact = { program, type: 'shutdown', onSigterm: ORDINARY_PROGRAM.onSigterm }
    const hasStatedTime = own.some(({ rule }) => rule?.startup !== undefined)
    return [...(hasStatedTime ? [] : [longRun]), ...(cronJob.spec!.concurrencyPolicy === 'Replace' ? [slowStop] : [])]
  })
}
