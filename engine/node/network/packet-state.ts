/**
 * A packet's passage through one machine: conntrack, the netfilter hooks, NetworkPolicy checks, and the hops recorded for the trace.
 *
 * Upstream: the kernel's netfilter hooks and nf_conntrack
 */

import {
  type ConntrackEntry,
  findConntrackEntry,
  newConntrackEntry,
  rewriteDestination,
  rewriteSource,
  withDnat,
  withSnat,
} from './conntrack.ts'
import { rulesetOf } from './firewall.ts'
import { logKernelMessage, runTable } from './hooks.ts'
import { CONNTRACK_MAX, sysctlOf } from './kernel-settings.ts'
import { bridgeName, type MachineNetwork, type PodLink, vethOf } from './machine-network.ts'
import {
  type Frame,
  type InterfaceHop,
  isIcmpError,
  type NetworkLocation,
  type Outcome,
  type Packet,
} from './packet.ts'
import { type FirewallTable, type Hook, REJECT_CODES, type Target } from './rule.ts'
import { machineTables } from './tables.ts'
import type { NetworkTopology } from './topology.ts'
import type { PacketState, TraceState } from './trace-state.ts'

export interface Arrived {
  readonly arrived: true
  readonly location: NetworkLocation
  readonly packet: Packet
}

export interface Stopped {
  readonly arrived: false
  readonly outcome: Outcome
  readonly explanation: string
  /** The ICMP error to send back: its sender, the offending packet and its type. Absent for a silent drop. */
  readonly icmpError?: {
    readonly node: string
    readonly offending: Packet
    readonly flagsOrType: string
    readonly mtu?: number
  }
  /** The MTU that the packet exceeded, if its sender has learned it. */
  readonly mtu?: number
}

export type Arrival = Arrived | Stopped

export const newTraceState = (machines: NetworkTopology): TraceState => ({
  machines,
  hops: [],
  conntrackEntries: new Map(),
  affinityUpdates: [],
  resolved: new Set(),
  kernelRecords: [],
})

export const arrivedAt = (location: NetworkLocation, packet: Packet): Arrived => ({ arrived: true, location, packet })

export const stoppedWith = (outcome: Outcome, message: string): Stopped => ({
  arrived: false,
  outcome,
  explanation: message,
})

export const TABLE_FULL = 'nf_conntrack: nf_conntrack: table full, dropping packet'

export const machineOff = (node: string): Stopped =>
  stoppedWith('lost', `${node} is not running, so the packet is not forwarded`)

const endpointText = ({ protocol, destination, destinationPort }: Packet): string =>
  protocol === 'ipip' ? destination : `${destination}:${destinationPort}`

export const podFrame = (link: PodLink): string => `${link.name}/eth0`

export const bridgeFrame = (network: MachineNetwork): string => `${network.node}/${bridgeName(network)}`

export function recordHop(state: TraceState, hop: Omit<InterfaceHop, 'hop'>): void {
  state.hops.push({ hop: 'interface', ...hop })
}

export function recordAtBridge(state: TraceState, network: MachineNetwork, frame: Frame, packet: Packet): void {
  recordHop(state, { node: network.node, interface: bridgeName(network), frame, packet })
}

export const recordAtVeth = (state: TraceState, node: string, link: PodLink, frame: Frame, packet: Packet): void =>
  recordHop(state, { node, interface: vethOf(link), pod: link.name, frame, packet })

export const recordInPod = (state: TraceState, node: string, link: PodLink, frame: Frame, packet: Packet): void =>
  recordHop(state, { node, interface: 'eth0', pod: link.name, frame, packet })

function conntrackOf(state: TraceState, node: string): ConntrackEntry[] {
  const list = state.conntrackEntries.get(node) ?? []
  state.conntrackEntries.set(node, list)
  return list
}

function track(state: TraceState, current: PacketState, entry: ConntrackEntry): void {
  const list = conntrackOf(state, current.node)
  const index = current.tracked ? list.indexOf(current.tracked.entry) : -1
  if (index >= 0) list[index] = entry
  else list.push(entry)
  current.tracked = { entry: entry, direction: 'original' }
}

