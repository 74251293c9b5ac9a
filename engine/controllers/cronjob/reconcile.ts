/**
 * One sync of a CronJob: it tracks its Jobs, removes old ones, and starts the one that is due.
 *
 * Upstream: pkg/controller/cronjob/{cronjob_controllerv2,utils}.go
 */

import { controllerOf, controllerReference, isDeleting, type Key, keyFor } from '../../api/object.ts'
import type { CronJob, CronJobStatus, Job, ObjectReference } from '../../api/types.generated.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import type { Command, View } from '../../client/controller.ts'
import { SCHEDULED_TIMESTAMP } from '../../kinds/batch/cronjob/annotations.ts'
import { EPOCH, type Millis, seconds, timestamp } from '../../std/time.ts'
import { loadTimeZone, UTC, zonedTimestamp } from '../../std/time-zone.ts'
import { CRON_JOBS, isFinishedJob, isTrue, JOBS } from '../job/job.ts'
import { ownedBy } from '../replicaset/controller-ref.ts'
import { create, eventSpec, record, remove, updateStatus } from '../requests.ts'
import { mostRecentScheduleTime, nextScheduleTime } from './schedule-times.ts'

/** Requeue slightly after the schedule time, to avoid waking early. */
const NEXT_SCHEDULE_DELTA: Millis = 100

/** The state of one sync: the new status and the commands so far. */
interface SyncState {
  readonly view: View
  readonly cronJob: CronJob
  readonly jobs: readonly Job[]
  readonly status: CronJobStatus
  readonly commands: readonly Command[]
  /** A Job is being created. The status update waits until its uid is known. */
  readonly isCreatingJob?: true
}

const withCommands = (sync: SyncState, ...commands: readonly Command[]): SyncState => ({
  ...sync,
  commands: [...sync.commands, ...commands],
})

const activeOf = ({ active }: CronJobStatus): readonly ObjectReference[] => active ?? []

function withActive({ active: _, ...status }: CronJobStatus, active: readonly ObjectReference[]): CronJobStatus {
  return { ...status, ...(active.length > 0 && { active }) }
}

const withoutActive = (status: CronJobStatus, uid: string): CronJobStatus =>
  withActive(
    status,
    activeOf(status).filter((one) => one.uid !== uid),
  )

const referenceTo = ({ metadata }: Job): ObjectReference => ({
  kind: 'Job',
  namespace: metadata.namespace!,
  name: metadata.name,
  uid: metadata.uid,
  apiVersion: 'batch/v1',
  resourceVersion: metadata.resourceVersion,
})

function withFinishedJob(sync: SyncState, job: Job): SyncState {
  const { cronJob, status } = sync
  const isActive = activeOf(status).some(({ uid }) => uid === job.metadata.uid)
  const conditionType = isTrue(job.status, 'Complete') ? 'Complete' : 'Failed'
  const message = `Saw completed job: ${job.metadata.name}, condition: ${conditionType}`
  const withEvent = isActive ? withCommands(sync, record(cronJob, 'Normal', 'SawCompletedJob', message)) : sync
  const end = job.status?.completionTime
  const isLatest = end !== undefined && (status.lastSuccessfulTime ?? '') < end
  const next = withoutActive(status, job.metadata.uid)
  return { ...withEvent, status: isLatest ? { ...next, lastSuccessfulTime: end } : next }
}

function withUnexpected(sync: SyncState, job: Job): SyncState {
  if (activeOf(sync.status).some(({ uid }) => uid === job.metadata.uid)) return sync
  const message = `Saw a job that the controller did not create or forgot: ${job.metadata.name}`
  return withCommands(sync, record(sync.cronJob, 'Warning', 'UnexpectedJob', message))
}

const withJob = (sync: SyncState, job: Job): SyncState =>
  isFinishedJob(job) ? withFinishedJob(sync, job) : withUnexpected(sync, job)

/** A Job that has lost its owner reference stays in `status.active` for as long as it exists. */
const findActiveJob = ({ view, cronJob, jobs }: SyncState, { name, uid }: ObjectReference): Job | undefined =>
  wasRecordedWith(view, 'forgotten-orphan-jobs', view.now)
    ? jobs.find(({ metadata }) => metadata.uid === uid)
    : view.get<Job>(JOBS, keyFor(cronJob.metadata.namespace, name!))

