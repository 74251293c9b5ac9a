/**
 * Runs one iptables table at one hook for a packet: supplies the fields that rules match, applies LOG, TCPMSS and NOTRACK, and notes the
 * matching rules for the trace and the counters.
 *
 * Upstream: the kernel's netfilter hooks, xt_LOG, xt_TCPMSS
 * Left out: the MAC, TOS, ID and WINDOW fields of a LOG line.
 */

import { formatIpv4, parseIpv4 } from '../../std/ipv4.ts'
import { mtuOf } from './iproute2.ts'
import { bridgeName, bridgePorts, vethOf } from './machine-network.ts'
import {
  type Decision,
  evaluateHook,
  icmpTypeOf,
  type MatchContext,
  type MatchFields,
  tcpFlagsOf,
} from './netfilter.ts'
import { isIcmpError } from './packet.ts'
import { isLocalAddress, routeTo } from './route.ts'
import { type ConnectionState, type FirewallTable, type Hook, policyOf, TCP_FLAGS } from './rule.ts'
import type { PacketState, TraceState } from './trace-state.ts'

function statesOf({ packet, isNew, tracked, isUntracked }: PacketState): readonly ConnectionState[] {
  if (isUntracked) return ['UNTRACKED']
  if (isIcmpError(packet)) return ['RELATED']
  const states: ConnectionState[] = [isNew ? 'NEW' : 'ESTABLISHED']
  if (tracked && tracked.entry.original.destination !== tracked.entry.reply.source) states.push('DNAT')
  if (tracked && tracked.entry.original.source !== tracked.entry.reply.destination) states.push('SNAT')
  return states
}

function matchFieldsOf(current: PacketState): MatchFields {
  const { protocol, source, sourcePort, destination, destinationPort, length, flagsOrType } = current.packet
  return {
    protocol,
    source: parseIpv4(source) ?? 0,
    destination: parseIpv4(destination) ?? 0,
    sourcePort,
    destinationPort,
    length,
    flagsOrType,
    states: statesOf(current),
    mark: current.mark,
  }
}

/** For a packet from a bridge port, iptables sees the bridge. */
function interfaceAt(
  { network, packet, inputInterface }: PacketState,
  hook: Hook,
  direction: 'input' | 'output',
): string {
  if (direction === 'output')
    return hook === 'PREROUTING' || hook === 'INPUT' ? '' : routeTo(network, packet.destination).device
  if (hook === 'POSTROUTING') return ''
  return bridgePorts(network).some((link) => vethOf(link) === inputInterface) ? bridgeName(network) : inputInterface
}

function logLine(current: PacketState, hook: Hook): string {
  const { protocol, source, sourcePort, destination, destinationPort, length, ttl, flagsOrType } = current.packet
  const [type, code] = icmpTypeOf(flagsOrType)
  const flags = TCP_FLAGS.filter(
    (_name, bit) => protocol === 'tcp' && tcpFlagsOf(flagsOrType) & (1 << bit),
  ).toReversed()
  return [
    `IN=${interfaceAt(current, hook, 'input')} OUT=${interfaceAt(current, hook, 'output')}`,
    `SRC=${source} DST=${destination} LEN=${length} TTL=${ttl} PROTO=${protocol === 'ipip' ? 4 : protocol.toUpperCase()}`,
    ...(protocol === 'ipip'
      ? []
      : [protocol === 'icmp' ? `TYPE=${type} CODE=${code}` : `SPT=${sourcePort} DPT=${destinationPort}`]),
    ...flags,
  ].join(' ')
}

function clampMss(state: TraceState, current: PacketState, requested: number | undefined): void {
  const { network, packet } = current
  if (packet.mss === undefined) return
  const mtus = [packet.source, packet.destination].map((address) => mtuOf(network, routeTo(network, address).device))
  const mss = Math.min(packet.mss, requested ?? Math.min(...mtus) - 40)
  current.packet = { ...packet, mss }
  state.clampedMss = Math.min(mss, state.clampedMss ?? mss)
}

export const logKernelMessage = (state: TraceState, node: string, message: string): void =>
  void state.kernelRecords.push({ node, hopCount: state.hops.length, message })

function matchContextOf(state: TraceState, current: PacketState, hook: Hook): MatchContext {
  const { machines } = state
  const { node, network, packet } = current
  return {
    interfaceOf: (direction) => interfaceAt(current, hook, direction),
    apply: (target) => {
      if (target.to === 'LOG') logKernelMessage(state, node, `${target.prefix ?? ''}${logLine(current, hook)}`)
      else if (target.to === 'TCPMSS') clampMss(state, current, target.mss)
      else current.isUntracked = true
    },
    isLocal: (address) => isLocalAddress(network, formatIpv4(address)),
    matchesProbability: (share, chain, index, always) =>
      machines.choose?.(share / 0x80000000) ??
      machines.draw('endpoint', node, chain, index, packet.source, always ? 0 : packet.sourcePort) * 0x80000000 < share,
    hasAffinity: (chain, source, seconds) => machines.hasAffinity?.(node, chain, formatIpv4(source), seconds) ?? false,
  }
}

/** If no rule decides, the chain's policy does. A DROP policy is then listed as the last rule. */
export function runTable(state: TraceState, current: PacketState, table: FirewallTable, hook: Hook): Decision {
  const { node, tables, packet } = current
  const evaluated = evaluateHook(tables[table], hook, matchFieldsOf(current), matchContextOf(state, current, hook))
  const isDropped = !evaluated.target && policyOf(tables, table, hook) === 'DROP'
  const decision: Decision = isDropped
    ? { ...evaluated, verdict: 'DROP', rules: [...evaluated.rules, `-P ${hook} DROP`] }
    : evaluated
  const { rules, affinityUpdates } = decision
  if (rules.length > 0) state.hops.push({ hop: 'rules', node, hook, table, rules })
  const matched = evaluated.target ? evaluated.rules : [...evaluated.rules, hook]
  state.kernelRecords.push({ node, hopCount: state.hops.length, table, matched, bytes: packet.length })
  for (const endpointChain of affinityUpdates)
    state.affinityUpdates.push({ node, endpointChain, source: packet.source })
  current.mark = decision.mark
  return decision
}
