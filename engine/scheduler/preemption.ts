/**
 * Preemption: finds the nodes on which evicting lower-priority Pods would make a Pod fit, selects the victims, and
 * picks the cheapest node.
 *
 * Upstream: pkg/scheduler/framework/preemption, plugins/defaultpreemption
 * Left out: configuring the number of candidate nodes. It is always 10%, and at least 100.
 */

import type { Key, KubeObject } from '../api/object.ts'
import { type LabelSelector, matchesLabels, selectorOf } from '../api/selector.ts'
import type { Draw } from '../std/draw.ts'
import { getSorted } from '../std/sorted.ts'
import { instantOf, type Millis } from '../std/time.ts'
import type { AtScheduler } from './advice.ts'
import type { Situation, Unfit, Way } from './attempt.ts'
import type { Footprint } from './cache/footprint.ts'
import { placeAt } from './cache/places.ts'
import { displace, place, type Snapshot } from './cache/snapshot.ts'
import type { Incoming } from './incoming.ts'
import type { Verdict } from './judging.ts'
import { nominees, verdictSupposing, verdictWithNominees } from './nominations.ts'
import type { Pod } from './objects.ts'
import type { Cluster } from './plugin.ts'
import { countReasons, isRefusal, noNodesText, type Refusal, tallyOfReasons, unresolvable } from './refusal.ts'

const NOT_HELPFUL = unresolvable('Preemption is not helpful for scheduling')

const NOBODY: ReadonlyMap<number, Refusal> = new Map()

/** The message when there is no candidate. `statuses` covers the nodes on which preemption was simulated. */
export function whyInVain(nodes: number, refusals = NOBODY): string {
  const counts = new Map<string, number>()
  for (const refusal of refusals.values()) countReasons(counts, refusal, 1)
  countReasons(counts, NOT_HELPFUL, nodes - refusals.size)
  return noNodesText(nodes, tallyOfReasons(counts))
}

export interface Budget extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector }
  readonly status?: {
    readonly disruptionsAllowed?: number
    readonly disruptedPods?: Readonly<Record<string, string>>
  }
}

export interface Victim {
  readonly key: Key
  readonly pod: Pod
  readonly footprint: Footprint
  readonly priority: number
  /** Undefined if the Pod has not started. */
  readonly started: Millis | undefined
}

export interface Candidate {
  readonly slot: number
  readonly node: string
  /** Highest priority first. */
  readonly victims: readonly Victim[]
  readonly violations: number
}

const NO_VICTIMS = unresolvable('No preemption victims found for incoming pod')

const byStart = (a: Victim, b: Victim): number => {
  if (a.started === b.started) return 0
  return (a.started ?? Number.POSITIVE_INFINITY) - (b.started ?? Number.POSITIVE_INFINITY)
}

const byImportance = (a: Victim, b: Victim): number => b.priority - a.priority || byStart(a, b)

/**
 * Sorts by priority, then start time. Upstream uses the current time for Pods that have not started, which reverses
 * their order.
 */
function inOrder(victims: readonly Victim[]): readonly Victim[] {
  const started = victims.filter((victim) => victim.started !== undefined)
  const notStarted = victims.filter((victim) => victim.started === undefined)
  return [...started, ...notStarted.reverse()].sort(byImportance)
}

/** All Pods on a node, as potential victims. */
export function podsOn(snapshot: Snapshot, slot: number, { view }: Pick<Cluster, 'view'>): readonly Victim[] {
  const { pods, footprints } = placeAt(snapshot, slot)!.usage
  return footprints.flatMap((footprint, index) => {
    const key = pods[index]!
    const pod = view.get<Pod>('pods', key)
    const started = instantOf(pod?.status?.startTime ?? '')
    return pod ? { key, pod, footprint, priority: footprint.priority, started } : []
  })
}

const victimsOn = (snapshot: Snapshot, slot: number, incoming: Incoming, cluster: Cluster): readonly Victim[] =>
  inOrder(podsOn(snapshot, slot, cluster).filter(({ priority }) => priority < incoming.priority))

const covers = (budget: Budget, pod: Pod): boolean => {
  if (budget.metadata.namespace !== pod.metadata.namespace) return false
  const selector = selectorOf(budget.spec?.selector)
  if (!selector || selector.length === 0 || !pod.metadata.labels) return false
  return matchesLabels(selector, pod.metadata.labels) && !budget.status?.disruptedPods?.[pod.metadata.name]
}

