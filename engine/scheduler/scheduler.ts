/**
 * kube-scheduler. It schedules one Pod at a time and sends a Binding to the API server. The Pod is assumed to be on its
 * node in the meantime, so the next cycle does not wait for the response.
 *
 * Upstream: pkg/scheduler
 */

import type { Key, ResourceName } from '../api/object.ts'
import { isFailure } from '../api/status.ts'
import type { AtClient, ClientFact, Component } from '../client/component.ts'
import type { View } from '../client/controller.ts'
import { grainOf } from '../client/grain.ts'
import { getSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { runCycle } from './cycle.ts'
import { evictionAnswered } from './eviction.ts'
import type { Clock, SchedulerFact } from './fact.ts'
import { bindingFailed } from './failure.ts'
import { isNews, LEARNED, learn } from './news.ts'
import type { Pod } from './objects.ts'
import { type Orders, preemptorOf, recordScheduled, reservingPodOf } from './orders.ts'
import { type QueuedPod, rested, waitingPods } from './queue.ts'
import { reservationAnswered as onReservationWritten, reservationChecked, reservationFailed } from './reserving.ts'
import { backoffLimits, type Scheduler } from './slice.ts'
import { requeue } from './waking.ts'

type Step = readonly [Scheduler, Orders]

export { newScheduler, type Scheduler } from './slice.ts'

export const SCHEDULER_WATCHES: readonly ResourceName[] = LEARNED

/** Other watch events need not be delivered. */
export const isNewsToScheduler = isNews

const NO_ORDERS: Orders = []

/** The simulated duration of one scheduling cycle. */
const CYCLE: Millis = 1
const BACKOFF_CLOCK: Millis = 1_000
const WAITING_CLOCK: Millis = 30_000
const LONGEST_WAIT: Millis = 300_000

type Handle<Fact> = (slice: Scheduler, fact: Fact, at: AtClient) => Step

function requeueAll(slice: Scheduler, pods: readonly QueuedPod[], event: string, { view }: AtClient): Step {
  for (const queued of pods) {
    const pod = view.get<Pod>('pods', queued.key)
    if (pod) slice = { ...slice, queue: requeue(slice, queued, pod, event, view) }
  }
  return [slice, NO_ORDERS]
}

const flushBackoff: Handle<SchedulerFact> = (slice, _, at) =>
  requeueAll(slice, rested(slice.queue, backoffLimits(slice), at.now), 'BackoffComplete', at)

/**
 * Retries Pods that have been unschedulable for five minutes, in case a queueing hint missed an event, as upstream
 * does.
 */
const flushWaiting: Handle<SchedulerFact> = (slice, _, at) => {
  const forgotten = waitingPods(slice.queue).filter(({ since, held }) => !held && at.now - since > LONGEST_WAIT)
  return requeueAll(slice, forgotten, 'UnschedulableTimeout', at)
}

const OWN: Readonly<Record<Clock, Handle<SchedulerFact>>> = {
  'cycle/due': (slice, _, at) => runCycle(slice, at),
  'backoff/flushed': flushBackoff,
  'unschedulable/flushed': flushWaiting,
}

type Delivered = Extract<ClientFact, { type: 'changes/delivered' }>
type Arrived = Extract<ClientFact, { type: 'response/arrived' }>

const hear: Handle<Delivered> = (slice, { changes }, { view }) => [
  changes.reduce((known, change) => learn(known, change, view), slice),
  NO_ORDERS,
]

function bindingAnswered(slice: Scheduler, key: Key, { status }: Arrived, view: View): Step {
  if (isFailure(status))
    return bindingFailed(slice, key, `running Bind plugin "DefaultBinder": ${status.message}`, view)
  const pod = view.get<Pod>('pods', key)
  const node = getSorted(slice.snapshot.assumed, key)?.node ?? pod?.spec.nodeName
  return [slice, pod && node ? [recordScheduled(pod, node)] : NO_ORDERS]
}

/** Handles the response to a PreBind write. */
const reservationAnswered = (slice: Scheduler, key: Key, { status, object }: Arrived, view: View): Step =>
  isFailure(status)
    ? reservationFailed(slice, key, status.message ?? '', view)
    : onReservationWritten(slice, key, object, view)

const answer: Handle<Arrived> = (slice, fact, { view }) => {
  const reserving = reservingPodOf(fact.tag)
  if (reserving !== undefined) return reservationAnswered(slice, reserving, fact, view)
  const preemptor = preemptorOf(fact.tag)
  return preemptor === undefined
    ? bindingAnswered(slice, fact.tag, fact, view)
    : evictionAnswered(slice, preemptor, view)
}

const untilNext = (clock: Millis, now: Millis): Millis => clock - (now % clock)

/** Runs a time quantum's worth of cycles at once, then sleeps for their total duration. */
function rest({ queue: { lines }, snapshot }: Scheduler): Millis {
  const turns = grainOf(snapshot.facts.size) / CYCLE
  return (lines.active.size + lines.backoff.size) % turns === 0 ? turns * CYCLE : 0
}

/**
 * A timer runs only while its queue has Pods. `fired` names the timer that just expired, which is restarted or stopped.
 */
export function withAlarms(step: Step, just: string, now: Millis): Step {
  const slice = step[0]
  const orders = step[1].slice()
  const runs = (type: Clock, isNeeded: boolean, delay: Millis): boolean => {
    const isSet = slice.coming[type] && type !== just
    if (isNeeded && !isSet) orders.push({ do: 'after', delay, fact: { type } })
    return isSet || isNeeded
  }
  const { active, backoff, errors, unschedulable } = slice.queue.lines
  const coming = {
    'cycle/due': runs('cycle/due', active.size + backoff.size > 0, just === 'cycle/due' ? rest(slice) : 0),
    'backoff/flushed': runs('backoff/flushed', backoff.size + errors.size > 0, untilNext(BACKOFF_CLOCK, now)),
    'unschedulable/flushed': runs('unschedulable/flushed', unschedulable.size > 0, untilNext(WAITING_CLOCK, now)),
  }
  return [{ ...slice, coming }, orders]
}

function happen(slice: Scheduler, fact: SchedulerFact | ClientFact, at: AtClient): Step {
  if (fact.type === 'changes/delivered') return hear(slice, fact, at)
  if (fact.type === 'response/arrived') return answer(slice, fact, at)
  if (fact.type === 'reservation/checked') return reservationChecked(slice, fact.pod, at.view)
  return OWN[fact.type](slice, fact, at)
}

/** The timers need updating only if the queue changed or one of them fired. */
export const scheduler: Component<Scheduler, SchedulerFact> = (slice, fact, at) => {
  const step = happen(slice, fact, at)
  return step[0].queue === slice.queue && !(fact.type in OWN) ? step : withAlarms(step, fact.type, at.now)
}
