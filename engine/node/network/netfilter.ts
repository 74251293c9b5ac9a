/**
 * Evaluates one netfilter table for one packet, from a built-in chain through its jumps to a verdict. Service DNAT and
 * REJECT rules take effect here.
 *
 * Upstream: the kernel's netfilter
 */

import { memoizeWithDependency, optimizationsEnabled, weakCache } from '../../std/cache.ts'
import { contains, type Ipv4 } from '../../std/ipv4.ts'
import { printRule } from './iptables-save.ts'
import {
  ANY_ICMP_TYPE,
  type Chains,
  type ConnectionState,
  type InterfacePattern,
  type Match,
  type NumberRanges,
  type Range,
  type Rule,
  type Target,
} from './rule.ts'

/** The packet fields that rules can match. */
export interface MatchFields {
  readonly protocol: string
  readonly source: Ipv4
  readonly destination: Ipv4
  readonly sourcePort: number
  readonly destinationPort: number
  readonly length: number
  /** As in `Packet`. */
  readonly flagsOrType: string
  readonly states: readonly ConnectionState[]
  readonly mark: number
}

export interface MatchContext {
  /** The interface by which the packet entered or will leave, or '' if the hook has none. */
  readonly interfaceOf: (direction: 'input' | 'output') => string
  /** Applies a target that does not end the evaluation. */
  readonly apply: (target: Extract<Target, { to: 'LOG' | 'TCPMSS' }> | { readonly to: 'NOTRACK' }) => void
  readonly isLocal: (address: Ipv4) => boolean
  /**
   * The `statistic` match: true with probability share / 2^31. With `always`, the result is the same for all
   * connections from a source.
   */
  readonly matchesProbability: (share: number, chain: string, index: number, always: boolean) => boolean
  /** The `recent` match: whether this source was sent to the endpoint within the given time. */
  readonly hasAffinity: (endpointChain: string, source: Ipv4, seconds: number) => boolean
}

export interface Decision {
  readonly verdict: 'ACCEPT' | 'DROP' | 'REJECT' | 'DNAT' | 'SNAT' | 'REDIRECT' | 'MASQUERADE'
  readonly target?: Target
  readonly mark: number
  /** The rules that matched, in order, in iptables-save format. */
  readonly rules: readonly string[]
  /** The endpoint chains to record for this source's session affinity. */
  readonly affinityUpdates: readonly string[]
}

/** The state of one evaluation. `passing` is the packet, and `decided` is the target that ended the evaluation. */
interface Evaluation {
  readonly chains: Chains
  readonly context: MatchContext
  readonly rules: string[]
  readonly affinityUpdates: string[]
  passing: MatchFields
  decided: Target | undefined
  /** The chains of Services with session affinity. */
  readonly sticky: Set<string>
}

const inRange = (range: Range | undefined, address: Ipv4): boolean =>
  range === undefined || contains(range.cidr, address) !== (range.not === true)

const sideOf = (passing: MatchFields, side: 'src' | 'dst'): Ipv4 =>
  side === 'src' ? passing.source : passing.destination

const inRanges = (list: NumberRanges | undefined, ...values: readonly number[]): boolean =>
  list === undefined ||
  list.ranges.some(([first, last]) => values.some((value) => first <= value && value <= last)) !== (list.not === true)

/** The flags of a TCP segment, from the letters that tcpdump prints. */
export const tcpFlagsOf = (flagsOrType: string): number =>
  [...'FSRP.U'].reduce((flags, letter, bit) => (flagsOrType.includes(letter) ? flags | (1 << bit) : flags), 0)

/** The type and code of an ICMP message. */
export function icmpTypeOf(flagsOrType: string): readonly [type: number, code: number] {
  if (flagsOrType.startsWith('echo')) return [flagsOrType === 'echo request' ? 8 : 0, 0]
  return [3, Number(flagsOrType.split(' ').at(-1))]
}

function hasIcmpType(expected: string, flagsOrType: string): boolean {
  const [type, code] = icmpTypeOf(flagsOrType)
  return [`${ANY_ICMP_TYPE}`, `${type}`, `${type}/${code}`].includes(expected)
}

const hasState = (
  { states, not }: Extract<Match, { match: 'conntrack' | 'state' }>,
  { passing }: Evaluation,
): boolean => states.some((state) => passing.states.includes(state)) !== (not === true)

function isInterface({ name, not }: InterfacePattern, actual: string): boolean {
  const isMatch = name.endsWith('+') ? actual.startsWith(name.slice(0, -1)) : actual === name
  return isMatch !== (not === true)
}

type MatchTest<M extends Match['match']> = (
  match: Extract<Match, { match: M }>,
  evaluation: Evaluation,
  chain: string,
  index: number,
) => boolean

