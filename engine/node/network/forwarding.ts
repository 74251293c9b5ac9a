/**
 * Packet forwarding: from a Pod through its veth and the bridge, through netfilter and routing, and through a tunnel
 * to another machine. Every interface and matching rule is recorded as a hop.
 *
 * Upstream: the kernel's bridge (with br_netfilter), IP forwarding and VXLAN
 * Left out: reverse path filtering (rp_filter is off), multicast.
 */
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { arpFromBridge, arpFromPod } from './arp.ts'
import { cidrContains, poolOf } from './cni/calico.ts'
import { gatewayOf } from './cni/flannel.ts'
import { rewriteSource } from './conntrack.ts'
import { filtersBridgedPackets, forwardsPackets, IP_FORWARD } from './kernel-settings.ts'
import { bridgeName, type MachineNetwork, NODE_NETWORK, type PodLink, podAt, vethOf } from './machine-network.ts'
import type { Frame, Packet } from './packet.ts'
import {
  type Arrival,
  arrivedAt,
  bridgeFrame,
  enforcePolicies,
  enterStack,
  filterOuter,
  filterPacket,
  machineOff,
  podFrame,
  recordAtBridge,
  recordAtVeth,
  recordHop,
  recordInPod,
  runPostrouting,
  type Stopped,
  stoppedWith,
} from './packet-state.ts'
import { podHasRouteTo, type Remote, type Route, routeTo, type TunnelRoute } from './route.ts'
import type { PacketState, TraceState } from './trace-state.ts'
import { decapsulate, encapsulate } from './tunnel.ts'

const HOST_UNREACHABLE = 'destination unreachable code 1'

const arpFailureMessage = (address: string, where: string): string =>
  `no host on ${where} has the address ${address}: ARP gets no reply and times out after three seconds`

/** Finds the Pod that answers ARP for an address. One whose link is down does not. */
function reachablePodAt(network: MachineNetwork, address: string): PodLink | undefined {
  const link = podAt(network, address)
  return link?.isDown ? undefined : link
}

// --- the bridge ----------------------------------------------------------------------------------------------------

/** Forwards between two bridge ports. The packet is not routed, so its TTL is unchanged. */
function bridgeTo(state: TraceState, current: PacketState, from: PodLink, target: PodLink): Arrival {
  const { node, network } = current
  const stopped = filterPacket(state, current, 'FORWARD') ?? enforcePolicies(state, current, 'POSTROUTING')
  if (stopped) return stopped
  const frame: Frame = { source: podFrame(from), destination: podFrame(target) }
  const before = current.packet
  const dropped = runPostrouting(state, current, gatewayOf(network.podCidr!))
  if (dropped) return dropped
  recordAtVeth(state, node, target, frame, current.packet)
  recordAtBridge(state, current.network, frame, before)
  recordInPod(state, node, target, frame, current.packet)
  return arrivedAt({ kind: 'pod', node, uid: target.uid }, current.packet)
}

/** Without br_netfilter the bridge is a plain switch, so it does not reverse the DNAT of a Service on a reply. */
function switchTo(state: TraceState, network: MachineNetwork, frame: Frame, target: PodLink, packet: Packet): Arrival {
  const { node } = network
  recordAtVeth(state, node, target, frame, packet)
  recordAtBridge(state, network, frame, packet)
  recordInPod(state, node, target, frame, packet)
  return arrivedAt({ kind: 'pod', node, uid: target.uid }, packet)
}

/** Handles a packet addressed to the bridge that DNAT redirected to one of its ports. */
function bridgeAfterDnat(state: TraceState, current: PacketState, from: PodLink, target: PodLink): Arrival {
  const { node } = current
  const wasResolved = state.resolved.has(`${node} ${target.address}`)
  arpFromBridge(state, current, target.address, target)
  const didArp = !wasResolved && state.resolved.has(`${node} ${target.address}`)
  // A packet that waited for ARP is sent by cni0 itself before it crosses the bridge.
  if (didArp)
    recordAtBridge(
      state,
      current.network,
      { source: bridgeFrame(current.network), destination: podFrame(target) },
      current.packet,
    )
  return bridgeTo(state, current, from, target)
}

