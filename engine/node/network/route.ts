/**
 * Route lookup on a machine: loopback, the bridge or a cali* veth for local Pods, a tunnel or a direct route for remote
 * Pods, or eth0. Routes are formatted as in `ip route`.
 *
 * Upstream: the kernel's main and local routing tables, as filled by Flannel, Calico and the bridge plugin
 */

import { parseCidr } from '../../std/ipv4.ts'
import { sortedValues } from '../../std/sorted.ts'
import { calicoRouteFor, cidrContains, poolOf } from './cni/calico.ts'
import type { CalicoRoute, FlannelLease } from './cni/cni-state.ts'
import { gatewayOf, leaseFor, vtepAddress } from './cni/flannel.ts'
import { lostRoutesOf } from './lost-routes.ts'
import { bridgeName, type MachineNetwork, type PodLink, podAt, podLink, vethOf } from './machine-network.ts'
import { calicoDevice, flannelDevice, type TunnelDevice, tunnelDevices } from './tunnel-device.ts'

/** The far end of a tunnel. */
export interface Remote {
  readonly node: string
  readonly publicIp: string
  /** The MAC address that it advertises for its VXLAN device. */
  readonly mac?: string
}

export interface TunnelRoute {
  readonly device: TunnelDevice
  readonly remote: Remote
}

export interface Route {
  /** The name of the outgoing interface. */
  readonly device: string
  /** The source address for locally generated and masqueraded packets. */
  readonly source: string
  /** The next hop: the destination itself or a gateway. */
  readonly nextHop: string
  readonly text: string
  readonly tunnel?: TunnelRoute
  /** The Pod at the other end of a cali* veth. */
  readonly pod?: PodLink
  /** Why the route discards packets. */
  readonly discards?: string
  readonly isBlackhole?: true
}

/** Whether the address belongs to the machine. */
export function isLocalAddress(network: MachineNetwork, address: string): boolean {
  const { podCidr } = network
  if (address === network.address || address.startsWith('127.')) return true
  if (podCidr !== undefined && network.overlay && network.bridged && address === gatewayOf(podCidr)) return true
  return tunnelDevices(network).some((device) => device.address === address)
}

const overEth0 = ({ address }: MachineNetwork, nextHop: string, text: string): Route => ({
  device: 'eth0',
  source: address,
  nextHop,
  text,
})

const overDevice = (device: TunnelDevice, remote: Remote | undefined, nextHop: string, text: string): Route => ({
  device: device.name,
  source: device.address,
  nextHop,
  text,
  ...(remote ? { tunnel: { device, remote } } : { discards: `flanneld knows no node that has ${nextHop}` }),
})

function bridgeRoute(network: MachineNetwork, podCidr: string, nextHop: string): Route {
  const device = bridgeName(network)
  const source = gatewayOf(podCidr)
  return { device, source, nextHop, text: `${podCidr} dev ${device} proto kernel scope link src ${source}` }
}

/** The route that the vxlan or host-gw backend adds for a lease. Both ignore the leases of other backends. */
export function leaseRoute(network: MachineNetwork, lease: FlannelLease): Route | undefined {
  const { podCidr, publicIp, backend } = lease
  if (!network.overlay || backend !== network.backend || lease.node === network.node) return undefined
  const device = flannelDevice(network)
  if (!device || network.flannel?.directRouting)
    return overEth0(network, publicIp, `${podCidr} via ${publicIp} dev eth0`)
  const nextHop = vtepAddress(podCidr)
  return overDevice(device, lease, nextHop, `${podCidr} via ${nextHop} dev ${device.name} onlink`)
}

/** The udp backend has one route for the whole Pod network, and flanneld looks up the node. */
function tunRoute(network: MachineNetwork, destination: string): Route | undefined {
  const device = network.backend === 'udp' && flannelDevice(network)
  if (!device) return undefined
  return overDevice(device, leaseFor(network, destination), destination, `${network.clusterCidr} dev ${device.name}`)
}

function flannelRoute(network: MachineNetwork, destination: string): Route | undefined {
  const { podCidr, clusterCidr } = network
  if (podCidr !== undefined && network.bridged && cidrContains(podCidr, destination))
    return bridgeRoute(network, podCidr, destination)
  if (network.backend === 'udp')
    return cidrContains(clusterCidr, destination) ? tunRoute(network, destination) : undefined
  const lease = leaseFor(network, destination)
  return lease && leaseRoute(network, lease)
}

const podRoute = ({ address: source }: MachineNetwork, pod: PodLink): Route => ({
  device: vethOf(pod),
  source,
  nextHop: pod.address,
  text: `${pod.address} dev ${vethOf(pod)} scope link`,
  pod,
})

