/**
 * Formats rules exactly as `iptables-save` does, including whitespace.
 *
 * Upstream: iptables-save of netfilter.org (the nft variant)
 */
import {
  ANY_ICMP_TYPE,
  type Chains,
  type FirewallTable,
  HOOKS,
  type InterfacePattern,
  type Match,
  type NumberRanges,
  type Range,
  type Rule,
  type TableName,
  type Tables,
  type Target,
  TCP_FLAGS,
  type TransportMatch,
} from './rule.ts'

export const hex = (value: number): string => `0x${value.toString(16)}`

export const not = (match: { readonly not?: true }): string => (match.not ? '! ' : '')

export const ALL_BITS = 0xffffffff

export const rangesText = ({ ranges }: NumberRanges, nameOf: (value: number) => string = String): string =>
  ranges.map(([first, last]) => (first === last ? nameOf(first) : `${nameOf(first)}:${nameOf(last)}`)).join(',')

export const flagNames = (flags: number): string =>
  TCP_FLAGS.filter((_name, bit) => flags & (1 << bit)).join(',') || 'NONE'

export const markText = ({ mark, mask = mark }: Extract<Match, { match: 'mark' }>): string =>
  mask === ALL_BITS ? hex(mark) : `${hex(mark)}/${hex(mask)}`

export const addressText = ({ address, port }: Extract<Target, { address: string }>): string =>
  port === 0 ? address : `${address}:${port}`

const printRanges = (flag: string, list: NumberRanges | undefined): string =>
  list ? ` ${not(list)}${flag} ${rangesText(list)}` : ''

const printTransport = ({ protocol, source, destination, flags }: TransportMatch): string =>
  `-m ${protocol}${printRanges('--sport', source)}${printRanges('--dport', destination)}${flags ? ` ${not(flags)}--tcp-flags ${flagNames(flags.mask)} ${flagNames(flags.set)}` : ''}`

const quoted = (text: string): string => (/^[\w-]+$/.test(text) ? text : `"${text.replace(/["\\']/g, '\\$&')}"`)

const RECENT = '--mask 255.255.255.255 --rsource'

const printMatch: { readonly [M in Match['match']]: (match: Extract<Match, { match: M }>) => string } = {
  comment: ({ comment }) => `-m comment --comment "${comment}"`,
  port: ({ protocol, port }) => `-m ${protocol}${port === undefined ? '' : ` --dport ${port}`}`,
  transport: printTransport,
  multiport: (match) => `-m multiport${printRanges(`--${match.side}`, match)}`,
  length: (match) => `-m length${printRanges('--length', match)}`,
  icmp: (match) => `-m icmp ${not(match)}--icmp-type ${match.type === `${ANY_ICMP_TYPE}` ? 'any' : match.type}`,
  addrtype: (match) => `-m addrtype ${not(match)}--${match.side}-type ${match.type}`,
  mark: (match) => `-m mark ${not(match)}--mark ${markText(match)}`,
  state: (match) => `-m state ${not(match)}--state ${match.states.join(',')}`,
  conntrack: (match) => `-m conntrack ${not(match)}--ctstate ${match.states.join(',')}`,
  statistic: ({ share }) => `-m statistic --mode random --probability ${(share / 0x80000000).toFixed(11)}`,
  recent: (match) =>
    'remember' in match
      ? `-m recent --set --name ${match.remember} ${RECENT}`
      : `-m recent --rcheck --seconds ${match.seconds} --reap --name ${match.remembered} ${RECENT}`,
  nfacct: ({ counter }) => `-m nfacct --nfacct-name  ${counter}`,
}

