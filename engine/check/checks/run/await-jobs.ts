/**
 * Lengthens a run of a Check without a `duration` until the CronJobs that its expectations speak of have been due twice, and their Jobs
 * have ended. Idle time costs nothing, so the limits count the events of the simulation as well as the time.
 *
 * The run waits for three things:
 * - Each CronJob has been due twice after the steps and faults. For an uneven schedule, these are the two closest of
 *   its next times (`COMPARED_SCHEDULES`). The limits are `MAX_SCHEDULE_WAIT` and `SCHEDULE_EVENTS`, or
 *   `FURTHER_EVENTS` in a run with a generated fault.
 * - If a condition counts something, the history of Jobs is full. The limits are `COMPARED_SCHEDULES` and
 *   `FURTHER_EVENTS`.
 * - The Jobs that are running then have ended, including those of steps. The limits are `MAX_JOB_WAIT` and
 *   `FURTHER_EVENTS`.
 *
 * If such a run takes many events, only one seed is tried (see `hasWaitedLong`).
 *
 * The wait extends no deadline, except that of an `eventually` with neither `within` nor `after` which speaks only of
 * Jobs that are not due yet. It starts with the first of them, and its default deadline counts from the end of the
 * wait.
 */
import { controllerOf, keyOf } from '../../../api/object.ts'
import type { CronJob, Job } from '../../../api/types.generated.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { getObject } from '../../../etcd/store.ts'
import { isActive } from '../../../search/monitor.ts'
import { advance } from '../../../search/runner.ts'
import type { Limit } from '../../../std/budget.ts'
import { hours, type Millis, minutes, seconds } from '../../../std/time.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import type { ExpectationMonitor } from './expectations.ts'
import { snapshotOf, startExpectationsAt } from './monitors.ts'
import { cronJobsSeenBy, dueTimesOf, isRunningJob, jobsSeenBy, seesPodsBesides } from './seen-jobs.ts'

export const MAX_SCHEDULE_WAIT: Millis = hours(24 * 29)
const MAX_JOB_WAIT: Millis = hours(24)

export const SCHEDULE_EVENTS: Limit = { what: 'events while a run of a Check waits for CronJobs', max: 60_000 }

/** The limit of every other wait, and of the many runs with a generated fault. */
const FURTHER_EVENTS = 2000

/** Time for the Pod of a new Job to start, and for controllers to react to the end of a Job. */
const AFTERMATH: Millis = minutes(1)

/** Enough to find the shortest interval of a schedule such as `0 9,10 * * *`, and to exceed a usual limit of the history. */
const COMPARED_SCHEDULES = 12

const openMonitors = ({ monitors }: CheckRun): readonly ExpectationMonitor[] =>
  monitors.filter((monitor) => !monitor.isAbandoned && isActive(monitor))

const expectationsOf = (monitors: readonly ExpectationMonitor[]): readonly Expectation[] =>
  monitors.map(({ expectation }) => expectation)

/** Returns whether the events were enough. */
function advanceWithin(run: CheckRun, until: Millis, events: number, isDone?: () => boolean): boolean {
  let left = events
  if (until > run.world.now) advance(run, until, () => left-- <= 0 || isDone?.() === true)
  return left >= 0
}

/** The end of the shortest interval between two of the times, which is where Jobs overlap first. */
function endOfShortestInterval(times: readonly Millis[]): Millis | undefined {
  const intervals = times.slice(1).map((time, index) => time - times[index]!)
  return times[intervals.indexOf(Math.min(...intervals)) + 1]
}

/** The number of Jobs grows until the history is full, and one more runs. */
const schedulesToFillHistory = ({ spec }: CronJob): number =>
  Math.max(spec?.successfulJobsHistoryLimit ?? 0, spec?.failedJobsHistoryLimit ?? 0) + 1

/** The latest of the times that `pick` chooses from the coming schedules of each CronJob. */
function latestDueTime(
  run: CheckRun,
  expectations: readonly Expectation[],
  pick: (times: readonly Millis[], cronJob: CronJob) => Millis | undefined,
): Millis {
  const limit = run.initial.world.now + MAX_SCHEDULE_WAIT
  const cronJobs = new Set(expectations.flatMap((expectation) => cronJobsSeenBy(expectation, snapshotOf(run))))
  const timesOf = (cronJob: CronJob) =>
    dueTimesOf(cronJob, run.world.now, COMPARED_SCHEDULES).filter((time) => time <= limit)
  return Math.max(...[...cronJobs].flatMap((cronJob) => pick(timesOf(cronJob), cronJob) ?? []))
}

function awaitEndOfJobs(run: CheckRun, monitors: readonly ExpectationMonitor[]): void {
  const jobs = monitors.flatMap(({ expectation }) => jobsSeenBy(expectation, snapshotOf(run)))
  const isRunning = (job: Job): boolean => {
    const current = getObject(run.world.server.store, 'jobs.batch', keyOf(job))
    return current !== undefined && isRunningJob(current as Job)
  }
  if (!jobs.some(isRunning)) return
  if (advanceWithin(run, run.world.now + MAX_JOB_WAIT, FURTHER_EVENTS, () => !jobs.some(isRunning)))
    advance(run, run.world.now + AFTERMATH)
}