/** Returns the victims whose eviction, in this order, would violate a PodDisruptionBudget. */
function violators(victims: readonly Victim[], budgets: readonly Budget[]): ReadonlySet<Victim> {
  const left = budgets.map(({ status }) => status?.disruptionsAllowed ?? 0)
  const breaking = new Set<Victim>()
  for (const victim of victims)
    budgets.forEach((budget, index) => {
      if (covers(budget, victim.pod) && --left[index]! < 0) breaking.add(victim)
    })
  return breaking
}

interface Trial {
  readonly situation: Situation
  readonly cluster: Cluster
  readonly incoming: Incoming
  readonly budgets: readonly Budget[]
  readonly way: Way
}

/** Filters the node against a simulated snapshot. */
function verdictAfter(
  { situation, cluster, incoming, way }: Trial,
  snapshot: Snapshot,
  slot: number,
): Verdict | undefined {
  const supposed = way.suppose(cluster, snapshot)
  const { profile, nominations } = situation
  const at = placeAt(snapshot, slot)!
  const keys = nominees(nominations, incoming).get(at.facts.name)
  return keys
    ? verdictWithNominees(profile, incoming, supposed, at, keys, way.suppose)
    : verdictSupposing(profile, incoming, supposed, slot)
}

/** Reprieves as many victims as possible: first those that would violate a PodDisruptionBudget, then by priority. */
function reprieve(trial: Trial, emptied: Snapshot, slot: number, potential: readonly Victim[]): Candidate {
  const breaking = violators(potential, trial.budgets)
  const asked = [
    ...potential.filter((victim) => breaking.has(victim)),
    ...potential.filter((victim) => !breaking.has(victim)),
  ]
  const { name } = placeAt(emptied, slot)!.facts
  const victims: Victim[] = []
  let snapshot = emptied
  for (const victim of asked) {
    const restored = place(snapshot, victim.key, name, victim.footprint)
    if (verdictAfter(trial, restored, slot)) victims.push(victim)
    else snapshot = restored
  }
  const violations = victims.filter((victim) => breaking.has(victim)).length
  return { slot, node: name, victims: victims.sort(byImportance), violations }
}

function tryNode(trial: Trial, slot: number): Candidate | Refusal {
  const { snapshot } = trial.situation
  const potential = victimsOn(snapshot, slot, trial.incoming, trial.cluster)
  if (potential.length === 0) return NO_VICTIMS
  const { name } = placeAt(snapshot, slot)!.facts
  const emptied = potential.reduce((rest, { key }) => displace(rest, key, name), snapshot)
  const verdict = verdictAfter(trial, emptied, slot)
  return verdict ? verdict.refusal : reprieve(trial, emptied, slot, potential)
}

const highestPriority = ({ victims }: Candidate): number => victims[0]?.priority ?? Number.NEGATIVE_INFINITY

/** Priorities are offset to be positive, so that more victims always cost more. */
const sumOfPriorities = ({ victims }: Candidate): number =>
  victims.reduce((sum, { priority }) => sum + priority + 2 ** 31, 0)

/** The earliest start time among the highest-priority victims. */
function earliestStart(candidate: Candidate): Millis {
  const highest = highestPriority(candidate)
  const important = candidate.victims.filter(({ priority }) => priority === highest)
  return Math.min(...important.map(({ started }) => started ?? Number.MAX_SAFE_INTEGER))
}

/** Tie-breakers in order. The lowest cost wins. */
const COSTS: readonly ((candidate: Candidate) => number)[] = [
  ({ violations }) => violations,
  highestPriority,
  sumOfPriorities,
  ({ victims }) => victims.length,
  (candidate) => -earliestStart(candidate),
]

function cheapest(candidates: readonly Candidate[]): readonly Candidate[] {
  return COSTS.reduce((left, cost) => {
    const least = Math.min(...left.map(cost))
    return left.filter((candidate) => cost(candidate) === least)
  }, candidates)
}

export type Preemption =
  | { readonly candidate: Candidate }
  /**
   * If not `eligible`, the Pod keeps its nomination. `failed` marks an error, whose message replaces the other
   * PostFilter messages.
   */
  | { readonly says: string; readonly eligible: boolean; readonly failed?: true }