function fromBridgePort(
  state: TraceState,
  node: string,
  from: PodLink,
  packet: Packet,
  peer: PodLink | undefined,
): Arrival {
  const current = enterStack(state, node, packet, 'PREROUTING')
  if ('arrived' in current) return current
  if (peer) return bridgeTo(state, current, from, peer)
  const target = reachablePodAt(current.network, current.packet.destination)
  if (target && !target.cali && filtersBridgedPackets(current.network))
    return bridgeAfterDnat(state, current, from, target)
  recordAtBridge(
    state,
    current.network,
    { source: podFrame(from), destination: bridgeFrame(current.network) },
    current.packet,
  )
  return routePacket(state, current)
}

/** Without a bridge, the host routes every packet, even one for a Pod on the same machine. */
function fromRoutedPod(state: TraceState, node: string, link: PodLink, packet: Packet): Arrival {
  const frame: Frame = { source: podFrame(link), destination: `${node}/${vethOf(link)}` }
  recordInPod(state, node, link, frame, packet)
  recordAtVeth(state, node, link, frame, packet)
  return intoMachine(state, node, packet)
}

/** Sends a packet from a Pod. */
export function fromPod(state: TraceState, node: string, link: PodLink, packet: Packet): Arrival {
  const network = state.machines.network(node)
  if (!network) return machineOff(node)
  if (packet.destination === link.address || packet.destination.startsWith('127.'))
    return arrivedAt({ kind: 'pod', node, uid: link.uid }, packet)
  if (!podHasRouteTo(network, link.uid, packet.destination))
    return stoppedWith('unreachable', `${link.name} lost its route to ${packet.destination} when its eth0 went down`)
  if (link.isDown) return stoppedWith('unreachable', `the other end of its eth0, ${vethOf(link)} on ${node}, is down`)
  if (link.cali || !network.podCidr) return fromRoutedPod(state, node, link, packet)
  const isOnLink = contains(parseCidr(network.podCidr), parseIpv4(packet.destination) ?? 0)
  const peer = isOnLink ? reachablePodAt(network, packet.destination) : undefined
  if (isOnLink && !peer && packet.destination !== gatewayOf(network.podCidr))
    return stoppedWith('unreachable', arpFailureMessage(packet.destination, `the bridge of ${node}`))
  arpFromPod(state, node, network, link, peer ? packet.destination : gatewayOf(network.podCidr))
  const frame: Frame = { source: podFrame(link), destination: peer ? podFrame(peer) : bridgeFrame(network) }
  recordInPod(state, node, link, frame, packet)
  recordAtVeth(state, node, link, frame, packet)
  if (peer && !filtersBridgedPackets(network)) return switchTo(state, network, frame, peer, packet)
  return fromBridgePort(state, node, link, packet, peer)
}

// --- routing -------------------------------------------------------------------------------------------------------

/** Delivers a packet to a host process. */
function deliverLocally(state: TraceState, current: PacketState): Arrival {
  const stopped = filterPacket(state, current, 'INPUT') ?? enforcePolicies(state, current, 'INPUT')
  if (stopped) return stopped
  const { tracked, isNew, node } = current
  const packet = tracked && !isNew ? rewriteSource(current.packet, tracked) : current.packet
  return arrivedAt({ kind: 'machine', node }, packet)
}

/** The routing decision after PREROUTING: deliver locally or forward. */
function routePacket(state: TraceState, current: PacketState): Arrival {
  const route = routeTo(current.network, current.packet.destination)
  if (route.device === 'lo') return deliverLocally(state, current)
  if (!forwardsPackets(current.network))
    return stoppedWith('dropped', `${current.node} does not forward the packet: ${IP_FORWARD} is 0`)
  state.hops.push({ hop: 'route', node: current.node, route: route.text })
  current.packet = { ...current.packet, ttl: current.packet.ttl - 1 }
  const stopped = filterPacket(state, current, 'FORWARD') ?? enforcePolicies(state, current, 'POSTROUTING')
  if (stopped) return stopped
  return runPostrouting(state, current, route.source) ?? transmit(state, current, route)
}