function withMissing(sync: SyncState, reference: ObjectReference): SyncState {
  if (findActiveJob(sync, reference)) return sync
  const { name, uid } = reference
  const withEvent = withCommands(sync, record(sync.cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`))
  return { ...withEvent, status: withoutActive(sync.status, uid!) }
}

const startOf = ({ status }: Job): string => status?.startTime ?? '~'

function byStartTime(a: Job, b: Job): number {
  const isEarlier = startOf(a) === startOf(b) ? a.metadata.name < b.metadata.name : startOf(a) < startOf(b)
  return isEarlier ? -1 : 1
}

function deleteJob({ cronJob }: SyncState, job: Job): Command {
  const { name } = job.metadata
  return remove(
    JOBS,
    job,
    { propagationPolicy: 'Background' },
    {
      onSuccess: eventSpec(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`),
      onError: eventSpec(cronJob, 'Warning', 'FailedDelete', 'Deleted job: %s'),
    },
  )
}

function removeOldestJobs(sync: SyncState, conditionType: 'Complete' | 'Failed', limit: number | undefined): SyncState {
  const finished = sync.jobs.filter((job) => isTrue(job.status, conditionType) && !isDeleting(job)).sort(byStartTime)
  const excess = limit === undefined ? 0 : Math.max(0, finished.length - limit)
  const old = finished.slice(0, excess)
  const status = old.reduce((remaining, { metadata }) => withoutActive(remaining, metadata.uid), sync.status)
  return { ...withCommands(sync, ...old.map((job) => deleteJob(sync, job))), status }
}

/** Applies the history limits. A Job deleted here gets no SawCompletedJob Event. */
function cleanupFinishedJobs(sync: SyncState): SyncState {
  const { successfulJobsHistoryLimit, failedJobsHistoryLimit } = sync.cronJob.spec
  return removeOldestJobs(
    removeOldestJobs(sync, 'Complete', successfulJobsHistoryLimit),
    'Failed',
    failedJobsHistoryLimit,
  )
}

/** More missed start times than this trigger a warning. */
const MAX_MISSED_SCHEDULES = 100

const jobName = ({ metadata }: CronJob, time: Millis): string =>
  `${metadata.name}-${Math.floor((EPOCH + time) / 60_000)}`

function jobFromTemplate(cronJob: CronJob, time: Millis): Record<string, unknown> {
  const { metadata, spec } = cronJob.spec.jobTemplate
  const { labels, annotations } = metadata ?? {}
  const zone = loadTimeZone(cronJob.spec.timeZone ?? 'UTC') ?? UTC
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: jobName(cronJob, time),
      namespace: cronJob.metadata.namespace,
      ...(labels && { labels }),
      annotations: { ...annotations, [SCHEDULED_TIMESTAMP]: zonedTimestamp(zone, EPOCH + time) },
      ownerReferences: [controllerReference(cronJob)],
    },
    spec,
  }
}

const TOO_MANY_MISSED = 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew'

/** Returns the Events to record if the run is skipped, or undefined if a Job should be created. */
function checkSkip({ cronJob, status, view }: SyncState, time: Millis): readonly Command[] | undefined {
  const { startingDeadlineSeconds: deadline, concurrencyPolicy } = cronJob.spec
  if (deadline !== undefined && time + seconds(deadline) < view.now) {
    const missed = `Missed scheduled time to start a job: ${timestamp(time)}`
    return [record(cronJob, 'Warning', 'MissSchedule', missed)]
  }
  const name = jobName(cronJob, time)
  if (status.lastScheduleTime === timestamp(time) || activeOf(status).some((one) => one.name === name)) return []
  if (concurrencyPolicy !== 'Forbid' || activeOf(status).length === 0) return undefined
  const running = 'Not starting job because prior execution is running and concurrency policy is Forbid'
  return [record(cronJob, 'Normal', 'JobAlreadyActive', running)]
}

/** Carried to the next sync, which records the new Job in the status. */
interface PendingJob {
  readonly time: Millis
  /** The uids of the Jobs that it replaced. */
  readonly replaced: readonly string[]
  /** The pending status. */
  readonly status: CronJobStatus
}

