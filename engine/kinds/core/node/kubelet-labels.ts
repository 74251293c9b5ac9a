/**
 * The labels that a kubelet may set on its own Node. The kubelet and the NodeRestriction plugin both enforce them.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/apis/well_known_labels.go
 */
import {
  ARCH_LABEL,
  BETA_ARCH_LABEL,
  BETA_INSTANCE_TYPE_LABEL,
  BETA_OS_LABEL,
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  HOSTNAME_LABEL,
  INSTANCE_TYPE_LABEL,
  OS_LABEL,
  REGION_LABEL,
  ZONE_LABEL,
} from '../../../api/well-known-names.ts'

export const KUBELET_LABELS: readonly string[] = [
  BETA_ARCH_LABEL,
  BETA_INSTANCE_TYPE_LABEL,
  BETA_OS_LABEL,
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  ARCH_LABEL,
  HOSTNAME_LABEL,
  OS_LABEL,
  INSTANCE_TYPE_LABEL,
  REGION_LABEL,
  ZONE_LABEL,
]

export const KUBELET_LABEL_DOMAINS: readonly string[] = ['kubelet.kubernetes.io', 'node.kubernetes.io']

/** Whether the key belongs to Kubernetes, and a kubelet may not set it. */
export function isReservedLabel(key: string): boolean {
  const domain = key.includes('/') ? key.slice(0, key.indexOf('/')) : ''
  const isBelow = (root: string) => domain === root || domain.endsWith(`.${root}`)
  if (KUBELET_LABELS.includes(key) || KUBELET_LABEL_DOMAINS.some(isBelow)) return false
  return isBelow('kubernetes.io') || isBelow('k8s.io')
}
