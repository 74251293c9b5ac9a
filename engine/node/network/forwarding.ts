/**
 * Packet forwarding: from a Pod through its veth and the bridge, through netfilter and routing, and over VXLAN to
 * another machine. Every interface and matching rule is recorded as a hop.
 *
 * Upstream: the kernel's bridge (with br_netfilter), IP forwarding and VXLAN
 * Left out: fragmentation and MTU, reverse path filtering (rp_filter is off), multicast.
 */
import { draw } from '../../std/draw.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { macOf } from '../../std/mac-address.ts'
import { arpFromBridge, arpFromPod } from './arp.ts'
import { type FlannelLease, gatewayOf, VNI, VXLAN_OVERHEAD, VXLAN_PORT } from './cni/flannel.ts'
import { findConntrackEntry, newConntrackEntry, rewriteSource } from './conntrack.ts'
import { type MachineNetwork, NODE_NETWORK, type PodLink, podAt, vethOf } from './machine-network.ts'
import type { Frame, Packet } from './packet.ts'
import {
  type Arrival,
  arrivedAt,
  conntrackOf,
  enforcePolicies,
  enterStack,
  filterPacket,
  machineOff,
  type PacketState,
  podFrame,
  recordAtBridge,
  recordAtVeth,
  recordHop,
  recordInPod,
  runPostrouting,
  type Stopped,
  stoppedWith,
  type TraceState,
} from './packet-state.ts'
import { type Route, routeTo } from './route.ts'

const HOST_UNREACHABLE = 'destination unreachable code 1'

const EPHEMERAL_FIRST = 32768
const EPHEMERAL_COUNT = 28232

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
  runPostrouting(state, current, gatewayOf(network.podCidr!))
  recordAtVeth(state, node, target, frame, current.packet)
  recordAtBridge(state, node, frame, before)
  recordInPod(state, node, target, frame, current.packet)
  return arrivedAt({ of: 'pod', node, uid: target.uid }, current.packet)
}

/** Handles a packet addressed to the bridge that DNAT redirected to one of its ports. */
function bridgeAfterDnat(state: TraceState, current: PacketState, from: PodLink, target: PodLink): Arrival {
  const { node } = current
  const wasResolved = state.resolved.has(`${node} ${target.address}`)
  arpFromBridge(state, current, target.address, target)
  const didArp = !wasResolved && state.resolved.has(`${node} ${target.address}`)
  // A packet that waited for ARP is sent by cni0 itself before it crosses the bridge.
  if (didArp) recordAtBridge(state, node, { source: `${node}/cni0`, destination: podFrame(target) }, current.packet)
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
  if (target) return bridgeAfterDnat(state, current, from, target)
  recordAtBridge(state, node, { source: podFrame(from), destination: `${node}/cni0` }, current.packet)
  return routePacket(state, current)
}

/** Sends a packet from a Pod. */
export function fromPod(state: TraceState, node: string, link: PodLink, packet: Packet): Arrival {
  const network = state.machines.network(node)
  if (!network?.podCidr) return machineOff(node)
  if (packet.destination === link.address || packet.destination.startsWith('127.'))
    return arrivedAt({ of: 'pod', node, uid: link.uid }, packet)
  if (link.isDown) return stoppedWith('unreachable', `the other end of its eth0, ${vethOf(link)} on ${node}, is down`)
  const isOnLink = contains(parseCidr(network.podCidr), parseIpv4(packet.destination) ?? 0)
  const peer = isOnLink ? reachablePodAt(network, packet.destination) : undefined
  if (isOnLink && !peer && packet.destination !== gatewayOf(network.podCidr))
    return stoppedWith('unreachable', arpFailureMessage(packet.destination, `the bridge of ${node}`))
  arpFromPod(state, node, network, link, peer ? packet.destination : gatewayOf(network.podCidr))
  const frame: Frame = { source: podFrame(link), destination: peer ? podFrame(peer) : `${node}/cni0` }
  recordInPod(state, node, link, frame, packet)
  recordAtVeth(state, node, link, frame, packet)
  return fromBridgePort(state, node, link, packet, peer)
}

