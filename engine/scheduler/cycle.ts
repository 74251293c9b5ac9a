/**
 * One turn of the scheduler: a Pod is taken out of the queue and tried. Then it is bound, or others are asked to leave
 * for it, or it goes back to wait, and is told why.
 *
 * Upstream: pkg/scheduler/schedule_one.go
 */
import type { Key } from '../api/object.ts'
import type { View } from '../client/controller.ts'
import { deleteSorted, setSorted } from '../std/sorted.ts'
import type { AtScheduler } from './advice.ts'
import { attempt, type Fit, type Situation, type Unfit } from './attempt.ts'
import { footprintOf } from './cache/footprint.ts'
import { assume, unassume } from './cache/snapshot.ts'
import { type Incoming, incomingOf, priorityOf } from './incoming.ts'
import { belongings, seldom } from './late.ts'
import type { Pod } from './objects.ts'
import { bind, type Orders, recordFailed, writeStatus } from './orders.ts'
import { claimsDevices, NOTHING_TO_DEALLOCATE } from './plugins/dynamic-resources.ts'
import { hasVolumes } from './plugins/volumes.ts'
import type { Candidate } from './preemption.ts'
import { DEFAULT_PREEMPTION, DYNAMIC_RESOURCES, type Profile } from './profile.ts'
import { type QueuedPod, takePod, withPod } from './queue.ts'
import { countReasons, noNodesText, tallyOfReasons } from './refusal.ts'
import { makeRoom } from './room.ts'
import { backoffLimits, type Scheduler } from './slice.ts'
import { profileOf, requeue, wake } from './waking.ts'

type Step = readonly [Scheduler, Orders]

// ---- it fits ----

/** It is bound at once, or when it has everything that it needs on its node. */
function bound(slice: Scheduler, incoming: Incoming, { node, slot, start }: Fit, view: View): Step {
  const { key, pod } = incoming
  const nominations = slice.nominations.size > 0 ? deleteSorted(slice.nominations, key) : slice.nominations
  const snapshot = assume(slice.snapshot, key, node, footprintOf(pod), slot)
  const placed = { ...slice, start, nominations, snapshot }
  const bringsSomething = slice.classes || claimsDevices(pod) || hasVolumes(pod)
  const reserved = bringsSomething ? belongings().reserve(placed, incoming, node, view) : undefined
  return reserved ?? [placed, [bind(pod, key, node)]]
}

// ---- it does not ----

/** `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.` */
export function unfitText(nodes: number, { beforehand, verdicts, absent }: Unfit): string {
  if (beforehand) return noNodesText(nodes, beforehand.refusal.reasons.join(', '))
  const counts = new Map<string, number>()
  for (const { refusal } of verdicts.values()) countReasons(counts, refusal, 1)
  if (absent) countReasons(counts, absent.refusal, nodes - verdicts.size)
  return noNodesText(nodes, tallyOfReasons(counts))
}

/** What became of making room: a place that is promised, nothing to report, or why not. */
interface Remedy {
  readonly candidate?: Candidate
  readonly says: string
  /** The promise that the Pod had is void. */
  readonly forgets?: boolean
  readonly orders?: Orders | undefined
}

/** PostFilter: each plugin that could make room says why it cannot. */
function remedy(situation: Situation, incoming: Incoming, unfit: Unfit, at: AtScheduler): Remedy {
  const { postFilters } = situation.profile
  const { beforehand } = unfit
  // A plugin that never saw the Pod finds none of its notes. The one for devices is the last, and has written them by then.
  if (beforehand && beforehand.plugin !== DYNAMIC_RESOURCES) return { says: postFilters.length > 0 ? 'not found' : '' }
  const { says, orders }: Remedy =
    situation.profile.claims && !beforehand
      ? belongings().giveBack(situation, incoming.pod, unfit)
      : { says: NOTHING_TO_DEALLOCATE }
  const said = postFilters.includes(DYNAMIC_RESOURCES) ? [says] : []
  if (!postFilters.includes(DEFAULT_PREEMPTION)) return { says: said.join(), orders }
  const tried = makeRoom(situation, incoming, unfit, at)
  if ('candidate' in tried) return { candidate: tried.candidate, says: '', orders }
  const all = [...(tried.failed ? [] : said), `preemption: ${tried.says}`]
  return { says: all.join(', '), forgets: tried.eligible, orders }
}

/** Back to wait, in back-off if something went wrong, else aside until something happens. */
function putAside(slice: Scheduler, queued: QueuedPod, pod: Pod, refusedBy: readonly string[], view: View): Scheduler {
  const missed = refusedBy.length > 0
  const counts = missed ? { misses: queued.misses + 1, errors: 0 } : { errors: queued.errors + 1 }
  const failed: QueuedPod = { ...queued, ...counts, refusedBy, since: view.now, line: 'unschedulable', event: FAILURE }
  const queue = missed ? withPod(slice.queue, failed, backoffLimits(slice)) : requeue(slice, failed, pod, FAILURE, view)
  return { ...slice, queue }
}

const FAILURE = 'ScheduleAttemptFailure'

const notScheduled = (reason: string, message: string) =>
  ({ type: 'PodScheduled', status: 'False', reason, message }) as const

