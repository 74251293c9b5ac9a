/**
 * A packet's passage through one machine: conntrack, the netfilter hooks, NetworkPolicy checks, and the hops recorded
 * for the trace.
 *
 * Upstream: the kernel's netfilter hooks and nf_conntrack
 */

import { formatIpv4, parseIpv4 } from '../../std/ipv4.ts'
import {
  type ConntrackEntry,
  findConntrackEntry,
  newConntrackEntry,
  rewriteDestination,
  rewriteSource,
  type Tracked,
  withDnat,
  withSnat,
} from './conntrack.ts'
import { bridgeName, type MachineNetwork, type PodLink, vethOf } from './machine-network.ts'
import { type Decision, evaluateHook, type MatchContext, type MatchFields } from './netfilter.ts'
import type { Frame, Hop, InterfaceHop, NetworkLocation, Outcome, Packet } from './packet.ts'
import { isLocalAddress } from './route.ts'
import type { ConnectionState, Hook, TableName, Tables } from './rule.ts'
import { machineTables } from './tables.ts'
import type { NetworkTopology } from './topology.ts'

/** The state accumulated by one trace, over the request and the reply. */
export interface TraceState {
  readonly machines: NetworkTopology
  readonly hops: Hop[]
  readonly conntrackEntries: Map<string, ConntrackEntry[]>
  readonly affinityUpdates: { readonly node: string; readonly endpointChain: string; readonly source: string }[]
  readonly resolved: Set<string>
}

export interface Arrived {
  readonly arrived: true
  readonly place: NetworkLocation
  readonly packet: Packet
}

export interface Stopped {
  readonly arrived: false
  readonly outcome: Outcome
  readonly words: string
  /** The ICMP error to send back: its sender, the offending packet and its type. Absent for a silent drop. */
  readonly said?: { readonly node: string; readonly about: Packet; readonly note: string }
}

export type Arrival = Arrived | Stopped

export interface PacketState {
  readonly node: string
  readonly network: MachineNetwork
  readonly tables: Tables
  packet: Packet
  tracked: Tracked | undefined
  /** Whether this is the connection's first packet here. Only that one traverses the nat table. */
  fresh: boolean
  mark: number
}

export const newTraceState = (machines: NetworkTopology): TraceState => ({
  machines,
  hops: [],
  conntrackEntries: new Map(),
  affinityUpdates: [],
  resolved: new Set(),
})

export const arrivedAt = (place: NetworkLocation, packet: Packet): Arrived => ({ arrived: true, place, packet })

export const stoppedWith = (outcome: Outcome, message: string): Stopped => ({ arrived: false, outcome, words: message })

const PORT_UNREACHABLE = 'destination unreachable code 3'

export const machineOff = (node: string): Stopped =>
  stoppedWith('lost', `${node} is not running, so the packet is not forwarded`)

const endpointText = ({ destination, destinationPort }: Packet): string => `${destination}:${destinationPort}`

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

const isIcmpError = ({ note }: Packet): boolean => note.startsWith('destination unreachable')

function statesOf({ packet, fresh, tracked }: PacketState): readonly ConnectionState[] {
  if (isIcmpError(packet)) return ['RELATED']
  const entry = tracked?.entry
  const redirected = entry && entry.original.destination !== entry.reply.source
  return [fresh ? 'NEW' : 'ESTABLISHED', ...(redirected ? (['DNAT'] as const) : [])]
}

function matchFieldsOf(current: PacketState): MatchFields {
  const { protocol, source, destination, destinationPort } = current.packet
  return {
    protocol,
    source: parseIpv4(source) ?? 0,
    destination: parseIpv4(destination) ?? 0,
    destinationPort,
    states: statesOf(current),
    mark: current.mark,
  }
}

function matchContextOf({ machines }: TraceState, { node, network, packet }: PacketState): MatchContext {
  return {
    isLocal: (address) => isLocalAddress(network, formatIpv4(address)),
    takes: (share, chain, index, always) =>
      machines.draw('endpoint', node, chain, index, packet.source, always ? 0 : packet.sourcePort) * 0x80000000 < share,
    hasAffinity: (chain, source, seconds) => machines.hasAffinity?.(node, chain, formatIpv4(source), seconds) ?? false,
  }
}

