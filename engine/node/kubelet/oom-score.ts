/**
 * Whom the kernel ends first when a machine runs out of memory. It gives each process a point for each thousandth of the memory that
 * it uses, and adds what the kubelet says here: so a Pod's class of service decides, and within Burstable who uses more than he asked for.
 *
 * Upstream: pkg/kubelet/qos/policy.go
 * Left out: the kernel's choice itself; a container here is ended only at its own limit.
 */

import { amountOf } from '../../api/quantity-units.ts'
import type { Container, Pod } from '../../api/types.generated.ts'
import { qualityOfService } from '../../kinds/core/pod/quality-of-service.ts'
import { containersOf, initContainersOf, isSidecar } from './container-kind.ts'
import { claimOf } from './pod-amounts.ts'

/** Of the container that holds a Pod's network. */
export const SANDBOX_OOM_SCORE = -998

const GUARANTEED = -997
const BEST_EFFORT = 1000

const requestOf = ({ resources }: Pick<Container, 'resources'>): number => amountOf(resources?.requests?.memory)

/** What the Pod asks for beyond its containers, for each of them. */
function shareOfRest(pod: Pod): number {
  const { resources, ...spec } = pod.spec
  if (resources?.requests?.memory === undefined) return 0
  const rest = requestOf({ resources }) - claimOf({ ...pod, spec }).memoryBytes
  return Math.floor(rest / (containersOf(pod).length + initContainersOf(pod).length))
}

/** A sidecar does not go before those that it serves. */
function countedRequest(pod: Pod, container: Container): number {
  const least = isSidecar(container) ? Math.min(...containersOf(pod).map(requestOf)) : 0
  return Math.max(requestOf(container), least) + shareOfRest(pod)
}

/** oom_score_adj, from -997 to 1000, on a machine with so many bytes. */
export function oomScoreOf(pod: Pod, container: Container, memoryBytes: number): number {
  const qosClass = qualityOfService(pod)
  if (qosClass === 'Guaranteed' || pod.spec.priorityClassName === 'system-node-critical') return GUARANTEED
  if (qosClass === 'BestEffort') return BEST_EFFORT
  const score = BEST_EFFORT - Math.floor((1000 * countedRequest(pod, container)) / memoryBytes)
  return Math.min(Math.max(score, BEST_EFFORT + GUARANTEED), BEST_EFFORT - 1)
}
