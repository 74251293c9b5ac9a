/** More Pods can let a run pass while the configuration or the field that its story blames is as wrong as before. */
import type { MomentSubject, RecordedRun } from '../../model/recorded-run.ts'
import type { ObjectChange } from '../../model/remedy.ts'

export const blamedSettingOf = ({ moments }: Pick<RecordedRun, 'moments'>): MomentSubject | undefined =>
  moments.find(({ type }) => type === 'violation')?.subjects[0]

const isPodCount = (key: unknown): boolean => ['replicas', 'minReplicas', 'maxReplicas'].includes(String(key))

export const addsPods = (change: ObjectChange): boolean =>
  change.type === 'set' && change.value !== undefined && isPodCount(change.path.at(-1))

export function hidesCause(changes: readonly ObjectChange[], blamed: MomentSubject | undefined): boolean {
  // What a budget or a rollout's maxUnavailable allows depends on the number of Pods.
  if (!blamed || ['Pod', 'PodDisruptionBudget'].includes(blamed.kind)) return false
  const { detail, field = [] } = blamed
  // A status is an effect, and not a setting.
  if (field[0] === 'status' || field.includes('maxUnavailable')) return false
  if (['ConfigMap', 'Secret'].includes(blamed.kind)) return changes.some(addsPods)
  return detail !== undefined && !field.some(isPodCount) && changes.every(addsPods)
}
