/**
 * `schedulePod` for a configured scheduler. Extenders filter and score the nodes that passed the plugins. Without
 * extenders, a Pod with the same signature as the previous one may take the next node of its ranking (opportunistic
 * batching).
 *
 * Upstream: pkg/scheduler/schedule_one.go (findNodesThatPassExtenders, prioritizeNodes)
 * Left out: nodes in an extender's response that were not in the request.
 */

import type { KubeObject } from '../../api/object.ts'
import { own } from '../../std/own.ts'
import { getSorted } from '../../std/sorted.ts'
import { type Algorithm, defaultAlgorithm } from '../algorithm.ts'
import type { NodeState } from '../cache/node-list.ts'
import { EMPTY_USAGE } from '../cache/snapshot.ts'
import type { Extender, ProfileConfiguration } from '../configuration.ts'
import { type NodeEvaluator, type PluginStatus, runScorePlugins, sumScores } from '../framework.ts'
import type { Failed } from '../hooks.ts'
import { withNominatedPods } from '../nominator.ts'
import type { Cluster, Scores } from '../plugin.ts'
import type { PodInfo } from '../pod-info.ts'
import { EXTENDER } from '../profile.ts'
import {
  buildFitError,
  type CycleState,
  excludedNodesStatus,
  feasibleNodeTarget,
  preFilterError,
  type ScheduleOutcome,
  type ScheduleResult,
} from '../schedule-pod.ts'
import { findFeasible, namedSlots, numFeasibleNodesToFind, type SearchResult } from '../search.ts'
import { unresolvable, unschedulable } from '../status.ts'
import { isFresh, type Ranking, rankByHeap, signatureOf } from './batch.ts'
import {
  type Call,
  callFilter,
  callPrioritize,
  type ExtenderFilterResult,
  type ExtenderScore,
  hasFailed,
  isInterested,
} from './extender.ts'

/** The extenders, and the previous Pod's node ranking. */
export interface ExtenderContext {
  readonly extenders: readonly Extender[]
  readonly call: Call
  readonly configuration: ProfileConfiguration
  readonly ranking: Ranking | undefined
}

export interface ExtendedResult extends ScheduleResult {
  readonly found: SearchResult
  readonly extenderScores: readonly ExtenderScore[]
  /** The cluster as the Score plugins saw it. */
  readonly seen: Cluster
  readonly ranking: Ranking | undefined
  /** The node hint from the previous Pod's ranking, whether or not it was used. */
  readonly hinted?: string
}

interface Cycle extends ExtenderContext {
  readonly situation: CycleState
  readonly incoming: PodInfo
  readonly cluster: Cluster
  readonly signature: string | undefined
}

interface FilteredNodes {
  readonly slots: readonly number[]
  readonly statuses: ReadonlyMap<number, PluginStatus>
  /** An extender returned full Node objects, so the Pods and images on them are lost, as upstream. */
  readonly isBare: boolean
}

const nameAt = ({ places }: Cluster, slot: number): string => places[slot]!.facts.name

const nodesAt = (cluster: Cluster, slots: readonly number[]): readonly KubeObject[] =>
  slots.flatMap((slot) => cluster.view.get('nodes', nameAt(cluster, slot)) ?? [])

const NO_REASON = unresolvable()

function extenderStatus({ failed, unresolvable: permanent }: ExtenderFilterResult, name: string): PluginStatus {
  const [permanentReason, reason] = [own(permanent, name), own(failed, name)]
  const failure =
    permanentReason !== undefined
      ? unresolvable(permanentReason)
      : reason !== undefined
        ? unschedulable(reason)
        : NO_REASON
  return { plugin: EXTENDER, failure }
}

/** Runs each extender's filter in order. */
function findNodesThatPassExtenders(
  { extenders, call, cluster, incoming: podInfo }: Cycle,
  slots: readonly number[],
): FilteredNodes | Failed {
  const statuses = new Map<number, PluginStatus>()
  let [remaining, isBare] = [slots, false]
  for (const extender of extenders) {
    if (remaining.length === 0) break
    const result = callFilter(extender, podInfo.pod, nodesAt(cluster, remaining), call)
    if (hasFailed(result)) {
      if (extender.ignorable) continue
      return result
    }
    const names = new Set(result.names)
    for (const slot of remaining)
      if (!names.has(nameAt(cluster, slot))) statuses.set(slot, extenderStatus(result, nameAt(cluster, slot)))
    remaining = result.names.map((name) => getSorted(cluster.snapshot.slots, name)!)
    isBare ||= !!extender.filterVerb && !extender.nodeCacheCapable
  }
  return { slots: remaining, statuses, isBare }
}

const withoutPodsAndImages = ({ slot, facts }: NodeState): NodeState => ({
  slot,
  facts: { ...facts, images: {} },
  usage: EMPTY_USAGE,
})

const withEmptyNodes = (cluster: Cluster): Cluster => ({
  ...cluster,
  places: cluster.places.map((nodeState) => nodeState && withoutPodsAndImages(nodeState)),
})

/**
 * Sums plugin and extender scores. With extenders, ties are broken at random by adding a fraction to the integer
 * scores.
 */
function totalsOf(
  { situation: state, incoming: podInfo }: Cycle,
  seen: Cluster,
  slots: readonly number[],
  results: readonly ExtenderScore[],
): Scores {
  const { profile, view } = state
  const totals = sumScores(runScorePlugins(profile, podInfo, seen, slots), slots.length)
  for (const { node, points } of results) {
    const at = slots.findIndex((slot) => nameAt(seen, slot) === node)
    if (at >= 0) totals[at]! += points
  }
  if (results.length > 0)
    slots.forEach((slot, at) => void (totals[at]! += view.draw('equals', podInfo.pod.metadata.uid, slot, view.now)))
  return totals
}

