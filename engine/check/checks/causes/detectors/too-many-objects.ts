/**
 * Finds why there are too many objects at once. For example, a condition allows only one Pod of `db`, and a rolling update starts the new
 * Pod before it stops the old one.
 */

import { controllerOf, isDeleting } from '../../../../api/object.ts'
import type { CronJob, Job } from '../../../../api/types.generated.ts'
import { allPods } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT } from '../../../../kinds/batch/cronjob/kind.ts'
import { unique } from '../../../../std/lists.ts'
import { fieldOf, jobField, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected, likely } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'

/** Blames `concurrencyPolicy: Allow`, if several Jobs of a CronJob are running at once. */
function overlappingJobsCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
  const cronJob = objects.map((object) => topWorkloadOf(world, object)).find(({ kind }) => kind === 'CronJob') as
    | CronJob
    | undefined
  if (cronJob?.spec.concurrencyPolicy !== 'Allow' || (cronJob.status?.active?.length ?? 0) < 2) return undefined
  return detected({ type: 'overlapping-jobs', cronJob: nameOf(cronJob) }, fieldOf(cronJob, 'spec', 'concurrencyPolicy'))
}

/** Matches a schedule whose first field is `*`, such as `* 2 * * *`, which is due in each minute of that hour. */
const EVERY_MINUTE = /^\*\s/

/**
 * Blames the schedule of a CronJob that has several Jobs. A condition that counts Jobs may instead be about how many are kept. That is
 * assumed, and the schedule is not blamed, if the CronJob keeps more Jobs than the default and is not due every minute.
 */
function frequentScheduleCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
  const owners = objects.filter(({ kind }) => kind === 'Job').map((job) => topWorkloadOf(world, job))
  const cronJob = owners.find(({ kind }) => kind === 'CronJob') as CronJob | undefined
  const count = owners.filter((owner) => owner === cronJob).length
  if (!cronJob || count < 2) return undefined
  const { schedule, successfulJobsHistoryLimit = DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT } = cronJob.spec
  if (successfulJobsHistoryLimit > DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT && !EVERY_MINUTE.test(schedule))
    return undefined
  return detected(
    { type: 'frequent-schedule', cronJob: nameOf(cronJob), schedule, jobCount: count },
    fieldOf(cronJob, 'spec', 'schedule'),
  )
}

/** Blames `ttlSecondsAfterFinished`, if one of the counted Jobs has completed and is still there. */
function finishedJobsCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
  const job = objects.find((one) => one.kind === 'Job' && (one as Job).status?.completionTime)
  if (!job) return undefined
  return detected({ type: 'finished-jobs-kept' }, jobField(topWorkloadOf(world, job), 'ttlSecondsAfterFinished'))
}

/**
 * Explains why a Pod runs beside its replacement:
 *
 * - It still runs although the API server no longer has it, because of a kubelet with stale data or a forced deletion.
 * - It belongs to another ReplicaSet of the Deployment, so a rollout runs both versions.
 * - It is still terminating, and its controller did not wait for that.
 */
function overlappingPodsCause(
  { world, workloads: [workload], actions }: Past,
  { objects }: Breach,
): DetectedCause | undefined {
  if (!workload || objects.some(({ kind }) => kind !== 'Pod')) return undefined
  const stored = objects.map(({ metadata }) => allPods(world).find((pod) => pod.metadata.uid === metadata.uid))
  if (stored.includes(undefined) && actions.some(({ step }) => 'fault' in step && step.fault === 'StaleKubeletRestart'))
    return detected({ type: 'stale-kubelet' })
  if (stored.includes(undefined))
    return detected({ type: 'pod-force-deleted', workload: nameOf(workload) }, fieldOf(workload))
  if (unique(objects.map((pod) => controllerOf(pod)?.uid)).length > 1 && workload.kind === 'Deployment')
    return detected(
      { type: 'rollout-overlap', workload: nameOf(workload), podCount: objects.length },
      fieldOf(workload, 'spec', 'strategy'),
    )
  if (!stored.some((pod) => isDeleting(pod!))) return undefined
  const isJob = workload.kind.endsWith('Job')
  return detected(
    { type: 'replaced-while-terminating', workload: nameOf(workload), isJob },
    isJob ? jobField(workload, 'podReplacementPolicy') : fieldOf(workload, 'kind'),
  )
}

/** Blames a controller that has created the last two of the objects in a run with a fault, which probably made it repeat its work. */
function repeatedCreationCause({ writes, actions }: Past, { objects }: Breach): DetectedCause | undefined {
  const creations = writes.filter(
    ({ detail, object }) =>
      detail.type === 'created' && objects.some(({ metadata }) => metadata.uid === object.metadata.uid),
  )
  const [first, second] = creations.slice(-2)
  if (!first || first.actor !== second?.actor || first.actor === 'kubectl' || first.object.kind === 'Pod')
    return undefined
  if (!actions.some(({ step }) => 'fault' in step)) return undefined
  const { kind } = first.object
  return detected({ type: 'repeated-creation', controller: first.actor, kind })
}

export const tooManyObjectsCause = (past: Past, breach: Breach): DetectedCause | undefined =>
  overlappingJobsCause(past, breach) ??
  overlappingPodsCause(past, breach) ??
  likely(repeatedCreationCause(past, breach) ?? frequentScheduleCause(past, breach) ?? finishedJobsCause(past, breach))
