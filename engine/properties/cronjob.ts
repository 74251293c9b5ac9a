/** Invariants and liveness properties of CronJobs. */

import { isDeleting } from '../api/object.ts'
import type { CronJob, Job } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { nextTime } from '../controllers/cronjob/next-time.ts'
import { isFinishedJob, isTrue, JOBS } from '../controllers/job/job.ts'
import { type LoggedChange, objectsByIndex } from '../etcd/store.ts'
import { SCHEDULED_TIMESTAMP } from '../kinds/batch/cronjob/annotations.ts'
import { eachStep, eventually, type Property } from '../search/property.ts'
import { instantOf, minutes, seconds } from '../std/time.ts'
import { dependentsOf, eachReconcile, plannedCreations, type Reconcile } from './reconciles.ts'
import { forEach } from './violations.ts'

const CRON_JOBS = 'cronjobs.batch'

const scheduledTimeOf = ({ before, after }: LoggedChange): string | undefined =>
  before ? undefined : after?.metadata.annotations?.[SCHEDULED_TIMESTAMP]

const lastScheduleOf = (cronJob: unknown): string => (cronJob as CronJob | undefined)?.status?.lastScheduleTime ?? ''

const jobsOf = (world: World, { metadata }: CronJob): readonly Job[] =>
  objectsByIndex(storeOf(world), JOBS, 'owner', metadata.uid)

function missedSchedule({ metadata, spec, status }: CronJob, { now }: World): string | undefined {
  const isForbidden = spec.concurrencyPolicy === 'Forbid' && (status?.active ?? []).length > 0
  if (spec.suspend || isForbidden || spec.startingDeadlineSeconds !== undefined) return undefined
  const last = status?.lastScheduleTime ?? metadata.creationTimestamp
  const due = nextTime(spec.schedule, spec.timeZone, instantOf(last)!)
  return due !== undefined && due + seconds(5) < now ? `it has started no Job since ${last}` : undefined
}

function staleHistory(cronJob: CronJob, world: World): string | undefined {
  const jobs = jobsOf(world, cronJob)
  const running = jobs.filter((job) => !isFinishedJob(job)).map(({ metadata }) => metadata.uid)
  const stale = cronJob.status?.active?.find(({ uid }) => !running.includes(uid!))
  if (stale) return `status.active lists ${stale.name}, which is not running`
  const complete = jobs.filter((job) => isTrue(job.status, 'Complete') && !isDeleting(job)).length
  const limit = cronJob.spec.successfulJobsHistoryLimit ?? complete
  return complete > limit ? `it keeps ${complete} complete Jobs, and its limit is ${limit}` : undefined
}

const startsJobUnderForbid = (reconcile: Reconcile<CronJob>): boolean =>
  reconcile.owner.spec.concurrencyPolicy === 'Forbid' && plannedCreations(reconcile, JOBS).length > 0

/** Only `status.active` counts. It lacks a Job that was created by hand, or just before the controller crashed. */
function concurrentJob(reconcile: Reconcile<CronJob>): string | undefined {
  if (!startsJobUnderForbid(reconcile)) return undefined
  const active = (reconcile.owner.status?.active ?? []).map(({ uid }) => uid)
  const running = dependentsOf<Job>(reconcile, JOBS).find(
    (job) => active.includes(job.metadata.uid) && !isFinishedJob(job),
  )
  return running && `it starts a Job while ${running.metadata.name} is active`
}

export const cronJobProperties: readonly Property[] = [
  eachReconcile<CronJob>('a CronJob with concurrencyPolicy Forbid starts no Job while another is active', {
    because: 'two runs at once may work on the same data',
    of: CRON_JOBS,
    exercised: startsJobUnderForbid,
    check: concurrentJob,
  }),
  eachStep('a CronJob never starts a Job before its scheduled time', {
    because: 'the Job may depend on data that exists only from that time',
    of: JOBS,
    exercised: (change) => scheduledTimeOf(change) !== undefined,
    check: (change, { now }) => {
      const scheduled = scheduledTimeOf(change)
      return scheduled !== undefined && instantOf(scheduled)! > now ? `it is scheduled for ${scheduled}` : undefined
    },
  }),
  eachStep('lastScheduleTime of a CronJob never decreases', {
    because: 'the controller would run a past schedule again',
    of: CRON_JOBS,
    exercised: ({ before, after }) => after !== undefined && lastScheduleOf(before) !== '',
    check: ({ before, after }) =>
      after && lastScheduleOf(after) < lastScheduleOf(before)
        ? `it was ${lastScheduleOf(before)} and is ${lastScheduleOf(after) || 'unset'}`
        : undefined,
  }),
  eventually('every CronJob starts the Job that is due, unless it is suspended or its concurrencyPolicy forbids it', {
    because: 'the controller makes up for the latest schedule that it missed',
    within: minutes(8),
    of: JOBS,
    exercised: (change) => scheduledTimeOf(change) !== undefined,
    check: forEach(CRON_JOBS, missedSchedule),
  }),
  eventually('a CronJob lists only running Jobs as active, and keeps to its history limit', {
    because: 'with concurrencyPolicy Forbid, a stale entry blocks every later Job',
    within: minutes(8),
    of: CRON_JOBS,
    exercised: ({ before }) => ((before as CronJob | undefined)?.status?.active ?? []).length > 0,
    check: forEach(CRON_JOBS, staleHistory),
  }),
]
