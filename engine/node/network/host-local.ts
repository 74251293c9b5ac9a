/**
 * Plugging a pod in: host-local gives it an address of the machine's range, and bridge makes the pair of interfaces
 * and puts one end into cni0. No other machine is asked, which is why the ranges must not overlap.
 *
 * Upstream: containernetworking/plugins, plugins/ipam/host-local and plugins/main/bridge
 */

import { type Cidr, formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { deleteSorted, emptySorted, getSorted, setSorted } from '../../std/sorted.ts'
import type { HostPort } from './host-ports.ts'
import { FIRST_POD_INDEX, type MachineNetwork, type PodLink, podAt } from './machine-network.ts'

export interface PodIdentity {
  readonly uid: string
  readonly name: string
}

/** What the pod's containers want of the machine's ports. */
export type WantedPort = Omit<HostPort, 'address' | 'uid'>

/** The gateway is the first address; the last is for broadcasts. */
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

/** Addresses are given in turn: until as many pods have come as there are, the next one has never been given. */
const isUnused = ({ nextIndex }: MachineNetwork, count: number): boolean => nextIndex - FIRST_POD_INDEX < count

/** The words of the plugin when a machine's range is used up. */
export const noAddressLeft = (podCidr: string): string => {
  const range = parseCidr(podCidr)
  return `no IP addresses available in range set: ${formatIpv4(range.base + 1)}-${formatIpv4(lastOf(range) - 1)}`
}

/**
 * The network with the pod plugged in, and the pod's address. Asked again for the same pod it gives the same. Undefined
 * when the machine has no range yet or none is free (`noAddressLeft`).
 */
export function addPod(
  network: MachineNetwork,
  pod: PodIdentity,
  ports: readonly WantedPort[] = [],
): readonly [network: MachineNetwork, address: string | undefined] {
  const known = getSorted(network.pods, pod.uid)
  if (known) return [network, known.address]
  const address = network.podCidr === undefined ? undefined : nextAddress(network, parseCidr(network.podCidr))
  if (address === undefined) return [network, undefined]
  const { uid, name } = pod
  const link: PodLink = { uid, name, address, index: network.nextIndex }
  const grown: MachineNetwork = {
    ...network,
    pods: setSorted(network.pods, uid, link),
    lastReserved: address,
    bridged: true,
    nextIndex: network.nextIndex + 1,
  }
  if (ports.length === 0) return [grown, address]
  const opened = ports.map((port) => ({ ...port, address, uid }))
  return [{ ...grown, hostPorts: [...network.hostPorts, ...opened] }, address]
}

/** The network without the pod; the same network if it was not plugged in. */
export function removePod(network: MachineNetwork, uid: string): MachineNetwork {
  const pods = deleteSorted(network.pods, uid)
  if (pods === network.pods) return network
  const { hostPorts } = network
  return {
    ...network,
    ...(hostPorts.length > 0 && { hostPorts: hostPorts.filter((port) => port.uid !== uid) }),
    pods,
  }
}

/** After a loss of power no interface of a pod is left; the address that was given last is still written down. */
export const unplugAll = (network: MachineNetwork): MachineNetwork => ({
  ...network,
  pods: emptySorted(),
  hostPorts: [],
  bridged: false,
})
