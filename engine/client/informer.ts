/**
 * The runtime state of a controller: its informer cache, its workqueue and the plans that its workers are executing. It
 * is plain data, so a controller can be killed, stalled, saved or copied at any time.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/cache (informers), util/workqueue
 */
import { type Key, type KubeObject, keyFor, type ResourceName } from '../api/object.ts'
import { isFailure, type Reason, type Status } from '../api/status.ts'
import type { Request, User } from '../apiserver/request.ts'
import {
  changesByListing,
  emptyStore,
  getObject,
  type IndexRules,
  type LoggedChange,
  objectChangesSince,
  type Store,
  withoutHistory,
} from '../etcd/store.ts'
import type { At } from '../std/at.ts'
import { deleteSorted, emptySorted, getSorted, hasSorted, type Sorted, setSorted, sortedValues } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { ANY_CHANGE, changeMaskOf } from './change-mask.ts'
import {
  type ApiRequest,
  type Command,
  type Controller,
  CUSTOM,
  type EventSpec,
  type View,
  watchKeyOf,
} from './controller.ts'
import { INITIAL_BUCKET, type TokenBucket } from './rate-limit.ts'
import { type ViewContext, viewOf, withOwnWrite } from './view.ts'
import {
  addKey,
  EMPTY_QUEUE,
  failKey,
  finishKey,
  forgetKey,
  isKeyPending,
  takeKey,
  type WorkQueue,
} from './workqueue.ts'

/** The informer cache while watch events are in flight. */
export interface StaleCache {
  /** The store as of the first undelivered event. */
  readonly seen: Store
  /** The client's own writes since then, by revision. They are visible immediately. */
  readonly own: Sorted<LoggedChange, number>
  /** The store as observed through the watch, without own writes. */
  readonly heard: Store
}

/** A reconcile result being executed. `next` is the index of the next command. */
export interface Plan {
  readonly commands: readonly Command[]
  readonly next: number
}

export interface ControllerState {
  /** Null when the cache is up to date. */
  readonly behind: StaleCache | null
  readonly queue: WorkQueue
  /** Keys to enqueue when the batch period ends. */
  readonly gathering: Sorted<true>
  /** The plan in progress for each key that a worker holds. */
  readonly plans: Sorted<Plan>
  readonly memory: Sorted<unknown>
  readonly bucket: TokenBucket
  /** A watch delivery is scheduled. */
  readonly delivering: boolean
  /** The number of scheduled worker wake-ups, each of which takes a key. */
  readonly wakening: number
}

/** The cache drops the change log, because events are read from the server's log. */
export function staleCacheAt(store: Store): StaleCache {
  const seen = withoutHistory(store)
  return { seen, own: emptySorted(), heard: seen }
}

export const newControllerState = (cache = emptyStore()): ControllerState => ({
  behind: staleCacheAt(cache),
  queue: EMPTY_QUEUE,
  gathering: emptySorted(),
  plans: emptySorted(),
  memory: emptySorted(),
  bucket: INITIAL_BUCKET,
  delivering: false,
  wakening: 0,
})

/** The changes since the last delivery. Falls back to a relist if the log has been compacted. */
export const watchEventsFor = (seen: Store, store: Store): readonly LoggedChange[] =>
  objectChangesSince(store, seen.revision) ?? changesByListing(seen, store)

/**
 * A relist shows a recreated object as one update with a new uid. Built-in controllers get a deletion and a creation
 * instead. Upstream leaves this to each controller, so a real one that does not compare uids can miss the deletion.
 */
const controllerEventsFor = (seen: Store, store: Store): readonly LoggedChange[] =>
  objectChangesSince(store, seen.revision) ?? changesByListing(seen, store).flatMap(splitRecreation)

function splitRecreation(change: LoggedChange): readonly LoggedChange[] {
  const { before, after, ...rest } = change
  const isRecreated = before && after && before.metadata.uid !== after.metadata.uid
  return isRecreated
    ? [
        { ...rest, before },
        { ...rest, after },
      ]
    : [change]
}

/** Whether the event is for an own write that the controller ignores. */
const isIgnored = ({ seen, own }: StaleCache, { ignoresOwnWrites }: Controller, change: LoggedChange): boolean =>
  ignoresOwnWrites?.includes(change.resource) === true &&
  (hasSorted(own, change.revision) ||
    getObject(seen, change.resource, change.key)?.metadata.resourceVersion === change.after?.metadata.resourceVersion)

