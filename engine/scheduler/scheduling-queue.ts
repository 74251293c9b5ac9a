/**
 * The scheduling queue. The active queue is ordered by priority, then time. Failed Pods wait in the backoff queue, or
 * in the unschedulable pool until a relevant event occurs. When the active queue is empty, Pods are popped from the
 * backoff queue early.
 *
 * Upstream: pkg/scheduler/backend/queue
 * Left out: in-flight events (a scheduling cycle takes no simulated time), and Pod groups.
 */

import type { Key } from '../api/object.ts'
import { cacheSlot } from '../std/cache.ts'
import {
  deleteSorted,
  emptySorted,
  firstSorted,
  getSorted,
  type Sorted,
  setSorted,
  sortedValues,
} from '../std/sorted.ts'
import { type Millis, seconds } from '../std/time.ts'

export type Subqueue = 'active' | 'backoff' | 'errors' | 'unschedulable'

export interface QueuedPod {
  readonly key: Key
  readonly uid: string
  readonly priority: number
  /** When the Pod was added or last failed. */
  readonly since: Millis
  /** The arrival sequence number, which breaks ties. */
  readonly ordinal: number
  /** The number of attempts that found no node. */
  readonly unschedulableCount: number
  /** The number of consecutive errors. */
  readonly errors: number
  /** The plugins that rejected the Pod in its last attempt (upstream's UnschedulablePlugins). */
  readonly unschedulablePlugins: readonly string[]
  /** Set while a PreEnqueue plugin gates the Pod. */
  readonly gate?: { readonly plugin: string; readonly message: string }
  readonly subqueue: Subqueue
  /** The upstream name of the event that moved the Pod to this subqueue. */
  readonly event: string
}

export interface Queue {
  readonly pods: Sorted<QueuedPod>
  readonly subqueues: Readonly<Record<Subqueue, Sorted<Key>>>
  readonly lastOrdinal: number
}

export const EMPTY_QUEUE: Queue = {
  pods: emptySorted(),
  subqueues: { active: emptySorted(), backoff: emptySorted(), errors: emptySorted(), unschedulable: emptySorted() },
  lastOrdinal: 0,
}

export interface BackoffLimits {
  readonly initial: Millis
  readonly max: Millis
}

/** Backoff expiry is rounded to one second, so that priority orders the Pods within each window. */
const WINDOW = seconds(1)

const alignToWindow = (instant: Millis): Millis => Math.floor(instant / WINDOW) * WINDOW

function backoffEnd({ since, unschedulableCount, errors }: QueuedPod, { initial, max }: BackoffLimits): Millis {
  const failures = errors > 0 ? errors : unschedulableCount
  return failures === 0 ? since : alignToWindow(since + Math.min(initial * 2 ** (failures - 1), max))
}

export const isBackingOff = (pod: QueuedPod, limits: BackoffLimits, now: Millis): boolean =>
  pod.unschedulableCount + pod.errors > 0 && backoffEnd(pod, limits) >= alignToWindow(now)

const HIGHEST_PRIORITY = 2 ** 31

const digits = (value: number, width: number): string => String(value).padStart(width, '0')

/** Adding this gives all ordinals the same length, so they sort correctly as strings. */
const TEN_DIGITS = 1_000_000_000

/** Caches the key prefix, which Pods with the same priority and timestamp share. */
const latestPrefix = cacheSlot<{ readonly priority: number; readonly since: Millis; readonly text: string }>()

function sortKeyPrefix(priority: number, since: Millis): string {
  const last = latestPrefix.get()
  if (last?.priority === priority && last.since === since) return last.text
  return latestPrefix.set({ priority, since, text: digits(HIGHEST_PRIORITY - priority, 10) + digits(since, 14) }).text
}

function prioritySortKey({ priority, since, ordinal }: QueuedPod): string {
  return sortKeyPrefix(priority, since) + (TEN_DIGITS + ordinal)
}

const sortKeyIn: Readonly<Record<Subqueue, (pod: QueuedPod, limits: BackoffLimits) => string>> = {
  active: prioritySortKey,
  backoff: (pod, limits) => digits(backoffEnd(pod, limits), 14) + prioritySortKey(pod),
  errors: (pod, limits) => digits(backoffEnd(pod, limits), 14) + prioritySortKey(pod),
  unschedulable: ({ key }) => key,
}

export const queuedPod = (queue: Queue, key: Key): QueuedPod | undefined => getSorted(queue.pods, key)

export function withoutPod(queue: Queue, key: Key, limits: BackoffLimits): Queue {
  const pod = getSorted(queue.pods, key)
  if (!pod) return queue
  const subqueue = deleteSorted(queue.subqueues[pod.subqueue], sortKeyIn[pod.subqueue](pod, limits))
  return { ...queue, pods: deleteSorted(queue.pods, key), subqueues: withSubqueue(queue, pod.subqueue, subqueue) }
}

function withSubqueue({ subqueues }: Queue, subqueue: Subqueue, pods: Sorted<Key>): Queue['subqueues'] {
  if (subqueue !== 'active') return { ...subqueues, [subqueue]: pods }
  return { active: pods, backoff: subqueues.backoff, errors: subqueues.errors, unschedulable: subqueues.unschedulable }
}

/** Adds the Pod to the subqueue in `pod.subqueue`, removing it from any other. */
export function withPod(queue: Queue, pod: QueuedPod, limits: BackoffLimits): Queue {
  const pods = setSorted(queue.pods, pod.key, pod)
  const isNew = pods.size > queue.pods.size
  const cleared = isNew ? queue : withoutPod(queue, pod.key, limits)
  const subqueue = setSorted(cleared.subqueues[pod.subqueue], sortKeyIn[pod.subqueue](pod, limits), pod.key)
  return { pods, subqueues: withSubqueue(cleared, pod.subqueue, subqueue), lastOrdinal: queue.lastOrdinal }
}

export type NewQueuedPod = Pick<QueuedPod, 'key' | 'uid' | 'priority' | 'since' | 'subqueue' | 'event'>

export function addNewPod(queue: Queue, entry: NewQueuedPod, limits: BackoffLimits): Queue {
  const ordinal = queue.lastOrdinal + 1
  const pod: QueuedPod = { ...entry, ordinal, unschedulableCount: 0, errors: 0, unschedulablePlugins: [] }
  return withPod({ ...queue, lastOrdinal: ordinal }, pod, limits)
}

export function popPod(queue: Queue): { readonly queue: Queue; readonly queued: QueuedPod } | undefined {
  const subqueue = queue.subqueues.active.size > 0 ? 'active' : 'backoff'
  const next = firstSorted(queue.subqueues[subqueue])
  if (!next) return undefined
  const key = next[1]
  const queued = getSorted(queue.pods, key)!
  const subqueues = withSubqueue(queue, subqueue, deleteSorted(queue.subqueues[subqueue], next[0]))
  return { queue: { pods: deleteSorted(queue.pods, key), subqueues, lastOrdinal: queue.lastOrdinal }, queued }
}

const podsIn = ({ pods, subqueues }: Queue, subqueue: Subqueue): readonly QueuedPod[] =>
  sortedValues(subqueues[subqueue]).map((key) => getSorted(pods, key)!)

export const unschedulablePods = (queue: Queue): readonly QueuedPod[] => podsIn(queue, 'unschedulable')

/** Pods whose backoff has expired. */
export const backoffCompletedPods = (queue: Queue, limits: BackoffLimits, now: Millis): readonly QueuedPod[] =>
  [...podsIn(queue, 'backoff'), ...podsIn(queue, 'errors')].filter((pod) => !isBackingOff(pod, limits, now))
