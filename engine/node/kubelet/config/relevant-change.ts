/** Decides whether an update of a Pod gives its kubelet anything to do. */
import type { Pod } from '../../../api/types.generated.ts'
import { wasMarkedNotReady } from '../status/reconcile-readiness.ts'

/** Whether anything changed other than the status that the kubelet owns. */
export const isRelevantUpdate = (old: Pod, pod: Pod): boolean =>
  old.spec !== pod.spec ||
  old.metadata.generation !== pod.metadata.generation ||
  old.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
  old.metadata.labels !== pod.metadata.labels ||
  old.metadata.annotations !== pod.metadata.annotations ||
  gatesChanged(old, pod) ||
  wasMarkedNotReady(old, pod)

/** Whether the status of a condition that a readiness gate names has changed. */
function gatesChanged(old: Pod, pod: Pod): boolean {
  const gates = pod.spec.readinessGates
  if (!gates || gates.length === 0) return false
  const statusOf = ({ status }: Pod, type: string) =>
    status?.conditions?.find((condition) => condition.type === type)?.status
  return gates.some(({ conditionType }) => statusOf(old, conditionType) !== statusOf(pod, conditionType))
}