/** BIRD adds the routes that it learns over BGP. Felix adds those of VXLAN pools, with protocol number 80. */
const protocolOf = (network: MachineNetwork, block: string): string =>
  poolOf(network, block)?.tunnel === 'vxlan' ? '80' : 'bird'

const blackholeRoute = (network: MachineNetwork, block: string, address: string): Route => ({
  ...overEth0(network, address, `blackhole ${block} proto ${protocolOf(network, block)}`),
  isBlackhole: true,
  discards: `no Pod has ${address}, so the blackhole route of its block matches`,
})

function peerRoute(network: MachineNetwork, peer: CalicoRoute): Route {
  const { block, publicIp, tunnelAddress } = peer
  const pool = poolOf(network, block)
  const device = pool?.tunnel && pool.encapsulates && calicoDevice(network, pool.tunnel)
  if (!device)
    return overEth0(network, publicIp, `${block} via ${publicIp} dev eth0 proto ${protocolOf(network, block)}`)
  return device.kind === 'ipip'
    ? overDevice(device, peer, publicIp, `${block} via ${publicIp} dev ${device.name} proto bird onlink`)
    : overDevice(device, peer, tunnelAddress, `${block} via ${tunnelAddress} dev ${device.name} onlink`)
}

function calicoRoute(network: MachineNetwork, destination: string): Route | undefined {
  const pod = podAt(network, destination)
  if (pod?.cali && !lostRoutesOf(network, pod.cali)) return podRoute(network, pod)
  const block = network.calico!.blocks.find((own) => cidrContains(own, destination))
  if (block) return blackholeRoute(network, block, destination)
  const peer = calicoRouteFor(network, destination)
  return peer && peerRoute(network, peer)
}

const uplinkRoute = (network: MachineNetwork, nextHop: string): Route =>
  overEth0(network, nextHop, `${network.uplink.cidr} dev eth0 proto kernel scope link src ${network.address}`)

const defaultRoute = (network: MachineNetwork): Route =>
  overEth0(network, network.uplink.gateway, `default via ${network.uplink.gateway} dev eth0`)

/** Whether the route went with its interface. A blackhole route has none. */
export const isRouteLost = (network: MachineNetwork, { device, isBlackhole }: Route): boolean =>
  !isBlackhole && lostRoutesOf(network, device) !== undefined

/** While eth0 is down, the result may be one of its lost routes, and the interface drops the packet. */
export function routeTo(network: MachineNetwork, destination: string): Route {
  if (isLocalAddress(network, destination)) {
    const source = destination.startsWith('127.') ? '127.0.0.1' : destination
    return { device: 'lo', source, nextHop: destination, text: `local ${destination} dev lo` }
  }
  // Calico's blocks are smaller than Flannel's subnets, so they match first.
  const toPods = (network.calico && calicoRoute(network, destination)) ?? flannelRoute(network, destination)
  if (toPods && !isRouteLost(network, toPods)) return toPods
  return cidrContains(network.uplink.cidr, destination) ? uplinkRoute(network, destination) : defaultRoute(network)
}

function prefixOf({ text }: Route): { readonly base: number; readonly length: number } {
  const prefix = /[\d./]+/.exec(text)![0]
  return parseCidr(prefix.includes('/') ? prefix : `${prefix}/32`)
}

const byPrefix = (a: Route, b: Route): number =>
  prefixOf(a).base - prefixOf(b).base || prefixOf(b).length - prefixOf(a).length

/** The main routing table, in the order of `ip route`. */
export function mainTable(network: MachineNetwork): readonly Route[] {
  const { podCidr, bridged, leases, calico, pods } = network
  const routes = [
    podCidr !== undefined && bridged ? bridgeRoute(network, podCidr, '') : undefined,
    ...(network.backend === 'udp'
      ? [tunRoute(network, '')]
      : sortedValues(leases).map((lease) => leaseRoute(network, lease))),
    ...(calico?.blocks ?? []).map((block) => blackholeRoute(network, block, '')),
    ...(calico?.routes ?? []).map((peer) => peerRoute(network, peer)),
    ...sortedValues(pods).map((pod) => (pod.cali ? podRoute(network, pod) : undefined)),
    uplinkRoute(network, ''),
  ]
  const table = [defaultRoute(network), ...routes.filter((route) => route !== undefined).sort(byPrefix)]
  return table.filter((route) => !isRouteLost(network, route))
}

/** A Pod whose eth0 has been down reaches only its own subnet. With Calico, it has none. */
export function podHasRouteTo(network: MachineNetwork, uid: string, destination: string): boolean {
  const lost = lostRoutesOf(network, 'eth0', uid)
  if (!lost) return true
  const subnet = podLink(network, uid)?.cali ? undefined : network.podCidr
  return lost === 'added' && subnet !== undefined && cidrContains(subnet, destination)
}
