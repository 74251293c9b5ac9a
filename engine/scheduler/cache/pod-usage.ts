/**
 * The resources and host ports that a Pod uses on its node. They are stored with the placement, so removing the Pod
 * subtracts exactly what was added.
 */

import type { Container, Pod } from '../../api/types.generated.ts'
import { memoizeByEquivalence } from '../equivalence.ts'
import { podRequests } from '../pod-requests.ts'
import { type Resources, resourcesOf } from '../resources.ts'

export interface HostPort {
  readonly ip: string
  readonly protocol: string
  readonly port: number
}

export interface PodUsage {
  readonly requests: Resources
  /** Upstream's NonZeroRequested: containers without requests count as 100m and 200 MiB. */
  readonly nonZeroRequests: Resources
  readonly ports: readonly HostPort[]
}

export const NO_PORTS: readonly HostPort[] = []

function portsOfContainer(container: Container): readonly HostPort[] {
  if (!container.ports) return NO_PORTS
  return container.ports
    .filter((port) => (port.hostPort ?? 0) > 0)
    .map((port) => ({ ip: port.hostIP || '0.0.0.0', protocol: port.protocol || 'TCP', port: port.hostPort! }))
}

const NONE: readonly Container[] = []

/** Host ports of regular and sidecar containers, which hold them for the lifetime of the Pod. */
export function hostPorts({ spec }: Pod): readonly HostPort[] {
  const sidecars = (spec.initContainers ?? NONE).filter((container) => container.restartPolicy === 'Always')
  const longRunning = sidecars.length > 0 ? [...sidecars, ...spec.containers] : spec.containers
  return longRunning.some((container) => container.ports) ? longRunning.flatMap(portsOfContainer) : NO_PORTS
}

export interface PodResources {
  readonly usage: PodUsage
  /** The requests used when scoring nodes for this Pod. */
  readonly scoringRequests: Resources
}

export const podResourcesOf = memoizeByEquivalence((pod): PodResources => {
  const { requests, nonZeroRequests, scoringRequests } = podRequests(pod)
  const onNode = resourcesOf(nonZeroRequests)
  const usage = { requests: resourcesOf(requests), nonZeroRequests: onNode, ports: hostPorts(pod) }
  return { usage, scoringRequests: scoringRequests === nonZeroRequests ? onNode : resourcesOf(scoringRequests) }
})

export const podUsageOf = (pod: Pod): PodUsage => podResourcesOf(pod).usage
