/** Works out from the manifests how many evictions a PodDisruptionBudget allows when all its Pods are healthy. */

import type { Deployment, Pod, PodDisruptionBudget } from '../../../api/types.generated.ts'
import { hasLimit } from '../../../kinds/policy/poddisruptionbudget/limit.ts'
import { scaledIntOrString } from '../../../std/int-or-string.ts'
import { originalOf } from '../../model/objects/applied-manifest.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import type { IndexedLintInput, ReplicatedObject } from './input/indexed-input.ts'
import { isReplicated } from './input/subjects.ts'

/** Which replica count to assume for an autoscaled workload: the one at installation, or `minReplicas`. */
type Scale = 'initial' | 'minimum'

/** Undefined if the manifests do not determine the number, as for a DaemonSet. */
function replicasOf(lintInput: IndexedLintInput, pod: Pod, scale: Scale): number | undefined {
  const { object, applied } = lintInput.ownerOf(pod)
  if (object.kind === 'Pod') return 1
  if (!isReplicated(object)) return undefined
  const replicas = (applied.object as ReplicatedObject).spec.replicas ?? 1
  const autoscaler = lintInput.autoscalerOf(object)
  if (autoscaler) return Math.max(autoscaler.spec.minReplicas ?? 1, scale === 'initial' ? replicas : 0)
  // A custom autoscaler, such as KEDA, may own the field.
  const isUnset = asWritten<Deployment>(originalOf(applied).object).spec?.replicas === undefined
  return isUnset && lintInput.mayHaveUnknownObjects(object.metadata.namespace) ? undefined : replicas
}

/** The number of Pods that the budget covers, if it allows none of them to be evicted. */
export function blockedPodCount(
  { metadata, spec }: PodDisruptionBudget,
  lintInput: IndexedLintInput,
  scale: Scale,
): number | undefined {
  const counts = lintInput.selectPods(metadata.namespace, spec.selector).map((pod) => replicasOf(lintInput, pod, scale))
  if (counts.includes(undefined)) return undefined
  const total = counts.reduce((sum: number, count = 0) => sum + count, 0)
  const allowed =
    spec.maxUnavailable === undefined
      ? total - (scaledIntOrString(spec.minAvailable ?? 0, total, true) ?? 0)
      : (scaledIntOrString(spec.maxUnavailable, total, true) ?? 1)
  return total > 0 && (allowed <= 0 || !hasLimit(spec)) ? total : undefined
}

/** `minAvailable: 2` */
export const budgetSetting = ({ spec }: PodDisruptionBudget): string =>
  spec.maxUnavailable === undefined ? `minAvailable: ${spec.minAvailable}` : `maxUnavailable: ${spec.maxUnavailable}`
