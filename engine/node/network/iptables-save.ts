/**
 * Formats rules exactly as `iptables-save` does, including whitespace.
 *
 * Upstream: iptables-save of netfilter.org (the nft variant), with counters at zero
 */
import type { Chains, Match, Range, Rule, TableName, Tables, Target } from './rule.ts'
import { HOOKS } from './rule.ts'

export const hex = (value: number): string => `0x${value.toString(16)}`

export const not = (match: { readonly not?: true }): string => (match.not ? '! ' : '')

const RECENT = '--mask 255.255.255.255 --rsource'

const printMatch: { readonly [M in Match['match']]: (match: Extract<Match, { match: M }>) => string } = {
  comment: ({ comment }) => `-m comment --comment "${comment}"`,
  port: ({ protocol, port }) => `-m ${protocol}${port === undefined ? '' : ` --dport ${port}`}`,
  addrtype: ({ side, type }) => `-m addrtype --${side}-type ${type}`,
  mark: (match) => `-m mark ${not(match)}--mark ${hex(match.mark)}/${hex(match.mark)}`,
  conntrack: (match) => `-m conntrack ${not(match)}--ctstate ${match.states.join(',')}`,
  statistic: ({ share }) => `-m statistic --mode random --probability ${(share / 0x80000000).toFixed(11)}`,
  recent: (match) =>
    'remember' in match
      ? `-m recent --set --name ${match.remember} ${RECENT}`
      : `-m recent --rcheck --seconds ${match.seconds} --reap --name ${match.remembered} ${RECENT}`,
  nfacct: ({ counter }) => `-m nfacct --nfacct-name  ${counter}`,
}

const TARGET_OPTIONS: Partial<Record<Target['to'], string>> = {
  REJECT: ' --reject-with icmp-port-unreachable',
  MASQUERADE: ' --random-fully',
}

function printTarget(target: Target): string {
  if (target.to === 'chain') return target.chain
  if (target.to === 'DNAT') return `DNAT --to-destination ${target.address}:${target.port}`
  if (target.to === 'MARK') return `MARK --set-xmark ${hex(target.mask)}/${hex(target.value)}`
  return `${target.to}${TARGET_OPTIONS[target.to] ?? ''}`
}

const printRange = (flag: string, range: Range | undefined): string[] =>
  range ? [`${not(range)}${flag} ${range.cidr.text}`] : []

/** One rule as a line: `-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp … -j KUBE-SVC-…`. */
export function printRule(chain: string, rule: Rule): string {
  if (rule.text !== undefined) return /^[-!]/.test(rule.text) ? `-A ${chain} ${rule.text}` : `${chain}: ${rule.text}`
  const print = printMatch as Record<string, (match: Match) => string>
  return [
    `-A ${chain}`,
    ...printRange('-s', rule.source),
    ...printRange('-d', rule.destination),
    ...(rule.protocol ? [`-p ${rule.protocol}`] : []),
    ...rule.matches.map((match) => print[match.match]!(match)),
    ...(rule.target ? [`-j ${printTarget(rule.target)}`] : []),
  ].join(' ')
}

const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Whether a chain is built in. The mangle table has all built-in chains. */
export const isHook = (chain: string): boolean => (HOOKS.mangle as readonly string[]).includes(chain)

/** The chains in output order: built-in ones first, then the rest by name. */
export const chainNames = (table: TableName, chains: Chains): readonly string[] => [
  ...HOOKS[table],
  ...Object.keys(chains)
    .filter((chain) => !isHook(chain))
    .sort(byName),
]

function printTable(name: TableName, chains: Chains): string {
  const names = chainNames(name, chains)
  const lines = [
    `*${name}`,
    ...names.map((chain) => `:${chain} ${isHook(chain) ? 'ACCEPT' : '-'} [0:0]`),
    ...names.flatMap((chain) => (chains[chain] ?? []).map((rule) => printRule(chain, rule))),
    'COMMIT',
  ]
  return `${lines.join('\n')}\n`
}

/** What `iptables-save -t <table>` prints, without its comments. */
export const iptablesSave = (tables: Tables, table: TableName): string => printTable(table, tables[table])