/** Sends a packet from a host process. */
export function fromMachine(state: TraceState, node: string, packet: Packet): Arrival {
  const current = enterStack(state, node, packet, 'OUTPUT')
  if ('arrived' in current) return current
  const stopped = filterPacket(state, current, 'OUTPUT')
  if (stopped) return stopped
  const route = routeTo(current.network, current.packet.destination)
  state.hops.push({ hop: 'route', node, route: route.text })
  return runPostrouting(state, current, route.source) ?? transmit(state, current, route)
}

/** The source address that the host uses for a destination. */
export const sourceFor = (network: MachineNetwork, destination: string): string => routeTo(network, destination).source

function transmit(state: TraceState, current: PacketState, route: Route): Arrival {
  if (route.device === 'lo') return overLoopback(state, current)
  if (route.discards) return stoppedWith('lost', `${current.node} drops the packet: ${route.discards}`)
  if (route.device === bridgeName(current.network)) return overBridge(state, current)
  if (route.pod) return overVeth(state, current, route.pod)
  if (route.tunnel) return overTunnel(state, current, route.tunnel)
  return overUplink(state, current, route)
}

function overLoopback(state: TraceState, { node, packet }: PacketState): Arrival {
  recordHop(state, { node, interface: 'lo', frame: { source: `${node}/lo`, destination: `${node}/lo` }, packet })
  const current = enterStack(state, node, packet, 'PREROUTING')
  return 'arrived' in current ? current : deliverLocally(state, current)
}

/** Fails with an ICMP host unreachable error. */
function hostUnreachable(current: PacketState, address: string, where: string): Arrival {
  const icmpError = { node: current.node, offending: current.packet, flagsOrType: HOST_UNREACHABLE }
  return { ...stoppedWith('unreachable', arpFailureMessage(address, where)), icmpError }
}

function overBridge(state: TraceState, current: PacketState): Arrival {
  const { node, packet, network } = current
  const target = reachablePodAt(network, packet.destination)
  arpFromBridge(state, current, packet.destination, target)
  if (!target) return hostUnreachable(current, packet.destination, `the bridge of ${node}`)
  const frame: Frame = { source: bridgeFrame(current.network), destination: podFrame(target) }
  recordAtBridge(state, current.network, frame, packet)
  recordAtVeth(state, node, target, frame, packet)
  recordInPod(state, node, target, frame, packet)
  return arrivedAt({ kind: 'pod', node, uid: target.uid }, packet)
}

function overVeth(state: TraceState, current: PacketState, target: PodLink): Arrival {
  const { node, packet } = current
  if (target.isDown) return hostUnreachable(current, packet.destination, `${vethOf(target)} of ${node}`)
  const frame: Frame = { source: `${node}/${vethOf(target)}`, destination: podFrame(target) }
  recordAtVeth(state, node, target, frame, packet)
  recordInPod(state, node, target, frame, packet)
  return arrivedAt({ kind: 'pod', node, uid: target.uid }, packet)
}

const isPartitioned = ({ machines }: TraceState, from: string, to: string): boolean =>
  machines.isPartitioned?.(from, to) ?? false

const linkCut = (from: string, to: string): Stopped =>
  stoppedWith('lost', `the link between ${from} and ${to} is cut: the packet is dropped silently`)

const unknownVtepMessage = ({ node, publicIp }: Remote): string =>
  `no machine has the address ${publicIp}, which ${node} advertises`

