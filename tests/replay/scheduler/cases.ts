/**
 * Cases: objects, then Pods one at a time, with what became of each. Everything that was recorded of a decision is
 * compared; what a race decided on the real cluster (tied nodes with sixteen workers) is compared as the set of best
 * nodes, and the recorded node is taken, so that later Pods see the same cluster.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Key } from '../../../engine/api/object.ts'
import { reserve } from '../../../engine/scheduler/binding-cycle.ts'
import { cachedPodOf } from '../../../engine/scheduler/cache/cached-pod.ts'
import { assumePod, forgetPod, getNodeInfo } from '../../../engine/scheduler/cache/snapshot.ts'
import type { Configuration } from '../../../engine/scheduler/configuration.ts'
import { type ExtendedResult, schedulePodWithExtenders } from '../../../engine/scheduler/configured/schedule-pod.ts'
import { extenderContextFor } from '../../../engine/scheduler/configured/scheduler.ts'
import { runScorePlugins, sumScores, uncachedEvaluator } from '../../../engine/scheduler/framework.ts'
import type { Pod } from '../../../engine/scheduler/objects.ts'
import { type PodInfo, podInfoOf } from '../../../engine/scheduler/pod-info.ts'
import { profileOf } from '../../../engine/scheduler/requeue.ts'
import { capacityFor, requestedOnNode } from '../../../engine/scheduler/resource-allocation.ts'
import { resourceValue } from '../../../engine/scheduler/resources.ts'
import { cycleStateOf, formatFitError } from '../../../engine/scheduler/schedule-one.ts'
import { type ScheduleOutcome, schedulePod } from '../../../engine/scheduler/schedule-pod.ts'
import { isBackingOff, popPod, type QueuedPod } from '../../../engine/scheduler/scheduling-queue.ts'
import { backoffLimits, type Scheduler } from '../../../engine/scheduler/slice.ts'
import { uncachedAlgorithm } from '../../../engine/scheduler/uncached.ts'
import { deleteSorted, getSorted, sortedValues } from '../../../engine/std/sorted.ts'
import type { ReplayedItem } from '../replay.ts'
import {
  type Cluster,
  callIn,
  collection,
  create,
  deleteObject,
  type Fact,
  type Manifest,
  named,
  namespaceOfManifest,
  newCluster,
  patch,
  runUntil,
  viewOf,
  wouldBe,
} from './cluster.ts'

// biome-ignore lint/suspicious/noExplicitAny: recordings are read as they stand
export type Json = any

interface RecordedStep {
  readonly create?: Manifest
  readonly delete?: string
  readonly patch?: string
  readonly type?: string
  readonly body?: Json
  readonly finalize?: readonly string[]
  readonly refused?: string
  readonly decisions?: Readonly<Record<Key, Json>>
  readonly pods?: Json
  readonly preempted?: Json
  readonly stored?: Json
}

export interface RecordedCase {
  readonly id: string
  readonly family: string
  readonly config: string
  readonly preset: readonly Manifest[]
  readonly steps: readonly RecordedStep[]
  readonly otherRuns?: readonly (readonly RecordedStep[])[]
  readonly extenderCalls?: Json
}

/** Families in which the scheduler had one worker and was started for the case: nothing was left to a race. */
const EXACT = new Set(['serial', 'many-nodes'])

