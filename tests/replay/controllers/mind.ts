/**
 * The state of a controller during replay: its informer position, work queue and pending commands. Unlike in the
 * simulator, any key may be synced next and watch events may lag by any amount; the recording determines both.
 */

import type { Key } from '../../../engine/api/object.ts'
import { indexRules } from '../../../engine/apiserver/indexes.ts'
import type { Command, Controller, EventSpec, View } from '../../../engine/client/controller.ts'
import { viewOf, withOwnWrite } from '../../../engine/client/view.ts'
import { changesSince, type LoggedChange, type Store } from '../../../engine/etcd/store.ts'
import type { Draw } from '../../../engine/std/draw.ts'
import type { Millis } from '../../../engine/std/time.ts'

export interface ReplayedControllerState {
  /** The revision up to which watch events have been delivered. */
  readonly seen: number
  /** The controller's own writes after that revision. */
  readonly own: readonly LoggedChange[]
  /** The work queue: each key, with the revision at which it was enqueued. */
  readonly dirty: ReadonlyMap<Key, number>
  readonly plans: ReadonlyMap<Key, readonly Command[]>
  readonly memory: ReadonlyMap<Key, unknown>
  readonly due: ReadonlyMap<Key, Millis>
  /** Keys that await a retry, with the time of the failure. */
  readonly failed: ReadonlyMap<Key, Millis>
  readonly notes: readonly EmittedEvent[]
}

/** An emitted Event and its time. */
export interface EmittedEvent {
  readonly note: EventSpec
  /** The key that was being synced. */
  readonly key: Key
  readonly at: Millis
}

export const INITIAL_STATE: ReplayedControllerState = {
  seen: 0,
  own: [],
  dirty: new Map(),
  plans: new Map(),
  memory: new Map(),
  due: new Map(),
  failed: new Map(),
  notes: [],
}

const withEntry = <K, V>(map: ReadonlyMap<K, V>, key: K, value: V | undefined): ReadonlyMap<K, V> => {
  const copy = new Map(map)
  if (value === undefined) copy.delete(key)
  else copy.set(key, value)
  return copy
}

export const withPlan = (
  current: ReplayedControllerState,
  key: Key,
  plan: readonly Command[],
): ReplayedControllerState => ({
  ...current,
  plans: withEntry(current.plans, key, plan.length > 0 ? plan : undefined),
})

export const withDirty = (current: ReplayedControllerState, keys: readonly Key[]): ReplayedControllerState =>
  keys.length === 0
    ? current
    : { ...current, dirty: new Map([...current.dirty, ...keys.map((key) => [key, current.seen] as const)]) }

export const withEmittedEvent = (
  current: ReplayedControllerState,
  key: Key,
  note: EventSpec,
  at: Millis,
): ReplayedControllerState => ({
  ...current,
  notes: [...current.notes, { note, key, at }],
})

export const withOwnWrites = (
  current: ReplayedControllerState,
  changes: readonly LoggedChange[],
): ReplayedControllerState => ({
  ...current,
  own: [...current.own, ...changes],
})

/**
 * Each resource has its own watch. Yields the states in which the last one, two, … Pod changes have not been delivered
 * yet.
 */
export function* stalePodStates(
  current: ReplayedControllerState,
  stores: readonly Store[],
  since: number,
): Generator<ReplayedControllerState> {
  let own = current.own
  for (let revision = current.seen; revision > since; revision--) {
    const [change] = changesSince(stores[revision]!, revision - 1) ?? []
    if (change?.resource !== 'pods') continue
    const { before: _, after: __, ...undone } = change
    own = [...own, { ...undone, ...(change.before && { after: change.before }) }]
    yield { ...current, own }
  }
}

/** The informer cache: the store at the delivered revision, plus the controller's own writes. */
export const cachedStore = (current: ReplayedControllerState, stores: readonly Store[]): Store =>
  current.own.reduce((store, change) => withOwnWrite(store, indexRules, change), stores[current.seen]!)

export const viewAt = (current: ReplayedControllerState, stores: readonly Store[], now: Millis, draw: Draw): View =>
  viewOf(cachedStore(current, stores), { now, draw }, stores[current.seen])

/** Delivers the watch events up to `revision` and enqueues the affected keys. */
export function deliverWatchEvents(
  current: ReplayedControllerState,
  controller: Controller,
  stores: readonly Store[],
  revision: number,
  now: Millis,
  draw: Draw,
): ReplayedControllerState {
  if (revision <= current.seen) return current
  const own = current.own.filter((change) => change.revision > revision)
  const updated: ReplayedControllerState = { ...current, seen: revision, own }
  const view = viewAt(updated, stores, now, draw)
  const keys: Key[] = []
  for (const change of changesSince(stores[revision]!, current.seen) ?? [])
    keys.push(...(controller.watches[change.resource]?.(change, view) ?? []))
  return withDirty(updated, keys)
}

/** Enqueues the keys whose requeue time has passed. */
export function enqueueDue(current: ReplayedControllerState, now: Millis): ReplayedControllerState {
  const keys = [...current.due].filter(([, at]) => at <= now).map(([key]) => key)
  if (keys.length === 0) return current
  return withDirty({ ...current, due: new Map([...current.due].filter(([, at]) => at > now)) }, keys)
}

/** Schedules a requeue. The earliest pending time wins. */
function requeueAfter(current: ReplayedControllerState, key: Key, now: Millis, after: Millis): ReplayedControllerState {
  const scheduled = current.due.get(key)
  const at = now + after
  return {
    ...current,
    due: withEntry(current.due, key, scheduled === undefined || scheduled <= now ? at : Math.min(scheduled, at)),
  }
}

/** Executes the commands of a plan up to its first API request. */
export function runLocalCommands(
  current: ReplayedControllerState,
  key: Key,
  plan: readonly Command[],
  now: Millis,
): readonly [ReplayedControllerState, readonly Command[]] {
  let state = current
  let index = 0
  for (; index < plan.length && plan[index]!.kind !== 'request'; index++) {
    const command = plan[index]!
    if (command.kind === 'record') state = withEmittedEvent(state, key, command, now)
    else if (command.kind === 'requeue') state = { ...state, failed: withEntry(state.failed, key, now) }
    else if (command.kind === 'requeueAfter')
      state = command.after > 0 ? requeueAfter(state, key, now, command.after) : withDirty(state, [key])
    else if (command.kind === 'saveState') state = { ...state, memory: withEntry(state.memory, key, command.value) }
  }
  return [state, plan.slice(index)]
}

/** Reconciles one key. */
export function syncKey(
  current: ReplayedControllerState,
  controller: Controller,
  stores: readonly Store[],
  key: Key,
  now: Millis,
  draw: Draw,
): ReplayedControllerState {
  const view = viewAt(current, stores, now, draw)
  const plan = controller.reconcile(view, key, current.memory.get(key))
  const dirty = new Map(current.dirty)
  dirty.delete(key)
  let state: ReplayedControllerState = { ...current, dirty, failed: withEntry(current.failed, key, undefined) }
  for (const command of plan)
    if (command.kind === 'saveState') state = { ...state, memory: withEntry(state.memory, key, command.value) }
  const [settled, rest] = runLocalCommands(
    state,
    key,
    plan.filter((command) => command.kind !== 'saveState'),
    now,
  )
  return withPlan(settled, key, rest)
}
