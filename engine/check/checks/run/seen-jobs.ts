/**
 * Finds the CronJobs and Jobs that an expectation speaks of, and says which of them a run has not tested.
 *
 * A condition speaks of a CronJob if it reads its `status`, or if it would list its Jobs or Pods. A suspended CronJob
 * does not count.
 */

import { controllerOf, type KubeObject } from '../../../api/object.ts'
import type { CronJob, Job } from '../../../api/types.generated.ts'
import { JOB_NAME_LABEL } from '../../../api/well-known-names.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { type ClusterView, visibleObjects } from '../../../conditions/functions/objects.ts'
import { isBanOnPodSpecs } from '../../../conditions/pod-spec-bans.ts'
import { nextTime } from '../../../controllers/cronjob/next-time.ts'
import { isFinishedJob } from '../../../controllers/job/job.ts'
import { instantOf, type Millis } from '../../../std/time.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { listsKind, looksAt } from './seen-objects.ts'

/** The identity of an object that `owner` creates. */
function childOf(owner: KubeObject, kind: string, suffix: string, labels: object): KubeObject {
  const { name, namespace, uid } = owner.metadata
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: owner.kind, name, uid, controller: true }]
  return {
    kind,
    metadata: { name: `${name}-${suffix}`, namespace, uid, labels, ownerReferences },
  } as unknown as KubeObject
}

function looksAtJob(condition: CelCondition, job: KubeObject, podLabels: object = {}): boolean {
  const { name } = job.metadata
  const labels = { ...podLabels, 'job-name': name, [JOB_NAME_LABEL]: name }
  return looksAt(condition, job) || looksAt(condition, childOf(job, 'Pod', 'bcdfg', labels))
}

function looksAtRunsOf(condition: CelCondition, cronJob: CronJob): boolean {
  const { source } = condition
  // Such a ban judges the template of the Pods at once.
  if ('root' in source && source.expected !== undefined && isBanOnPodSpecs(source.root, source.expected)) return false
  const { metadata, spec } = cronJob.spec!.jobTemplate
  const podLabels = spec?.template.metadata?.labels
  // A Job without labels gets those of its Pods.
  const job = childOf(cronJob, 'Job', '29460060', metadata?.labels ?? podLabels ?? {})
  const readsRuns = condition.readsStatus || listsKind(condition, 'Job') || listsKind(condition, 'Pod')
  return looksAtJob(condition, job, podLabels) || (readsRuns && looksAt(condition, cronJob))
}

export const cronJobsSeenBy = (expectation: Expectation, view: ClusterView): readonly CronJob[] =>
  (visibleObjects(view, 'cronjobs.batch') as readonly CronJob[]).filter(
    (cronJob) => !cronJob.spec?.suspend && conditionsOf(expectation).some((one) => looksAtRunsOf(one, cronJob)),
  )

const jobsIn = (view: ClusterView): readonly Job[] => visibleObjects(view, 'jobs.batch') as readonly Job[]

export const isRunningJob = (job: Job): boolean => !isFinishedJob(job) && !job.spec?.suspend

const isJobOf = (cronJob: CronJob, job: Job): boolean => controllerOf(job)?.uid === cronJob.metadata.uid

export function jobsSeenBy(expectation: Expectation, view: ClusterView): readonly Job[] {
  const cronJobs = cronJobsSeenBy(expectation, view)
  return jobsIn(view).filter(
    (job) =>
      cronJobs.some((cronJob) => isJobOf(cronJob, job)) ||
      conditionsOf(expectation).some((one) => looksAtJob(one, job, job.spec?.template.metadata?.labels)),
  )
}

export const seesPodsBesides = (jobs: readonly Job[], expectation: Expectation, view: ClusterView): boolean =>
  visibleObjects(view, 'pods').some(
    (pod) =>
      !jobs.some(({ metadata }) => metadata.uid === controllerOf(pod)?.uid) &&
      conditionsOf(expectation).some((condition) => looksAt(condition, pod)),
  )

/** The next `count` times at which it is due. There are none for a date that does not exist. */
export function dueTimesOf({ spec }: CronJob, after: Millis, count: number): readonly Millis[] {
  const times: Millis[] = []
  while (times.length < count) {
    const next = nextTime(spec!.schedule, spec!.timeZone, times.at(-1) ?? after)
    if (next === undefined) break
    times.push(next)
  }
  return times
}

/**
 * A CronJob is tested once a Job of it has ended, or has met the next schedule. If neither has happened, returns the first two times
 * at which it is due.
 */
export function untestedScheduleOf(cronJob: CronJob, view: ClusterView): readonly [Millis, Millis] | undefined {
  const { metadata, status } = cronJob
  const [first, second] = dueTimesOf(cronJob, instantOf(metadata.creationTimestamp)!, 2)
  const hasEnded =
    (status?.lastScheduleTime && !status.active?.length) ||
    jobsIn(view).some((job) => isJobOf(cronJob, job) && isFinishedJob(job))
  return second === undefined || second < view.world.now || hasEnded ? undefined : [first!, second]
}