function runTable(state: TraceState, current: PacketState, table: TableName, hook: Hook): Decision {
  const decision = evaluateHook(current.tables[table], hook, matchFieldsOf(current), matchContextOf(state, current))
  const { rules, affinityUpdates } = decision
  if (rules.length > 0) state.hops.push({ hop: 'rules', node: current.node, hook, table, rules })
  for (const endpointChain of affinityUpdates)
    state.affinityUpdates.push({ node: current.node, endpointChain, source: current.packet.source })
  current.mark = decision.mark
  return decision
}

export function conntrackOf(state: TraceState, node: string): ConntrackEntry[] {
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
function dropUnconfirmed(state: TraceState, { node, tracked, fresh }: PacketState): void {
  if (!fresh || !tracked) return
  const list = conntrackOf(state, node)
  list.splice(list.indexOf(tracked.entry), 1)
}

/** Enters a machine's network stack: applies an existing conntrack entry, or runs the mangle and nat tables. */
export function enterStack(
  state: TraceState,
  node: string,
  packet: Packet,
  hook: 'PREROUTING' | 'OUTPUT',
): PacketState | Stopped {
  const network = state.machines.network(node)
  if (!network) return machineOff(node)
  const tables = machineTables(network, state.machines.proxyTables(node))
  const current: PacketState = { node, network, tables, packet, tracked: undefined, fresh: false, mark: 0 }
  if (isIcmpError(packet)) return current
  current.tracked = findConntrackEntry(conntrackOf(state, node), packet)
  if (current.tracked) {
    current.packet = rewriteDestination(packet, current.tracked)
    return current
  }
  current.fresh = true
  const stopped = filterPacket(state, current, hook, 'mangle')
  if (stopped) return stopped
  const { target } = runTable(state, current, 'nat', hook)
  const entry = newConntrackEntry(packet)
  track(state, current, target?.to === 'DNAT' ? withDnat(entry, target.address, target.port) : entry)
  current.packet = rewriteDestination(packet, current.tracked!)
  return current
}

/** Runs POSTROUTING, which applies masquerading. */
export function runPostrouting(state: TraceState, current: PacketState, outgoing: string): void {
  if (!current.tracked) return
  if (current.fresh && runTable(state, current, 'nat', 'POSTROUTING').verdict === 'MASQUERADE') {
    const { source, sourcePort } = current.packet
    const drawn = state.machines.draw('masquerade port', current.node, source, sourcePort, outgoing)
    const port = current.packet.protocol === 'icmp' ? sourcePort : 1024 + Math.floor(drawn * (65536 - 1024))
    track(state, current, withSnat(current.tracked.entry, outgoing, port))
  }
  current.packet = rewriteSource(current.packet, current.tracked)
}

const lastRule = (rules: readonly string[]): string => rules.at(-1) ?? ''

/** Runs a filtering table at a hook. Returns undefined if the packet is accepted. */
export function filterPacket(
  state: TraceState,
  current: PacketState,
  hook: Hook,
  table: TableName = 'filter',
): Stopped | undefined {
  const { verdict, rules } = runTable(state, current, table, hook)
  if (verdict !== 'DROP' && verdict !== 'REJECT') return undefined
  dropUnconfirmed(state, current)
  const where = `on ${current.node} by the rule "${lastRule(rules)}"`
  const { packet } = current
  if (verdict === 'DROP') return stoppedWith('dropped', `the packet to ${endpointText(packet)} was dropped ${where}`)
  const icmpError = { node: current.node, about: packet, note: PORT_UNREACHABLE }
  return {
    ...stoppedWith('rejected', `the connection to ${endpointText(packet)} was refused ${where}`),
    said: icmpError,
  }
}

/** Enforces NetworkPolicies on a connection's first packet, after DNAT and before SNAT. */
export function enforcePolicies(
  state: TraceState,
  current: PacketState,
  hook: 'INPUT' | 'POSTROUTING',
): Stopped | undefined {
  const { node, packet, fresh } = current
  const decision = fresh ? state.machines.judge?.(node, hook, packet) : undefined
  if (!decision || decision.reasons.length === 0) return undefined
  state.hops.push({ hop: 'rules', node, hook, table: 'policies', rules: decision.reasons })
  if (decision.allowed) return undefined
  dropUnconfirmed(state, current)
  return stoppedWith(
    'dropped',
    `the packet to ${endpointText(packet)} was dropped on ${node}: ${decision.reasons.at(-1)}`,
  )
}
