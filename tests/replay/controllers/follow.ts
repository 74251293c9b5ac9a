/**
 * Searches for an execution of one controller that matches a recording. Watch latency and work queue order are
 * nondeterministic, so the search backtracks over them. The execution must make exactly the recorded writes, in order,
 * and must be idle wherever the real cluster was. Recorded Conflict errors are injected as faults.
 */

import { type Key, type KubeObject, keyFor, type ResourceName } from '../../../engine/api/object.ts'
import { isFailure, type Status } from '../../../engine/api/status.ts'
import { indexRules } from '../../../engine/apiserver/indexes.ts'
import type { Request, Response } from '../../../engine/apiserver/request.ts'
import type { ApiServer } from '../../../engine/apiserver/server.ts'
import { newApiServer } from '../../../engine/apiserver/server.ts'
import type { Command, Controller } from '../../../engine/client/controller.ts'
import { buildStatusRetry, controllerUser, requestOf, substitute } from '../../../engine/client/informer.ts'
import { changesSince, getObject, type LoggedChange, put, type Store } from '../../../engine/etcd/store.ts'
import type { SimulationContext } from '../../../engine/std/at.ts'
import type { Draw } from '../../../engine/std/draw.ts'
import { jsonEquals } from '../../../engine/std/json-value.ts'
import type { Millis } from '../../../engine/std/time.ts'
import { versionDifference } from './compare.ts'
import { drawsOf, type RecordedRandomness } from './die.ts'
import { matchesEvent } from './events.ts'
import {
  deliverWatchEvents,
  type EmittedEvent,
  enqueueDue,
  INITIAL_STATE,
  type ReplayedControllerState,
  runLocalCommands,
  stalePodStates,
  syncKey,
  withEmittedEvent,
  withOwnWrites,
  withPlan,
} from './mind.ts'
import type { EventLine, FailureLine, Line, WriteLine } from './recording.ts'

export type Handle = (server: ApiServer, request: Request, at: SimulationContext) => readonly [ApiServer, Response]

export interface Timeline {
  readonly handle: Handle
  readonly lines: readonly Line[]
  /** The store after each revision. */
  readonly stores: readonly Store[]
  /** The revision before each line, and after the last. */
  readonly revisions: readonly number[]
  /** The time of each revision; undefined for revisions before the recording. */
  readonly times: readonly (Millis | undefined)[]
  readonly die: RecordedRandomness
  readonly endsQuiet: boolean
}

/** The number of syncs after which the search gives up. */
const MAX_SYNCS = 50_000

type RequestCommand = Extract<Command, { kind: 'request' }>

/** managedFields were not recorded, so they are taken from the response to the controller's last server-side apply. */
type ManagedFieldsByObject = Map<string, KubeObject['metadata']['managedFields']>

interface Search {
  readonly owned: ManagedFieldsByObject
  readonly tape: Timeline
  readonly controller: Controller
  readonly mine: readonly number[]
  readonly explains: boolean
  readonly syncsPromptly: boolean
  readonly hasLatePodWatch: boolean
  looks: number
  /** The furthest line that any attempt reached. `reason` is why it stopped. */
  furthest: number
  reason: string
}

export interface SearchResult {
  readonly notes: readonly EmittedEvent[]
  readonly difference: string | undefined
}

interface RequestResult {
  readonly changes: readonly LoggedChange[]
  readonly refused: Status | undefined
}

const targetOfRequest = ({ request: { resource, namespace, name } }: RequestCommand): readonly [ResourceName, Key] => [
  resource,
  keyFor(namespace, name ?? ''),
]

/** Restores managedFields, so that server-side apply removes the fields that the manager no longer sets. */
function withManagedFields(store: Store, command: RequestCommand, owned: ManagedFieldsByObject): Store {
  const [resource, key] = targetOfRequest(command)
  const managedFields = owned.get(`${resource} ${key}`)
  const object = getObject(store, resource, key)
  if (command.request.patchType !== 'apply' || !managedFields || !object) return store
  const existing = { ...object, metadata: { ...object.metadata, managedFields } }
  const [{ collections }] = put(store, indexRules, resource, key, existing)
  return { ...store, collections }
}

