/**
 * `schedulePod` for a configured scheduler. Extenders filter and score the nodes that passed the plugins. Without
 * extenders, a Pod with the same signature as the previous one may take the next node of its ranking (opportunistic
 * batching).
 *
 * Upstream: pkg/scheduler/schedule_one.go (findNodesThatPassExtenders, prioritizeNodes)
 * Left out: nodes in an extender's response that were not in the request.
 */

import type { KubeObject } from '../../api/object.ts'
import { getSorted } from '../../std/sorted.ts'
import type { Failed } from '../advice.ts'
import {
  enoughOf,
  explain,
  type Fit,
  type Outcome,
  refusalOfOthers,
  refusedBeforehand,
  remembering,
  type Situation,
  type Way,
} from '../attempt.ts'
import type { Place } from '../cache/places.ts'
import { UNUSED } from '../cache/snapshot.ts'
import type { Extender, ProfileConfiguration } from '../configuration.ts'
import type { Incoming } from '../incoming.ts'
import { contributions, type Judge, sumOf, type Verdict } from '../judging.ts'
import { regarding } from '../nominations.ts'
import type { Cluster, Scores } from '../plugin.ts'
import { EXTENDER } from '../profile.ts'
import { refused, unresolvable } from '../refusal.ts'
import { type Found, findFeasible, namedSlots, nodesToFind } from '../search.ts'
import {
  askToFilter,
  askToPrioritize,
  type Call,
  hasFailed,
  isInterested,
  type Opinion,
  type Sifted,
} from './asking-extenders.ts'
import { emptied, isFresh, type Ranking, signatureOf } from './ranking.ts'

/** The extenders, and the previous Pod's node ranking. */
export interface Consulted {
  readonly extenders: readonly Extender[]
  readonly call: Call
  readonly configuration: ProfileConfiguration
  readonly ranking: Ranking | undefined
}

export interface ConsultedFit extends Fit {
  readonly found: Found
  readonly opinions: readonly Opinion[]
  /** The cluster as the Score plugins saw it. */
  readonly seen: Cluster
  readonly ranking: Ranking | undefined
  /** The node hint from the previous Pod's ranking, whether or not it was used. */
  readonly hinted?: string
}

interface Trial extends Consulted {
  readonly situation: Situation
  readonly incoming: Incoming
  readonly cluster: Cluster
  readonly signature: string | undefined
}

interface Left {
  readonly slots: readonly number[]
  readonly refusals: ReadonlyMap<number, Verdict>
  /** An extender returned full Node objects, so the Pods and images on them are lost, as upstream. */
  readonly isBare: boolean
}

const nameAt = ({ places }: Cluster, slot: number): string => places[slot]!.facts.name

const nodesAt = (cluster: Cluster, slots: readonly number[]): readonly KubeObject[] =>
  slots.flatMap((slot) => cluster.view.get('nodes', nameAt(cluster, slot)) ?? [])

const SILENTLY = unresolvable()

function refusalBy({ failed, unresolvable: never }: Sifted, name: string): Verdict {
  const [always, today] = [never[name], failed[name]]
  const refusal = always !== undefined ? unresolvable(always) : today !== undefined ? refused(today) : SILENTLY
  return { plugin: EXTENDER, refusal }
}

/** Runs each extender's filter in order. */
function sift({ extenders, call, cluster, incoming }: Trial, slots: readonly number[]): Left | Failed {
  const refusals = new Map<number, Verdict>()
  let [left, isBare] = [slots, false]
  for (const extender of extenders) {
    if (left.length === 0) break
    const sifted = askToFilter(extender, incoming.pod, nodesAt(cluster, left), call)
    if (hasFailed(sifted)) {
      if (extender.ignorable) continue
      return sifted
    }
    const names = new Set(sifted.names)
    for (const slot of left)
      if (!names.has(nameAt(cluster, slot))) refusals.set(slot, refusalBy(sifted, nameAt(cluster, slot)))
    left = sifted.names.map((name) => getSorted(cluster.snapshot.slots, name)!)
    isBare ||= !!extender.filterVerb && !extender.nodeCacheCapable
  }
  return { slots: left, refusals, isBare }
}

const bare = ({ slot, facts }: Place): Place => ({ slot, facts: { ...facts, images: {} }, usage: UNUSED })

const withBarePlaces = (cluster: Cluster): Cluster => ({
  ...cluster,
  places: cluster.places.map((place) => place && bare(place)),
})

/**
 * Sums plugin and extender scores. With extenders, ties are broken at random by adding a fraction to the integer
 * scores.
 */
function totalsOf(
  { situation, incoming }: Trial,
  seen: Cluster,
  slots: readonly number[],
  said: readonly Opinion[],
): Scores {
  const { profile, view } = situation
  const totals = sumOf(contributions(profile, incoming, seen, slots), slots.length)
  for (const { node, points } of said) {
    const at = slots.findIndex((slot) => nameAt(seen, slot) === node)
    if (at >= 0) totals[at]! += points
  }
  if (said.length > 0)
    slots.forEach((slot, at) => void (totals[at]! += view.draw('equals', incoming.pod.metadata.uid, slot, view.now)))
  return totals
}

