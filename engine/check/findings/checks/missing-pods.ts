/** The wording for why a workload lost Pods, or did not get new ones, while requests failed. */
import type { AutoscalerLimit } from '../../../diagnosis/causes/outages/scaling.ts'
import type { CreationRejected, PodTermination } from '../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import { durationText } from '../../model/runs/simulated-time.ts'

/** How a Pod was terminated, by the `reason` of a `PodTermination`. */
const TERMINATION_PHRASES = new Map([
  ['PreemptionByScheduler', 'preempted by higher-priority Pods'],
  ['DeletionByTaintManager', 'evicted because of a NoExecute taint on the node'],
  ['DeletionByPodGC', 'deleted because the node no longer existed'],
  ['TerminationByKubelet', 'terminated by the kubelet'],
  ['Rollout', 'terminated in a rollout'],
  ['ScaleDown', 'terminated in a scale-down'],
])

export function terminationPhrase({ actor, reason = '', preemptors = [], preemptorPod }: PodTermination): string {
  if (preemptorPod) return `preempted by the higher-priority Pod ${preemptorPod}`
  if (actor === 'PodDeletion') return 'terminated by the PodDeletion fault'
  if (reason === 'EvictionByEvictionAPI') return `evicted by ${actor}`
  const phrase = TERMINATION_PHRASES.get(reason) ?? `terminated by ${actor}`
  return preemptors.length > 0 ? `${phrase} of ${joinWords(preemptors, 'and')}` : phrase
}

export function creationRejectedText(workload: string, { refusal, webhook, retry }: CreationRejected): string {
  const reason = webhook
    ? `, because webhook "${webhook}" was unreachable and its failurePolicy is Fail`
    : ` (${refusal})`
  const rejection = `The API server rejected new Pods of ${workload}${reason}.`
  if (!retry) return rejection
  return `${rejection} The controller retries with exponential back-off: after FailedCreate at ${durationText(retry.rejectedAt)}, it created the next Pod at ${durationText(retry.createdAt)}.`
}

export function autoscalerLimitText(workload: string, limit: AutoscalerLimit): string {
  if (limit.type === 'autoscaler-at-maximum')
    return `${limit.autoscaler} was at its maximum of ${counted(limit.maxReplicas, 'replica')}.`
  if (limit.type === 'autoscaler-inactive') return `${limit.autoscaler} could not scale ${workload} (${limit.reason}).`
  const readings = limit.utilizations.map(
    ({ resource, highest, target }) =>
      `It saw a ${resource} utilization of at most ${highest}%, with a target of ${target}%.`,
  )
  return [`${limit.autoscaler} did not scale ${workload} up during the overload.`, ...readings].join(' ')
}