function scoresOf(
  slice: Scheduler,
  cluster: Cluster,
  incoming: PodInfo,
  outcome: ScheduleOutcome & { fits: true },
): Json {
  const { feasible } = outcome.found!
  const profile = profileOf(slice, incoming.pod)!
  const { seen, opinions = [] } = outcome as Partial<ExtendedResult>
  const world = seen ?? uncachedAlgorithm.cluster(cycleStateOf(slice, profile, viewOf(cluster)))
  const names = feasible.map((slot) => world.places[slot]!.facts.name)
  const sorted = [...names].sort()
  if (feasible.length === 1) return { feasible: sorted, best: sorted }
  const said = runScorePlugins(profile, incoming, world, feasible)
  if (said.length === 0) return {}
  const totals = [...sumScores(said, feasible.length)]
  for (const { node, points } of opinions) totals[names.indexOf(node)]! += points
  const highest = Math.max(...totals)
  const index = (name: string) => names.indexOf(name)
  const weighted = Object.fromEntries(sorted.map((name) => [name, said.map((one) => one.weighted[index(name)]!)]))
  return {
    feasible: sorted,
    best: sorted.filter((name) => totals[index(name)] === highest),
    scores: {
      plugins: said.map(({ plugin }) => plugin.name),
      weighted,
      total: Object.fromEntries(sorted.map((name) => [name, totals[index(name)]!])),
    },
    resources: resourcesOf(slice, world, incoming, sorted),
    ...(opinions.length > 0 && { extenders: opinions.map(({ points: _, ...opinion }) => opinion) }),
  }
}

const argumentsOf = (slice: Scheduler, incoming: PodInfo, plugin: string): Json => {
  const { profiles = [{}] } = slice.configuration ?? {}
  const name = incoming.pod.spec.schedulerName
  const profile = profiles.find((one) => (one.schedulerName ?? 'default-scheduler') === name)
  return profile?.pluginConfig?.find((one) => one.name === plugin)?.args ?? {}
}

const DEFAULTS = [{ name: 'cpu' }, { name: 'memory' }]

/** What the two plugins that score by resources worked with. */
function resourcesOf(
  slice: Scheduler,
  world: ReturnType<typeof uncachedAlgorithm.cluster>,
  incoming: PodInfo,
  names: readonly string[],
): Json {
  const profile = profileOf(slice, incoming.pod)!
  const inputs: Json = {}
  for (const { plugin } of profile.scorers) {
    if (plugin.name !== 'NodeResourcesFit' && plugin.name !== 'NodeResourcesBalancedAllocation') continue
    if (plugin.rate && plugin.rate(incoming, world) === undefined) continue
    const fit = plugin.name === 'NodeResourcesFit'
    const args = argumentsOf(slice, incoming, plugin.name)
    const resources = (fit ? args.scoringStrategy?.resources : args.resources) ?? DEFAULTS
    inputs[plugin.name] = Object.fromEntries(
      names.map((name) => {
        const at = world.places[getSorted(slice.snapshot.slots, name)!]!
        const load = fit ? incoming.scored : incoming.load.requests
        const counted = fit ? at.usage.counted : at.usage.requests
        const capacity = resources.map((one: Json) => capacityFor(load, one.name, at))
        const requested = resources.map((one: Json, index: number) =>
          capacity[index] === 0 ? 0 : requestedOnNode(one.name, at, counted) + resourceValue(load, one.name),
        )
        return [name, [capacity, requested, plugin.score!(incoming, at, true)]]
      }),
    )
  }
  return inputs
}

interface Attempted {
  readonly key: Key
  told: Json
  /** Nothing is scored and the first node found is taken, which with sixteen workers may be any of these. */
  readonly anyOf?: readonly string[]
}

