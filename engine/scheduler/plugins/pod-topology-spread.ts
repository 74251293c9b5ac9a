/**
 * The PodTopologySpread plugin spreads matching Pods across topology domains such as nodes and zones. A Pod without
 * constraints gets the default ones if it belongs to a Service or a workload.
 *
 * Upstream: pkg/scheduler/framework/plugins/podtopologyspread
 */

import { forgetful } from '../../std/remembered.ts'
import { type Domains, domainsOf, NO_DOMAIN } from '../cache/domains.ts'
import type { Tally } from '../cache/tally.ts'
import type { Event } from '../event.ts'
import type { Pod, TopologySpreadConstraint } from '../objects.ts'
import { type ByCount, type Cluster, HIGHEST_SCORE, type Plugin, type Scores, type Surroundings } from '../plugin.ts'
import {
  type Constraint,
  defaultConstraints,
  HOSTNAME,
  hasLabels,
  type Mode,
  ownConstraints,
  SYSTEM_DEFAULTS,
  workloadBasis,
} from '../spreading.ts'
import type { Hard } from './hard-spreading.ts'
import { breaks, evensOut, hardOf } from './hard-spreading.ts'

export interface PodTopologySpreadArgs {
  readonly defaultingType?: 'System' | 'List'
  readonly defaultConstraints?: readonly TopologySpreadConstraint[]
}

/** A constraint whose topology key exists on at least one node. */
interface Dividing {
  readonly constraint: Constraint
  readonly domains: Domains
}

interface Soft {
  readonly allowance: number
  /** Matching Pods by node slot for the hostname key, otherwise by domain index. */
  readonly counts: Tally['bySlot']
  readonly byDomain: boolean
  readonly domainOf: Int32Array
  /** The topology normalizing weight, which grows with the number of domains. */
  readonly weight: number
}

interface Rated {
  readonly cluster: Cluster
  readonly constraints: readonly Constraint[]
  readonly dividing: readonly Dividing[]
  /** Nodes that lack a topology key score zero. */
  readonly everyLabelNeeded: boolean
}

type Facts = Cluster['snapshot']['facts']

const known = forgetful<readonly Constraint[], { readonly facts: Facts; readonly dividing: readonly Dividing[] }>()

function dividingOf(constraints: readonly Constraint[], facts: Facts): readonly Dividing[] {
  const last = known.get(constraints)
  if (last?.facts === facts) return last.dividing
  const dividing = constraints
    .map((constraint) => ({ constraint, domains: domainsOf(facts, constraint.label) }))
    .filter(({ domains }) => domains.count > 0)
  known.set(constraints, { facts, dividing })
  return dividing
}

/** Counts the domains of the feasible nodes. Nodes without the label form one more domain. */
function domainsAmong(
  { bySlot, count, incomplete }: Domains,
  slots: readonly number[],
  ignored: ReadonlySet<number>,
): number {
  const most = count + (incomplete ? 1 : 0)
  const seen = new Set<number>()
  for (const slot of slots) {
    if (seen.size === most) break
    if (!ignored.has(slot)) seen.add(bySlot[slot]!)
  }
  return seen.size
}

function softOf(
  { tallies }: Cluster,
  { constraint, domains }: Dividing,
  feasible: readonly number[],
  ignored: ReadonlySet<number>,
): Soft {
  const { label, choice, counted, maxSkew } = constraint
  const tally = tallies(counted)
  const ownDomain = label === HOSTNAME
  const among = ownDomain ? feasible.length - ignored.size : domainsAmong(domains, feasible, ignored)
  return {
    allowance: maxSkew - 1,
    counts: ownDomain ? tally.bySlot : tally.totals(label, choice).byDomain,
    byDomain: !ownDomain,
    domainOf: domains.bySlot,
    weight: Math.log(among + 2),
  }
}

const NONE_IGNORED: ReadonlySet<number> = new Set()

const lackingLabels = (
  { places }: Cluster,
  constraints: readonly Constraint[],
  feasible: readonly number[],
): ReadonlySet<number> => new Set(feasible.filter((slot) => !hasLabels(places[slot]!.facts, constraints)))