/** Whether the change mask passes the controller's predicate for the watched resource. */
export const matchesPredicate = (
  { watches, predicates }: Controller,
  resource: ResourceName,
  changeMask: number,
): boolean => watches[resource] !== undefined && ((predicates?.[resource] ?? ANY_CHANGE) & changeMask) !== 0

/** Whether a change needs a delivery: it is urgent and maps to a key that is not already queued. */
export function needsDelivery(
  { queue, gathering }: ControllerState,
  { watches, ignoresOwnWrites, canWait, batchedResource }: Controller,
  resource: ResourceName,
  change: LoggedChange,
  isOwn: boolean,
  view: View,
): boolean {
  if ((isOwn && ignoresOwnWrites?.includes(change.resource)) || canWait?.(change)) return false
  for (const key of watches[resource]!(change, view))
    if (!isKeyPending(queue, key) && (resource !== batchedResource || !hasSorted(gathering, key))) return true
  return false
}

/** Delivers watch events: brings the cache up to date and enqueues or batches the affected keys. */
export function deliverWatchEvents(
  client: ControllerState,
  controller: Controller,
  gathers: boolean,
  store: Store,
  at: At,
): ControllerState {
  const { behind: stale } = client
  const { watches } = controller
  if (!stale) return { ...client, delivering: false }
  const view = viewOf(store, at)
  let { queue, gathering } = client
  for (const change of controllerEventsFor(stale.seen, store)) {
    const resource = watches[change.resource] || !watches[CUSTOM] ? change.resource : watchKeyOf(change.resource)
    const keysOf = watches[resource]
    if (!keysOf || !matchesPredicate(controller, resource, changeMaskOf(change))) continue
    if (controller.skipsWhileIdle?.(change, view) || isIgnored(stale, controller, change)) continue
    const waits = gathers && resource === controller.batchedResource
    for (const key of keysOf(change, view))
      if (waits) gathering = setSorted(gathering, key, true as const)
      else queue = addKey(queue, key)
  }
  return { ...client, behind: null, queue, gathering, delivering: false }
}

function applyOwnWrites(stale: StaleCache, rules: IndexRules): StaleCache {
  if (stale.own.size === 0) return stale
  const seen = sortedValues(stale.own).reduce((store, change) => withOwnWrite(store, rules, change), stale.seen)
  return { seen, own: emptySorted(), heard: stale.heard }
}

export interface StartedWork {
  readonly client: ControllerState
  readonly key: Key
  readonly plan: readonly Command[]
}

/** Takes the next key and reconciles it. Returns undefined if the queue is empty. `store` is the API server's store. */
export function beginWork(
  client: ControllerState,
  controller: Controller,
  store: Store,
  rules: IndexRules,
  at: ViewContext,
): StartedWork | undefined {
  const taken = takeKey(client.queue)
  if (!taken) return undefined
  const [queue, key] = taken
  const stale = client.behind && applyOwnWrites(client.behind, rules)
  const cache = stale && !controller.readsLive ? stale.seen : store
  const plan = controller.reconcile(viewOf(cache, at, stale?.heard), key, getSorted(client.memory, key))
  const memory = plan.reduce((kept, command) => applyRememberCommand(kept, key, command), client.memory)
  return { client: { ...client, behind: stale, queue, memory, wakening: client.wakening - 1 }, key, plan }
}

function applyRememberCommand(
  memory: ControllerState['memory'],
  key: Key,
  command: Command,
): ControllerState['memory'] {
  if (command.do !== 'remember') return memory
  return command.value === undefined ? deleteSorted(memory, key) : setSorted(memory, key, command.value)
}

type RequestCommand = Extract<Command, { do: 'ask' }>

/** One worker step: the commands that need no request, and the next request or batch. */
export interface Step {
  readonly records: readonly EventSpec[]
  readonly requests: readonly RequestCommand[]
  readonly requeueAfter: Millis | undefined
}