function beginning(cluster: Cluster): Attempted | undefined {
  const { slice } = cluster
  const taken = popPod(slice.queue)
  const pod = taken && (collection(cluster, 'pods').get(taken.queued.key) as Pod | undefined)
  if (!taken || !pod) return undefined
  const key = taken.queued.key
  if (slice.snapshot.facts.size === 0)
    return { key, told: { outcome: 'unschedulable', message: 'no nodes available to schedule pods' } }
  const incoming = podInfoOf(pod)
  const situation = cycleStateOf(slice, profileOf(slice, pod)!, viewOf(cluster))
  const outcome = slice.configuration
    ? schedulePodWithExtenders(situation, incoming, extenderContextFor(slice, pod, callIn(cluster)), uncachedAlgorithm)
    : schedulePod(situation, incoming, uncachedAlgorithm)
  if (!outcome.fits && outcome.error !== undefined) return { key, told: { outcome: 'error', message: outcome.error } }
  if (!outcome.fits) {
    return {
      key,
      told: {
        outcome: 'unschedulable',
        unschedulablePlugins: outcome.refusedBy,
        message: formatFitError(slice.snapshot.facts.size, outcome),
      },
    }
  }
  const { evaluated, feasible } = outcome.found!
  const { hinted } = outcome as Partial<ExtendedResult>
  const anyOf = profileOf(slice, pod)!.scorers.length === 0 ? fittingNodes(cluster, incoming) : undefined
  const told = {
    outcome: 'bound',
    node: outcome.node,
    evaluated,
    feasibleCount: feasible.length,
    ...(hinted && { batch: { hinted, chosen: outcome.node } }),
    ...scoresOf(slice, cluster, incoming, outcome),
  }
  return { key, told, ...(anyOf && { anyOf }) }
}

function fittingNodes(cluster: Cluster, incoming: PodInfo): readonly string[] {
  const { slice } = cluster
  const profile = profileOf(slice, incoming.pod)!
  const situation = cycleStateOf(slice, profile, viewOf(cluster))
  const world = uncachedAlgorithm.cluster(situation)
  const judge = uncachedEvaluator(profile, incoming, world)
  if ('refusal' in judge) return []
  return [...world.order].flatMap((slot) => (judge.verdict(slot) ? [] : [world.places[slot]!.facts.name]))
}

const QUEUES: Readonly<Record<QueuedPod['line'], string>> = {
  active: 'Active',
  backoff: 'Backoff',
  errors: 'Backoff',
  unschedulable: 'Unschedulable',
}

interface Story {
  readonly attempts: Json[]
  readonly moves: Json[]
}

/** Writes down attempts and moves, and puts Pods where they were put in the recording. */
export class Observer {
  readonly stories = new Map<Key, Story>()
  private trying: Attempted | undefined
  readonly cluster: Cluster
  readonly wanted: (key: Key, attempt: number) => Json

  constructor(cluster: Cluster, wanted: (key: Key, attempt: number) => Json) {
    this.cluster = cluster
    this.wanted = wanted
  }

  storyOf(key: Key): Story {
    const known = this.stories.get(key)
    if (known) return known
    const fresh = { attempts: [], moves: [] }
    this.stories.set(key, fresh)
    return fresh
  }

  /** What the nodes got when they were compared last. */
  private totals: Json = {}

  /** Equal nodes stand in the ranking in the order in which they were found, which was a race. */
  private rankAsRecorded(): void {
    const { slice } = this.cluster
    const key = popPod(slice.queue)?.queued.key
    const wanted = key && this.wanted(key, this.storyOf(key).attempts.length)?.batch?.hinted
    const { ranking } = slice
    const [first] = ranking?.nodes ?? []
    if (!ranking?.nodes.includes(wanted) || this.totals[wanted] !== this.totals[first!]) return
    const nodes = [wanted, ...ranking.nodes.filter((node) => node !== wanted)]
    this.cluster.slice = { ...slice, ranking: { ...ranking, nodes } }
  }

  begin(fact: Fact): void {
    this.rankAsRecorded()
    this.trying = beginning(this.cluster)
    this.totals = this.trying?.told.scores?.total ?? this.totals
    this.cluster.luck = this.trying ? this.luckFor(fact, this.trying.key) : 0
  }

  /**
   * Between nodes that cost the same to clear, chance decides: the recorded node must be one that some draw chooses.
   */
  private luckFor(fact: Fact, key: Key): number {
    const nominated = this.wanted(key, this.storyOf(key).attempts.length)?.nominatedNodeName
    if (!nominated) return 0
    const lucks = Array.from({ length: 64 }, (_, i) => i / 64)
    return lucks.find((luck) => getSorted(wouldBe(this.cluster, fact, luck).nominations, key)?.node === nominated) ?? 0
  }