/** A single feasible node is not scored. */
function choose(cycle: Cycle, { slots, isBare }: FilteredNodes, evaluated: number, start: number): ExtendedResult {
  const { situation: state, incoming: podInfo, extenders, call, signature } = cycle
  const seen = isBare ? withEmptyNodes(cycle.cluster) : cycle.cluster
  const names = slots.map((slot) => nameAt(seen, slot))
  const isAlone = slots.length === 1
  const nodes = isAlone ? [] : nodesAt(seen, slots)
  const extenderScores = isAlone
    ? []
    : extenders.flatMap((extender) => callPrioritize(extender, podInfo.pod, nodes, call))
  const [best, ...others] = isAlone ? [0] : rankByHeap(totalsOf(cycle, seen, slots, extenderScores))
  const [node, rest] = [names[best!]!, others.map((at) => names[at]!)]
  const ranking =
    signature !== undefined && rest.length > 0
      ? { signature, nodes: rest, since: state.view.now, taken: node }
      : undefined
  const found = { feasible: slots, evaluated }
  return { fits: true, node, slot: slots[best!]!, start, found, extenderScores, seen, ranking }
}

/** Returns the next node of the ranking, if the previous Pod filled its node. */
function nextBest(
  { ranking, signature, cluster, situation: state }: Cycle,
  verdict: NodeEvaluator['verdict'],
): string | undefined {
  if (!ranking || !isFresh(ranking, signature, state.view.now)) return undefined
  const taken = getSorted(cluster.snapshot.slots, ranking.taken)
  return taken !== undefined && verdict(taken) ? ranking.nodes[0] : undefined
}

/** Tries the nominated or hinted node. */
function tryPreferredNode(
  cycle: Cycle,
  hinted: string | undefined,
  verdict: NodeEvaluator['verdict'],
): ExtendedResult | undefined {
  const { incoming: podInfo, cluster, situation: state, ranking } = cycle
  const name = podInfo.pod.status?.nominatedNodeName || hinted
  const slot = name ? getSorted(cluster.snapshot.slots, name) : undefined
  if (slot === undefined || verdict(slot)) return undefined
  const remaining = findNodesThatPassExtenders(cycle, [slot])
  if (hasFailed(remaining) || remaining.slots.length === 0) return undefined
  const fit = choose(cycle, remaining, 1, state.start)
  return hinted ? { ...fit, ranking: { ...ranking!, nodes: ranking!.nodes.slice(1), taken: name! } } : fit
}

const errorOutcome = (start: number, error: string): ScheduleOutcome => ({
  fits: false,
  start,
  verdicts: new Map(),
  rejectingPlugins: [],
  error,
})

function searchAll(cycle: Cycle, verdict: NodeEvaluator['verdict']): ScheduleOutcome | ExtendedResult {
  const { situation: state, incoming: podInfo, cluster, extenders } = cycle
  const { profile, start } = state
  const candidates = namedSlots(cluster, profile, podInfo) ?? cluster.order
  let error: string | undefined
  const filterAndRecordError: NodeEvaluator['verdict'] = (slot) => {
    const results = verdict(slot)
    error ??= results?.failure.error
    return results
  }
  const enough =
    extenders.length > 0
      ? numFeasibleNodesToFind(profile.percentageOfNodesToScore, candidates.length)
      : feasibleNodeTarget(state, candidates)
  const found = findFeasible(candidates, start, enough, filterAndRecordError)
  const next = (start + found.evaluated) % cluster.order.length
  if (error) return errorOutcome(next, error)
  const remaining = findNodesThatPassExtenders(cycle, found.feasible)
  if (hasFailed(remaining)) return errorOutcome(next, remaining.error)
  if (remaining.slots.length > 0) return choose(cycle, remaining, found.evaluated, next)
  const results: NodeEvaluator['verdict'] = (slot) => verdict(slot) ?? remaining.statuses.get(slot)
  return buildFitError(candidates, results, excludedNodesStatus(profile, podInfo), next)
}

export function schedulePodWithExtenders(
  state: CycleState,
  podInfo: PodInfo,
  ctx: ExtenderContext,
  algorithm: Algorithm = defaultAlgorithm(),
): ScheduleOutcome | ExtendedResult {
  const { profile, nominations } = state
  const cluster = algorithm.cluster(state)
  const evaluator = algorithm.judge(profile, podInfo, cluster)
  if ('failure' in evaluator) return preFilterError(state.start, evaluator)
  const verdict = withNominatedPods(nominations, evaluator, profile, podInfo, cluster, algorithm)
  const hasNoExtenders = ctx.extenders.length === 0
  const signature = hasNoExtenders ? signatureOf(profile, ctx.configuration, podInfo) : undefined
  const extenders = ctx.extenders.filter((extender) => isInterested(extender, podInfo.pod))
  const cycle: Cycle = { ...ctx, extenders, situation: state, incoming: podInfo, cluster, signature }
  const hinted = podInfo.pod.status?.nominatedNodeName ? undefined : nextBest(cycle, evaluator.verdict)
  const outcome = tryPreferredNode(cycle, hinted, verdict) ?? searchAll(cycle, verdict)
  return hinted && outcome.fits ? { ...outcome, hinted } : outcome
}