/** Removes the unconfirmed conntrack entry of a dropped first packet. */
function dropUnconfirmed(state: TraceState, { node, tracked, isNew }: PacketState): void {
  if (!isNew || !tracked) return
  const list = conntrackOf(state, node)
  list.splice(list.indexOf(tracked.entry), 1)
}

function dropIfTableFull(state: TraceState, { node, network }: PacketState): Stopped | undefined {
  const limit = Number(sysctlOf(network, CONNTRACK_MAX) ?? 0)
  if (limit === 0 || (state.machines.assuredFlows?.(node) ?? 0) < limit) return undefined
  logKernelMessage(state, node, TABLE_FULL)
  return stoppedWith('dropped', `${node} drops the packet: its conntrack table is full (${CONNTRACK_MAX} = ${limit})`)
}

/** Creates the conntrack entry of a new connection, with the DNAT that the nat table chooses. */
function trackNew(state: TraceState, current: PacketState, hook: Hook): void {
  const { packet, network } = current
  const { target } = runTable(state, current, 'nat', hook)
  const entry = newConntrackEntry(packet)
  if (target?.to === 'DNAT' || target?.to === 'REDIRECT') {
    const address = target.to === 'DNAT' ? target.address : hook === 'OUTPUT' ? '127.0.0.1' : network.address
    track(state, current, withDnat(entry, address, target.port || packet.destinationPort))
  } else track(state, current, entry)
}

/** Enters a machine's network stack: the raw table, conntrack, the mangle table and, for a new connection, DNAT. */
export function enterStack(
  state: TraceState,
  node: string,
  packet: Packet,
  hook: 'PREROUTING' | 'OUTPUT',
): PacketState | Stopped {
  const { machines } = state
  const network = machines.network(node)
  if (!network) return machineOff(node)
  const firewall = network.kernel?.firewall
  const tables = rulesetOf(machineTables(network, machines.proxyTables(node)), firewall, machines.now ?? 0)
  const inputInterface =
    hook === 'OUTPUT' ? '' : (state.hops.findLast((hop) => hop.hop === 'interface')?.interface ?? '')
  const current: PacketState = {
    node,
    network,
    tables,
    inputInterface,
    packet,
    tracked: undefined,
    isNew: false,
    mark: 0,
  }
  const refused = firewall && filterWith(state, current, hook, 'raw')
  if (refused) return refused
  if (!current.isUntracked && !isIcmpError(packet)) {
    current.tracked = findConntrackEntry(conntrackOf(state, node), packet)
    current.isNew = !current.tracked
  }
  const full = current.isNew ? dropIfTableFull(state, current) : undefined
  const stopped = full ?? (current.isNew || firewall ? filterWith(state, current, hook, 'mangle') : undefined)
  if (stopped) return stopped
  if (current.isNew) trackNew(state, current, hook)
  if (current.tracked) current.packet = rewriteDestination(current.packet, current.tracked)
  if (current.isNew) machines.onNewConnection?.(node, packet, current.packet)
  return current
}

/** Runs POSTROUTING, which applies SNAT. Returns undefined unless the mangle table drops the packet. */
export function runPostrouting(state: TraceState, current: PacketState, outgoing: string): Stopped | undefined {
  const stopped = current.network.kernel?.firewall && filterWith(state, current, 'POSTROUTING', 'mangle')
  if (stopped || !current.tracked) return stopped
  const { target } = current.isNew ? runTable(state, current, 'nat', 'POSTROUTING') : {}
  const { protocol, source, sourcePort } = current.packet
  if (target?.to === 'SNAT')
    track(state, current, withSnat(current.tracked.entry, target.address, target.port || sourcePort))
  if (target?.to === 'MASQUERADE') {
    const drawn = state.machines.draw('masquerade port', current.node, source, sourcePort, outgoing)
    const port = protocol === 'icmp' || target.keepsPort ? sourcePort : 1024 + Math.floor(drawn * (65536 - 1024))
    track(state, current, withSnat(current.tracked.entry, outgoing, port))
  }
  current.packet = rewriteSource(current.packet, current.tracked)
  return undefined
}