  /** What is still to be told of attempts whose Pods have a node and are not bound yet. */
  private readonly waiting = new Map<Key, { told: Json; rest: Json }>()

  /** A Pod that needs something before it is bound is told of in two parts. */
  private halve(key: Key, told: Json, orders: readonly Json[]): Json {
    const isBound = orders.some((order) => order.do === 'ask' && order.ask.subresource === 'binding')
    const isExpected = orders.some((order) => order.do === 'ask' && order.ask.body?.status?.nominatedNodeName)
    if (told.outcome === 'bound' && isBound && isExpected) return { expected: told.node, ...told }
    if (told.outcome !== 'bound' || isBound) return told
    const begun = { expected: told.node }
    this.waiting.set(key, { told: begun, rest: told })
    return begun
  }

  /** A Pod that had its node already is bound. */
  noteBindings(orders: readonly Json[]): void {
    for (const order of orders) {
      if (order.do !== 'ask' || order.ask.subresource !== 'binding') continue
      const key = `${order.ask.namespace}/${order.ask.name}`
      const known = this.waiting.get(key)
      if (known) Object.assign(known.told, known.rest)
      this.waiting.delete(key)
    }
  }

  /** Tied nodes: the recorded one is taken. */
  mend(slice: Scheduler, orders: readonly Json[]): readonly [Scheduler, readonly Json[]] {
    const key = this.trying?.key
    if (key === undefined) return [slice, orders]
    const { node: bound, expected } = this.wanted(key, this.storyOf(key).attempts.length) ?? {}
    const node = expected ?? bound
    const assumed = getSorted(slice.snapshot.assumed, key)
    if (!node || !assumed || assumed.node === node || !getNodeInfo(slice.snapshot, node)) return [slice, orders]
    if (this.trying?.anyOf?.includes(node))
      this.trying.told = { ...this.trying.told, node, feasible: [node], best: [node] }
    const moved = orders.map((order) =>
      order.do === 'ask' && order.ask.subresource === 'binding'
        ? { ...order, ask: { ...order.ask, body: { ...order.ask.body, target: { kind: 'Node', name: node } } } }
        : order,
    )
    const pod = collection(this.cluster, 'pods').get(key) as Pod
    const { ranking } = slice
    const nodes = ranking?.nodes.map((name) => (name === node ? assumed.node : name))
    const placed = {
      ...slice,
      snapshot: assumePod(forgetPod(slice.snapshot, key), key, node, cachedPodOf(pod)),
      ...(ranking && nodes && { ranking: { ...ranking, nodes, taken: node } }),
    }
    if (!getSorted(slice.reservations, key)) return [placed, moved]
    const free = { ...placed, reservations: deleteSorted(slice.reservations, key) }
    this.trying!.told = { ...this.trying!.told, node }
    return reserve(free, podInfoOf(pod), node, viewOf(this.cluster)) ?? [placed, moved]
  }

  finish(orders: readonly Json[], after: Scheduler): void {
    const trying = this.trying
    this.trying = undefined
    if (!trying) return
    const failed = orders.find((order) => order.do === 'record' && order.reason === 'FailedScheduling')
    const told = { ...trying.told }
    if (failed) {
      const opening = trying.told.message
      told.message = failed.message
      const queued = getSorted(after.queue.pods, trying.key)
      told.queue = queued && QUEUES[queued.line]
      const condition = orders.find(
        (order) =>
          order.do === 'ask' &&
          order.ask.subresource === 'status' &&
          order.ask.body.status.conditions?.[0].type === 'PodScheduled',
      )
      const pod = collection(this.cluster, 'pods').get(trying.key)
      told.reason =
        condition?.ask.body.status.conditions[0].reason ??
        pod?.status?.conditions?.find((c: Json) => c.type === 'PodScheduled')?.reason
      if (told.outcome !== 'error') told.postFilter = failed.message.slice(opening.length + 1)
      const nominated = getSorted(after.nominations, trying.key)?.node
      if (nominated && told.postFilter === '') told.nominatedNodeName = nominated
    }
    this.storyOf(trying.key).attempts.push(this.halve(trying.key, told, orders))
  }

