/**
 * CNI ADD and DEL. The host-local IPAM plugin allocates an IP address from the node's Pod CIDR, and the bridge plugin
 * attaches a veth pair to cni0. Allocation is local, so Pod CIDRs must not overlap.
 *
 * Upstream: containernetworking/plugins, plugins/ipam/host-local and plugins/main/bridge
 */

import { type Cidr, formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../../std/ipv4.ts'
import { deleteSorted, emptySorted, getSorted, setSorted } from '../../../std/sorted.ts'
import { DEFAULT_POD_MTU, FIRST_POD_INDEX, type MachineNetwork, type PodLink, podAt } from '../machine-network.ts'
import { flannelMtu } from './flannel.ts'
import type { HostPort } from './portmap.ts'

export interface PodIdentity {
  readonly uid: string
  readonly name: string
}

/** A host port that a container requests. */
export type PortMapping = Omit<HostPort, 'address' | 'uid'>

/** Finds the next free address, skipping the network, gateway and broadcast addresses. */
function nextAddress(network: MachineNetwork, range: Cidr): string | undefined {
  const first = range.base + 2
  const count = lastOf(range) - first
  const last = network.lastReserved === undefined ? first - 1 : parseIpv4(network.lastReserved)!
  for (let step = 1; step <= count; step++) {
    const address = formatIpv4(first + ((last - first + step + count) % count))
    if (isUnused(network, count) || !podAt(network, address)) return address
  }
  return undefined
}

/** Allocation is round-robin, so until the range wraps around the next address is known to be free. */
const isUnused = ({ nextIndex }: MachineNetwork, count: number): boolean => nextIndex - FIRST_POD_INDEX < count

/** The plugin's error for an exhausted range. */
export const rangeExhaustedError = (podCidr: string): string => {
  const range = parseCidr(podCidr)
  return `no IP addresses available in range set: ${formatIpv4(range.base + 1)}-${formatIpv4(lastOf(range) - 1)}`
}

/**
 * CNI ADD: attaches a Pod and returns its IP address. Idempotent. The address is undefined if the node has no Pod CIDR
 * or no free address.
 */
export function cniAdd(
  network: MachineNetwork,
  pod: PodIdentity,
  ports: readonly PortMapping[] = [],
): readonly [network: MachineNetwork, address: string | undefined] {
  const existing = getSorted(network.pods, pod.uid)
  if (existing) return [network, existing.address]
  if (network.subnetFileRemoved) return [network, undefined]
  const address = network.podCidr === undefined ? undefined : nextAddress(network, parseCidr(network.podCidr))
  if (address === undefined) return [network, undefined]
  const { uid, name } = pod
  const link: PodLink = { uid, name, address, index: network.nextIndex }
  const mtu = flannelMtu(network)
  const updated: MachineNetwork = {
    ...network,
    pods: setSorted(network.pods, uid, mtu === DEFAULT_POD_MTU ? link : { ...link, mtu }),
    lastReserved: address,
    bridged: true,
    nextIndex: network.nextIndex + 1,
  }
  return [withPortMappings(updated, link, ports), address]
}

/** The portmap plugin's part of CNI ADD. */
export const withPortMappings = (
  network: MachineNetwork,
  { address, uid }: PodLink,
  ports: readonly PortMapping[],
): MachineNetwork =>
  ports.length === 0
    ? network
    : { ...network, hostPorts: [...network.hostPorts, ...ports.map((port) => ({ ...port, address, uid }))] }

/** CNI DEL: detaches a Pod. Returns the same network if it was not attached. */
export function cniDel(network: MachineNetwork, uid: string): MachineNetwork {
  const pods = deleteSorted(network.pods, uid)
  if (pods === network.pods) return network
  const { hostPorts } = network
  return {
    ...network,
    ...(hostPorts.length > 0 && { hostPorts: hostPorts.filter((port) => port.uid !== uid) }),
    pods,
  }
}

/** Removes all Pod interfaces after a reboot. The last reserved address persists. */
export const detachAllPods = (network: MachineNetwork): MachineNetwork => ({
  ...network,
  pods: emptySorted(),
  hostPorts: [],
  bridged: false,
})
