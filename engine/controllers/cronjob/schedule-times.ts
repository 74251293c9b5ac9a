/** When a CronJob was last due, and when it is due next. Upstream: pkg/controller/cronjob/utils.go. */
import type { CronJob, CronJobStatus } from '../../api/types.generated.ts'
import { instantOf, type Millis, seconds } from '../../std/time.ts'
import { nextTime } from './next-time.ts'

interface ScheduleTimes {
  /** The most recent schedule time that has not run. */
  readonly last: Millis | undefined
  readonly next: Millis | undefined
  readonly missed: number
}

/** The later of the last schedule time and the start of the starting deadline window. */
function earliestScheduleTime({ metadata, spec }: CronJob, status: CronJobStatus, now: Millis): Millis {
  const since = instantOf(status.lastScheduleTime ?? metadata.creationTimestamp)!
  const { startingDeadlineSeconds: deadline } = spec
  return deadline === undefined ? since : Math.max(since, now - seconds(deadline))
}

/** Iterates over the schedule times, skipping a long gap by the schedule's interval. */
export function mostRecentScheduleTime(cronJob: CronJob, status: CronJobStatus, now: Millis): ScheduleTimes {
  const { schedule, timeZone } = cronJob.spec
  const after = (time: Millis) => nextTime(schedule, timeZone, time)
  let last: Millis | undefined
  let missed = 0
  let next = after(earliestScheduleTime(cronJob, status, now))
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