  noteMoves(before: Scheduler, after: Scheduler): void {
    if (before.queue.pods === after.queue.pods) return
    for (const now of sortedValues(after.queue.pods)) {
      const old = getSorted(before.queue.pods, now.key)
      if (old === now || (old && old.priority !== now.priority)) continue
      const wouldRest = isBackingOff(now, backoffLimits(after), this.cluster.now)
      const gated = now.held !== undefined && !wouldRest
      this.storyOf(now.key).moves.push({ event: now.event, queue: QUEUES[now.line], ...(gated && { gated }) })
    }
  }
}

export function observe(cluster: Cluster, wanted: Observer['wanted']): Observer {
  const observer = new Observer(cluster, wanted)
  cluster.mend = (fact, slice, orders) => (fact.type === 'cycle/due' ? observer.mend(slice, orders) : [slice, orders])
  cluster.watch = (fact, before, after, orders) => {
    if (fact.type === 'cycle/due') observer.finish(orders, after)
    else observer.noteBindings(orders)
    observer.noteMoves(before, after)
  }
  cluster.before = (fact) => {
    if (fact.type === 'cycle/due') observer.begin(fact)
  }
  return observer
}

/** About as long the recorder watched after each step, after one in which nobody had to wait, and when nothing happened. */
const STEP = 750
const QUICK_STEP = 50
const STEP_IN_VAIN = 2700

/** So long it waited for an attempt. */
const LONGEST_STEP = 8000

/** Nothing came of it, or what did took a while. */
const takesLong = ({ decisions = {} }: RecordedStep): boolean => {
  const all = Object.values(decisions)
  const isSlow = ({ attempts }: Json) => attempts.some(({ expected }: Json) => expected !== undefined)
  return all.length > 0 && (all.every(({ attempts }) => attempts.length === 0) || all.some(isSlow))
}

const isQuick = ({ decisions = {}, pods }: RecordedStep): boolean => {
  const all = Object.values(decisions)
  return !pods && all.every(({ attempts }) => attempts.length === 1 && attempts[0].outcome === 'bound')
}

/** `isOver`: as many attempts were made as the recorder saw. */
function takeStep(cluster: Cluster, step: RecordedStep, isOver: () => boolean): string | undefined {
  if (step.create) {
    const refusal = create(cluster, step.create)
    const said = refusal ? `422 ${JSON.stringify(refusal)}`.slice(0, 700) : undefined
    if (said !== step.refused) return `refused: ${said} instead of ${step.refused}`
  } else if (step.delete) deleteObject(cluster, named(step.delete), step.delete.startsWith('Pod '))
  else if (step.patch) patch(cluster, named(step.patch), step.type ?? 'merge', step.body)
  else if (step.finalize) {
    const leaving = [...collection(cluster, 'pods')]
      .filter(([, pod]) => pod.metadata.deletionTimestamp)
      .map(([key]) => key)
    if (!isDeepStrictEqual(leaving.sort(), step.finalize)) return `leaving: ${leaving} instead of ${step.finalize}`
    for (const key of leaving) deleteObject(cluster, { resource: 'pods', key }, true)
  }
  const latest = cluster.now + LONGEST_STEP
  runUntil(cluster, cluster.now + (takesLong(step) ? STEP_IN_VAIN : isQuick(step) ? QUICK_STEP : STEP))
  while (!isOver() && cluster.now < latest) runUntil(cluster, cluster.now + STEP)
  return undefined
}

