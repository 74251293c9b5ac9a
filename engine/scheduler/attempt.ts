/**
 * Runs filtering and scoring for one Pod, and returns either the selected node or the reason each node was rejected. It
 * has no side effects.
 *
 * Upstream: pkg/scheduler/schedule_one.go (schedulePod)
 */

import { getSorted } from '../std/sorted.ts'
import { placesOf } from './cache/places.ts'
import type { Snapshot } from './cache/snapshot.ts'
import { rememberingTallies } from './cache/tally.ts'
import { searchOrder } from './cache/zones.ts'
import type { Incoming } from './incoming.ts'
import type { Judge, Verdict } from './judging.ts'
import { type Nominations, regarding, type Supposing, supposing } from './nominations.ts'
import type { Cluster, Surroundings } from './plugin.ts'
import { precedentFor, setPrecedent } from './precedent.ts'
import type { Profile } from './profile.ts'
import { rememberingJudge } from './remembering.ts'
import { chooseBest, type Found, findFeasible, namedSlots, nodesToFind } from './search.ts'

/** The inputs of a scheduling cycle other than the Pod. */
export interface Situation extends Surroundings {
  readonly profile: Profile
  readonly snapshot: Snapshot
  readonly nominations: Nominations
  /** Index in the node order at which the search starts (upstream's nextStartNodeIndex). */
  readonly start: number
}

/** The cached or the uncached reference implementation. Both give the same result. */
export interface Way {
  readonly suppose: Supposing
  readonly cluster: (situation: Situation) => Cluster
  /** Returns a status if a PreFilter plugin rejects the Pod. */
  readonly judge: (profile: Profile, incoming: Incoming, cluster: Cluster) => Judge | Verdict
  /** The cached node selector of an equivalent Pod, if it is still valid. */
  readonly precedent?: (situation: Situation, incoming: Incoming) => Judge['pick']
}

export const clusterOf =
  (tallies: typeof rememberingTallies) =>
  ({ snapshot, services, view }: Situation): Cluster => {
    const { places, changes } = placesOf(snapshot)
    const order = searchOrder(snapshot.zones)
    return { snapshot, services, view, places, changes, order, tallies: tallies(snapshot) }
  }

export const remembering: Way = {
  suppose: supposing(rememberingTallies),
  cluster: clusterOf(rememberingTallies),
  judge: rememberingJudge,
  precedent: precedentFor,
}

export interface Fit {
  readonly fits: true
  readonly node: string
  readonly slot: number
  readonly start: number
  /** The feasible nodes. The fast path does not record them. */
  readonly found?: Found
}

export interface Unfit {
  readonly fits: false
  readonly start: number
  /** Filter results by node slot. */
  readonly verdicts: ReadonlyMap<number, Verdict>
  /** The status of nodes that were not evaluated. */
  readonly absent?: Verdict
  /** Set if a PreFilter plugin rejected the Pod. */
  readonly beforehand?: Verdict
  /** A plugin error, which fails the cycle regardless of other nodes. */
  readonly error?: string
  readonly refusedBy: readonly string[]
}

export type Outcome = Fit | Unfit

const NO_VERDICTS: ReadonlyMap<number, Verdict> = new Map()

export const refusedBeforehand = (start: number, verdict: Verdict): Unfit => ({
  fits: false,
  start,
  verdicts: NO_VERDICTS,
  absent: verdict,
  beforehand: verdict,
  refusedBy: [verdict.plugin],
})

/** The status of nodes that a plugin's PreFilterResult excluded. */
export function refusalOfOthers({ filters }: Profile, incoming: Incoming): Verdict | undefined {
  const naming = filters.filter(({ only }) => only?.(incoming) !== undefined).map(({ name }) => name)
  const [plugin] = naming
  if (plugin === undefined) return undefined
  const reason = `node(s) didn't satisfy plugin(s) [${naming.sort().join(' ')}]`
  return { plugin, refusal: { reasons: [reason], unresolvable: true } }
}

export function explain(
  candidates: Int32Array,
  verdict: Judge['verdict'],
  others: Verdict | undefined,
  start: number,
): Unfit {
  const verdicts = new Map<number, Verdict>()
  for (const slot of candidates) verdicts.set(slot, verdict(slot)!)
  const plugins = new Set([...verdicts.values(), ...(others ? [others] : [])].map(({ plugin }) => plugin))
  return { fits: false, start, verdicts, ...(others && { absent: others }), refusedBy: [...plugins].sort() }
}

/** A Pod with a nominated node is evaluated against that node first. */
function atNominatedNode(cluster: Cluster, incoming: Incoming, verdict: Judge['verdict']): Found | undefined {
  const nominated = incoming.pod.status?.nominatedNodeName
  const slot = nominated ? getSorted(cluster.snapshot.slots, nominated) : undefined
  if (slot === undefined || verdict(slot)) return undefined
  return { feasible: [slot], evaluated: 1 }
}

export const enoughOf = ({ profile }: Situation, candidates: Int32Array): number =>
  profile.scorers.length > 0 ? nodesToFind(profile.percentageOfNodesToScore, candidates.length) : 1

/** Fast path, valid only while no Pod is nominated. */
function pickNode(situation: Situation, pick: Judge['pick'], cluster: Cluster): Fit | undefined {
  const { start } = situation
  const { order, places } = cluster
  const picked = pick?.(cluster, start, enoughOf(situation, order))
  if (!picked) return undefined
  const { slot, evaluated } = picked
  return { fits: true, node: places[slot]!.facts.name, slot, start: (start + evaluated) % order.length }
}

export function attempt(situation: Situation, incoming: Incoming, way: Way = remembering): Outcome {
  const { profile, start } = situation
  const cluster = way.cluster(situation)
  const { nominations } = situation
  const isPromised = nominations.size > 0
  const again = isPromised ? undefined : pickNode(situation, way.precedent?.(situation, incoming), cluster)
  if (again) return again
  const judge = way.judge(profile, incoming, cluster)
  if ('refusal' in judge) return refusedBeforehand(start, judge)
  const verdict = isPromised ? regarding(nominations, judge, profile, incoming, cluster, way) : judge.verdict
  const chosen = (found: Found, next: number): Fit => {
    const slot = chooseBest(profile, judge, found.feasible)
    return { fits: true, node: cluster.places[slot]!.facts.name, slot, found, start: next }
  }
  const promised = atNominatedNode(cluster, incoming, verdict)
  if (promised) return chosen(promised, start)
  const named = namedSlots(cluster, profile, incoming)
  const picked = !named && verdict === judge.verdict ? pickNode(situation, judge.pick, cluster) : undefined
  if (picked) {
    if (!isPromised) setPrecedent(situation, incoming, judge.pick!)
    return picked
  }
  const candidates = named ?? cluster.order
  let error: string | undefined
  const noting: Judge['verdict'] = (slot) => {
    const said = verdict(slot)
    error ??= said?.refusal.error
    return said
  }
  const found = findFeasible(candidates, start, enoughOf(situation, candidates), noting)
  const next = (start + found.evaluated) % cluster.order.length
  if (error) return { fits: false, start: next, verdicts: NO_VERDICTS, refusedBy: [], error }
  if (found.feasible.length > 0) return chosen(found, next)
  return explain(candidates, verdict, refusalOfOthers(profile, incoming), next)
}
