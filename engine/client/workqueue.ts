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

/** A key is 'dirty' if it was added again while a worker was processing it. */
type KeyState = 'queued' | 'processing' | 'dirty'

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
  const sequence = lastSequence + 1
  return {
    queued: setSorted(queued, sequence, key),
    lastSequence: sequence,
    states: setSorted(states, key, 'queued'),
    processing,
    failures,
  }
}

export function addKey(queue: WorkQueue, key: Key): WorkQueue {
  const state = getSorted(queue.states, key)
  if (state === undefined) return enqueue(queue, key, queue.processing)
  return state === 'processing' ? { ...queue, states: setSorted(queue.states, key, 'dirty') } : queue
}

/** Whether the key is queued or dirty, so that a future sync is certain. */
export function isKeyPending({ states }: WorkQueue, key: Key): boolean {
  const state = getSorted(states, key)
  return state === 'queued' || state === 'dirty'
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
  const [sequence, key] = first
  const nextStates = setSorted(states, key, 'processing')
  return [
    { queued: deleteSorted(queued, sequence), lastSequence, states: nextStates, processing: processing + 1, failures },
    key,
  ]
}

export function finishKey(queue: WorkQueue, key: Key): WorkQueue {
  const processing = queue.processing - 1
  if (getSorted(queue.states, key) === 'dirty') return enqueue(queue, key, processing)
  return { ...queue, states: deleteSorted(queue.states, key), processing }
}

const BASE_DELAY: Millis = 5
const MAX_DELAY: Millis = 1_000_000

/** The exponential backoff after this many consecutive failures: 5 ms, 10 ms, 20 ms … 1,000 s. */
export const backoffAfter = (failures: number): Millis => Math.min(BASE_DELAY * 2 ** (failures - 1), MAX_DELAY)

/** Counts a failure and returns the backoff. */
export function failKey(queue: WorkQueue, key: Key): readonly [WorkQueue, Millis] {
  const failed = getSorted(queue.failures, key) ?? 0
  const delay = backoffAfter(failed + 1)
  return [{ ...queue, failures: setSorted(queue.failures, key, failed + 1) }, delay]
}

export const forgetKey = (queue: WorkQueue, key: Key): WorkQueue =>
  queue.failures.size === 0 ? queue : { ...queue, failures: deleteSorted(queue.failures, key) }