const told = (condition: Json): Json =>
  Object.fromEntries(
    ['type', 'status', 'reason', 'message']
      .filter((field) => condition[field] !== undefined)
      .map((field) => [field, condition[field]]),
  )

/** All Pods in short, as the recorder tells them. */
function podsInShort(cluster: Cluster, spaces: ReadonlySet<string>): Json {
  const rows: Json = {}
  for (const [key, pod] of collection(cluster, 'pods')) {
    if (!spaces.has(pod.metadata.namespace!)) continue
    const conditions = (pod.status?.conditions ?? [])
      .filter((c: Json) => c.type === 'DisruptionTarget' || c.type === 'PodScheduled')
      .map(told)
    const row: Json = {}
    if (pod.spec.nodeName) row.node = pod.spec.nodeName
    if (pod.status?.nominatedNodeName) row.nominatedNodeName = pod.status.nominatedNodeName
    if (pod.metadata.deletionTimestamp) row.deleting = { gracePeriodSeconds: pod.metadata.deletionGracePeriodSeconds }
    const plain =
      Object.keys(row).length === 1 &&
      row.node &&
      conditions.every((c: Json) => c.status === 'True' && c.type === 'PodScheduled')
    rows[key] = plain ? row.node : { ...row, conditions }
  }
  return rows
}

const preempted = (cluster: Cluster): Json =>
  cluster.events
    .filter(({ reason }) => reason === 'Preempted')
    .map(({ about, type, action, message }) => ({
      pod: about,
      type,
      action,
      message: message.replace(/[0-9a-f]{8}-[0-9a-f-]{27}/, '<uid>'),
    }))

/**
 * All victims of one preemption but the last are deleted by sixteen workers at once: their order is a race, and is not
 * compared.
 */
function withoutRaces(events: Json): Json {
  const rows: Json[] = []
  let group: Json[] = []
  for (const [index, event] of events.entries()) {
    group.push(event)
    if (events[index + 1]?.message === event.message) continue
    const last = group.pop()
    rows.push(...group.sort((a, b) => (a.pod < b.pod ? -1 : 1)), last)
    group = []
  }
  return rows
}

/**
 * An Event becomes one of a series if the same was said of the same version of the Pod, in whatever words. How long the series is by now is
 * written down only every few minutes.
 */
export function eventsOf(cluster: Cluster, pod: Manifest): Json {
  const rows = new Map<string, Json>()
  for (const { uid, resourceVersion, type, reason, message, action, reportingComponent } of cluster.events) {
    if (uid !== pod.metadata.uid) continue
    const key = [resourceVersion, type, reason, action].join()
    const known = rows.get(key)
    if (known) known.seriesCount = 2
    else rows.set(key, { type, reason, message, action, reportingComponent })
  }
  return [...rows.values()]
}

/** A failure after which the Pod goes straight into back-off is logged twice. */
const asLogged = (move: Json): readonly Json[] =>
  move.event === 'ScheduleAttemptFailure' && move.queue === 'Backoff' ? [move, move] : [move]

function decisionOf(cluster: Cluster, key: Key, story: Story, since: { attempts: number; moves: number }): Json {
  const pod = collection(cluster, 'pods').get(key)
  const condition: Json = pod?.status?.conditions?.find(({ type }) => type === 'PodScheduled')
  return {
    attempts: story.attempts.slice(since.attempts),
    ...(pod?.spec.nodeName && { node: pod.spec.nodeName }),
    ...(pod?.status?.nominatedNodeName && { nominatedNodeName: pod.status.nominatedNodeName }),
    ...(condition && {
      condition: Object.fromEntries(
        ['status', 'reason', 'message', 'observedGeneration']
          .filter((field) => condition[field] !== undefined)
          .map((field) => [field, condition[field]]),
      ),
    }),
    ...(pod && { events: eventsOf(cluster, pod) }),
    moves: story.moves.slice(since.moves).flatMap(asLogged),
  }
}

