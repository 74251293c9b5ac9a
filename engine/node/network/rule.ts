/**
 * The data model of iptables: tables, chains, rules, matches and targets. `netfilter.ts` evaluates rules, and
 * `iptables-save.ts` and `iptables-list.ts` print them.
 *
 * Upstream: iptables, as far as Kubernetes uses it
 * Left out: matches and targets that no cluster component writes.
 */
import type { Cidr } from '../../std/ipv4.ts'

export type Protocol = 'tcp' | 'udp' | 'sctp' | 'icmp' | 'ipip'

export type TableName = 'mangle' | 'nat' | 'filter'

export type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING'

/** A conntrack state, as matched by `--ctstate`. */
export type ConnectionState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID' | 'DNAT'

export type Match =
  | { readonly match: 'comment'; readonly comment: string }
  | { readonly match: 'port'; readonly protocol: Protocol; readonly port?: number }
  | { readonly match: 'addrtype'; readonly side: 'src' | 'dst'; readonly type: 'LOCAL' }
  | { readonly match: 'mark'; readonly mark: number; readonly not?: true }
  | { readonly match: 'conntrack'; readonly states: readonly ConnectionState[]; readonly not?: true }
  /** The match probability as a fraction of 2^31, which is how the kernel stores and prints it. */
  | { readonly match: 'statistic'; readonly share: number }
  | { readonly match: 'recent'; readonly remember: string }
  | { readonly match: 'recent'; readonly remembered: string; readonly seconds: number }
  | { readonly match: 'nfacct'; readonly counter: string }

export type Target =
  | { readonly to: 'ACCEPT' | 'DROP' | 'RETURN' | 'REJECT' | 'MASQUERADE' }
  | { readonly to: 'DNAT'; readonly address: string; readonly port: number }
  | { readonly to: 'MARK'; readonly value: number; readonly mask: number }
  | { readonly to: 'chain'; readonly chain: string }

export interface Range {
  readonly cidr: Cidr
  readonly not?: true
}

export interface Rule {
  readonly source?: Range
  readonly destination?: Range
  readonly protocol?: Protocol
  readonly matches: readonly Match[]
  /** A rule without a target only counts packets. */
  readonly target?: Target
  /** Overrides the printed form, for nftables rules and unsupported matches such as `-m set`. */
  readonly text?: string
}

export type Chains = Readonly<Record<string, readonly Rule[]>>

export type Tables = Readonly<Record<TableName, Chains>>

/** The built-in chains of each table, in output order. */
export const HOOKS: Readonly<Record<TableName, readonly Hook[]>> = {
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
}

export const isTable = (name: string): name is TableName => Object.hasOwn(HOOKS, name)

export const comment = (text: string): Match => ({ match: 'comment', comment: text })

export const jump = (chain: string): Target => ({ to: 'chain', chain })

/** The mark bit that requests masquerading. */
export const MASQUERADE_MARK = 0x4000
