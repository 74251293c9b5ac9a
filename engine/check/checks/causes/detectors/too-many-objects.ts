/** Finds why there are too many objects at once. */

import { controllerOf, isDeleting } from '../../../../api/object.ts'
import type { CronJob, Job } from '../../../../api/types.generated.ts'
import { allPods } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { DEFAULT_SUCCESSFUL_JOBS_HISTORY_LIMIT } from '../../../../kinds/batch/cronjob/kind.ts'
import { unique } from '../../../../std/lists.ts'
import { fieldOf, jobField, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected, likely } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'

function overlappingJobsCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
  const cronJob = objects.map((object) => topWorkloadOf(world, object)).find(({ kind }) => kind === 'CronJob') as
    | CronJob
    | undefined
  if (cronJob?.spec.concurrencyPolicy !== 'Allow' || (cronJob.status?.active?.length ?? 0) < 2) return undefined
  return detected({ type: 'overlapping-jobs', cronJob: nameOf(cronJob) }, fieldOf(cronJob, 'spec', 'concurrencyPolicy'))
}

/** Such as `* 2 * * *`, which is due in each minute of that hour. */
const EVERY_MINUTE = /^\*\s/

/**
 * A count of Jobs may be about how often they run, or about how many are kept. It is taken for the latter only if the CronJob keeps more
 * than usual.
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

function finishedJobsCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
  const job = objects.find((one) => one.kind === 'Job' && (one as Job).status?.completionTime)
  if (!job) return undefined
  return detected({ type: 'finished-jobs-kept' }, jobField(topWorkloadOf(world, job), 'ttlSecondsAfterFinished'))
}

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

/** A controller has created an object before a fault, and another one after it. */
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
