/** More Pods can let a run pass while the configuration or the field that caused the violation is as wrong as before. */

import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'

const isPodCount = (key: unknown): boolean => ['replicas', 'minReplicas', 'maxReplicas'].includes(String(key))

export const addsPods = (change: ObjectChange): boolean =>
  change.type === 'set' && change.value !== undefined && isPodCount(change.path.at(-1))

export function hidesCause(changes: readonly ObjectChange[], { object: blamed, field = [] }: RunCause): boolean {
  // What a budget or a rollout's maxUnavailable allows depends on the number of Pods.
  if (!blamed || ['Pod', 'PodDisruptionBudget'].includes(blamed.kind)) return false
  // A status is an effect, and not a setting.
  if (field[0] === 'status' || field.includes('maxUnavailable')) return false
  if (['ConfigMap', 'Secret'].includes(blamed.kind)) return changes.some(addsPods)
  return field.length > 0 && !field.some(isPodCount) && changes.every(addsPods)
}