function serve(search: Search, revision: number, now: Millis, command: RequestCommand, draw: Draw): RequestResult {
  const { tape: timeline, controller } = search
  const store = withManagedFields(timeline.stores[revision]!, command, search.owned)
  const user = { ...controllerUser(controller.name), groups: ['system:masters'] }
  const request = requestOf(command.request, user, 'kube-controller-manager')
  const [server, response] = timeline.handle({ ...newApiServer(), store }, request, { now, draw })
  const failure = isFailure(response.body) ? response.body : undefined
  // Ignores the API server's side effects, such as releasing an IP address, which the recording does not attribute to
  // the caller.
  const changes = (changesSince(server.store, revision) ?? []).filter(
    ({ resource }) => resource === command.request.resource,
  )
  return { changes, refused: failure }
}

const tolerates = (command: RequestCommand, status: Status): boolean =>
  command.ignoredErrors?.includes(status.reason ?? '') ?? false

/** Continues a plan after one of its requests failed. */
function handleFailure(
  controllerState: ReplayedControllerState,
  key: Key,
  command: RequestCommand,
  rest: readonly Command[],
  status: Status,
  now: Millis,
  store: Store,
): ReplayedControllerState {
  if (tolerates(command, status)) return proceed(controllerState, key, rest, now)
  const withEvent = command.onError
    ? withEmittedEvent(controllerState, key, substitute(command.onError, status.message ?? ''), now)
    : controllerState
  const batch = rest.filter(
    (candidate): candidate is RequestCommand =>
      candidate.kind === 'request' && candidate.batch !== undefined && candidate.batch === command.batch,
  )
  if (command.retriesOnConflict) return proceed(withEvent, key, [...buildStatusRetry(command, store), ...rest], now)
  const fallback: readonly Command[] = command.fallback
    ? substitute(command.fallback, status.message ?? '')
    : [{ kind: 'requeue' }]
  // The rest of the batch is still sent, whatever its outcome.
  const others = batch.map((candidate): RequestCommand => ({ ...candidate, fallback }))
  return proceed(withEvent, key, [...others, ...fallback], now)
}

function proceed(
  controllerState: ReplayedControllerState,
  key: Key,
  plan: readonly Command[],
  now: Millis,
): ReplayedControllerState {
  const [state, rest] = runLocalCommands(controllerState, key, plan, now)
  return withPlan(state, key, rest)
}

/** The requests that can be sent next: the first one and the rest of its batch. */
function nextRequests(plan: readonly Command[]): readonly RequestCommand[] {
  const first = plan[0]
  if (first?.kind !== 'request') return []
  const requests: RequestCommand[] = [first]
  for (let i = 1; first.batch !== undefined && i < plan.length; i++) {
    const command = plan[i]!
    if (command.kind !== 'request' || command.batch !== first.batch) break
    requests.push(command)
  }
  return requests
}

/** Removes only the first occurrence. */
const without = (plan: readonly Command[], command: Command): readonly Command[] =>
  plan.toSpliced(plan.indexOf(command), 1)

const callOf = ({ request }: RequestCommand): string =>
  `${request.verb} ${request.resource.split('.')[0]}${request.subresource ? `/${request.subresource}` : ''} ${request.name ?? ''}`.trim()

/** Whether a recorded call matches a request. A create request may lack the name, which the server generates. */
function isCall(recorded: string, command: RequestCommand): boolean {
  const actual = callOf(command)
  return (
    recorded === actual ||
    (command.request.verb === 'create' && recorded.startsWith(`${actual} `)) ||
    (command.request.verb === 'create' && recorded.startsWith(actual))
  )
}

/** The lines from `index` on that one call wrote. A forced delete writes two, and deletecollection many. */
function linesOfCall(search: Search, index: number, count: number): readonly WriteLine[] | undefined {
  const { lines } = search.tape
  const first = lines[index] as WriteLine
  const found: WriteLine[] = []
  for (let i = index; i < lines.length && found.length < count; i++) {
    const line = lines[i]!
    if (line.is !== 'write' || line.who !== first.who || line.call !== first.call) continue
    found.push(line)
  }
  return found.length === count ? found : undefined
}

function changeDifference(change: LoggedChange, line: WriteLine): string | undefined {
  if (change.resource !== line.resource || change.key !== line.key)
    return `wrote ${change.resource} ${change.key} instead of ${line.resource} ${line.key}`
  if (!change.after || !line.after)
    return (change.after === undefined) === (line.after === undefined)
      ? undefined
      : `${change.after ? 'did not remove' : 'removed'} ${change.key}`
  return versionDifference(change.after, line.after)
}