/** A single feasible node is not scored. */
function choose(trial: Trial, { slots, isBare }: Left, evaluated: number, start: number): ConsultedFit {
  const { situation, incoming, extenders, call, signature } = trial
  const seen = isBare ? withBarePlaces(trial.cluster) : trial.cluster
  const names = slots.map((slot) => nameAt(seen, slot))
  const isAlone = slots.length === 1
  const nodes = isAlone ? [] : nodesAt(seen, slots)
  const opinions = isAlone ? [] : extenders.flatMap((one) => askToPrioritize(one, incoming.pod, nodes, call))
  const [best, ...others] = isAlone ? [0] : emptied(totalsOf(trial, seen, slots, opinions))
  const [node, rest] = [names[best!]!, others.map((at) => names[at]!)]
  const ranking =
    signature !== undefined && rest.length > 0
      ? { signature, nodes: rest, since: situation.view.now, taken: node }
      : undefined
  const found = { feasible: slots, evaluated }
  return { fits: true, node, slot: slots[best!]!, start, found, opinions, seen, ranking }
}

/** Returns the next node of the ranking, if the previous Pod filled its node. */
function nextBest({ ranking, signature, cluster, situation }: Trial, verdict: Judge['verdict']): string | undefined {
  if (!ranking || !isFresh(ranking, signature, situation.view.now)) return undefined
  const taken = getSorted(cluster.snapshot.slots, ranking.taken)
  return taken !== undefined && verdict(taken) ? ranking.nodes[0] : undefined
}

/** Tries the nominated or hinted node. */
function firstChoice(trial: Trial, hinted: string | undefined, verdict: Judge['verdict']): ConsultedFit | undefined {
  const { incoming, cluster, situation, ranking } = trial
  const name = incoming.pod.status?.nominatedNodeName || hinted
  const slot = name ? getSorted(cluster.snapshot.slots, name) : undefined
  if (slot === undefined || verdict(slot)) return undefined
  const left = sift(trial, [slot])
  if (hasFailed(left) || left.slots.length === 0) return undefined
  const fit = choose(trial, left, 1, situation.start)
  return hinted ? { ...fit, ranking: { ...ranking!, nodes: ranking!.nodes.slice(1), taken: name! } } : fit
}

const wentWrong = (start: number, error: string): Outcome => ({
  fits: false,
  start,
  verdicts: new Map(),
  refusedBy: [],
  error,
})

function searchAll(trial: Trial, verdict: Judge['verdict']): Outcome | ConsultedFit {
  const { situation, incoming, cluster, extenders } = trial
  const { profile, start } = situation
  const candidates = namedSlots(cluster, profile, incoming) ?? cluster.order
  let error: string | undefined
  const noting: Judge['verdict'] = (slot) => {
    const said = verdict(slot)
    error ??= said?.refusal.error
    return said
  }
  const enough =
    extenders.length > 0
      ? nodesToFind(profile.percentageOfNodesToScore, candidates.length)
      : enoughOf(situation, candidates)
  const found = findFeasible(candidates, start, enough, noting)
  const next = (start + found.evaluated) % cluster.order.length
  if (error) return wentWrong(next, error)
  const left = sift(trial, found.feasible)
  if (hasFailed(left)) return wentWrong(next, left.error)
  if (left.slots.length > 0) return choose(trial, left, found.evaluated, next)
  const said: Judge['verdict'] = (slot) => verdict(slot) ?? left.refusals.get(slot)
  return explain(candidates, said, refusalOfOthers(profile, incoming), next)
}

export function consult(
  situation: Situation,
  incoming: Incoming,
  consulted: Consulted,
  way: Way = remembering,
): Outcome | ConsultedFit {
  const { profile, nominations } = situation
  const cluster = way.cluster(situation)
  const judge = way.judge(profile, incoming, cluster)
  if ('refusal' in judge) return refusedBeforehand(situation.start, judge)
  const verdict = regarding(nominations, judge, profile, incoming, cluster, way)
  const isUnadvised = consulted.extenders.length === 0
  const signature = isUnadvised ? signatureOf(profile, consulted.configuration, incoming) : undefined
  const extenders = consulted.extenders.filter((extender) => isInterested(extender, incoming.pod))
  const trial: Trial = { ...consulted, extenders, situation, incoming, cluster, signature }
  const hinted = incoming.pod.status?.nominatedNodeName ? undefined : nextBest(trial, judge.verdict)
  const outcome = firstChoice(trial, hinted, verdict) ?? searchAll(trial, verdict)
  return hinted && outcome.fits ? { ...outcome, hinted } : outcome
}
