/**
 * Finds a CronJob or a Job that an expectation speaks of, and for which the runs were too short.
 *
 * The expectation is `not reached` if no Job of that CronJob has ended or met the next schedule, or if it reads the
 * status of another Job that still runs at the end of the `duration`. For a rare schedule, a step can start a Job with
 * `kubectl create job test --from=cronjob/NAME`. A condition that lists only Pods, and that other Pods have tested,
 * holds with a remark that names the CronJob.
 */
import { controllerOf, keyOf } from '../../../../api/object.ts'
import type { UntestedJobs } from '../../../findings/checks/untested-jobs.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import { MAX_SCHEDULE_WAIT, SCHEDULE_EVENTS } from '../../run/await-jobs.ts'
import type { InitialState } from '../../run/check-run.ts'
import { cronJobsSeenBy, isRunningJob, jobsSeenBy, seesPodsBesides, untestedScheduleOf } from '../../run/seen-jobs.ts'
import { listsKind, looksAt } from '../../run/seen-objects.ts'
import type { FinishedSearch } from './evidence.ts'

export function untestedJobsOf(
  { check, initial, result }: FinishedSearch,
  expectation: Expectation,
): UntestedJobs | undefined {
  const conditions = conditionsOf(expectation)
  const hasMatched = conditions.every(({ references }) => references.every((one) => !result.unmatched.has(one)))
  const isMetOnce = expectation.is === 'eventually' || expectation.is === 'sometimes'
  if (!result.finalWorld || (isMetOnce && hasMatched && result.reached.has(expectation))) return undefined
  const view = { ...initial, world: result.finalWorld }
  const start = initial.world.now
  const common = { runLength: view.world.now - start, hasDuration: check.duration !== undefined }
  for (const cronJob of cronJobsSeenBy(expectation, view)) {
    const times = untestedScheduleOf(cronJob, view)
    if (!times) continue
    const { name, namespace = 'default' } = cronJob.metadata
    const limits = { time: MAX_SCHEDULE_WAIT, events: SCHEDULE_EVENTS.max }
    return {
      type: 'cronjob-not-due',
      ...common,
      name,
      namespace,
      firstDue: times[0] - start,
      secondDue: times[1] - start,
      limits,
    }
  }
  const running = jobsSeenBy(expectation, view).find(
    (job) => isRunningJob(job) && !controllerOf(job) && conditions.some((one) => one.readsStatus && looksAt(one, job)),
  )
  return running && { type: 'job-not-ended', ...common, job: keyOf(running) }
}

/** Whether the expectation is `not reached` for that reason. Otherwise it holds with a remark. */
export function leavesUnreached(untested: UntestedJobs, expectation: Expectation, initial: InitialState): boolean {
  // A Job that outlasts the whole wait is stuck, which may be what the Check is about.
  if (untested.type === 'job-not-ended') return untested.hasDuration
  // `pods.ready().size() >= 2` would list the Pods of a CronJob too, but the other Pods have tested it.
  const listsJobs = conditionsOf(expectation).some((one) => listsKind(one, 'Job') || listsKind(one, 'CronJob'))
  return listsJobs || !seesPodsBesides(jobsSeenBy(expectation, initial), expectation, initial)
}