/** A client reports a reset or a closed port as a refused connection, and any other ICMP error as a missing route. */
function rejection({ node, packet }: PacketState, target: Extract<Target, { to: 'REJECT' }>, where: string): Stopped {
  const code = target.with === undefined ? REJECT_CODES['icmp-port-unreachable'] : REJECT_CODES[target.with]
  const outcome = code === undefined || code === REJECT_CODES['icmp-port-unreachable'] ? 'rejected' : 'unreachable'
  const icmpError = {
    node,
    offending: packet,
    flagsOrType: code === undefined ? '.R' : `destination unreachable code ${code}`,
  }
  const stopped = stoppedWith(outcome, `the connection to ${endpointText(packet)} was refused ${where}`)
  return isIcmpError(packet) ? stopped : { ...stopped, icmpError }
}

function filterWith(state: TraceState, current: PacketState, hook: Hook, table: FirewallTable): Stopped | undefined {
  const { verdict, target, rules } = runTable(state, current, table, hook)
  if (verdict !== 'DROP' && verdict !== 'REJECT') return undefined
  dropUnconfirmed(state, current)
  const where = `on ${current.node} by the ${target ? 'rule' : 'policy'} "${rules.at(-1)}"`
  if (target?.to === 'REJECT') return rejection(current, target, where)
  return stoppedWith('dropped', `the packet to ${endpointText(current.packet)} was dropped ${where}`)
}

/** Runs the filtering tables at a hook. Returns undefined if the packet is accepted. */
export function filterPacket(state: TraceState, current: PacketState, hook: Hook): Stopped | undefined {
  const hasMangle = hook !== 'OUTPUT' && current.network.kernel?.firewall
  return (
    (hasMangle ? filterWith(state, current, hook, 'mangle') : undefined) ?? filterWith(state, current, hook, 'filter')
  )
}

/**
 * Passes the outer packet of a tunnel through the sender's or the receiver's stack. No component has rules for it, so
 * on an unchanged machine it is only tracked. An ICMP error about it does not reach the sender of the inner packet.
 */
export function filterOuter(
  state: TraceState,
  network: MachineNetwork,
  outer: Packet,
  hook: 'OUTPUT' | 'INPUT',
): Stopped | undefined {
  const { node, kernel } = network
  if (!kernel?.firewall) {
    const list = conntrackOf(state, node)
    if (!findConntrackEntry(list, outer)) list.push(newConntrackEntry(outer))
    return undefined
  }
  const current = enterStack(state, node, outer, hook === 'INPUT' ? 'PREROUTING' : hook)
  if ('arrived' in current) return current
  // Each direction of a tunnel is a flow of its own, which conntrack never sees answered.
  const unanswered = outer.sourcePort === outer.destinationPort ? current : { ...current, isNew: !current.isUntracked }
  const stopped = filterPacket(state, unanswered, hook)
  return stopped && { ...stopped, outcome: 'dropped' }
}

/** Enforces NetworkPolicies on a connection's first packet, after DNAT and before SNAT. */
export function enforcePolicies(
  state: TraceState,
  current: PacketState,
  hook: 'INPUT' | 'POSTROUTING',
): Stopped | undefined {
  const { node, packet, isNew } = current
  const decision = isNew ? state.machines.checkPolicies?.(node, hook, packet) : undefined
  if (!decision || decision.reasons.length === 0) return undefined
  state.hops.push({ hop: 'rules', node, hook, table: 'policies', rules: decision.reasons })
  if (decision.allowed) return undefined
  dropUnconfirmed(state, current)
  return stoppedWith(
    'dropped',
    `the packet to ${endpointText(packet)} was dropped on ${node}: ${decision.reasons.at(-1)}`,
  )
}
