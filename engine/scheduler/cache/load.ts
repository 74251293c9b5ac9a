/**
 * The resources and host ports that a Pod uses on its node. They are stored with the placement, so removing the Pod
 * subtracts exactly what was added.
 */
import { rememberedForAlike } from '../alike.ts'
import { type Amounts, amountsOf } from '../amounts.ts'
import type { Container, Pod } from '../objects.ts'
import { podRequests } from '../pod-requests.ts'

export interface HostPort {
  readonly ip: string
  readonly protocol: string
  readonly port: number
}

export interface Load {
  readonly requests: Amounts
  /** Upstream's NonZeroRequested: containers without requests count as 100m and 200 MiB. */
  readonly counted: Amounts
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
function hostPorts({ spec }: Pod): readonly HostPort[] {
  const sidecars = (spec.initContainers ?? NONE).filter((container) => container.restartPolicy === 'Always')
  const lasting = sidecars.length > 0 ? [...sidecars, ...spec.containers] : spec.containers
  return lasting.some((container) => container.ports) ? lasting.flatMap(portsOfContainer) : NO_PORTS
}

export interface Demand {
  readonly load: Load
  /** The requests used when scoring nodes for this Pod. */
  readonly scored: Amounts
}

export const demandOf = rememberedForAlike((pod): Demand => {
  const { requests, counted, scored } = podRequests(pod)
  const onNode = amountsOf(counted)
  const load = { requests: amountsOf(requests), counted: onNode, ports: hostPorts(pod) }
  return { load, scored: scored === counted ? onNode : amountsOf(scored) }
})

export const loadOf = (pod: Pod): Load => demandOf(pod).load
