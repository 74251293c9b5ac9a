/**
 * Formats rules as `iptables -L` does.
 *
 * Upstream: iptables 1.8.11 of netfilter.org (the nft variant), with counters at zero
 * Left out: reverse lookup of addresses; names of all but well-known ports.
 */
import { own } from '../../std/own.ts'
import { hex, isHook, not } from './iptables-save.ts'
import type { Chains, Match, Range, Rule, Target } from './rule.ts'

export interface ListOptions {
  /** -n: prints addresses and ports as numbers. */
  readonly isNumeric: boolean
  /** -v: adds counters and interfaces. */
  readonly isVerbose: boolean
  readonly hasLineNumbers: boolean
}

const PORT_NAMES: Readonly<Record<number, string>> = {
  22: 'ssh',
  25: 'smtp',
  53: 'domain',
  80: 'http',
  443: 'https',
  3306: 'mysql',
  5432: 'postgresql',
  5672: 'amqp',
  6379: 'redis',
  8080: 'http-alt',
}

const RECENT = 'side: source mask: 255.255.255.255'

type MatchFormatters = {
  readonly [M in Match['match']]: (match: Extract<Match, { match: M }>, options: ListOptions) => string
}

const MATCH_FORMATTERS: MatchFormatters = {
  comment: ({ comment }) => `/* ${comment} */`,
  port: ({ protocol, port }, { isNumeric }) =>
    port === undefined ? protocol : `${protocol} dpt:${(!isNumeric && PORT_NAMES[port]) || port}`,
  addrtype: ({ side, type }) => `ADDRTYPE match ${side}-type ${type}`,
  mark: (match) => `mark match ${not(match)}${hex(match.mark)}/${hex(match.mark)}`,
  conntrack: (match) => `${not(match)}ctstate ${match.states.join(',')}`,
  statistic: ({ share }) => `statistic mode random probability ${(share / 0x80000000).toFixed(11)}`,
  recent: (match) =>
    'remember' in match
      ? `recent: SET name: ${match.remember} ${RECENT}`
      : `recent: CHECK seconds: ${match.seconds} reap name: ${match.remembered} ${RECENT}`,
  nfacct: ({ counter }) => `nfacct-name  ${counter}`,
}

function formatTargetOptions(target: Target | undefined): string | undefined {
  if (target?.to === 'DNAT') return `to:${target.address}:${target.port}`
  if (target?.to === 'MARK') return `MARK ${target.value === 0 ? 'xor' : 'or'} ${hex(target.mask)}`
  if (target?.to === 'REJECT') return 'reject-with icmp-port-unreachable'
  return target?.to === 'MASQUERADE' ? 'random-fully' : undefined
}

const nameOf = (target: Target | undefined): string => (target?.to === 'chain' ? target.chain : (target?.to ?? ''))

function rangeColumn(range: Range | undefined, { isNumeric }: ListOptions): string {
  const text = range?.cidr.text.replace(/\/32$/, '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere')
  return `${range?.not ? '!' : ' '}${text.padEnd(19)} `
}

function ruleLine(rule: Rule, index: number, options: ListOptions): string {
  const { isNumeric, isVerbose, hasLineNumbers } = options
  const formatters = MATCH_FORMATTERS as Record<string, (match: Match, options: ListOptions) => string>
  const details = [
    ...rule.matches.map((match) => formatters[match.match]!(match, options)),
    formatTargetOptions(rule.target),
  ]
  return [
    hasLineNumbers ? `${String(index + 1).padEnd(4)} ` : '',
    isVerbose ? '    0     0 ' : '',
    `${nameOf(rule.target).padEnd(9)}  ${(rule.protocol ?? 'all').padEnd(4)} -- `,
    isVerbose ? ` ${isNumeric ? '*      *      ' : 'any    any    '}` : '',
    rangeColumn(rule.source, options),
    rangeColumn(rule.destination, options),
    ...details.map((detail) => (detail === undefined ? '' : ` ${detail}`)),
  ].join('')
}

function title(chains: Chains, chain: string, { isVerbose }: ListOptions): string {
  if (isHook(chain)) return `Chain ${chain} (policy ACCEPT${isVerbose ? ' 0 packets, 0 bytes' : ''})`
  const jumps = Object.values(chains)
    .flat()
    .filter(({ target }) => nameOf(target) === chain)
  return `Chain ${chain} (${jumps.length} references)`
}

const headings = ({ isVerbose, hasLineNumbers }: ListOptions): string =>
  [
    hasLineNumbers ? 'num  ' : '',
    isVerbose ? ' pkts bytes target     prot opt in     out     ' : 'target     prot opt ',
    'source               destination         ',
  ].join('')

export function listChain(chains: Chains, chain: string, options: ListOptions): string {
  const rules = (own(chains, chain) ?? []).map((rule, index) => ruleLine(rule, index, options))
  return `${[title(chains, chain, options), headings(options), ...rules].join('\n')}\n`
}
