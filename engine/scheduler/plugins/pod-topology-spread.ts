/**
 * The PodTopologySpread plugin spreads matching Pods across topology domains such as nodes and zones. A Pod without constraints gets the
 * default ones if it belongs to a Service or a workload.
 *
 * Upstream: pkg/scheduler/framework/plugins/podtopologyspread
 */

import type { Pod, TopologySpreadConstraint } from '../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../api/well-known-names.ts'
import { boundedWeakCache } from '../../std/cache.ts'
import { type Domains, domainsOf, NO_DOMAIN } from '../cache/domains.ts'
import type { PodCounts } from '../cache/pod-counts.ts'
import type { NodeOrPodEvent } from '../cluster-event.ts'
import { type ByCount, type Cluster, type Handle, MAX_NODE_SCORE, type Plugin, type Scores } from '../plugin.ts'
import {
  type Constraint,
  defaultConstraints,
  hasLabels,
  type Mode,
  ownConstraints,
  SYSTEM_DEFAULTS,
  workloadBasis,
} from '../spread-constraints.ts'
import type { SpreadFilterState } from './topology-spread-filter.ts'
import { checkSkew, spreadFilterStateOf, spreadQueueingHint } from './topology-spread-filter.ts'

export interface PodTopologySpreadArgs {
  readonly defaultingType?: 'System' | 'List'
  readonly defaultConstraints?: readonly TopologySpreadConstraint[]
}

/** A constraint whose topology key exists on at least one node. */
interface ActiveConstraint {
  readonly constraint: Constraint
  readonly domains: Domains
}

interface SoftConstraint {
  readonly allowance: number
  /** Matching Pods by node slot for the hostname key, otherwise by domain index. */
  readonly counts: PodCounts['bySlot']
  readonly byDomain: boolean
  readonly domainOf: Int32Array
  /** The topology normalizing weight, which grows with the number of domains. */
  readonly weight: number
}

interface PreScoreState {
  readonly cluster: Cluster
  readonly constraints: readonly Constraint[]
  readonly activeConstraints: readonly ActiveConstraint[]
  /** Nodes that lack a topology key score zero. */
  readonly everyLabelNeeded: boolean
}

type NodeInfos = Cluster['snapshot']['nodeInfos']

const cache = boundedWeakCache<
  readonly Constraint[],
  { readonly nodeInfos: NodeInfos; readonly activeConstraints: readonly ActiveConstraint[] }
>()

function activeConstraints(constraints: readonly Constraint[], nodeInfos: NodeInfos): readonly ActiveConstraint[] {
  const last = cache.get(constraints)
  if (last?.nodeInfos === nodeInfos) return last.activeConstraints
  const dividing = constraints
    .map((constraint) => ({ constraint, domains: domainsOf(nodeInfos, constraint.topologyKey) }))
    .filter(({ domains }) => domains.count > 0)
  cache.set(constraints, { nodeInfos, activeConstraints: dividing })
  return dividing
}

/** Counts the domains of the feasible nodes. Nodes without the label form one more domain. */
function countDomains(
  { bySlot, count, incomplete }: Domains,
  slots: readonly number[],
  ignored: ReadonlySet<number>,
): number {
  const max = count + (incomplete ? 1 : 0)
  const seen = new Set<number>()
  for (const slot of slots) {
    if (seen.size === max) break
    if (!ignored.has(slot)) seen.add(bySlot[slot]!)
  }
  return seen.size
}

function softConstraintOf(
  { podCounter }: Cluster,
  { constraint, domains }: ActiveConstraint,
  feasible: readonly number[],
  ignored: ReadonlySet<number>,
): SoftConstraint {
  const { topologyKey, nodeMatcher, podMatcher, maxSkew } = constraint
  const selectorCounts = podCounter(podMatcher)
  const ownDomain = topologyKey === HOSTNAME_LABEL
  const domainCount = ownDomain ? feasible.length - ignored.size : countDomains(domains, feasible, ignored)
  return {
    allowance: maxSkew - 1,
    counts: ownDomain ? selectorCounts.bySlot : selectorCounts.totals(topologyKey, nodeMatcher).byDomain,
    byDomain: !ownDomain,
    domainOf: domains.bySlot,
    weight: Math.log(domainCount + 2),
  }
}

const nodesMissingLabels = (
  { nodes }: Cluster,
  constraints: readonly Constraint[],
  feasible: readonly number[],
): ReadonlySet<number> => new Set(feasible.filter((slot) => !hasLabels(nodes[slot]!.nodeInfo, constraints)))

