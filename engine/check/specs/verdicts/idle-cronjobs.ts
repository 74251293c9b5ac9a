/** Finds the CronJobs that a count of all Pods or Jobs has not tested, because the run ended before they were due. */
import type { CronJob } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'

/**
 * Only a count without names and selectors is considered, because one that matches nothing already makes an expectation
 * `not reached`.
 */
export function idleCronJobsOf(expectation: Expectation, finalWorld: World): readonly string[] {
  if (!conditionsOf(expectation).some(({ readsCounts, references }) => readsCounts && references.length === 0))
    return []
  return (listObjects(storeOf(finalWorld), 'cronjobs.batch') as readonly CronJob[])
    .filter(({ spec, status }) => !spec?.suspend && !status?.lastScheduleTime)
    .map(({ metadata }) => `CronJob ${metadata.namespace}/${metadata.name}`)
}
