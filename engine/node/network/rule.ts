/**
 * The data model of iptables: tables, chains, rules, matches and targets. `netfilter.ts` evaluates rules, and
 * `iptables-save.ts` and `iptables-list.ts` print them.
 *
 * Upstream: iptables, as far as Kubernetes and common host firewalls use it
 * Left out: other matches and targets, which the `iptables` command refuses.
 */
import type { Cidr } from '../../std/ipv4.ts'

export type Protocol = 'tcp' | 'udp' | 'sctp' | 'icmp' | 'ipip'

export type TableName = 'mangle' | 'nat' | 'filter'

/** No cluster component writes to the raw table. */
export type FirewallTable = TableName | 'raw'

export type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING'

/** A conntrack state, as matched by `--ctstate`. */
export type ConnectionState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID' | 'UNTRACKED' | 'SNAT' | 'DNAT'

/** A list of inclusive ranges of ports or lengths. */
export interface NumberRanges {
  readonly ranges: readonly (readonly [first: number, last: number])[]
  readonly not?: true
}

/** The bits of the TCP flags, from the lowest. */
export const TCP_FLAGS: readonly string[] = ['FIN', 'SYN', 'RST', 'PSH', 'ACK', 'URG']

/** The match of `-p tcp`, `-p udp` or `-p sctp` in full. Components need only the simpler `port`. */
export interface TransportMatch {
  readonly match: 'transport'
  readonly protocol: Protocol
  readonly source?: NumberRanges
  readonly destination?: NumberRanges
  readonly flags?: { readonly mask: number; readonly set: number; readonly not?: true }
}

/** The ICMP type that matches every message. */
export const ANY_ICMP_TYPE = 255

/** The ICMP messages that iptables knows by name, as `type` or `type/code`. */
export const ICMP_TYPES: Readonly<Record<string, string>> = {
  any: `${ANY_ICMP_TYPE}`,
  'echo-reply': '0',
  pong: '0',
  'destination-unreachable': '3',
  'network-unreachable': '3/0',
  'host-unreachable': '3/1',
  'protocol-unreachable': '3/2',
  'port-unreachable': '3/3',
  'fragmentation-needed': '3/4',
  'network-prohibited': '3/9',
  'host-prohibited': '3/10',
  'communication-prohibited': '3/13',
  redirect: '5',
  'echo-request': '8',
  ping: '8',
  'time-exceeded': '11',
  'parameter-problem': '12',
}

/** The values of `--reject-with` other than `tcp-reset`, with their ICMP codes. */
export const REJECT_CODES: Readonly<Record<string, number>> = {
  'icmp-net-unreachable': 0,
  'icmp-host-unreachable': 1,
  'icmp-proto-unreachable': 2,
  'icmp-port-unreachable': 3,
  'icmp-net-prohibited': 9,
  'icmp-host-prohibited': 10,
  'icmp-admin-prohibited': 13,
}

export type Match =
  | { readonly match: 'comment'; readonly comment: string }
  | { readonly match: 'port'; readonly protocol: Protocol; readonly port?: number }
  | { readonly match: 'addrtype'; readonly side: 'src' | 'dst'; readonly type: 'LOCAL'; readonly not?: true }
  | TransportMatch
  | ({ readonly match: 'multiport'; readonly side: 'sports' | 'dports' | 'ports' } & NumberRanges)
  | ({ readonly match: 'length' } & NumberRanges)
  /** `type` or `type/code`. */
  | { readonly match: 'icmp'; readonly type: string; readonly not?: true }
  /** The mask defaults to the mark. */
  | { readonly match: 'mark'; readonly mark: number; readonly mask?: number; readonly not?: true }
  | { readonly match: 'state'; readonly states: readonly ConnectionState[]; readonly not?: true }
  | { readonly match: 'conntrack'; readonly states: readonly ConnectionState[]; readonly not?: true }
  /** The match probability as a fraction of 2^31, which is how the kernel stores and prints it. */
  | { readonly match: 'statistic'; readonly share: number }
  | { readonly match: 'recent'; readonly remember: string }
  | { readonly match: 'recent'; readonly remembered: string; readonly seconds: number }
  | { readonly match: 'nfacct'; readonly counter: string }

export type Target =
  | { readonly to: 'ACCEPT' | 'DROP' | 'RETURN' | 'NOTRACK' }
  | { readonly to: 'REJECT'; readonly with?: string }
  /** Components pass `--random-fully`. */
  | { readonly to: 'MASQUERADE'; readonly keepsPort?: true }
  /** Port 0 leaves the port unchanged. */
  | { readonly to: 'DNAT' | 'SNAT'; readonly address: string; readonly port: number }
  | { readonly to: 'REDIRECT'; readonly port: number }
  | { readonly to: 'LOG'; readonly prefix?: string; readonly level?: number }
  /** Without `mss`, it clamps to the path MTU. */
  | { readonly to: 'TCPMSS'; readonly mss?: number }
  | { readonly to: 'MARK'; readonly value: number; readonly mask: number }
  | { readonly to: 'chain'; readonly chain: string }

export interface Range {
  readonly cidr: Cidr
  readonly not?: true
}

/** An interface name. A final `+` matches any suffix. */
export interface InterfacePattern {
  readonly name: string
  readonly not?: true
}

export interface Rule {
  readonly source?: Range
  readonly destination?: Range
  readonly input?: InterfacePattern
  readonly output?: InterfacePattern
  /** A `Protocol`, or the name of another IP protocol. */
  readonly protocol?: string
  readonly isProtocolNegated?: true
  /** Set on the rules of an administrator. */
  readonly isManual?: true
  readonly matches: readonly Match[]
  /** A rule without a target only counts packets. */
  readonly target?: Target
  /** Overrides the printed form, for nftables rules and unsupported matches such as `-m set`. */
  readonly text?: string
}

export type Chains = Readonly<Record<string, readonly Rule[]>>

export type Tables = Readonly<Record<TableName, Chains>>

/** All the rules of a machine. */
export interface Ruleset extends Readonly<Record<FirewallTable, Chains>> {
  /** The built-in chains whose policy is DROP, as `table chain`. */
  readonly dropping: readonly string[]
}

export const policyOf = ({ dropping }: Ruleset, table: FirewallTable, chain: string): 'ACCEPT' | 'DROP' =>
  dropping.length > 0 && dropping.includes(`${table} ${chain}`) ? 'DROP' : 'ACCEPT'

/** In the order of iptables-save. */
export const FIREWALL_TABLES: readonly FirewallTable[] = ['mangle', 'raw', 'filter', 'nat']

/** The built-in chains of each table, in output order. */
export const HOOKS: Readonly<Record<FirewallTable, readonly Hook[]>> = {
  raw: ['PREROUTING', 'OUTPUT'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
}

export const isTable = (name: string): name is FirewallTable => Object.hasOwn(HOOKS, name)

export const comment = (text: string): Match => ({ match: 'comment', comment: text })

export const jump = (chain: string): Target => ({ to: 'chain', chain })

/** The mark bit that requests masquerading. */
export const MASQUERADE_MARK = 0x4000
