/**
 * Evaluates one netfilter table for one packet, from a built-in chain through its jumps to a verdict. Service DNAT and
 * REJECT rules take effect here.
 *
 * Upstream: the kernel's netfilter
 * Left out: the raw table; counters.
 */

import { optimizationsEnabled, weakCache } from '../../std/cache.ts'
import { contains, type Ipv4 } from '../../std/ipv4.ts'
import { printRule } from './iptables-save.ts'
import type { Chains, ConnectionState, Match, Protocol, Range, Rule, Target } from './rule.ts'

/** The packet fields that rules can match. */
export interface MatchFields {
  readonly protocol: Protocol
  readonly source: Ipv4
  readonly destination: Ipv4
  readonly destinationPort: number
  readonly states: readonly ConnectionState[]
  readonly mark: number
}

export interface MatchContext {
  readonly isLocal: (address: Ipv4) => boolean
  /**
   * The `statistic` match: true with probability share / 2^31. With `always`, the result is the same for all
   * connections from a source.
   */
  readonly takes: (share: number, chain: string, index: number, always: boolean) => boolean
  /** The `recent` match: whether this source was sent to the endpoint within the given time. */
  readonly hasAffinity: (endpointChain: string, source: Ipv4, seconds: number) => boolean
}

export interface Decision {
  readonly verdict: 'ACCEPT' | 'DROP' | 'REJECT' | 'DNAT' | 'MASQUERADE'
  readonly target?: Target
  readonly mark: number
  /** The rules that matched, in order, in iptables-save format. */
  readonly rules: readonly string[]
  /** The endpoint chains to record for this source's session affinity. */
  readonly affinityUpdates: readonly string[]
}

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
  addrtype: ({ side }, { passing, context }) => context.isLocal(sideOf(passing, side)),
  mark: ({ mark, not }, { passing }) => ((passing.mark & mark) === mark) !== (not === true),
  conntrack: ({ states, not }, { passing }) =>
    states.some((state) => passing.states.includes(state)) !== (not === true),
  statistic: ({ share }, { context, sticky }, chain, index) => context.takes(share, chain, index, sticky.has(chain)),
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
  if (rule.protocol && rule.protocol !== passing.protocol) return false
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

/** Returns whether the target ended evaluation. MARK does not. */
function applyTarget(target: Target, evaluation: Evaluation): boolean {
  if (target.to === 'chain') return evaluateChain(target.chain, evaluation)
  if (target.to === 'MARK') {
    const { passing } = evaluation
    evaluation.passing = { ...passing, mark: (passing.mark & ~target.mask) | target.value }
    return false
  }
  evaluation.decided = target
  return true
}

function evaluateChain(chain: string, evaluation: Evaluation): boolean {
  const rules = evaluation.chains[chain] ?? []
  for (const index of candidates(rules, evaluation.passing.destination)) {
    const rule = rules[index]!
    if (!rule.target || !matches(rule, evaluation, chain, index)) continue
    evaluation.rules.push(printRule(chain, rule))
    if (rule.target.to === 'RETURN') return false
    if (applyTarget(rule.target, evaluation)) return true
  }
  return false
}

/** Evaluates the chain of a hook. The default policy is ACCEPT. */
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
