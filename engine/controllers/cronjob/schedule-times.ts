/** When a CronJob was last due, and when it is due next. Upstream: pkg/controller/cronjob/utils.go. */
import type { CronJob, CronJobStatus } from '../../api/types.generated.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { nextTime } from './next-time.ts'

interface DueTimes {
  /** The most recent schedule time that has not run. */
  readonly last: Millis | undefined
  readonly missed: number
}

interface ScheduleTimes extends DueTimes {
  readonly next: Millis | undefined
}

/** When the CronJob was last scheduled, or else created. */
export const scheduleStartOf = ({ metadata }: CronJob, status: CronJobStatus): Millis =>
  instantOf(status.lastScheduleTime ?? metadata.creationTimestamp)!

/** Iterates over the schedule times after `earliest`, skipping a long gap by the schedule's interval. */
function scheduleTimesAfter(cronJob: CronJob, earliest: Millis, now: Millis): ScheduleTimes {
  const { schedule, timeZone } = cronJob.spec
  const after = (time: Millis) => nextTime(schedule, timeZone, time)
  let last: Millis | undefined
  let missed = 0
  let next = after(earliest)
  while (next !== undefined && next <= now) {
    last = next
    missed++
    const afterNext = after(next)
    const step = afterNext === undefined ? 0 : afterNext - next
    const skipped = missed === 2 && step > 0 ? Math.max(0, Math.floor((now - next) / step) - 1) : 0
    missed += skipped
    next = skipped > 0 ? after(next + skipped * step - 1) : afterNext
  }
  return { last, next, missed }
}

/**
 * Only the times within the starting deadline count. An `@every` schedule counts its interval from the start of that window, so it is
 * never due if the deadline is shorter than the interval. The same is true in a real cluster.
 */
export function mostRecentScheduleTime(cronJob: CronJob, status: CronJobStatus, now: Millis): DueTimes {
  const start = scheduleStartOf(cronJob, status)
  const { startingDeadlineSeconds: deadline } = cronJob.spec
  return scheduleTimesAfter(cronJob, deadline === undefined ? start : Math.max(start, now - seconds(deadline)), now)
}

/** When the controller looks at the CronJob again. As in upstream's `nextScheduleTimeDuration`, the starting deadline plays no part. */
export const nextScheduleTime = (cronJob: CronJob, status: CronJobStatus, now: Millis): Millis | undefined =>
  scheduleTimesAfter(cronJob, scheduleStartOf(cronJob, status), now).next