function recordMismatch(search: Search, index: number, reason: string): undefined {
  const existing = index === search.furthest && !search.reason.endsWith(' comes first')
  if (index >= search.furthest && !existing) {
    const line = search.tape.lines[index]
    search.furthest = index
    search.reason = `at ${line ? (line.at / 1000).toFixed(3) : 'the end'}, ${line?.is === 'write' ? `${line.call}: ` : ''}${reason}`
  }
  return undefined
}

interface Matched {
  readonly mind: ReplayedControllerState
  /** How many lines the call wrote. */
  readonly lines: number
}

/** Advances a plan if one of its next requests produces the write recorded at `index`. */
function matchPlan(
  search: Search,
  controllerState: ReplayedControllerState,
  key: Key,
  index: number,
): Matched | undefined {
  const { tape: timeline } = search
  const line = timeline.lines[index] as WriteLine
  const plan = controllerState.plans.get(key) ?? []
  const revision = timeline.revisions[index]!
  for (const command of nextRequests(plan)) {
    if (!isCall(line.call, command)) {
      recordMismatch(search, index, `${callOf(command)} comes first`)
      continue
    }
    const { changes, refused: failure } = serve(search, revision, line.at, command, drawsOf(line.last))
    const rest = without(plan, command)
    if (failure) {
      recordMismatch(search, index, `${callOf(command)} failed: ${failure.message}`)
      continue
    }
    if (changes.length === 0) continue
    const recorded = linesOfCall(search, index, changes.length)
    if (!recorded) {
      recordMismatch(search, index, `${callOf(command)} wrote ${changes.length} versions`)
      continue
    }
    const difference = changes.map((change, i) => changeDifference(change, recorded[i]!)).find(Boolean)
    if (difference) {
      recordMismatch(search, index, difference)
      continue
    }
    const own = changesSince(timeline.stores[revision + 1]!, revision) ?? []
    if (command.request.patchType === 'apply')
      search.owned.set(targetOfRequest(command).join(' '), changes.at(-1)!.after?.metadata.managedFields)
    const name = line.last.metadata.name
    const withEvent = command.onSuccess
      ? withEmittedEvent(controllerState, key, substitute(command.onSuccess, name), line.at)
      : controllerState
    return { mind: proceed(withOwnWrites(withEvent, own), key, rest, line.at), lines: changes.length }
  }
  return undefined
}

/** Skips the leading requests of a plan that are no-ops or fail, because they leave no trace in a recording. */
function skipNoOpRequests(
  search: Search,
  controllerState: ReplayedControllerState,
  key: Key,
  index: number,
  now: Millis,
): ReplayedControllerState {
  const { tape: timeline } = search
  let state = controllerState
  for (let i = 0; i < 100; i++) {
    const plan = state.plans.get(key)
    const command = plan?.[0]
    if (command?.kind !== 'request') return state
    const store = timeline.stores[timeline.revisions[index]!]!
    const { changes, refused: failure } = serve(search, store.revision, now, command, () => 0.5)
    if (changes.length > 0 || (failure && timeline.lines[index]?.is === 'refusal')) return state
    const rest = plan!.slice(1)
    // An Event about a failed request is emitted only where that failure was recorded.
    const { onError: _, ...withoutEvent } = command
    state = failure
      ? handleFailure(state, key, withoutEvent, rest, failure, now, store)
      : proceed(state, key, rest, now)
  }
  return state
}

const deletesPods = (plan: readonly Command[] | undefined): boolean =>
  plan?.some(
    (command) => command.kind === 'request' && command.request.verb === 'delete' && command.request.resource === 'pods',
  ) ?? false

/** Within this time, the watches of different resources deliver their events in any order. */
const WATCH_SKEW: Millis = 50

/** The possible results of a sync: one plan, or several if the choice of Pods to delete is random or their watch is late. */
function* syncOutcomes(
  search: Search,
  controllerState: ReplayedControllerState,
  key: Key,
  index: number,
  now: Millis,
): Generator<ReplayedControllerState> {
  const { tape: timeline, controller } = search
  const syncWith = (draw: Draw, from = controllerState): ReplayedControllerState => {
    search.looks++
    return skipNoOpRequests(search, syncKey(from, controller, timeline.stores, key, now, draw), key, index, now)
  }
  const synced = syncWith(timeline.die.from(index))
  yield synced
  const choosesPods = deletesPods(synced.plans.get(key))
  if (!choosesPods && !search.hasLatePodWatch) return
  if (choosesPods) for (const draw of timeline.die.others(index)) yield syncWith(draw)
  const delay = choosesPods ? THROTTLE_DELAY : WATCH_SKEW
  for (const stale of stalePodStates(controllerState, timeline.stores, revisionAt(timeline, now - delay)))
    yield { ...syncWith(timeline.die.recorded, stale), own: controllerState.own }
}