/** The scheduler sets this condition on its victims. */
export const isBeingPreempted = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp !== undefined &&
  (status?.conditions?.some(
    ({ type, status, reason }) =>
      type === 'DisruptionTarget' && status === 'True' && reason === 'PreemptionByScheduler',
  ) ??
    false)

function whyNotEligible({ situation, cluster, incoming }: Trial, unfit: Unfit): string | undefined {
  if (incoming.pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.'
  const nominated = incoming.pod.status?.nominatedNodeName
  const slot = nominated ? getSorted(situation.snapshot.slots, nominated) : undefined
  if (slot === undefined || unfit.verdicts.get(slot)?.refusal.unresolvable) return undefined
  const leaving = victimsOn(situation.snapshot, slot, incoming, cluster).some(({ pod }) => isBeingPreempted(pod))
  return leaving ? 'not eligible due to a terminating pod on the nominated node.' : undefined
}

const LEAST_CANDIDATES = 100

/** Rotates the nodes by a random offset. */
function trialOrder(slots: readonly number[], drawn: number): readonly number[] {
  const offset = Math.floor(drawn * slots.length)
  return [...slots.slice(offset), ...slots.slice(0, offset)]
}

const enough = (slots: readonly number[]): number =>
  Math.min(slots.length, Math.max(LEAST_CANDIDATES, Math.trunc(slots.length / 10)))

interface Tried {
  readonly candidates: readonly Candidate[]
  readonly refusals: ReadonlyMap<number, Refusal>
  /** Nodes that pass the plugins without victims, because an extender rejected them. */
  readonly unwilling: readonly string[]
}

function tryNodes(trial: Trial, slots: readonly number[]): Tried {
  const candidates: Candidate[] = []
  const refusals = new Map<number, Refusal>()
  const unwilling: string[] = []
  for (const slot of slots) {
    const tried = tryNode(trial, slot)
    if (isRefusal(tried)) refusals.set(slot, tried)
    else if (tried.victims.length > 0) candidates.push(tried)
    else unwilling.push(tried.node)
    if (candidates.length >= enough(slots) && candidates.some(({ violations }) => violations === 0)) break
  }
  return { candidates, refusals, unwilling }
}

export const noVictims = (node: string): string => `expected at least one victim pod on node "${node}"`

/** Formats errors like upstream's aggregate error. */
const allOf = (errors: readonly string[]): string => (errors.length === 1 ? errors[0]! : `[${errors.join(', ')}]`)

const failed = (says: string): Preemption => ({ says, eligible: false, failed: true })

function among(candidates: readonly Candidate[], { uid, resourceVersion }: Pod['metadata'], draw: Draw): Preemption {
  if (candidates.length === 0) return { says: 'no candidate node for preemption', eligible: false }
  const equal = cheapest(candidates)
  return { candidate: equal[Math.floor(draw('preemption', 'which', uid, resourceVersion) * equal.length)]! }
}

export function preempt(
  situation: Situation,
  incoming: Incoming,
  unfit: Unfit,
  way: Way,
  budgets: readonly Budget[],
  { draw, advice }: Pick<AtScheduler, 'draw' | 'advice'>,
): Preemption {
  const trial: Trial = { situation, cluster: way.cluster(situation), incoming, budgets, way }
  const ineligible = whyNotEligible(trial, unfit)
  if (ineligible) return { says: ineligible, eligible: false }
  const slots = [...unfit.verdicts].filter(([, { refusal }]) => !refusal.unresolvable).map(([slot]) => slot)
  const { uid, resourceVersion } = incoming.pod.metadata
  const order = trialOrder(slots, draw('preemption', 'first', uid, resourceVersion))
  const { candidates, refusals, unwilling } = tryNodes(trial, order)
  if (candidates.length === 0 && unwilling.length > 0) return failed(allOf(unwilling.map(noVictims)))
  if (candidates.length === 0) return { says: whyInVain(situation.snapshot.facts.size, refusals), eligible: true }
  const left = advice ? advice.spare(situation, incoming, candidates) : candidates
  return 'error' in left ? failed(left.error) : among(left, incoming.pod.metadata, draw)
}
