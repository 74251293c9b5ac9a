/** The plain data types of a packet trace: packets, hops and outcomes, named as tcpdump names them. */
import type { FirewallTable, Hook, Protocol } from './rule.ts'

/** The header fields of an IP packet that routing, netfilter and tcpdump read. */
export interface Packet {
  readonly protocol: Protocol
  readonly source: string
  readonly sourcePort: number
  readonly destination: string
  readonly destinationPort: number
  readonly ttl: number
  /** Of the whole IP packet, in bytes. */
  readonly length: number
  /** As tcpdump prints it: `S`, `S.`, `.R`, `echo request`, `destination unreachable code 3`. */
  readonly flagsOrType: string
  readonly dontFragment?: true
  /** The maximum segment size that a SYN offers. */
  readonly mss?: number
  /** The relative sequence and acknowledgement numbers of a TCP segment after the handshake. */
  readonly sequence?: readonly [number, number]
  /** The data, as tcpdump decodes it. */
  readonly summary?: string
}

export const isIcmpError = ({ flagsOrType }: Packet): boolean => flagsOrType.startsWith('destination unreachable')

/** A sender or receiver: a Pod, a host process, or a client outside the cluster. */
export type NetworkLocation =
  | { readonly kind: 'pod'; readonly node: string; readonly uid: string }
  | { readonly kind: 'machine'; readonly node: string }
  | { readonly kind: 'outside' }

export const OUTSIDE: NetworkLocation = { kind: 'outside' }

/** The source and destination interfaces of a frame: `client-1/eth0`, `node-1/cni0`, `outside/br0`, `broadcast`. */
export interface Frame {
  readonly source: string
  readonly destination: string
}

interface Capture {
  /** Undefined outside the cluster. */
  readonly node?: string
  readonly interface: string
  /** The Pod that owns this interface or its veth peer. */
  readonly pod?: string
  readonly frame: Frame
}

export interface InterfaceHop extends Capture {
  readonly hop: 'interface'
  readonly packet: Packet
  /** The packet inside a VXLAN packet. */
  readonly vxlan?: { readonly vni: number; readonly frame: Frame; readonly packet: Packet }
  /** The packet inside a datagram of Flannel's udp backend. */
  readonly udp?: { readonly packet: Packet }
  /** The packet inside an IP-in-IP packet. */
  readonly ipip?: { readonly packet: Packet }
}

/** The encapsulated packet, if the hop is inside a tunnel. */
export const innerPacket = ({ vxlan, udp, ipip }: InterfaceHop): Packet | undefined => (vxlan ?? udp ?? ipip)?.packet

/** A process that forwards the packet in user space. */
export interface ProcessHop {
  readonly hop: 'process'
  readonly node: string
  readonly process: string
  readonly message: string
}

/** An ARP request or reply. */
export interface ArpHop extends Capture {
  readonly hop: 'arp'
  readonly message: string
}

/** The matching rules of one table in iptables-save format, or the reasons for a NetworkPolicy decision. */
export interface RulesHop {
  readonly hop: 'rules'
  readonly node: string
  readonly hook: Hook
  readonly table: FirewallTable | 'policies'
  readonly rules: readonly string[]
}

export interface RouteHop {
  readonly hop: 'route'
  readonly node: string
  /** As `ip route` prints it. */
  readonly route: string
}

/** One recorded step of a trace. */
export type Hop = InterfaceHop | ArpHop | RulesHop | RouteHop | ProcessHop

export type Outcome =
  | 'answered'
  /** The port is closed: TCP sends a reset, and UDP an ICMP port unreachable. */
  | 'closed'
  /** A REJECT rule matched. */
  | 'rejected'
  /** A DROP rule matched, or a NetworkPolicy denied it. */
  | 'dropped'
  /** ARP failed because no host has the address. */
  | 'unreachable'
  /** A link is partitioned or a machine is off. */
  | 'lost'
  /** The reply came from an unexpected address or went to another host. */
  | 'misdirected'

export interface TraceVerdict {
  readonly outcome: Outcome
  /** A one-sentence explanation for the user. */
  readonly explanation: string
}