/** The last revision written at or before `at`. */
function revisionAt({ stores, times }: Timeline, at: Millis): number {
  let revision = stores.length - 1
  while (revision > 0 && (times[revision] ?? 0) > at) revision--
  return revision
}

/** The maximum number of alternative states kept for syncs that wrote nothing. */
const MAX_BRANCHES = 6

const pendingKeys = (controllerState: ReplayedControllerState): readonly Key[] =>
  [...new Set([...controllerState.dirty.keys(), ...controllerState.failed.keys()])].filter(
    (key) => !controllerState.plans.has(key),
  )

const sameState = (a: ReplayedControllerState, b: ReplayedControllerState, key: Key): boolean =>
  a.due.get(key) === b.due.get(key) && JSON.stringify(a.memory.get(key)) === JSON.stringify(b.memory.get(key))

/** Runs every pending sync that writes nothing, as if it ran as soon as the watch event arrived. */
function syncEagerly(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  at: Millis,
): ReplayedControllerState {
  let state = controllerState
  for (const key of pendingKeys(controllerState)) {
    const synced = syncOutcomes(search, state, key, index, at).next().value as ReplayedControllerState
    if (!synced.plans.has(key) && !sameState(synced, state, key)) state = synced
  }
  return state
}

/** Branches each state into one with and one without the eager syncs, keeping the first and the latest branches. */
function branchOnEagerSyncs(
  search: Search,
  before: readonly ReplayedControllerState[],
  index: number,
  at: Millis,
): readonly ReplayedControllerState[] {
  const after = before.flatMap((controllerState) => {
    const synced = syncEagerly(search, controllerState, index, at)
    return synced === controllerState ? [controllerState] : [controllerState, synced]
  })
  return limitBranches(after)
}

/** The clock skew between the recorder and the recorded cluster. */
const CLOCK_SKEW: Millis = 500

/** The states after firing the requeue timers due now, and each timer due within the clock skew. */
const timerStates = (
  controllerState: ReplayedControllerState,
  now: Millis,
): readonly (readonly [ReplayedControllerState, Millis])[] => {
  const soon = [...new Set([...controllerState.due.values()])].filter((at) => at > now && at <= now + CLOCK_SKEW)
  return [now, ...soon].map((at) => [enqueueDue(controllerState, at), at] as const)
}

/**
 * Clients are limited to 20 QPS, so a request delayed by more than this may have been planned when the watch event
 * arrived.
 */
const THROTTLE_DELAY: Millis = 100

const times = (
  controllerState: ReplayedControllerState,
  delivered: Millis,
  now: Millis,
): readonly (readonly [ReplayedControllerState, Millis])[] =>
  now - delivered > THROTTLE_DELAY
    ? [...timerStates(controllerState, now), [enqueueDue(controllerState, delivered), delivered]]
    : timerStates(controllerState, now)

/** The earliest requeue time, if it is not after `until`. */
const dueBy = ({ due }: ReplayedControllerState, until: Millis): Millis | undefined => {
  const first = Math.min(...due.values())
  return first <= until ? first : undefined
}

/**
 * A polling controller also syncs while the cluster is idle, and keeps state between syncs. Returns the state after
 * zero, one, two, … periodic syncs that wrote nothing.
 */
function pollingStates(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  until: Millis,
): readonly ReplayedControllerState[] {
  const states = [controllerState]
  for (let due = dueBy(controllerState, until); due !== undefined; due = dueBy(states.at(-1)!, until)) {
    let state = enqueueDue(states.at(-1)!, due)
    for (const key of pendingKeys(state))
      state = syncOutcomes(search, state, key, index, due).next().value as ReplayedControllerState
    if (state.plans.size > 0) break
    states.push(state)
  }
  return states
}

const limitBranches = (states: readonly ReplayedControllerState[]): readonly ReplayedControllerState[] =>
  states.length <= MAX_BRANCHES ? states : [...states.slice(0, 1), ...states.slice(1 - MAX_BRANCHES)]

