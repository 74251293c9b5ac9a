/**
 * Computes oom_score_adj, which ranks containers for the kernel's OOM killer: by QoS class, and within Burstable by
 * memory request.
 *
 * Upstream: pkg/kubelet/qos/policy.go
 */

import { amountOf } from '../../../api/quantity-units.ts'
import type { Container, Pod } from '../../../api/types.generated.ts'
import { qualityOfService } from '../../../kinds/core/pod/qos.ts'
import { containersOf, initContainersOf, isSidecar } from '../kuberuntime/container-kind.ts'
import { podRequests } from './pod-resources.ts'

export const SANDBOX_OOM_SCORE = -998

const GUARANTEED = -997
const BEST_EFFORT = 1000

const requestOf = ({ resources }: Pick<Container, 'resources'>): number => amountOf(resources?.requests?.memory)

/** Each container's share of the pod-level memory request that exceeds the containers' requests. */
function podLevelShare(pod: Pod): number {
  const { resources, ...spec } = pod.spec
  if (resources?.requests?.memory === undefined) return 0
  const rest = requestOf({ resources }) - podRequests({ ...pod, spec }).memoryBytes
  return Math.floor(rest / (containersOf(pod).length + initContainersOf(pod).length))
}

/** A sidecar must not be killed before the regular containers. */
function effectiveRequest(pod: Pod, container: Container): number {
  const minimum = isSidecar(container) ? Math.min(...containersOf(pod).map(requestOf)) : 0
  return Math.max(requestOf(container), minimum) + podLevelShare(pod)
}

/** Returns a score from -997 to 1000. `memoryBytes` is the node's capacity. */
export function oomScoreOf(pod: Pod, container: Container, memoryBytes: number): number {
  const qosClass = qualityOfService(pod)
  if (qosClass === 'Guaranteed' || pod.spec.priorityClassName === 'system-node-critical') return GUARANTEED
  if (qosClass === 'BestEffort') return BEST_EFFORT
  const score = BEST_EFFORT - Math.floor((1000 * effectiveRequest(pod, container)) / memoryBytes)
  return Math.min(Math.max(score, BEST_EFFORT + GUARANTEED), BEST_EFFORT - 1)
}