/** Whether all the Jobs and Pods that the expectation sees belong to CronJobs. */
function speaksOnlyOfCronJobs(expectation: Expectation, snapshot: Snapshot): boolean {
  if (cronJobsSeenBy(expectation, snapshot).length === 0) return false
  const jobs = jobsSeenBy(expectation, snapshot)
  return jobs.every((job) => controllerOf(job)?.kind === 'CronJob') && !seesPodsBesides(jobs, expectation, snapshot)
}

/** An `eventually` with neither `within` nor `after`. */
const mayExtendDeadline = ({ expectation }: ExpectationMonitor): boolean =>
  expectation.is === 'eventually' &&
  expectation.hasDefaultDeadline === true &&
  expectation.appliesFrom === START_POINTS.end

/** An `eventually` or `stable` without `after` that speaks only of Jobs which are not due yet. It starts with the first of them. */
export function awaitsFirstJob(run: CheckRun, monitor: ExpectationMonitor): boolean {
  const { expectation } = monitor
  if (expectation.is !== 'eventually' || expectation.appliesFrom !== START_POINTS.end) return false
  const { condition } = expectation
  const snapshot = snapshotOf(run)
  if (!speaksOnlyOfCronJobs(expectation, snapshot) || jobsSeenBy(expectation, snapshot).length > 0) return false
  if (!condition.evaluate(snapshot).mustHold) {
    // A run with a `duration` waits for no schedule, but it does wait for a deadline.
    const isDueInTime =
      latestDueTime(run, [expectation], ([first]) => first ?? Infinity) < run.world.now + expectation.within
    return mayExtendDeadline(monitor) && (run.check.duration === undefined || !isDueInTime)
  }
  // `jobs.size() == 0` is met, but `jobs.all(…)` has nothing to judge yet.
  return condition.references.some((one) => !one.matches(snapshot))
}

function delayDeadline(monitor: ExpectationMonitor, delay: Millis): void {
  const { expectation } = monitor
  if (expectation.is === 'eventually') monitor.requirement = { ...expectation, within: expectation.within + delay }
}

function restartDeadlines(run: CheckRun, monitors: readonly ExpectationMonitor[]): void {
  for (const monitor of monitors.filter(isActive)) delayDeadline(monitor, run.world.now - monitor.openedAt!)
}

const eventsForSchedules = ({ injected }: CheckRun): number =>
  injected.length > 0 ? FURTHER_EVENTS : SCHEDULE_EVENTS.max

/**
 * Holds the default deadline of an `eventually` that has started, until each of its CronJobs has been due, and the Jobs have ended.
 * It waits for no second schedule, whose Job would hide what a fault did to the first.
 */
export function awaitCurrentJobs(run: CheckRun): void {
  if (run.isStopped || run.check.duration !== undefined) return
  const waiting = openMonitors(run).filter(
    (monitor) => mayExtendDeadline(monitor) && speaksOnlyOfCronJobs(monitor.expectation, snapshotOf(run)),
  )
  for (const monitor of waiting) delayDeadline(monitor, Infinity)
  const firstDue = latestDueTime(run, expectationsOf(waiting), ([first], { status }) =>
    status?.lastScheduleTime ? undefined : first,
  )
  if (!advanceWithin(run, firstDue + seconds(1), eventsForSchedules(run), () => !waiting.some(isActive))) return
  awaitEndOfJobs(run, waiting.filter(isActive))
  restartDeadlines(run, waiting)
}

/** `postponed` are the monitors of `awaitsFirstJob`. They stay closed if no Job becomes due. */
export function awaitJobs(run: CheckRun, postponed: readonly ExpectationMonitor[]): void {
  if (run.isStopped || run.check.duration !== undefined) return
  const events = eventsForSchedules(run)
  const extended = postponed.filter(mayExtendDeadline)
  const firstDue = latestDueTime(run, expectationsOf(postponed), ([first]) => first)
  if (Number.isFinite(firstDue)) {
    if (!advanceWithin(run, firstDue + seconds(1), events)) return
    for (const monitor of extended) delayDeadline(monitor, Infinity)
    startExpectationsAt(run, START_POINTS.end)
  }
  const open = expectationsOf(openMonitors(run))
  const counting = open.filter((expectation) => conditionsOf(expectation).some(({ readsCounts }) => readsCounts))
  const historyFull = latestDueTime(run, counting, (times, cronJob) =>
    times.slice(0, schedulesToFillHistory(cronJob)).at(-1),
  )
  if (advanceWithin(run, latestDueTime(run, open, endOfShortestInterval) + AFTERMATH, events)) {
    advanceWithin(run, historyFull + AFTERMATH, FURTHER_EVENTS)
    awaitEndOfJobs(run, openMonitors(run))
  }
  restartDeadlines(run, extended)
}

/** Whether the run has simulated so much for its CronJobs that it is not worth repeating under other seeds. */
export const hasWaitedLong = (run: CheckRun): boolean =>
  run.check.duration === undefined &&
  run.world.factCount - run.initial.world.factCount > SCHEDULE_EVENTS.max / 6 &&
  run.check.expect.some((expectation) => cronJobsSeenBy(expectation, snapshotOf(run)).length > 0)