const TOLD_ANNOTATION = /^pv\.kubernetes\.io\/|selected-node$/

/** Not when something was given, nor what uids are. */
const normalStatus = (status: Json): Json =>
  JSON.parse(JSON.stringify({ ...status }), (name, value) =>
    name === 'allocationTimestamp' ? '<time>' : name === 'uid' || name === 'shareID' ? '<uid>' : value,
  )

/** What the Pod of a step brought along, as far as the recorder wrote it down: its devices, or else its volumes. */
function storedIn(cluster: Cluster, pod: Manifest | undefined): Json {
  const resources = pod?.spec.resourceClaims
    ? ['resourceclaims.resource.k8s.io']
    : ['persistentvolumeclaims', 'persistentvolumes']
  const rows = resources.flatMap((resource) =>
    [...collection(cluster, resource).values()].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1)),
  )
  return rows.map(({ kind, metadata, spec, status }) => {
    const told = Object.entries(metadata.annotations ?? {}).filter(([name]) => TOLD_ANNOTATION.test(name))
    const { namespace, name } = spec.claimRef ?? {}
    return {
      kind,
      name: metadata.name,
      status: normalStatus(status),
      ...(told.length > 0 && { annotations: Object.fromEntries(told) }),
      ...(spec.volumeName && { volumeName: spec.volumeName }),
      ...(spec.claimRef && { claimRef: { namespace, name } }),
    }
  })
}

export function firstDifference(found: Json, wanted: Json, at: string): string | undefined {
  if (isDeepStrictEqual(found, wanted)) return undefined
  const isObject = (value: Json) => typeof value === 'object' && value !== null
  if (!isObject(found) || !isObject(wanted))
    return `${at}: ${JSON.stringify(found)} instead of ${JSON.stringify(wanted)}`
  for (const field of new Set([...Object.keys(wanted), ...Object.keys(found)])) {
    const difference = firstDifference(found[field], wanted[field], `${at}.${field}`)
    if (difference) return difference
  }
  return `${at}: order of fields`
}

/** Extenders are asked at the same time: whose answer comes first is a race. */
function withExtendersInOrder(attempt: Json): Json {
  const { extenders, ...rest } = attempt ?? {}
  const place = ({ extender, node }: Json) => `${extender} ${node}`
  const sorted = extenders?.toSorted((a: Json, b: Json) => (place(a) < place(b) ? -1 : 1))
  return sorted ? { ...rest, extenders: sorted } : attempt
}

/** The node of an attempt is compared as itself where nothing was left to a race, else as one of the best. */
function compareAttempt(ours: Json, theirs: Json, exact: boolean, at: string): string | undefined {
  const [found, wanted] = [ours, theirs].map(withExtendersInOrder)
  if (wanted.outcome !== 'bound' || exact || !wanted.best) return firstDifference(found, wanted, at)
  if (!wanted.best.includes(found?.node)) return `${at}.node: ${found?.node} is none of ${wanted.best}`
  return firstDifference({ ...found, node: wanted.node }, wanted, at)
}

/**
 * A Pod that an extender has refused is tried again at once, because its own condition has changed. The recorder, who looked when the first
 * attempt was over, may have missed some of that.
 */
function asFarAsSeen(found: Json, wanted: Json): Json {
  if (!wanted.attempts.at(-1)?.unschedulablePlugins?.includes('Extender')) return found
  const seen = (field: string) => found[field].slice(0, wanted[field].length)
  return { ...found, attempts: seen('attempts'), moves: seen('moves'), events: seen('events') }
}

function compareDecision(all: Json, wanted: Json, exact: boolean, at: string): string | undefined {
  const found = asFarAsSeen(all, wanted)
  const count = Math.max(found.attempts.length, wanted.attempts.length)
  for (let i = 0; i < count; i++) {
    const difference = compareAttempt(found.attempts[i], wanted.attempts[i] ?? {}, exact, `${at}.attempts[${i}]`)
    if (difference) return difference
  }
  return firstDifference({ ...found, attempts: [] }, { ...wanted, attempts: [] }, at)
}