/** With `concurrencyPolicy: Replace`, active Jobs are deleted first. */
function startJob(sync: SyncState, time: Millis): SyncState {
  const { cronJob, status } = sync
  const active = activeOf(status).flatMap((reference) => findActiveJob(sync, reference) ?? [])
  const replaced = cronJob.spec.concurrencyPolicy === 'Replace' ? active : []
  const message = `Created job ${jobName(cronJob, time)}`
  const createJob = create(JOBS, cronJob.metadata.namespace, jobFromTemplate(cronJob, time), {
    onSuccess: eventSpec(cronJob, 'Normal', 'SuccessfulCreate', message),
    onError: eventSpec(cronJob, 'Warning', 'FailedCreate', 'Error creating job: %s'),
    // The next sync adopts the existing Job, as upstream intends. A real v1.36.3 controller only retries.
    unreportedError: 'AlreadyExists',
    fallback: [...withStatusUpdate({ ...sync, commands: [] }), { kind: 'requeue' }],
  })
  const pendingJob: PendingJob = { time, replaced: replaced.map(({ metadata }) => metadata.uid), status }
  const deletions = replaced.map((job) => deleteJob(sync, job))
  const rest: readonly Command[] = [
    { kind: 'saveState', value: pendingJob },
    { kind: 'requeueAfter', after: 0 },
  ]
  return { ...withCommands(sync, ...deletions, createJob, ...rest), isCreatingJob: true }
}

/** Adds the newly created Job to `status.active`. */
function withCreatedJob(sync: SyncState, { time, replaced, status: before }: PendingJob): SyncState {
  const { cronJob, view } = sync
  const status = replaced.reduce(withoutActive, before)
  const job = view.get<Job>(JOBS, keyFor(cronJob.metadata.namespace, jobName(cronJob, time)))
  const cleared = withCommands(sync, { kind: 'saveState', value: undefined })
  if (!job || controllerOf(job)?.uid !== cronJob.metadata.uid) return { ...cleared, status }
  const active = [...activeOf(status), referenceTo(job)]
  return { ...cleared, status: { ...withActive(status, active), lastScheduleTime: timestamp(time) } }
}

function schedule(sync: SyncState): SyncState {
  const { cronJob, status, view } = sync
  const { last, missed } = mostRecentScheduleTime(cronJob, status, view.now)
  const warned =
    missed > MAX_MISSED_SCHEDULES
      ? withCommands(sync, record(cronJob, 'Warning', 'TooManyMissedTimes', TOO_MANY_MISSED))
      : sync
  const skipEvents = last === undefined ? [] : checkSkip(sync, last)
  if (!skipEvents) return startJob(warned, last!)
  const next = nextScheduleTime(cronJob, status, view.now)
  const requeue: readonly Command[] =
    next === undefined ? [] : [{ kind: 'requeueAfter', after: next + NEXT_SCHEDULE_DELTA - view.now }]
  return withCommands(warned, ...skipEvents, ...requeue)
}

const isSameStatus = (one: CronJobStatus, other: CronJobStatus): boolean =>
  one.lastScheduleTime === other.lastScheduleTime &&
  one.lastSuccessfulTime === other.lastSuccessfulTime &&
  activeOf(one).length === activeOf(other).length &&
  activeOf(one).every(({ uid }, index) => uid === activeOf(other)[index]!.uid)

/** Inserts the status update after the Job requests and before the requeue. */
function withStatusUpdate({ cronJob, status, commands, isCreatingJob }: SyncState): readonly Command[] {
  if (isCreatingJob || isSameStatus(status, cronJob.status ?? {})) return commands
  const requeues = commands.filter((command) => command.kind === 'requeueAfter')
  const actions = commands.filter((command) => command.kind !== 'requeueAfter')
  return [...actions, updateStatus(CRON_JOBS, { ...cronJob, status } as CronJob), ...requeues]
}

export function reconcileCronJob(view: View, key: Key, savedState: unknown): readonly Command[] {
  const cronJob = view.get<CronJob>(CRON_JOBS, key)
  if (!cronJob) return []
  const pendingJob = savedState as PendingJob | undefined
  const jobs = ownedBy<Job>(view, JOBS, cronJob.metadata.uid)
  const initial: SyncState = { view, cronJob, jobs, status: cronJob.status ?? {}, commands: [] }
  const resumed = pendingJob === undefined ? initial : withCreatedJob(initial, pendingJob)
  const cleaned = jobs.reduce(withJob, cleanupFinishedJobs(resumed))
  const current = activeOf(cleaned.status).reduce(withMissing, cleaned)
  const isIdle = isDeleting(cronJob) || cronJob.spec.suspend
  return withStatusUpdate(isIdle ? current : schedule(current))
}
