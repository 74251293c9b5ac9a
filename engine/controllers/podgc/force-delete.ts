/**
 * Marks a Pod as Failed and force-deletes it, for the Pod garbage collector.
 *
 * Upstream: pkg/controller/podgc/gc_controller.go (markFailedAndDeletePodWithCondition)
 */

import type { Pod } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { patchStatus, remove } from '../requests.ts'

/** Sets the Failed phase, because no kubelet will report a terminal one. */
function markFailed(pod: Pod, now: Millis, isOrphaned: boolean): readonly Command[] {
  if (isPodTerminal(pod)) return []
  const { uid, generation } = pod.metadata
  const observed = generation === undefined ? {} : { observedGeneration: generation }
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByPodGC',
    message: 'PodGC: node no longer exists',
    lastProbeTime: null,
    lastTransitionTime: timestamp(now),
    ...observed,
  }
  const types = [...(pod.status?.conditions ?? []).map(({ type }) => ({ type })), { type: 'DisruptionTarget' }]
  const conditions = { '$setElementOrder/conditions': types, conditions: [condition] }
  const status = { phase: 'Failed', ...observed, ...(isOrphaned && conditions) }
  return [patchStatus('pods', pod, 'strategic', { metadata: { uid }, status })]
}

/** Deletes with a grace period of zero, without waiting for the kubelet. */
export const markFailedAndDeletePod = (pod: Pod, now: Millis, isOrphaned: boolean): readonly Command[] => [
  ...markFailed(pod, now, isOrphaned),
  remove('pods', pod, { gracePeriodSeconds: 0 }),
]
