/**
 * Prints a packet as tcpdump does.
 *
 * Upstream: tcpdump 4.99
 * Left out: TCP timestamps; names for addresses, and for all but well-known ports.
 */

import { draw } from '../../../../std/draw.ts'
import { PORT_NAMES } from '../../../network/iptables-list.ts'
import { icmpTypeOf } from '../../../network/netfilter.ts'
import { type ArpHop, type InterfaceHop, isIcmpError, type Packet } from '../../../network/packet.ts'

/** Linux's VXLAN port is registered for OTV, so tcpdump decodes it as that unless told otherwise. */
const OTV_PORT = 8472
const VXLAN_PORT = 4789

const ICMP_ERRORS: Readonly<Record<number, string>> = {
  0: 'net % unreachable',
  1: 'host % unreachable',
  2: '% protocol unreachable',
  3: '% unreachable',
  4: '%',
  9: 'net % unreachable - admin prohibited',
  10: 'host % unreachable - admin prohibited',
  13: 'host % unreachable - admin prohibited filter',
}

export interface Format {
  readonly isNumeric: boolean
  /** `-T vxlan` */
  readonly decodesVxlan: boolean
}

/** The initial sequence number of a client or a server. It depends on the client's port, which DNAT does not change. */
const initialSequence = (clientPort: number, side: string): number =>
  Math.floor(draw(0, 'sequence', clientPort, side) * 4e9)

function tcpFields({
  flagsOrType,
  sourcePort,
  destinationPort,
  mss = 1460,
  sequence: [next, ack] = [1, 1],
  length,
}: Packet): string {
  const options = `options [mss ${mss},sackOK,nop,wscale 7]`
  const acknowledged = initialSequence(destinationPort, 'client') + 1
  if (flagsOrType === 'S')
    return `Flags [S], seq ${initialSequence(sourcePort, 'client')}, win 64240, ${options}, length 0`
  if (flagsOrType === '.R') return `Flags [R.], seq 0, ack ${acknowledged}, win 0, length 0`
  if (flagsOrType === 'S.')
    return `Flags [S.], seq ${initialSequence(destinationPort, 'server')}, ack ${acknowledged}, win 65160, ${options}, length 0`
  const bytes = length - 52
  const range = bytes > 0 ? ` seq ${next}:${next + bytes},` : flagsOrType === 'F.' ? ` seq ${next},` : ''
  return `Flags [${flagsOrType}],${range} ack ${ack}, win 502, length ${bytes}`
}

function details(packet: Packet): string {
  const { protocol, sourcePort, destinationPort, length, flagsOrType, summary } = packet
  if (protocol === 'sctp') return `sctp (1) [${flagsOrType}] `
  if (protocol === 'udp') return summary ?? `UDP, length ${length - 28}`
  const isHttp = [sourcePort, destinationPort].some((port) => port === 80 || port === 8080)
  return `${tcpFields(packet)}${isHttp && summary ? `: ${summary}` : ''}`
}

function icmpText(packet: Packet): string {
  const { source, sourcePort, flagsOrType, summary = '' } = packet
  if (flagsOrType === 'udp port unreachable') return `${source} udp port ${sourcePort} unreachable`
  return isIcmpError(packet)
    ? (ICMP_ERRORS[icmpTypeOf(flagsOrType)[1]] ?? '%').replace('%', summary)
    : [flagsOrType, summary].filter(Boolean).join(', ')
}

function packetText(packet: Packet, { isNumeric }: Format, text?: string): string {
  const { protocol, source, sourcePort, destination, destinationPort, length, flagsOrType } = packet
  if (protocol === 'ipip') return `IP ${source} > ${destination}: ${text}`
  if (protocol === 'icmp' || flagsOrType === 'udp port unreachable')
    return `IP ${source} > ${destination}: ICMP ${icmpText(packet)}, length ${length - 20}`
  const portText = (port: number) => (!isNumeric && (port === OTV_PORT ? 'otv' : PORT_NAMES[port])) || port
  return `IP ${source}.${portText(sourcePort)} > ${destination}.${portText(destinationPort)}: ${text ?? details(packet)}`
}

export function hopText(hop: InterfaceHop | ArpHop, format: Format): string {
  if (hop.hop === 'arp')
    return `ARP, ${hop.message.replace('request who has', 'Request who-has').replace(/^(\S+) is at/, 'Reply $1 is-at')}, length 28`
  const { packet, vxlan, ipip } = hop
  if (ipip) return packetText(packet, format, packetText(ipip.packet, format))
  const isVxlan = format.decodesVxlan || packet.destinationPort === VXLAN_PORT
  if (!vxlan || (!isVxlan && packet.destinationPort !== OTV_PORT)) return packetText(packet, format)
  const header = isVxlan
    ? `VXLAN, flags [I] (0x08), vni ${vxlan.vni}`
    : `OTV, flags [I] (0x08), overlay 0, instance ${vxlan.vni}`
  return packetText(packet, format, `${header}\n${packetText(vxlan.packet, format)}`)
}