function addScores(
  { allowance, counts, byDomain, domainOf, weight }: SoftConstraint,
  scores: Scores,
  feasible: readonly number[],
): void {
  for (let i = 0; i < feasible.length; i++) {
    const slot = feasible[i]!
    const domain = domainOf[slot]!
    if (domain === NO_DOMAIN) continue
    scores[i]! += Math.max(counts[byDomain ? domain : slot]!, 0) * weight + allowance
  }
}

/** Inverts a score, so that fewer matching Pods score higher. */
const invertScore = (score: number, min: number, max: number): number =>
  max === 0 ? MAX_NODE_SCORE : Math.trunc((MAX_NODE_SCORE * (max + min - score)) / max)

function normalizeScores(scores: Scores, feasible: readonly number[], ignored: ReadonlySet<number>): void {
  let min = Number.POSITIVE_INFINITY
  let max = 0
  for (let i = 0; i < feasible.length; i++) {
    const score = Math.round(scores[i]!)
    scores[i] = score
    if ((score >= min && score <= max) || ignored.has(feasible[i]!)) continue
    min = Math.min(min, score)
    max = Math.max(max, score)
  }
  for (let i = 0; i < feasible.length; i++) scores[i] = invertScore(scores[i]!, min, max)
  if (ignored.size > 0) for (let i = 0; i < feasible.length; i++) if (ignored.has(feasible[i]!)) scores[i] = 0
}

function scoreAll(scores: Scores, feasible: readonly number[], state: PreScoreState): void {
  const { cluster, constraints, activeConstraints, everyLabelNeeded } = state
  const ignored = everyLabelNeeded ? nodesMissingLabels(cluster, constraints, feasible) : new Set<number>()
  scores.fill(0, 0, feasible.length)
  for (const active of activeConstraints)
    addScores(softConstraintOf(cluster, active, feasible, ignored), scores, feasible)
  normalizeScores(scores, feasible, ignored)
}

/** Fast path for the default constraints in a cluster without zone labels. */
function byCount({ activeConstraints, everyLabelNeeded }: PreScoreState): ByCount | undefined {
  const [only] = activeConstraints
  if (!only || activeConstraints.length > 1 || everyLabelNeeded) return undefined
  const { constraint, domains } = only
  if (constraint.topologyKey !== HOSTNAME_LABEL || domains.incomplete) return undefined
  return {
    matcher: constraint.podMatcher,
    scorerFor(feasible, min, max) {
      const weight = Math.log(feasible + 2)
      const score = (pods: number) => Math.round(pods * weight + constraint.maxSkew - 1)
      return (count) => invertScore(score(count), score(min), score(max))
    },
  }
}

export function podTopologySpread(args: PodTopologySpreadArgs): Plugin<readonly SpreadFilterState[], PreScoreState> {
  const systemDefaulted = args.defaultingType !== 'List'
  const defaults = systemDefaulted ? SYSTEM_DEFAULTS : (args.defaultConstraints ?? [])
  const rulesFor = (mode: Mode) => defaults.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === mode)
  const rules = { DoNotSchedule: rulesFor('DoNotSchedule'), ScheduleAnyway: rulesFor('ScheduleAnyway') }
  const constraintsOf = (pod: Pod, mode: Mode, handle: Handle): readonly Constraint[] =>
    ownConstraints(pod, mode) ?? defaultConstraints(pod, rules[mode], !systemDefaulted, handle)

  const hint = (event: NodeOrPodEvent, pod: Pod, handle: Handle): boolean => {
    const constraints = constraintsOf(pod, 'DoNotSchedule', handle)
    return spreadQueueingHint(event, pod, constraints)
  }

  return {
    name: 'PodTopologySpread',
    dependsOn: 'cluster',
    preFilter({ pod }, cluster) {
      const constraints = constraintsOf(pod, 'DoNotSchedule', cluster)
      return constraints.length > 0
        ? constraints.map((constraint) => spreadFilterStateOf(cluster, constraint))
        : undefined
    },
    filter(_, { slot }, hard) {
      for (const rule of hard) {
        const violation = checkSkew(rule, slot)
        if (violation) return violation
      }
      return undefined
    },
    preScore({ pod }, cluster) {
      const constraints = constraintsOf(pod, 'ScheduleAnyway', cluster)
      if (constraints.length === 0) return undefined
      const everyLabelNeeded = !systemDefaulted || (pod.spec.topologySpreadConstraints?.length ?? 0) > 0
      return {
        cluster,
        constraints,
        activeConstraints: activeConstraints(constraints, cluster.snapshot.nodeInfos),
        everyLabelNeeded,
      }
    },
    scoreAll,
    byCount,
    cacheKey: ({ pod }, { view }) => workloadBasis(pod, view),
    queueingHint: hint,
  }
}