function printTarget(target: Target, isManual = false): string {
  switch (target.to) {
    case 'chain':
      return target.chain
    case 'DNAT':
      return `DNAT --to-destination ${addressText(target)}`
    case 'SNAT':
      return `SNAT --to-source ${addressText(target)}`
    case 'REDIRECT':
      return target.port === 0 ? 'REDIRECT' : `REDIRECT --to-ports ${target.port}`
    case 'MARK':
      return `MARK --set-xmark ${(isManual ? [target.value, target.mask] : [target.mask, target.value]).map(hex).join('/')}`
    case 'REJECT':
      return `REJECT --reject-with ${target.with ?? 'icmp-port-unreachable'}`
    case 'MASQUERADE':
      return target.keepsPort ? 'MASQUERADE' : 'MASQUERADE --random-fully'
    case 'LOG':
      return `LOG${target.prefix ? ` --log-prefix ${quoted(target.prefix)}` : ''}${target.level === undefined ? '' : ` --log-level ${target.level}`}`
    case 'TCPMSS':
      return `TCPMSS ${target.mss === undefined ? '--clamp-mss-to-pmtu' : `--set-mss ${target.mss}`}`
    default:
      return target.to
  }
}

const printRange = (flag: string, range: Range | undefined): string[] =>
  range ? [`${not(range)}${flag} ${range.cidr.text}`] : []

/** In /etc/protocols, IP-in-IP is `ipencap`, and `ipip` is another protocol. */
export const protocolName = (protocol: string): string => (protocol === 'ipip' ? 'ipencap' : protocol)

const printInterface = (flag: string, pattern: InterfacePattern | undefined): string[] =>
  pattern ? [`${not(pattern)}${flag} ${pattern.name}`] : []

/** One rule as a line: `-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp … -j KUBE-SVC-…`. */
export function printRule(chain: string, rule: Rule): string {
  if (rule.text !== undefined) return /^[-!]/.test(rule.text) ? `-A ${chain} ${rule.text}` : `${chain}: ${rule.text}`
  const print = printMatch as Record<string, (match: Match) => string>
  return [
    `-A ${chain}`,
    ...printRange('-s', rule.source),
    ...printRange('-d', rule.destination),
    ...printInterface('-i', rule.input),
    ...printInterface('-o', rule.output),
    ...(rule.protocol ? [`${rule.isProtocolNegated ? '! ' : ''}-p ${protocolName(rule.protocol)}`] : []),
    ...rule.matches.map((match) =>
      rule.isManual && match.match === 'comment'
        ? `-m comment --comment ${quoted(match.comment)}`
        : print[match.match]!(match),
    ),
    ...(rule.target ? [`-j ${printTarget(rule.target, rule.isManual)}`] : []),
  ].join(' ')
}

const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Whether a chain is built in. The mangle table has all built-in chains. */
export const isHook = (chain: string): boolean => (HOOKS.mangle as readonly string[]).includes(chain)

/** The chains in output order: built-in ones first, then the rest by name. */
export const chainNames = (table: FirewallTable, chains: Chains): readonly string[] => [
  ...HOOKS[table],
  ...Object.keys(chains)
    .filter((chain) => !isHook(chain))
    .sort(byName),
]

export type Counter = readonly [packets: number, bytes: number]

/** A table with its policies and counters, for printing. */
export interface TableView {
  readonly name: FirewallTable
  readonly chains: Chains
  readonly policyOf: (chain: string) => string
  /** The counter of a rule, or of the chain's policy. */
  readonly counterOf: (chain: string, rule?: Rule) => Counter
}

/** With `hasCounters`, as `iptables-save -c` prints it. */
export function printTable({ name, chains, policyOf, counterOf }: TableView, hasCounters = false): string {
  const names = chainNames(name, chains)
  const counter = (chain: string, rule?: Rule): string => `[${counterOf(chain, rule).join(':')}]`
  const lines = [
    `*${name}`,
    ...names.map((chain) => `:${chain} ${isHook(chain) ? policyOf(chain) : '-'} ${counter(chain)}`),
    ...names.flatMap((chain) =>
      (chains[chain] ?? []).map((rule) => `${hasCounters ? `${counter(chain, rule)} ` : ''}${printRule(chain, rule)}`),
    ),
    'COMMIT',
  ]
  return `${lines.join('\n')}\n`
}

/** What `iptables-save -t <table>` prints, without its comments. */
export const iptablesSave = (tables: Tables, table: TableName): string =>
  printTable({ name: table, chains: tables[table], policyOf: () => 'ACCEPT', counterOf: () => [0, 0] })