/** Advances the states to `until`. */
const advanceStates = (
  search: Search,
  states: readonly ReplayedControllerState[],
  index: number,
  until: Millis,
): readonly ReplayedControllerState[] =>
  search.controller.readsAggregatedApis
    ? limitBranches(states.flatMap((controllerState) => pollingStates(search, controllerState, index, until)))
    : states

/** Plans share most of their objects, so comparing them is much faster than serialising them. */
const isSameOutcome = (one: ReplayedControllerState, other: ReplayedControllerState, key: Key): boolean =>
  jsonEquals(one.plans.get(key), other.plans.get(key)) && jsonEquals(one.memory.get(key), other.memory.get(key))

/** Yields every execution in which the controller has synced a key and is about to send a request. */
function* candidateSyncs(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  now: Millis,
): Generator<readonly [ReplayedControllerState, Key]> {
  const { tape: timeline, controller } = search
  const latest = timeline.revisions[index]!
  const distinct: (readonly [ReplayedControllerState, Key])[] = []
  let states: readonly ReplayedControllerState[] = [controllerState]
  for (let revision = controllerState.seen; revision <= latest; revision++) {
    const at = Math.min(timeline.times[revision] ?? 0, now)
    const waited = advanceStates(search, states, index, at)
    const delivered = waited.map((candidate) =>
      deliverWatchEvents(candidate, controller, timeline.stores, revision, at, timeline.die.recorded),
    )
    states = branchOnEagerSyncs(search, delivered, index, at)
    const late = advanceStates(search, states, index, now)
    for (const [branch, time] of [...late].reverse().flatMap((candidate) => times(candidate, at, now)))
      for (const key of pendingKeys(branch))
        for (const synced of syncOutcomes(search, branch, key, index, time)) {
          const isRepeated = ([other, otherKey]: (typeof distinct)[number]): boolean =>
            otherKey === key && isSameOutcome(other, synced, key)
          if (synced.plans.has(key) && !distinct.some(isRepeated)) distinct.push([synced, key])
        }
  }
  yield* distinct.reverse()
}

/** Yields every execution that produces the recorded write. */
function* matchWrite(search: Search, controllerState: ReplayedControllerState, index: number): Generator<Matched> {
  const now = search.tape.lines[index]!.at
  for (const key of controllerState.plans.keys()) {
    const state = skipNoOpRequests(search, controllerState, key, index, now)
    const matched = matchPlan(search, state, key, index)
    if (matched) yield matched
    controllerState = state
  }
  for (const [synced, key] of candidateSyncs(search, controllerState, index, now)) {
    const matched = matchPlan(search, synced, key, index)
    if (matched) yield matched
  }
  if (index > search.furthest) recordMismatch(search, index, 'the simulated controller does not make this write')
}

function* matchFailure(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
): Generator<ReplayedControllerState> {
  const line = search.tape.lines[index] as FailureLine
  const status = {
    kind: 'Status',
    status: 'Failure',
    reason: line.reason,
    message: line.message,
    code: line.code,
  } as Status
  const store = search.tape.stores[search.tape.revisions[index]!]!
  const injectFailure = (state: ReplayedControllerState, key: Key): ReplayedControllerState | undefined => {
    const plan = state.plans.get(key) ?? []
    const command = nextRequests(plan).find((candidate) => isCall(line.call, candidate))
    return command && handleFailure(state, key, command, without(plan, command), status, line.at, store)
  }
  for (const key of controllerState.plans.keys()) {
    const failed = injectFailure(controllerState, key)
    if (failed) yield failed
  }
  for (const [synced, key] of candidateSyncs(search, controllerState, index, line.at)) {
    const failed = injectFailure(synced, key)
    if (failed) yield failed
  }
  if (!search.explains) yield controllerState
}

/** A recorded Event that has not been emitted yet implies a sync, even one that wrote nothing. */
function inferSyncFromEvent(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
): ReplayedControllerState | undefined {
  const { tape: timeline, controller } = search
  const line = timeline.lines[index] as EventLine
  if (controllerState.notes.some((withEvent) => matchesEvent(line, withEvent))) return undefined
  let state = controllerState
  for (let revision = controllerState.seen; revision <= timeline.revisions[index]!; revision++) {
    const at = Math.min(timeline.times[revision] ?? 0, line.at)
    state = enqueueDue(deliverWatchEvents(state, controller, timeline.stores, revision, at, timeline.die.recorded), at)
    for (const key of pendingKeys(state)) {
      const synced = syncOutcomes(search, state, key, index, at).next().value as ReplayedControllerState
      if (synced.plans.has(key)) continue
      if (synced.notes.some((withEvent) => matchesEvent(line, withEvent))) return synced
    }
    state = syncEagerly(search, state, index, at)
  }
  return undefined
}