/** Splits the next step off a plan, within the rate limit. */
export function nextStep({ commands, next }: Plan, maxRequests: number): readonly [Step, Plan] {
  const records: EventSpec[] = []
  const requests: RequestCommand[] = []
  let requeueAfter: Millis | undefined
  let index = next
  for (; index < commands.length; index++) {
    const command = commands[index]!
    if (command.do === 'ask') {
      if (requests.length >= maxRequests) break
      if (requests.length > 0 && (command.batch === undefined || command.batch !== requests[0]!.batch)) break
      requests.push(command)
    } else if (requests.length > 0) break
    else if (command.do === 'record') records.push(command)
    else if (command.do === 'lookAgain')
      requeueAfter = Math.min(command.after, requeueAfter ?? Number.POSITIVE_INFINITY)
  }
  return [
    { records, requests: requests, requeueAfter: requeueAfter },
    { commands, next: index },
  ]
}

/** The error in a response, unless the command tolerates it. */
export function untoleratedErrorOf(command: RequestCommand, body: unknown): Status | undefined {
  if (!isFailure(body)) return undefined
  return command.tolerate?.includes(body.reason as Reason) ? undefined : body
}

/** Builds a retry of a status update on the latest object, if it still exists. */
export function buildStatusRetry({ ask }: RequestCommand, store: Store): readonly RequestCommand[] {
  const current = getObject(store, ask.resource, keyFor(ask.namespace, ask.name ?? ''))
  const { status } = ask.body as { readonly status?: unknown }
  return current ? [{ do: 'ask', ask: { ...ask, body: { ...current, status } as KubeObject } }] : []
}

/** Replaces `%s` in every string of a value. Returns the same reference if nothing changes. */
export function substitute<T>(value: T, text: string): T {
  if (typeof value === 'string') return (value.includes('%s') ? value.replace('%s', () => text) : value) as T
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return substituteInList(value, text) as T
  const entries = Object.entries(value)
  const filled = entries.map(([name, item]) => [name, substitute(item, text)] as const)
  return filled.every(([, item], i) => item === entries[i]![1]) ? value : (Object.fromEntries(filled) as T)
}

export const withEventArgument = (event: EventSpec, argument: string): EventSpec =>
  event.message.includes('%s') ? { ...event, filling: argument } : event

function substituteInList(list: readonly unknown[], text: string): readonly unknown[] {
  const filled = list.map((item) => substitute(item, text))
  return filled.every((item, i) => item === list[i]) ? list : filled
}

export function recordOwnWrites(client: ControllerState, changes: readonly LoggedChange[]): ControllerState {
  if (!client.behind) return client
  const own = changes.reduce((cache, change) => setSorted(cache, change.revision, change), client.behind.own)
  return { ...client, behind: { ...client.behind, own } }
}

export function finishWork(client: ControllerState, key: Key): ControllerState {
  const queue = forgetKey(finishKey(client.queue, key), key)
  return { ...client, queue, plans: deleteSorted(client.plans, key) }
}

/** Ends a failed plan and returns the backoff delay. */
export function failWork(client: ControllerState, key: Key): readonly [ControllerState, Millis] {
  const [queue, delay] = failKey(finishKey(client.queue, key), key)
  return [{ ...client, queue, plans: deleteSorted(client.plans, key) }, delay]
}

export const addWork = (client: ControllerState, key: Key): ControllerState => ({
  ...client,
  queue: addKey(client.queue, key),
  gathering: deleteSorted(client.gathering, key),
})

export const idleWorkers = (client: ControllerState, controller: Controller): number =>
  Math.min(controller.workers - client.queue.working - client.wakening, client.queue.line.size - client.wakening)

/** A restarted controller has no state and relists. */
export const restartedControllerState = (): ControllerState => newControllerState()

/** Adds the client's identity. Requests from built-in components are trusted to be well-formed. */
export function requestOf(ask: ApiRequest, user: User, userAgent: string): Request {
  const { verb, resource, subresource, namespace, name, body, patchType, foreseen, isComplete, options } = ask
  const request: AllFields<Omit<ApiRequest, 'serviceAccount'>> & Pick<Request, 'user' | 'userAgent' | 'trusted'> = {
    verb,
    resource,
    subresource,
    namespace,
    name,
    body,
    patchType,
    foreseen,
    isComplete,
    options,
    user,
    userAgent,
    trusted: true,
  }
  return request as Request
}

/** Lists every field, so that all requests share one hidden class. */
type AllFields<T> = { readonly [Key in keyof Required<T>]: T[Key] | undefined }

/** A name that starts with `system:` is a user, not a ServiceAccount. */
export const controllerUser = (name: string): User => ({
  name: name.startsWith('system:') ? name : `system:serviceaccount:kube-system:${name}`,
  groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated'],
})
