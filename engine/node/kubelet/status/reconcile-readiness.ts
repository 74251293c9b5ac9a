/**
 * The node lifecycle controller sets Ready to False on the Pods of a node that stops reporting. The kubelet restores the condition.
 *
 * Upstream: pkg/kubelet/status/status_manager.go (needsReconcile, NeedToReconcilePodReadiness)
 */
import type { Pod, PodCondition, PodStatus } from '../../../api/types.generated.ts'
import type { PodRecord } from '../pod-record.ts'

const readyConditionOf = ({ status }: Pod): PodCondition | undefined =>
  status?.conditions?.find(({ type }) => type === 'Ready')

/** The kubelet always gives a reason for Ready=False, and the controller never does. */
const isOverridden = (ready: PodCondition | undefined): boolean => ready?.status === 'False' && !ready.reason

/** Whether another writer has set Ready to False between two versions of a Pod. */
export function wasMarkedNotReady(old: Pod, pod: Pod): boolean {
  const ready = readyConditionOf(pod)
  if (!isOverridden(ready)) return false
  const before = readyConditionOf(old)
  return !isOverridden(before) || before!.lastTransitionTime !== ready!.lastTransitionTime
}

const withReady = (status: PodStatus, ready: PodCondition): PodStatus => ({
  ...status,
  conditions: (status.conditions ?? []).map((condition) => (condition.type === 'Ready' ? ready : condition)),
})

/** Takes over an overridden Ready condition, so that the next sync finds a difference and writes the true one. */
export function withStoredReadiness(record: PodRecord, stored: Pod): PodRecord {
  const ready = readyConditionOf(stored)
  if (!isOverridden(ready)) return record
  return {
    ...record,
    status: withReady(record.status, ready!),
    reportedStatus: withReady(record.reportedStatus, ready!),
  }
}
