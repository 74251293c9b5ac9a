/**
 * A controller's rate-limited workqueue. Keys are deduplicated and never processed by two workers at once. A key added
 * during processing is requeued afterwards.
 *
 * Upstream: staging/src/k8s.io/client-go/util/workqueue/{queue,default_rate_limiters}.go
 * Left out: the overall token bucket (10 QPS, burst 100). Only per-key backoff is modelled.
 */
import type { Key } from '../api/object.ts'
import { deleteSorted, emptySorted, firstSorted, getSorted, type Sorted, setSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'

/** 'waits' is queued, 'taken' is processing, and 'wanted' is processing and dirty. */
type KeyState = 'waits' | 'taken' | 'wanted'

export interface WorkQueue {
  /** Queued keys by sequence number. */
  readonly queued: Sorted<Key, number>
  readonly lastSequence: number
  readonly states: Sorted<KeyState>
  /** The number of keys being processed. */
  readonly processing: number
  /** Consecutive failures per key. */
  readonly failures: Sorted<number>
}

export const EMPTY_QUEUE: WorkQueue = {
  queued: emptySorted(),
  lastSequence: 0,
  states: emptySorted(),
  processing: 0,
  failures: emptySorted(),
}

function enqueue({ queued, lastSequence, states, failures }: WorkQueue, key: Key, processing: number): WorkQueue {
  const number = lastSequence + 1
  return {
    queued: setSorted(queued, number, key),
    lastSequence: number,
    states: setSorted(states, key, 'waits'),
    processing,
    failures,
  }
}

export function addKey(queue: WorkQueue, key: Key): WorkQueue {
  const state = getSorted(queue.states, key)
  if (state === undefined) return enqueue(queue, key, queue.processing)
  return state === 'taken' ? { ...queue, states: setSorted(queue.states, key, 'wanted') } : queue
}

/** Whether the key is queued or dirty, so that a future sync is certain. */
export function isKeyPending({ states }: WorkQueue, key: Key): boolean {
  const state = getSorted(states, key)
  return state === 'waits' || state === 'wanted'
}

export function takeKey({
  queued,
  lastSequence,
  states,
  processing,
  failures,
}: WorkQueue): readonly [WorkQueue, Key] | undefined {
  const first = firstSorted(queued)
  if (!first) return undefined
  const [number, key] = first
  const taken = setSorted(states, key, 'taken')
  return [
    { queued: deleteSorted(queued, number), lastSequence, states: taken, processing: processing + 1, failures },
    key,
  ]
}

export function finishKey(queue: WorkQueue, key: Key): WorkQueue {
  const processing = queue.processing - 1
  if (getSorted(queue.states, key) === 'wanted') return enqueue(queue, key, processing)
  return { ...queue, states: deleteSorted(queue.states, key), processing }
}

const BASE_DELAY: Millis = 5
const MAX_DELAY: Millis = 1_000_000

/** Counts a failure and returns the exponential backoff: 5 ms, 10 ms, 20 ms … 1,000 s. */
export function failKey(queue: WorkQueue, key: Key): readonly [WorkQueue, Millis] {
  const failed = getSorted(queue.failures, key) ?? 0
  const delay = Math.min(BASE_DELAY * 2 ** failed, MAX_DELAY)
  return [{ ...queue, failures: setSorted(queue.failures, key, failed + 1) }, delay]
}

export const forgetKey = (queue: WorkQueue, key: Key): WorkQueue =>
  queue.failures.size === 0 ? queue : { ...queue, failures: deleteSorted(queue.failures, key) }