// --- routing -------------------------------------------------------------------------------------------------------

/** Delivers a packet to a host process. */
function deliverLocally(state: TraceState, current: PacketState): Arrival {
  const stopped = filterPacket(state, current, 'INPUT') ?? enforcePolicies(state, current, 'INPUT')
  if (stopped) return stopped
  const { tracked, fresh, node } = current
  const packet = tracked && !fresh ? rewriteSource(current.packet, tracked) : current.packet
  return arrivedAt({ of: 'machine', node }, packet)
}

/** The routing decision after PREROUTING: deliver locally or forward. */
function routePacket(state: TraceState, current: PacketState): Arrival {
  const route = routeTo(current.network, current.packet.destination)
  if (route.device === 'lo') return deliverLocally(state, current)
  state.hops.push({ hop: 'route', node: current.node, route: route.text })
  current.packet = { ...current.packet, ttl: current.packet.ttl - 1 }
  const stopped = filterPacket(state, current, 'FORWARD') ?? enforcePolicies(state, current, 'POSTROUTING')
  if (stopped) return stopped
  runPostrouting(state, current, route.source)
  return transmit(state, current, route)
}

/** Sends a packet from a host process. */
export function fromMachine(state: TraceState, node: string, packet: Packet): Arrival {
  const current = enterStack(state, node, packet, 'OUTPUT')
  if ('arrived' in current) return current
  const stopped = filterPacket(state, current, 'OUTPUT')
  if (stopped) return stopped
  const route = routeTo(current.network, current.packet.destination)
  state.hops.push({ hop: 'route', node, route: route.text })
  runPostrouting(state, current, route.source)
  return transmit(state, current, route)
}

/** The source address that the host uses for a destination. */
export const sourceFor = (network: MachineNetwork, destination: string): string => routeTo(network, destination).source

function transmit(state: TraceState, current: PacketState, route: Route): Arrival {
  if (route.device === 'lo') return overLoopback(state, current)
  if (route.device === 'cni0') return overBridge(state, current)
  if (route.device === 'flannel.1') return overVxlan(state, current, route)
  return overUplink(state, current, route)
}

function overLoopback(state: TraceState, { node, packet }: PacketState): Arrival {
  recordHop(state, { node, interface: 'lo', frame: { source: `${node}/lo`, destination: `${node}/lo` }, packet })
  const current = enterStack(state, node, packet, 'PREROUTING')
  return 'arrived' in current ? current : deliverLocally(state, current)
}

/** Fails with an ICMP host unreachable error. */
function hostUnreachable(current: PacketState, address: string, where: string): Arrival {
  const icmpError = { node: current.node, about: current.packet, note: HOST_UNREACHABLE }
  return { ...stoppedWith('unreachable', arpFailureMessage(address, where)), said: icmpError }
}

function overBridge(state: TraceState, current: PacketState): Arrival {
  const { node, packet, network } = current
  const target = reachablePodAt(network, packet.destination)
  arpFromBridge(state, current, packet.destination, target)
  if (!target) return hostUnreachable(current, packet.destination, `the bridge of ${node}`)
  const frame: Frame = { source: `${node}/cni0`, destination: podFrame(target) }
  recordAtBridge(state, node, frame, packet)
  recordAtVeth(state, node, target, frame, packet)
  recordInPod(state, node, target, frame, packet)
  return arrivedAt({ of: 'pod', node, uid: target.uid }, packet)
}

const isCut = ({ machines }: TraceState, from: string, to: string): boolean => machines.isCut?.(from, to) ?? false

const linkCut = (from: string, to: string): Stopped =>
  stoppedWith('lost', `the link between ${from} and ${to} is cut: the packet is dropped silently`)

