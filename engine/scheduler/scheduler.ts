/**
 * kube-scheduler. It schedules one Pod at a time and sends a Binding to the API server. The Pod is assumed to be on its
 * node in the meantime, so the next cycle does not wait for the response. An effect is a request or timer that a
 * handler returns for the simulator to carry out.
 *
 * Upstream: pkg/scheduler
 */

import type { Key, ResourceName } from '../api/object.ts'
import { isFailure } from '../api/status.ts'
import type { Pod } from '../api/types.generated.ts'
import type { ClientContext, ClientFact, Component } from '../client/component.ts'
import type { View } from '../client/controller.ts'
import { timeQuantumOf } from '../client/time-quantum.ts'
import { getSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import {
  handleReservationFailure,
  handleReservationResponse as onReservationWritten,
  pollReservation,
} from './binding-cycle.ts'
import { type Effects, preemptorOf, recordScheduled, reservingPodOf } from './effects.ts'
import { handleWatchEvent, isRelevantEvent, WATCHED_RESOURCES } from './event-handlers.ts'
import { handleEvictionResponse } from './eviction.ts'
import type { SchedulerFact, TimerType } from './fact.ts'
import { handleBindingFailure } from './failure.ts'
import { requeue } from './requeue.ts'
import { scheduleOne } from './schedule-one.ts'
import { backoffCompletedPods, type QueuedPod, unschedulablePods } from './scheduling-queue.ts'
import { backoffLimits, type Scheduler } from './slice.ts'

type Step = readonly [Scheduler, Effects]

export { newScheduler, type Scheduler } from './slice.ts'

export const SCHEDULER_WATCHES: readonly ResourceName[] = WATCHED_RESOURCES

/** Other watch events need not be delivered. */
export const isSchedulerEvent = isRelevantEvent

const NO_EFFECTS: Effects = []

/** The simulated duration of one scheduling cycle. */
const CYCLE: Millis = 1
const BACKOFF_FLUSH_INTERVAL: Millis = 1_000
const UNSCHEDULABLE_FLUSH_INTERVAL: Millis = 30_000
const MAX_UNSCHEDULABLE_DURATION: Millis = 300_000

type Handler<Fact> = (slice: Scheduler, fact: Fact, at: ClientContext) => Step

function requeueAll(slice: Scheduler, pods: readonly QueuedPod[], event: string, { view }: ClientContext): Step {
  for (const queued of pods) {
    const pod = view.get<Pod>('pods', queued.key)
    if (pod) slice = { ...slice, queue: requeue(slice, queued, pod, event, view) }
  }
  return [slice, NO_EFFECTS]
}

const flushBackoff: Handler<SchedulerFact> = (slice, _, at) =>
  requeueAll(slice, backoffCompletedPods(slice.queue, backoffLimits(slice), at.now), 'BackoffComplete', at)

/**
 * Retries Pods that have been unschedulable for five minutes, in case a queueing hint missed an event, as upstream
 * does.
 */
const flushUnschedulable: Handler<SchedulerFact> = (slice, _, at) => {
  const expired = unschedulablePods(slice.queue).filter(
    ({ since, gate }) => !gate && at.now - since > MAX_UNSCHEDULABLE_DURATION,
  )
  return requeueAll(slice, expired, 'UnschedulableTimeout', at)
}

const TIMER_HANDLERS: Readonly<Record<TimerType, Handler<SchedulerFact>>> = {
  'cycle/due': (slice, _, at) => scheduleOne(slice, at),
  'backoff/flushed': flushBackoff,
  'unschedulable/flushed': flushUnschedulable,
}

type Delivered = Extract<ClientFact, { type: 'changes/delivered' }>
type Arrived = Extract<ClientFact, { type: 'response/arrived' }>

const handleWatchEvents: Handler<Delivered> = (slice, { changes }, { view }) => [
  changes.reduce((state, change) => handleWatchEvent(state, change, view), slice),
  NO_EFFECTS,
]

function handleBindingResponse(slice: Scheduler, key: Key, { status }: Arrived, view: View): Step {
  if (isFailure(status))
    return handleBindingFailure(slice, key, `running Bind plugin "DefaultBinder": ${status.message}`, view)
  const pod = view.get<Pod>('pods', key)
  const node = getSorted(slice.snapshot.assumed, key)?.node ?? pod?.spec.nodeName
  return [slice, pod && node ? [recordScheduled(pod, node)] : NO_EFFECTS]
}

/** Handles the response to a PreBind write. */
const handlePreBindResponse = (slice: Scheduler, key: Key, { status, object }: Arrived, view: View): Step =>
  isFailure(status)
    ? handleReservationFailure(slice, key, status.message ?? '', view)
    : onReservationWritten(slice, key, object, view)

const handleResponse: Handler<Arrived> = (slice, fact, { view }) => {
  const reserving = reservingPodOf(fact.tag)
  if (reserving !== undefined) return handlePreBindResponse(slice, reserving, fact, view)
  const preemptor = preemptorOf(fact.tag)
  return preemptor === undefined
    ? handleBindingResponse(slice, fact.tag, fact, view)
    : handleEvictionResponse(slice, preemptor, view)
}

const untilNext = (interval: Millis, now: Millis): Millis => interval - (now % interval)

/** Runs a time quantum's worth of cycles at once, then sleeps for their total duration. */
function nextCycleDelay({ queue: { subqueues }, snapshot }: Scheduler): Millis {
  const cycles = timeQuantumOf(snapshot.nodeInfos.size) / CYCLE
  return (subqueues.active.size + subqueues.backoff.size) % cycles === 0 ? cycles * CYCLE : 0
}

/**
 * A timer runs only while its queue has Pods. `fired` names the timer that just expired, which is restarted or stopped.
 */
export function withTimers(step: Step, fired: string, now: Millis): Step {
  const slice = step[0]
  const effects = step[1].slice()
  const runs = (type: TimerType, isNeeded: boolean, delay: Millis): boolean => {
    const isSet = slice.pendingTimers[type] && type !== fired
    if (isNeeded && !isSet) effects.push({ kind: 'after', delay, fact: { type } })
    return isSet || isNeeded
  }
  const { active, backoff, errors, unschedulable } = slice.queue.subqueues
  const pendingTimers = {
    'cycle/due': runs('cycle/due', active.size + backoff.size > 0, fired === 'cycle/due' ? nextCycleDelay(slice) : 0),
    'backoff/flushed': runs('backoff/flushed', backoff.size + errors.size > 0, untilNext(BACKOFF_FLUSH_INTERVAL, now)),
    'unschedulable/flushed': runs(
      'unschedulable/flushed',
      unschedulable.size > 0,
      untilNext(UNSCHEDULABLE_FLUSH_INTERVAL, now),
    ),
  }
  return [{ ...slice, pendingTimers }, effects]
}

function dispatch(slice: Scheduler, fact: SchedulerFact | ClientFact, at: ClientContext): Step {
  if (fact.type === 'changes/delivered') return handleWatchEvents(slice, fact, at)
  if (fact.type === 'response/arrived') return handleResponse(slice, fact, at)
  if (fact.type === 'reservation/checked') return pollReservation(slice, fact.pod, at.view)
  return TIMER_HANDLERS[fact.type](slice, fact, at)
}

/** The timers need updating only if the queue changed or one of them fired. */
export const scheduler: Component<Scheduler, SchedulerFact> = (slice, fact, at) => {
  const step = dispatch(slice, fact, at)
  return step[0].queue === slice.queue && !(fact.type in TIMER_HANDLERS) ? step : withTimers(step, fact.type, at.now)
}