/** The state if `key` was synced as soon as its watch event arrived, provided that the sync wrote nothing. */
function syncAtRevision(
  search: Search,
  controllerState: ReplayedControllerState,
  key: Key,
  index: number,
  since: number,
): ReplayedControllerState {
  const { tape: timeline } = search
  const own = controllerState.own.filter(({ revision }) => revision <= since)
  const at = timeline.times[since] ?? 0
  const synced = syncOutcomes(search, { ...controllerState, seen: since, own }, key, index, at).next()
    .value as ReplayedControllerState
  return synced.plans.has(key) ? controllerState : { ...synced, seen: controllerState.seen, own: controllerState.own }
}

/** Delivers watch events one at a time, running after each the syncs that write nothing. */
function deliverEagerly(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  now: Millis,
): ReplayedControllerState {
  const { tape: timeline, controller } = search
  let state = controllerState
  for (let revision = controllerState.seen; revision <= timeline.revisions[index]!; revision++) {
    const at = Math.min(timeline.times[revision] ?? now, now)
    // The watch handlers must not see the writes that the controller made later.
    const own = state.own.filter((change) => change.revision > revision)
    state = {
      ...deliverWatchEvents({ ...state, own: [] }, controller, timeline.stores, revision, at, timeline.die.recorded),
      own,
    }
    for (const [key, since] of state.dirty)
      if (!state.plans.has(key)) state = syncAtRevision(search, state, key, index, since)
  }
  return state
}

/** Delivers all watch events at once. */
const deliverLazily: typeof deliverEagerly = ({ tape: timeline, controller }, controllerState, index, now) =>
  deliverWatchEvents(
    controllerState,
    controller,
    timeline.stores,
    timeline.revisions[index]!,
    now,
    timeline.die.recorded,
  )

const isEquivalent = (a: ReplayedControllerState | undefined, b: ReplayedControllerState | undefined): boolean =>
  JSON.stringify([...(a?.memory ?? []), ...(a?.due ?? [])]) ===
  JSON.stringify([...(b?.memory ?? []), ...(b?.due ?? [])])

/**
 * The ways in which a controller may have become idle: one final sync, or one sync per watch event. They differ for
 * controllers that remember timestamps.
 */
function* idleStates(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  now: Millis,
): Generator<ReplayedControllerState> {
  const late = search.syncsPromptly ? undefined : drainQueue(search, controllerState, index, now)
  if (late) yield late
  const prompt = drainQueue(search, controllerState, index, now, deliverEagerly)
  if (prompt && !(late && isEquivalent(late, prompt))) yield prompt
}

/** Skips keys in backoff whose watch events arrived before their last failure. */
const withoutBackoffs = ({ times }: Timeline, controllerState: ReplayedControllerState): ReplayedControllerState => {
  const waits = ([key, since]: readonly [Key, number]) =>
    (times[since] ?? 0) < (controllerState.failed.get(key) ?? 0) - THROTTLE_DELAY
  return { ...controllerState, dirty: new Map([...controllerState.dirty].filter((entry) => !waits(entry))) }
}

/** Drains the work queue. Returns undefined if that would cause a write. */
function drainQueue(
  search: Search,
  controllerState: ReplayedControllerState,
  index: number,
  now: Millis,
  deliver: typeof deliverEagerly = deliverLazily,
): ReplayedControllerState | undefined {
  const { tape: timeline, controller } = search
  const revision = timeline.revisions[index]!
  const delivered = deliver(search, controllerState, index, now)
  // A polling controller may be just about to sync.
  const until = controller.readsAggregatedApis ? now - CLOCK_SKEW : now
  let state = withoutBackoffs(timeline, enqueueDue(advanceStates(search, [delivered], index, until).at(-1)!, until))
  for (let round = 0; round < 4; round++) {
    const keys = [...state.plans.keys(), ...state.dirty.keys()]
    if (keys.length === 0) return state
    for (const key of new Set(keys)) {
      if (!state.plans.has(key)) state = syncKey(state, controller, timeline.stores, key, now, timeline.die.recorded)
      state = skipNoOpRequests(search, state, key, index, now)
      const left = state.plans.get(key)?.[0]
      if (left?.kind === 'request') {
        const { changes } = serve(search, revision, now, left, () => 0.5)
        const [change] = changes
        const what = change?.after && change.before ? versionDifference(change.after, change.before) : ''
        return recordMismatch(search, index, `would also ${callOf(left)} ${what}`)
      }
    }
  }
  return state
}

