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
  newsSince,
  type Store,
  withoutHistory,
} from '../etcd/store.ts'
import type { At } from '../std/at.ts'
import { deleteSorted, emptySorted, getSorted, hasSorted, type Sorted, setSorted, sortedValues } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { ANYTHING, aspectsOf } from './aspects.ts'
import { type Ask, type Command, type Controller, CUSTOM, type EventNote, type View, watchedAs } from './controller.ts'
import { addKey, EMPTY_QUEUE, failKey, finishKey, forgiveKey, isExpected, takeKey, type WorkQueue } from './queue.ts'
import { type Bucket, NO_TOKENS_YET } from './rate-limit.ts'
import { type AtView, viewOf, withOwnWrite } from './view.ts'

/** The informer cache while watch events are in flight. */
export interface Behind {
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

export interface Informed {
  /** Null when the cache is up to date. */
  readonly behind: Behind | null
  readonly queue: WorkQueue
  /** Keys to enqueue when the batch period ends. */
  readonly gathering: Sorted<true>
  /** The plan in progress for each key that a worker holds. */
  readonly plans: Sorted<Plan>
  readonly memory: Sorted<unknown>
  readonly bucket: Bucket
  /** A watch delivery is scheduled. */
  readonly delivering: boolean
  /** The number of scheduled worker wake-ups, each of which takes a key. */
  readonly wakening: number
}

/** The cache drops the change log, because events are read from the server's log. */
export function behindSince(store: Store): Behind {
  const seen = withoutHistory(store)
  return { seen, own: emptySorted(), heard: seen }
}

export const newInformed = (known = emptyStore()): Informed => ({
  behind: behindSince(known),
  queue: EMPTY_QUEUE,
  gathering: emptySorted(),
  plans: emptySorted(),
  memory: emptySorted(),
  bucket: NO_TOKENS_YET,
  delivering: false,
  wakening: 0,
})

/** The changes since the last delivery. Falls back to a relist if the log has been compacted. */
export const newsFor = (seen: Store, store: Store): readonly LoggedChange[] =>
  newsSince(store, seen.revision) ?? changesByListing(seen, store)

/** Whether the event is for an own write that the controller ignores. */
const isIgnored = ({ seen, own }: Behind, { ignoresOwn }: Controller, change: LoggedChange): boolean =>
  ignoresOwn?.includes(change.resource) === true &&
  (hasSorted(own, change.revision) ||
    getObject(seen, change.resource, change.key)?.metadata.resourceVersion === change.after?.metadata.resourceVersion)

/** Whether the change mask passes the controller's predicate for the watched resource. */
export const minds = ({ watches, goesBy }: Controller, resource: ResourceName, aspects: number): boolean =>
  watches[resource] !== undefined && ((goesBy?.[resource] ?? ANYTHING) & aspects) !== 0

/** Whether a change needs a delivery: it is urgent and maps to a key that is not already queued. */
export function concerns(
  { queue, gathering }: Informed,
  { watches, ignoresOwn, canWait, gathers }: Controller,
  resource: ResourceName,
  change: LoggedChange,
  isOwn: boolean,
  view: View,
): boolean {
  if ((isOwn && ignoresOwn?.includes(change.resource)) || canWait?.(change)) return false
  for (const key of watches[resource]!(change, view))
    if (!isExpected(queue, key) && (resource !== gathers || !hasSorted(gathering, key))) return true
  return false
}

/** Delivers watch events: brings the cache up to date and enqueues or batches the affected keys. */
export function deliver(client: Informed, controller: Controller, gathers: boolean, store: Store, at: At): Informed {
  const { behind } = client
  const { watches } = controller
  if (!behind) return { ...client, delivering: false }
  const view = viewOf(store, at)
  let { queue, gathering } = client
  for (const change of newsFor(behind.seen, store)) {
    const resource = watches[change.resource] || !watches[CUSTOM] ? change.resource : watchedAs(change.resource)
    const keysOf = watches[resource]
    if (!keysOf || !minds(controller, resource, aspectsOf(change))) continue
    if (controller.sleepsThrough?.(change, view) || isIgnored(behind, controller, change)) continue
    const waits = gathers && resource === controller.gathers
    for (const key of keysOf(change, view))
      if (waits) gathering = setSorted(gathering, key, true as const)
      else queue = addKey(queue, key)
  }
  return { ...client, behind: null, queue, gathering, delivering: false }
}

function withOwnSeen(behind: Behind, rules: IndexRules): Behind {
  if (behind.own.size === 0) return behind
  const seen = sortedValues(behind.own).reduce((store, change) => withOwnWrite(store, rules, change), behind.seen)
  return { seen, own: emptySorted(), heard: behind.heard }
}

export interface Begun {
  readonly client: Informed
  readonly key: Key
  readonly plan: readonly Command[]
}

/** Takes the next key and reconciles it. Returns undefined if the queue is empty. `store` is the API server's store. */
export function beginWork(
  client: Informed,
  controller: Controller,
  store: Store,
  rules: IndexRules,
  at: AtView,
): Begun | undefined {
  const taken = takeKey(client.queue)
  if (!taken) return undefined
  const [queue, key] = taken
  const behind = client.behind && withOwnSeen(client.behind, rules)
  const known = behind && !controller.readsLive ? behind.seen : store
  const plan = controller.reconcile(viewOf(known, at, behind?.heard), key, getSorted(client.memory, key))
  const memory = plan.reduce((kept, command) => remembering(kept, key, command), client.memory)
  return { client: { ...client, behind, queue, memory, wakening: client.wakening - 1 }, key, plan }
}

function remembering(memory: Informed['memory'], key: Key, command: Command): Informed['memory'] {
  if (command.do !== 'remember') return memory
  return command.value === undefined ? deleteSorted(memory, key) : setSorted(memory, key, command.value)
}

type AskCommand = Extract<Command, { do: 'ask' }>

/** One worker step: the commands that need no request, and the next request or batch. */
export interface Step {
  readonly records: readonly EventNote[]
  readonly asks: readonly AskCommand[]
  readonly lookAgain: Millis | undefined
}

/** Splits the next step off a plan, within the rate limit. */
export function nextStep({ commands, next }: Plan, mostAsks: number): readonly [Step, Plan] {
  const records: EventNote[] = []
  const asks: AskCommand[] = []
  let lookAgain: Millis | undefined
  let index = next
  for (; index < commands.length; index++) {
    const command = commands[index]!
    if (command.do === 'ask') {
      if (asks.length >= mostAsks) break
      if (asks.length > 0 && (command.batch === undefined || command.batch !== asks[0]!.batch)) break
      asks.push(command)
    } else if (asks.length > 0) break
    else if (command.do === 'record') records.push(command)
    else if (command.do === 'lookAgain') lookAgain = Math.min(command.after, lookAgain ?? Number.POSITIVE_INFINITY)
  }
  return [
    { records, asks, lookAgain },
    { commands, next: index },
  ]
}

/** The error in a response, unless the command tolerates it. */
export function refusalOf(command: AskCommand, body: unknown): Status | undefined {
  if (!isFailure(body)) return undefined
  return command.tolerate?.includes(body.reason as Reason) ? undefined : body
}

/** Builds a retry of a status update on the latest object, if it still exists. */
export function overwriting({ ask }: AskCommand, store: Store): readonly AskCommand[] {
  const there = getObject(store, ask.resource, keyFor(ask.namespace, ask.name ?? ''))
  const { status } = ask.body as { readonly status?: unknown }
  return there ? [{ do: 'ask', ask: { ...ask, body: { ...there, status } as KubeObject } }] : []
}

/** Replaces `%s` in every string of a value. Returns the same reference if nothing changes. */
export function filledIn<T>(value: T, text: string): T {
  if (typeof value === 'string') return (value.includes('%s') ? value.replace('%s', () => text) : value) as T
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return filledList(value, text) as T
  const entries = Object.entries(value)
  const filled = entries.map(([name, item]) => [name, filledIn(item, text)] as const)
  return filled.every(([, item], i) => item === entries[i]![1]) ? value : (Object.fromEntries(filled) as T)
}

export const filledNote = (note: EventNote, filling: string): EventNote =>
  note.message.includes('%s') ? { ...note, filling } : note

function filledList(list: readonly unknown[], text: string): readonly unknown[] {
  const filled = list.map((item) => filledIn(item, text))
  return filled.every((item, i) => item === list[i]) ? list : filled
}

export function knowOwnWrites(client: Informed, changes: readonly LoggedChange[]): Informed {
  if (!client.behind) return client
  const own = changes.reduce((known, change) => setSorted(known, change.revision, change), client.behind.own)
  return { ...client, behind: { ...client.behind, own } }
}

export function finishWork(client: Informed, key: Key): Informed {
  const queue = forgiveKey(finishKey(client.queue, key), key)
  return { ...client, queue, plans: deleteSorted(client.plans, key) }
}

/** Ends a failed plan and returns the backoff delay. */
export function failWork(client: Informed, key: Key): readonly [Informed, Millis] {
  const [queue, delay] = failKey(finishKey(client.queue, key), key)
  return [{ ...client, queue, plans: deleteSorted(client.plans, key) }, delay]
}

export const addWork = (client: Informed, key: Key): Informed => ({
  ...client,
  queue: addKey(client.queue, key),
  gathering: deleteSorted(client.gathering, key),
})

export const idleWorkers = (client: Informed, controller: Controller): number =>
  Math.min(controller.workers - client.queue.working - client.wakening, client.queue.line.size - client.wakening)

/** A restarted controller has no state and relists. */
export const restarted = (): Informed => newInformed()

/** Adds the client's identity. Requests from built-in components are trusted to be well-formed. */
export function requestOf(ask: Ask, user: User, userAgent: string): Request {
  const { verb, resource, subresource, namespace, name, body, patchType, foreseen, isComplete, options } = ask
  const wanted: Whole<Ask> & Pick<Request, 'user' | 'userAgent' | 'trusted'> = {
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
  return wanted as Request
}

/** Lists every field, so that all requests share one hidden class. */
type Whole<T> = { readonly [Key in keyof Required<T>]: T[Key] | undefined }

/** A name that starts with `system:` is a user, not a ServiceAccount. */
export const controllerUser = (name: string): User => ({
  name: name.startsWith('system:') ? name : `system:serviceaccount:kube-system:${name}`,
  groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated'],
})