function addPoints(
  { allowance, counts, byDomain, domainOf, weight }: Soft,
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
const turned = (score: number, least: number, most: number): number =>
  most === 0 ? HIGHEST_SCORE : Math.trunc((HIGHEST_SCORE * (most + least - score)) / most)

function turnAround(scores: Scores, feasible: readonly number[], ignored: ReadonlySet<number>): void {
  let least = Number.POSITIVE_INFINITY
  let most = 0
  for (let i = 0; i < feasible.length; i++) {
    const score = Math.round(scores[i]!)
    scores[i] = score
    if ((score >= least && score <= most) || ignored.has(feasible[i]!)) continue
    least = Math.min(least, score)
    most = Math.max(most, score)
  }
  for (let i = 0; i < feasible.length; i++) scores[i] = turned(scores[i]!, least, most)
  if (ignored.size > 0) for (let i = 0; i < feasible.length; i++) if (ignored.has(feasible[i]!)) scores[i] = 0
}

function scoreAll(scores: Scores, feasible: readonly number[], rated: Rated): void {
  const { cluster, constraints, dividing, everyLabelNeeded } = rated
  const ignored = everyLabelNeeded ? lackingLabels(cluster, constraints, feasible) : NONE_IGNORED
  scores.fill(0, 0, feasible.length)
  for (const one of dividing) addPoints(softOf(cluster, one, feasible, ignored), scores, feasible)
  turnAround(scores, feasible, ignored)
}

/** Fast path for the default constraints in a cluster without zone labels. */
function byCount({ dividing, everyLabelNeeded }: Rated): ByCount | undefined {
  const [only] = dividing
  if (!only || dividing.length > 1 || everyLabelNeeded) return undefined
  const { constraint, domains } = only
  if (constraint.label !== HOSTNAME || domains.incomplete) return undefined
  return {
    counted: constraint.counted,
    points(feasible, fewest, most) {
      const weight = Math.log(feasible + 2)
      const score = (pods: number) => Math.round(pods * weight + constraint.maxSkew - 1)
      return (count) => turned(score(count), score(fewest), score(most))
    },
  }
}

export function podTopologySpread(args: PodTopologySpreadArgs): Plugin<readonly Hard[], Rated> {
  const bySystem = args.defaultingType !== 'List'
  const defaults = bySystem ? SYSTEM_DEFAULTS : (args.defaultConstraints ?? [])
  const rulesFor = (mode: Mode) => defaults.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === mode)
  const rules = { DoNotSchedule: rulesFor('DoNotSchedule'), ScheduleAnyway: rulesFor('ScheduleAnyway') }
  const constraintsOf = (pod: Pod, mode: Mode, around: Surroundings): readonly Constraint[] =>
    ownConstraints(pod, mode) ?? defaultConstraints(pod, rules[mode], !bySystem, around)

  const wakes = (event: Event, pod: Pod, around: Surroundings): boolean => {
    const constraints = constraintsOf(pod, 'DoNotSchedule', around)
    return evensOut(event, pod, constraints)
  }

  return {
    name: 'PodTopologySpread',
    looksAt: 'cluster',
    prepare({ pod }, cluster) {
      const constraints = constraintsOf(pod, 'DoNotSchedule', cluster)
      return constraints.length > 0 ? constraints.map((constraint) => hardOf(cluster, constraint)) : undefined
    },
    filter(_, { slot }, hard) {
      for (const rule of hard) {
        const broken = breaks(rule, slot)
        if (broken) return broken
      }
      return undefined
    },
    rate({ pod }, cluster) {
      const constraints = constraintsOf(pod, 'ScheduleAnyway', cluster)
      if (constraints.length === 0) return undefined
      const everyLabelNeeded = !bySystem || (pod.spec.topologySpreadConstraints?.length ?? 0) > 0
      return { cluster, constraints, dividing: dividingOf(constraints, cluster.snapshot.facts), everyLabelNeeded }
    },
    scoreAll,
    byCount,
    goesBy: ({ pod }, { view }) => workloadBasis(pod, view),
    wakes,
  }
}