function spacesOf({ preset, steps }: RecordedCase): ReadonlySet<string> {
  const objects = [...preset, ...steps.flatMap((step) => step.create ?? [])]
  return new Set(objects.flatMap((object) => namespaceOfManifest(object) ?? []))
}

function compareStep(
  cluster: Cluster,
  observer: Observer,
  step: RecordedStep,
  spaces: ReadonlySet<string>,
  marks: ReadonlyMap<Key, { attempts: number; moves: number }>,
  exact: boolean,
  at: string,
): string | undefined {
  for (const [key, wanted] of Object.entries(step.decisions ?? {})) {
    const found = decisionOf(cluster, key, observer.storyOf(key), marks.get(key) ?? { attempts: 0, moves: 0 })
    const difference = compareDecision(found, wanted, exact, `${at} ${key}`)
    if (difference) return difference
  }
  return (
    (step.stored && firstDifference(storedIn(cluster, step.create), step.stored.map(normalStatus), `${at} stored`)) ??
    (step.pods && firstDifference(podsInShort(cluster, spaces), step.pods, `${at} pods`)) ??
    (step.preempted &&
      firstDifference(withoutRaces(preempted(cluster)), withoutRaces(step.preempted), `${at} preempted`))
  )
}

/** Several extenders are asked at the same time, but of one Pod after the other. */
const inOrder = (calls: readonly Json[]): Json =>
  calls.map((call) => JSON.stringify(Object.entries(call).sort())).sort()

function replaySteps(
  recorded: RecordedCase,
  steps: readonly RecordedStep[],
  configuration: Configuration,
): string | undefined {
  const cluster = newCluster(configuration)
  const exact = EXACT.has(recorded.family)
  let wanted: RecordedStep | undefined
  const marks = new Map<Key, { attempts: number; moves: number }>()
  const observer = observe(cluster, (key, index) => {
    const from = marks.get(key)?.attempts ?? 0
    return wanted?.decisions?.[key]?.attempts[index - from]
  })
  for (const object of recorded.preset) {
    create(cluster, object)
    runUntil(cluster, cluster.now + 10)
  }
  runUntil(cluster, cluster.now + STEP)
  for (const [index, step] of steps.entries()) {
    wanted = step
    marks.clear()
    for (const [key, story] of observer.stories)
      marks.set(key, { attempts: story.attempts.length, moves: story.moves.length })
    if (step.create?.kind === 'Pod') marks.delete(`${namespaceOfManifest(step.create)}/${step.create.metadata.name}`)
    const isOver = () =>
      Object.entries(step.decisions ?? {}).every(
        ([key, { attempts }]) =>
          observer.storyOf(key).attempts.length - (marks.get(key)?.attempts ?? 0) >= attempts.length,
      )
    const refusal = takeStep(cluster, step, isOver)
    const difference =
      refusal ?? compareStep(cluster, observer, step, spacesOf(recorded), marks, exact, `step ${index}`)
    if (difference) return difference
  }
  return recorded.extenderCalls && firstDifference(inOrder(cluster.calls), inOrder(recorded.extenderCalls), 'calls')
}

/** Where the real scheduler's own runs differ a race decides, and any of the runs will do. */
export function replayCase(recorded: RecordedCase, configuration: Configuration): ReplayedItem {
  const runs = [recorded.steps, ...(recorded.otherRuns ?? [])]
  const id = recorded.id
  const area = recorded.family
  let difference: string | undefined
  for (const steps of runs) {
    const found = replaySteps(recorded, steps, configuration)
    if (!found) return { id, area, agrees: true }
    difference ??= found
  }
  return { id, area, agrees: false, difference: difference ?? 'nothing was compared' }
}