/** The Pod waits again and is told why. `nominated`: the node that is promised to it, or '' for none any more. */
function fail(
  slice: Scheduler,
  queued: QueuedPod,
  pod: Pod,
  failure: { readonly reason: string; readonly message: string; readonly refusedBy: readonly string[] },
  view: View,
  nominated?: string,
): Step {
  const waiting = putAside(slice, queued, pod, failure.refusedBy, view)
  const condition = notScheduled(failure.reason, failure.message)
  return [waiting, [recordFailed(pod, failure.message), ...writeStatus(pod, view, condition, nominated)]]
}

function promise(slice: Scheduler, { key, priority }: Incoming, node: string): Scheduler {
  const nominations = node
    ? setSorted(slice.nominations, key, { node, priority })
    : deleteSorted(slice.nominations, key)
  return { ...slice, nominations }
}

function miss(
  slice: Scheduler,
  queued: QueuedPod,
  situation: Situation,
  incoming: Incoming,
  unfit: Unfit,
  at: AtScheduler,
): Step {
  const { view } = at
  if (unfit.error !== undefined)
    return fail(slice, queued, incoming.pod, { reason: 'SchedulerError', message: unfit.error, refusedBy: [] }, view)
  const { candidate, says, forgets, orders = [] } = remedy(situation, incoming, unfit, at)
  const text = unfitText(situation.snapshot.facts.size, unfit)
  const failure = { reason: 'Unschedulable', message: says ? `${text} ${says}` : text, refusedBy: unfit.refusedBy }
  const searched = { ...slice, start: unfit.start }
  const [evicting, evictions] = candidate
    ? seldom().beginEviction(searched, incoming.pod, incoming.key, candidate, view)
    : [searched, []]
  const nominated = candidate?.node ?? (forgets ? '' : undefined)
  const promised = nominated === undefined ? evicting : promise(evicting, incoming, nominated)
  const [waiting, told] = fail(promised, queued, incoming.pod, failure, view, nominated)
  return [waiting, [...orders, ...evictions, ...told]]
}

const NO_NODES = { reason: 'Unschedulable', message: 'no nodes available to schedule pods', refusedBy: [] }

export const situationOf = (slice: Scheduler, profile: Profile, view: View): Situation => ({
  profile,
  view: slice.reservations.size > 0 ? belongings().withReserved(view, slice.reservations) : view,
  snapshot: slice.snapshot,
  services: slice.services,
  nominations: slice.nominations,
  start: slice.start,
})

function tryPod(slice: Scheduler, queued: QueuedPod, pod: Pod, at: AtScheduler): Step {
  const { view } = at
  const profile = profileOf(slice, pod)!
  if (slice.snapshot.facts.size === 0) return fail(slice, queued, pod, NO_NODES, view)
  const situation = situationOf(slice, profile, view)
  const incoming = incomingOf(pod, queued.key)
  const outcome = at.advice ? at.advice.attempt(situation, incoming) : attempt(situation, incoming)
  return outcome.fits
    ? bound(slice, incoming, outcome, situation.view)
    : miss(slice, queued, situation, incoming, outcome, at)
}

/** Takes the next Pod in line and tries it. */
export function runCycle(slice: Scheduler, at: AtScheduler): Step {
  const taken = takePod(slice.queue)
  if (!taken) return [slice, []]
  const { queue, queued } = taken
  const pod = at.view.get<Pod>('pods', queued.key)
  const popped = { ...slice, queue }
  if (!pod || pod.metadata.uid !== queued.uid || pod.spec.nodeName) return [popped, []]
  if (pod.metadata.deletionTimestamp) return [popped, [recordFailed(pod, `skip schedule deleting pod: ${queued.key}`)]]
  return tryPod(popped, queued, pod, at)
}

/** A binding was refused: the room is given back, and the Pod is tried again after a back-off. */
export function bindingFailed(slice: Scheduler, key: Key, says: string, view: View): Step {
  const pod = view.get<Pod>('pods', key)
  const snapshot = unassume(slice.snapshot, key)
  if (snapshot === slice.snapshot) return [slice, []]
  const freed = { ...slice, snapshot }
  if (!pod || pod.spec.nodeName) return [freed, []]
  const woken = wake(freed, { of: 'AssignedPod', change: 'Delete', before: pod }, view)
  // The ordinal is part of the key in the queue. Pods that fail at the same instant must not share one.
  const known = { ...woken, queue: { ...woken.queue, lastOrdinal: woken.queue.lastOrdinal + 1 } }
  return fail(
    known,
    returning(pod, key, known, view),
    pod,
    { reason: 'SchedulerError', message: says, refusedBy: [] },
    view,
  )
}

/** Its record in the queue is gone since it was taken out; it starts again as one that failed once. */
const returning = (pod: Pod, key: Key, { queue }: Scheduler, view: View): QueuedPod => ({
  key,
  uid: pod.metadata.uid,
  priority: priorityOf(pod),
  since: view.now,
  ordinal: queue.lastOrdinal,
  misses: 0,
  errors: 0,
  refusedBy: [],
  line: 'active',
  event: FAILURE,
})
