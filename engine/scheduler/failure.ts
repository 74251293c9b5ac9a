/** Handles a failed scheduling or binding attempt: reports it on the Pod and puts the Pod back in the queue. */

import type { Key } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { forgetPod } from './cache/snapshot.ts'
import { type Effects, recordFailed, writeStatus } from './effects.ts'
import { priorityOf } from './pod-info.ts'
import { moveAllToActiveOrBackoffQueue, requeue } from './requeue.ts'
import { type QueuedPod, withPod } from './scheduling-queue.ts'
import { backoffLimits, type Scheduler } from './slice.ts'

export type Step = readonly [Scheduler, Effects]

/** Requeues the Pod: into backoff after an error, otherwise into the unschedulable pool. */
function addUnschedulable(
  slice: Scheduler,
  queued: QueuedPod,
  pod: Pod,
  unschedulablePlugins: readonly string[],
  view: View,
): Scheduler {
  const missed = unschedulablePlugins.length > 0
  const counts = missed
    ? { unschedulableCount: queued.unschedulableCount + 1, errors: 0 }
    : { errors: queued.errors + 1 }
  const failed: QueuedPod = {
    ...queued,
    ...counts,
    unschedulablePlugins,
    since: view.now,
    subqueue: 'unschedulable',
    event: FAILURE,
  }
  const queue = missed ? withPod(slice.queue, failed, backoffLimits(slice)) : requeue(slice, failed, pod, FAILURE, view)
  return { ...slice, queue }
}

const FAILURE = 'ScheduleAttemptFailure'

const notScheduled = (reason: string, message: string) =>
  ({ type: 'PodScheduled', status: 'False', reason, message }) as const

/** Requeues the Pod and reports the failure. `nominated` is its new nominated node, or '' to clear it. */
export function handleSchedulingFailure(
  slice: Scheduler,
  queued: QueuedPod,
  pod: Pod,
  failure: { readonly reason: string; readonly message: string; readonly unschedulablePlugins: readonly string[] },
  view: View,
  nominated?: string,
): Step {
  const waiting = addUnschedulable(slice, queued, pod, failure.unschedulablePlugins, view)
  const condition = notScheduled(failure.reason, failure.message)
  return [waiting, [recordFailed(pod, failure.message), ...writeStatus(pod, view, condition, nominated)]]
}

/** After a failed binding, forgets the assumed Pod and retries it with backoff. */
export function handleBindingFailure(slice: Scheduler, key: Key, message: string, view: View): Step {
  const pod = view.get<Pod>('pods', key)
  const snapshot = forgetPod(slice.snapshot, key)
  if (snapshot === slice.snapshot) return [slice, []]
  const freed = { ...slice, snapshot }
  if (!pod || pod.spec.nodeName) return [freed, []]
  const woken = moveAllToActiveOrBackoffQueue(freed, { of: 'AssignedPod', change: 'Delete', before: pod }, view)
  // The ordinal is part of the key in the queue. Pods that fail at the same instant must not share one.
  const known = { ...woken, queue: { ...woken.queue, lastOrdinal: woken.queue.lastOrdinal + 1 } }
  return handleSchedulingFailure(
    known,
    newQueuedPod(pod, key, known, view),
    pod,
    { reason: 'SchedulerError', message, unschedulablePlugins: [] },
    view,
  )
}

/** The queue entry was dropped when the Pod was popped, so its counters restart. */
const newQueuedPod = (pod: Pod, key: Key, { queue }: Scheduler, view: View): QueuedPod => ({
  key,
  uid: pod.metadata.uid,
  priority: priorityOf(pod),
  since: view.now,
  ordinal: queue.lastOrdinal,
  unschedulableCount: 0,
  errors: 0,
  unschedulablePlugins: [],
  subqueue: 'active',
  event: FAILURE,
})
