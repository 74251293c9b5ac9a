/** Finds a schedule that the API server accepts and that no date matches, such as one for 30 February. */

import type { CronJob } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { nextTime } from '../../controllers/cronjob/next-time.ts'
import { parseSchedule } from '../../kinds/batch/cronjob/schedule.ts'
import type { Link } from '../model/chain.ts'
import { getShows } from '../model/evidence.ts'
import { workloadReference } from '../model/pod-owner.ts'

/**
 * Reports a CronJob that is not suspended and will never be due. Some people write such a schedule on purpose, for a CronJob that they only
 * start by hand. So it is a problem for a user who asks about that CronJob, and is otherwise only pointed out.
 */
export function impossibleScheduleLink(world: World, cronJob: CronJob): Link | undefined {
  const { schedule = '', suspend } = cronJob.spec ?? {}
  const isValid = typeof parseSchedule(schedule) !== 'string'
  // Every time zone has the same dates.
  if (suspend || !isValid || nextTime(schedule, undefined, world.now) !== undefined) return undefined
  const workload = workloadReference(cronJob)
  return {
    cause: { type: 'cron-job-never-due', workload, schedule },
    object: workload,
    field: ['spec', 'schedule'],
    evidence: [getShows(workload, [], schedule)],
  }
}