/** The outer UDP source port is a hash of the inner flow, which keeps each connection on one path. */
const outerPort = ({ source, sourcePort, destination, destinationPort }: Packet): number =>
  EPHEMERAL_FIRST + Math.floor(draw(0, 'vxlan', source, sourcePort, destination, destinationPort) * EPHEMERAL_COUNT)

const encapsulate = (inner: Packet, from: string, to: string): Packet => ({
  protocol: 'udp',
  source: from,
  sourcePort: outerPort(inner),
  destination: to,
  destinationPort: VXLAN_PORT,
  ttl: 64,
  length: inner.length + VXLAN_OVERHEAD,
  note: '',
})

/** Adds a conntrack entry for the outer VXLAN packet. */
function trackOuter(state: TraceState, node: string, outer: Packet): void {
  const list = conntrackOf(state, node)
  if (!findConntrackEntry(list, outer)) list.push(newConntrackEntry(outer))
}

const unknownVtepMessage = ({ node, publicIp }: FlannelLease): string =>
  `no machine has the address ${publicIp}, which ${node} advertises`

const wrongMacMessage = ({ mac }: FlannelLease, node: string): string =>
  `flannel.1 of ${node} drops the packet: its destination MAC address ${mac} does not match`

function overVxlan(state: TraceState, current: PacketState, route: Route): Arrival {
  const { node, packet, network } = current
  const lease = route.lease!
  const frame: Frame = { source: `${node}/flannel.1`, destination: `${lease.node}/flannel.1` }
  recordHop(state, { node, interface: 'flannel.1', frame, packet })
  const outer = encapsulate(packet, network.address, lease.publicIp)
  const outerFrame: Frame = { source: `${node}/eth0`, destination: `${lease.node}/eth0` }
  const vxlan = { vni: VNI, frame, packet }
  trackOuter(state, node, outer)
  recordHop(state, { node, interface: 'eth0', frame: outerFrame, packet: outer, vxlan })
  const peer = state.machines.nodeOf(lease.publicIp)
  if (peer === undefined) return stoppedWith('lost', unknownVtepMessage(lease))
  if (!state.machines.network(peer)?.overlay) return machineOff(peer)
  if (isCut(state, node, peer)) return linkCut(node, peer)
  trackOuter(state, peer, outer)
  recordHop(state, { node: peer, interface: 'eth0', frame: outerFrame, packet: outer, vxlan })
  if (lease.mac !== macOf(peer, 'flannel.1')) return stoppedWith('lost', wrongMacMessage(lease, peer))
  recordHop(state, { node: peer, interface: 'flannel.1', frame, packet })
  return intoMachine(state, peer, packet)
}

function intoMachine(state: TraceState, node: string, packet: Packet): Arrival {
  const current = enterStack(state, node, packet, 'PREROUTING')
  return 'arrived' in current ? current : routePacket(state, current)
}

function overUplink(state: TraceState, current: PacketState, { nextHop }: Route): Arrival {
  const { node, packet, network } = current
  const peer = state.machines.nodeOf(nextHop)
  const isReachable = peer !== undefined || nextHop === network.uplink.gateway || state.machines.isNeighbour?.(nextHop)
  if (!isReachable) return hostUnreachable(current, nextHop, network.uplink.cidr)
  const frame: Frame = { source: `${node}/eth0`, destination: peer ? `${peer}/eth0` : 'outside/br0' }
  recordHop(state, { node, interface: 'eth0', frame, packet })
  if (isCut(state, node, peer ?? 'outside')) return linkCut(node, peer ?? 'outside')
  if (peer === undefined) return arrivedAt({ of: 'outside' }, packet)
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
  if (isCut(state, 'outside', node)) return linkCut('outside', node)
  if (!machines.network(node)) return machineOff(node)
  recordHop(state, { node, interface: 'eth0', frame, packet })
  return intoMachine(state, node, packet)
}
