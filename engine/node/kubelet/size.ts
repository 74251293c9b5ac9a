/**
 * Whether a pod has the size that it was given last. What is to be done when it has another is in resize.ts, which few pods need.
 *
 * Upstream: pkg/kubelet/allocation
 */

import type { Container, Pod, ResourceRequirements } from '../../api/types.generated.ts'
import { after, type Turn } from '../turn.ts'
import type { ConditionDraft } from './pod-conditions.ts'
import { isEmpty, type PodRecord } from './pod-record.ts'
import type { KeptPod } from './resting-pod.ts'

/** Whether a container still has another share than the one set aside for it. */
export const isResizing = ({ had }: PodRecord): boolean => !isEmpty(had)

const NO_RESOURCES: ResourceRequirements = {}

export const resourcesOf = ({ resources }: Container): ResourceRequirements => resources ?? NO_RESOURCES

/** The pod as the API server last told of it. */
export const deliveredPod = (kept: KeptPod): Pod => ('wanted' in kept && kept.wanted?.pod) || kept.pod

/** A pod has ended: whoever waits for room looks again. */
export function roomWasMade(turn: Turn): void {
  const { waitingForRoom } = turn.machine
  if (waitingForRoom.length === 0) return
  for (const pod of waitingForRoom) after(turn, 0, { type: 'resize/retried', pod })
  turn.machine = { ...turn.machine, waitingForRoom: [] }
}

/** Conditions that are there only while a resize is. */
export function resizeConditions(record: PodRecord): readonly ConditionDraft[] {
  const { wanted } = record
  if (wanted)
    return [{ type: 'PodResizePending', status: 'True', reason: 'Deferred', message: wanted.why.message, probed: true }]
  return isResizing(record) ? [{ type: 'PodResizeInProgress', status: 'True', probed: true }] : []
}
