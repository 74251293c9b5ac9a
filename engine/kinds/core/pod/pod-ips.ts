/**
 * Keeps a Pod's `status.podIP` and `status.podIPs` in sync. If they differ, `podIP` wins.
 *
 * Upstream: pkg/apis/core/v1/conversion.go (Convert_v1_PodStatus_To_core_PodStatus)
 */
import type { Pod, PodStatus } from '../../../api/types.generated.ts'

function syncStatusIps(status: PodStatus): PodStatus {
  const { podIP = '', podIPs = [] } = status
  if (podIP === (podIPs[0]?.ip ?? '')) return status
  return podIP === '' ? { ...status, podIP: podIPs[0]!.ip } : { ...status, podIPs: [{ ip: podIP }] }
}

export const syncPodIps = (pod: Pod): Pod => (pod.status ? { ...pod, status: syncStatusIps(pod.status) } : pod)
