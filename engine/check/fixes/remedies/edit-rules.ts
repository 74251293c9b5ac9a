/**
 * Classifies the edits that a diagnosed cause proposes, such as "set `terminationGracePeriodSeconds` to 60".
 *
 * - `remedyOfChange` names the remedy that edits the same field, here `grace-period`. What limits that remedy, such as `--skip-remedy
 *   grace-period`, can then limit the edit too.
 * - `isSafeToWrite` says whether `--fix` may write the edit to the user's files, or must leave the decision to the user.
 */
import { DEFAULT_GRACE_SECONDS } from '../../../kinds/core/pod/lifecycle.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { type FieldPath, kindOf } from '../../model/objects/identity.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'

/** Says which remedy a change belongs to. Each key is the kind of an object, or a key anywhere in the path of a field. */
const REMEDY_OF_KEY: Readonly<Record<string, RemedyName>> = {
  PodDisruptionBudget: 'budget',
  replicas: 'replicas',
  minReplicas: 'replicas',
  topologySpreadConstraints: 'spreading',
  readinessProbe: 'readiness-probe',
  preStop: 'pre-stop-sleep',
  terminationGracePeriodSeconds: 'grace-period',
  strategy: 'strategy',
}

/** The remedy of the catalogue that changes this field. */
export const remedyOfField = (kind: string, field: FieldPath = []): RemedyName | undefined =>
  [kind, ...field].map((key) => getOwn(REMEDY_OF_KEY, String(key))).find(Boolean)

export const remedyOfChange = (change: ObjectChange): RemedyName | undefined =>
  change.type === 'set' ? remedyOfField(kindOf(change.target), change.path) : remedyOfField(change.object.kind)

/** With a higher value of these, more Pods run, or they get more time. */
const SAFE_TO_RAISE = ['minReplicas', 'minAvailable', 'minReadySeconds', 'maxSurge']

/**
 * Whether the change is known to be harmless. Even narrower access is not, because the real program, or a client that the Check does not
 * name, may need it. Nor is a new liveness probe, which may kill a program that starts slowly.
 */
export function isSafeToWrite(change: ObjectChange): boolean {
  if (change.type === 'add') return change.object.kind === 'PodDisruptionBudget'
  const { target, path, value } = change
  if (path[0] !== 'spec') return false
  const key = path.at(-1)!
  const old = jsonAtPath(target.object, ...path)
  if (SAFE_TO_RAISE.includes(key)) return Number(value) > Number(old ?? 0)
  switch (key) {
    case 'terminationGracePeriodSeconds':
      return Number(value) > Number(old ?? DEFAULT_GRACE_SECONDS)
    case 'maxUnavailable': {
      // A lower value is safe, except that 0 in a PodDisruptionBudget blocks every drain. A budget's percentage is
      // rounded up to at least one Pod, so replacing it with 1 never allows more disruptions.
      const isBudget = kindOf(target) === 'PodDisruptionBudget'
      if (value === 0) return !isBudget
      return Number(value) < Number(old) || (isBudget && value === 1 && /^[1-9]\d*%$/.test(String(old)))
    }
    case 'concurrencyPolicy':
      return value === 'Forbid'
    case 'publishNotReadyAddresses':
      // The members of a clustered program find one another through a headless Service before they are ready.
      return !value && jsonAtPath(target.object, 'spec', 'clusterIP') !== 'None'
    case 'targetPort':
      return true
    case 'whenUnsatisfiable':
      return value === 'DoNotSchedule'
    case 'startupProbe':
    case 'readinessProbe':
    case 'preStop':
    case 'topologySpreadConstraints':
      return old === undefined
    default:
      return false
  }
}
