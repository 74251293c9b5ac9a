/**
 * One attempt to place one Pod, from the first question to a node or to a list of reasons why not. It changes nothing:
 * it says what it found.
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

/** What an attempt needs to know beside the Pod. */
export interface Situation extends Surroundings {
  readonly profile: Profile
  readonly snapshot: Snapshot
  readonly nominations: Nominations
  /** Where in the order of nodes the search begins. */
  readonly start: number
}

/** Remembering what was found out before, or asking everything anew (plainly.ts): the result is the same. */
export interface Way {
  readonly suppose: Supposing
  readonly cluster: (situation: Situation) => Cluster
  /** A Verdict if the Pod is refused before any node was looked at. */
  readonly judge: (profile: Profile, incoming: Incoming, cluster: Cluster) => Judge | Verdict
  /** How a Pod like this one found its node, if another would find his in the same way. */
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
  /** Among which nodes it was chosen, if that was written down. */
  readonly found?: Found
}

export interface Unfit {
  readonly fits: false
  readonly start: number
  /** By slot. */
  readonly verdicts: ReadonlyMap<number, Verdict>
  /** What holds for the nodes that were not looked at. */
  readonly absent?: Verdict
  /** The Pod was refused before any node was looked at. */
  readonly beforehand?: Verdict
  /** Something went wrong, whatever was found out about other nodes. */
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

/** The plugin that named the only nodes which come into question has refused all others. */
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

/** A Pod with a nomination looks at that node alone first. */
function atNominatedNode(cluster: Cluster, incoming: Incoming, verdict: Judge['verdict']): Found | undefined {
  const nominated = incoming.pod.status?.nominatedNodeName
  const slot = nominated ? getSorted(cluster.snapshot.slots, nominated) : undefined
  if (slot === undefined || verdict(slot)) return undefined
  return { feasible: [slot], evaluated: 1 }
}

export const enoughOf = ({ profile }: Situation, candidates: Int32Array): number =>
  profile.scorers.length > 0 ? nodesToFind(profile.percentageOfNodesToScore, candidates.length) : 1

/** The quick way, which is open if no room is promised to anybody. */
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