/** Carries the outer packet of a VXLAN, UDP or IP-in-IP tunnel over the node network. */
function overTunnel(state: TraceState, current: PacketState, tunnel: TunnelRoute): Arrival {
  const { node } = current
  const sent = encapsulate(state, current, tunnel)
  const { outer, payload, remote } = sent
  const frame: Frame = { source: `${node}/eth0`, destination: `${remote.node}/eth0` }
  const unsent = filterOuter(state, current.network, outer, 'OUTPUT')
  if (unsent) return unsent
  recordHop(state, { node, interface: 'eth0', frame, packet: outer, ...payload })
  const peer = state.machines.nodeOf(remote.publicIp)
  if (peer === undefined) return stoppedWith('lost', unknownVtepMessage(remote))
  const network = state.machines.network(peer)
  if (!network) return machineOff(peer)
  if (isPartitioned(state, node, peer)) return linkCut(node, peer)
  recordHop(state, { node: peer, interface: 'eth0', frame, packet: outer, ...payload })
  const inner = filterOuter(state, network, outer, 'INPUT') ?? decapsulate(state, network, sent)
  return 'arrived' in inner ? inner : intoMachine(state, peer, inner)
}

function intoMachine(state: TraceState, node: string, packet: Packet): Arrival {
  const current = enterStack(state, node, packet, 'PREROUTING')
  return 'arrived' in current ? current : routePacket(state, current)
}

const isPodAddress = (network: MachineNetwork, address: string): boolean =>
  (network.overlay && cidrContains(network.clusterCidr, address)) || poolOf(network, address) !== undefined

function overUplink(state: TraceState, current: PacketState, { nextHop }: Route): Arrival {
  const { node, packet, network } = current
  const peer = state.machines.nodeOf(nextHop)
  const isReachable = peer !== undefined || nextHop === network.uplink.gateway || state.machines.isNeighbour?.(nextHop)
  if (!isReachable) return hostUnreachable(current, nextHop, network.uplink.cidr)
  const frame: Frame = { source: `${node}/eth0`, destination: peer ? `${peer}/eth0` : 'outside/br0' }
  recordHop(state, { node, interface: 'eth0', frame, packet })
  if (isPartitioned(state, node, peer ?? 'outside')) return linkCut(node, peer ?? 'outside')
  if (peer === undefined && isPodAddress(network, packet.destination))
    return stoppedWith(
      'lost',
      `${node} has no route to ${packet.destination}, and its default gateway drops the packet`,
    )
  if (peer === undefined && state.machines.isServiceAddress?.(packet.destination))
    return stoppedWith(
      'lost',
      `no Service rule on ${node} matches the packet for ${packet.destination}, and the default gateway drops it`,
    )
  if (peer === undefined) return arrivedAt({ kind: 'outside' }, packet)
  if (!state.machines.network(peer)) return machineOff(peer)
  recordHop(state, { node: peer, interface: 'eth0', frame, packet })
  return intoMachine(state, peer, packet)
}

/** An unassigned address on the node network is unreachable; any other has no route from outside. */
const unroutableFromOutside = (address: string): Stopped =>
  contains(parseCidr(NODE_NETWORK.cidr), parseIpv4(address) ?? 0)
    ? stoppedWith('unreachable', arpFailureMessage(address, "the machines' network"))
    : stoppedWith('lost', `${address} is not routable from outside the cluster`)

/** Sends a packet from outside the cluster. */
export function fromOutside(state: TraceState, packet: Packet): Arrival {
  const { machines } = state
  const node = machines.nodeOf(packet.destination) ?? machines.outsideRoute?.(packet)
  if (node === undefined) return unroutableFromOutside(packet.destination)
  const frame: Frame = { source: 'outside/br0', destination: `${node}/eth0` }
  recordHop(state, { interface: 'br0', frame, packet })
  if (isPartitioned(state, 'outside', node)) return linkCut('outside', node)
  if (!machines.network(node)) return machineOff(node)
  recordHop(state, { node, interface: 'eth0', frame, packet })
  return intoMachine(state, node, packet)
}