const TESTS: { readonly [M in Match['match']]: MatchTest<M> } = {
  comment: () => true,
  nfacct: () => true,
  port: ({ port }, { passing }) => port === undefined || port === passing.destinationPort,
  transport: ({ source, destination, flags }, { passing }) =>
    inRanges(source, passing.sourcePort) &&
    inRanges(destination, passing.destinationPort) &&
    (!flags || ((tcpFlagsOf(passing.flagsOrType) & flags.mask) === flags.set) !== (flags.not === true)),
  multiport: (match, { passing: { sourcePort, destinationPort } }) =>
    inRanges(
      match,
      match.side === 'dports' ? destinationPort : sourcePort,
      match.side === 'sports' ? sourcePort : destinationPort,
    ),
  length: (match, { passing }) => inRanges(match, passing.length),
  icmp: ({ type, not }, { passing }) => hasIcmpType(type, passing.flagsOrType) !== (not === true),
  addrtype: ({ side, not }, { passing, context }) => context.isLocal(sideOf(passing, side)) !== (not === true),
  mark: ({ mark, mask = mark, not }, { passing }) => ((passing.mark & mask) >>> 0 === mark) !== (not === true),
  conntrack: hasState,
  state: hasState,
  statistic: ({ share }, { context, sticky }, chain, index) =>
    context.matchesProbability(share, chain, index, sticky.has(chain)),
  recent: (match, { passing, context, affinityUpdates, sticky }, chain) => {
    if ('remembered' in match) {
      sticky.add(chain)
      return context.hasAffinity(match.remembered, passing.source, match.seconds)
    }
    affinityUpdates.push(match.remember)
    return true
  },
}

function matches(rule: Rule, evaluation: Evaluation, chain: string, index: number): boolean {
  const { passing } = evaluation
  if (rule.protocol && (rule.protocol === passing.protocol) === (rule.isProtocolNegated === true)) return false
  if (rule.input && !isInterface(rule.input, evaluation.context.interfaceOf('input'))) return false
  if (rule.output && !isInterface(rule.output, evaluation.context.interfaceOf('output'))) return false
  if (!inRange(rule.destination, passing.destination) || !inRange(rule.source, passing.source)) return false
  return rule.matches.every((match) =>
    (TESTS[match.match] as MatchTest<typeof match.match>)(match, evaluation, chain, index),
  )
}

interface ChainIndex {
  readonly byDestination: ReadonlyMap<Ipv4, readonly number[]>
  readonly always: readonly number[]
}

const LONG_CHAIN = 24

const chainIndexes = weakCache<readonly Rule[], ChainIndex>()

/** Indexes a long chain by destination address, since thousands of Services share KUBE-SERVICES. */
function indexChain(rules: readonly Rule[]): ChainIndex {
  const cached = chainIndexes.get(rules)
  if (cached) return cached
  const byDestination = new Map<Ipv4, number[]>()
  const always: number[] = []
  rules.forEach(({ destination }, index) => {
    const single = destination && !destination.not && destination.cidr.length === 32
    const list = single ? (byDestination.get(destination.cidr.base) ?? []) : always
    list.push(index)
    if (single) byDestination.set(destination.cidr.base, list)
  })
  const lookup = { byDestination, always }
  chainIndexes.set(rules, lookup)
  return lookup
}

function candidates(rules: readonly Rule[], destination: Ipv4): Iterable<number> {
  if (rules.length < LONG_CHAIN || !optimizationsEnabled()) return rules.keys()
  const { byDestination, always } = indexChain(rules)
  return [...(byDestination.get(destination) ?? []), ...always].sort((a, b) => a - b)
}

/** Returns whether the target ended evaluation. MARK, LOG, TCPMSS and NOTRACK do not. */
function applyTarget(target: Target, evaluation: Evaluation): boolean {
  if (target.to === 'chain') return evaluateChain(target.chain, evaluation)
  if (target.to === 'MARK') {
    const { passing } = evaluation
    evaluation.passing = { ...passing, mark: ((passing.mark & ~target.mask) | target.value) >>> 0 }
    return false
  }
  if (target.to === 'LOG' || target.to === 'TCPMSS' || target.to === 'NOTRACK') {
    evaluation.context.apply(target.to === 'LOG' || target.to === 'TCPMSS' ? target : { to: 'NOTRACK' })
    return false
  }
  evaluation.decided = target
  return true
}

/** The same rules match packet after packet. */
const ruleText = memoizeWithDependency((rule: Rule, chain: string) => printRule(chain, rule))

function evaluateChain(chain: string, evaluation: Evaluation): boolean {
  const rules = evaluation.chains[chain] ?? []
  for (const index of candidates(rules, evaluation.passing.destination)) {
    const rule = rules[index]!
    if (!(rule.target || rule.isManual) || !matches(rule, evaluation, chain, index)) continue
    evaluation.rules.push(ruleText(rule, chain))
    if (rule.target?.to === 'RETURN') return false
    if (rule.target && applyTarget(rule.target, evaluation)) return true
  }
  return false
}

/** Evaluates the chain of a hook. Without a `target` in the result, the caller applies the chain's policy. */
export function evaluateHook(chains: Chains, hook: string, passing: MatchFields, context: MatchContext): Decision {
  const evaluation: Evaluation = {
    chains,
    context,
    passing,
    rules: [],
    affinityUpdates: [],
    decided: undefined,
    sticky: new Set(),
  }
  evaluateChain(hook, evaluation)
  const { decided, rules, affinityUpdates } = evaluation
  const verdict = (decided?.to ?? 'ACCEPT') as Decision['verdict']
  return { verdict, ...(decided ? { target: decided } : {}), mark: evaluation.passing.mark, rules, affinityUpdates }
}
