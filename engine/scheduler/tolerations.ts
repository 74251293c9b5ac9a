/**
 * Matches tolerations against taints.
 *
 * Upstream: staging/src/k8s.io/component-helpers/scheduling/corev1/helpers.go
 * Left out: the Gt and Lt operators, which the API server rejects by default.
 */
import type { Taint as NodeTaint, Toleration as PodToleration } from '../api/types.generated.ts'

/** A taint of a node or of a device, which have different effects. */
type Taint = Pick<NodeTaint, 'key' | 'value'> & { readonly effect: string }

type Toleration = Omit<PodToleration, 'effect'> & { readonly effect?: string }

export function tolerates({ key, operator, value, effect }: Toleration, taint: Taint): boolean {
  if (effect && effect !== taint.effect) return false
  if (key && key !== taint.key) return false
  if (operator === 'Exists') return true
  return (!operator || operator === 'Equal') && (value ?? '') === (taint.value ?? '')
}

const NONE: readonly Toleration[] = []

export const isTolerated = (taint: Taint, tolerations: readonly Toleration[] = NONE): boolean => {
  for (const toleration of tolerations) if (tolerates(toleration, taint)) return true
  return false
}

const blocksScheduling = ({ effect }: Taint): boolean => effect === 'NoSchedule' || effect === 'NoExecute'

/** Considers only NoSchedule and NoExecute taints. */
export function hasUntolerated(taints: readonly Taint[], tolerations?: readonly Toleration[]): boolean {
  for (const taint of taints) if (blocksScheduling(taint) && !isTolerated(taint, tolerations)) return true
  return false
}