/** Syncs the pending keys to collect their Events, for recordings that end before the cluster is idle. */
function runFinalSyncs(search: Search, controllerState: ReplayedControllerState, at: Millis): ReplayedControllerState {
  const { tape: timeline, controller } = search
  const deliver = search.syncsPromptly ? deliverEagerly : deliverLazily
  let state = enqueueDue(deliver(search, controllerState, timeline.lines.length, at), at)
  for (const key of pendingKeys(state))
    state = syncKey(state, controller, timeline.stores, key, at, timeline.die.recorded)
  return state
}

function matchFrom(
  search: Search,
  controllerState: ReplayedControllerState,
  position: number,
): ReplayedControllerState | undefined {
  const { tape: timeline, mine: lineIndexes } = search
  if (search.looks > MAX_SYNCS)
    return recordMismatch(search, lineIndexes[position] ?? 0, 'too many possible executions')
  const index = lineIndexes[position]
  if (index === undefined) {
    const end = timeline.lines.length
    const at = (timeline.lines.at(-1)?.at ?? 0) + 1000
    return timeline.endsQuiet
      ? (idleStates(search, controllerState, end, at).next().value as ReplayedControllerState | undefined)
      : runFinalSyncs(search, controllerState, at)
  }
  const line = timeline.lines[index]!
  if (line.is === 'step') {
    for (const quiet of line.quiet ? idleStates(search, controllerState, index, line.at) : [controllerState]) {
      const reached = matchFrom(search, quiet, position + 1)
      if (reached) return reached
    }
    return undefined
  }
  if (line.is === 'event') {
    const witness = inferSyncFromEvent(search, controllerState, index)
    return (witness && matchFrom(search, witness, position + 1)) ?? matchFrom(search, controllerState, position + 1)
  }
  if (line.is === 'refusal') {
    for (const match of matchFailure(search, controllerState, index)) {
      const reached = matchFrom(search, match, position + 1)
      if (reached) return reached
    }
    return undefined
  }
  for (const match of matchWrite(search, controllerState, index)) {
    const reached = matchFrom(search, match.mind, position + match.lines)
    if (reached) return reached
  }
  return undefined
}

/** The initial objects were synced long before the recording began. */
const INITIAL_SYNC_TIME: Millis = -10_000

/** Which executions are searched, and what they must reproduce in addition to the writes. */
export interface MatchOptions {
  /** Infer syncs that wrote nothing from the recorded Events. */
  readonly byEvents?: boolean
  /** Every recorded failed request must also be sent by the simulated controller. */
  readonly explains?: boolean
  /** The controller becomes idle through one sync per watch event, and so sees short-lived states. */
  readonly syncsPromptly?: boolean
  /** Any sync may miss the latest Pod changes. */
  readonly hasLatePodWatch?: boolean
}

export function replayController(
  timeline: Timeline,
  controller: Controller,
  { byEvents = false, explains = false, syncsPromptly = false, hasLatePodWatch = false }: MatchOptions,
): SearchResult {
  const lineIndexes = timeline.lines.flatMap((line, index) =>
    line.is === 'step' || ((byEvents || line.is !== 'event') && line.who === controller.name) ? [index] : [],
  )
  const search: Search = {
    owned: new Map(),
    tape: timeline,
    controller,
    mine: lineIndexes,
    explains,
    syncsPromptly,
    hasLatePodWatch,
    looks: 0,
    furthest: -1,
    reason: '',
  }
  const start = timeline.revisions[0]!
  const controllerState = deliverWatchEvents(
    INITIAL_STATE,
    controller,
    timeline.stores,
    start,
    0,
    timeline.die.recorded,
  )
  const settled = drainQueue(search, controllerState, 0, INITIAL_SYNC_TIME)
  const reached = settled && matchFrom(search, settled, 0)
  return { notes: reached?.notes ?? [], difference: reached ? undefined : `${controller.name} ${search.reason}` }
}
