/**
 * One scheduling cycle: pops a Pod from the queue and binds it, starts preemption for it, or requeues it with the
 * failure in its status.
 *
 * Upstream: pkg/scheduler/schedule_one.go
 */

import type { View } from '../client/controller.ts'
import { deleteSorted, setSorted } from '../std/sorted.ts'
import type { AtScheduler } from './advice.ts'
import { attempt, type Fit, type Situation, type Unfit } from './attempt.ts'
import { footprintOf } from './cache/footprint.ts'
import { assume } from './cache/snapshot.ts'
import { beginEviction } from './eviction.ts'
import { fail, type Step } from './failure.ts'
import { type Incoming, incomingOf } from './incoming.ts'
import type { Pod } from './objects.ts'
import { bind, type Orders, recordFailed } from './orders.ts'
import { claimsDevices, NOTHING_TO_DEALLOCATE } from './plugins/dynamic-resources.ts'
import { hasVolumes } from './plugins/volumes.ts'
import type { Candidate } from './preemption.ts'
import { DEFAULT_PREEMPTION, DYNAMIC_RESOURCES, type Profile } from './profile.ts'
import { type QueuedPod, takePod } from './queue.ts'
import { countReasons, noNodesText, tallyOfReasons } from './refusal.ts'
import { giveBack, reserve, withReserved } from './reserving.ts'
import { makeRoom } from './room.ts'
import type { Scheduler } from './slice.ts'
import { profileOf } from './waking.ts'

/** Assumes the Pod and binds it, after reserving its volumes and devices if it has any. */
function bound(slice: Scheduler, incoming: Incoming, { node, slot, start }: Fit, view: View): Step {
  const { key, pod } = incoming
  const nominations = slice.nominations.size > 0 ? deleteSorted(slice.nominations, key) : slice.nominations
  const snapshot = assume(slice.snapshot, key, node, footprintOf(pod), slot)
  const placed = { ...slice, start, nominations, snapshot }
  const bringsSomething = slice.classes || claimsDevices(pod) || hasVolumes(pod)
  const reserved = bringsSomething ? reserve(placed, incoming, node, view) : undefined
  return reserved ?? [placed, [bind(pod, key, node)]]
}

/** `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.` */
export function unfitText(nodes: number, { beforehand, verdicts, absent }: Unfit): string {
  if (beforehand) return noNodesText(nodes, beforehand.refusal.reasons.join(', '))
  const counts = new Map<string, number>()
  for (const { refusal } of verdicts.values()) countReasons(counts, refusal, 1)
  if (absent) countReasons(counts, absent.refusal, nodes - verdicts.size)
  return noNodesText(nodes, tallyOfReasons(counts))
}

/** The result of PostFilter: a preemption candidate, or a message explaining why there is none. */
interface Remedy {
  readonly candidate?: Candidate
  readonly says: string
  /** Clear the Pod's nominated node. */
  readonly forgets?: boolean
  readonly orders?: Orders | undefined
}

function remedy(situation: Situation, incoming: Incoming, unfit: Unfit, at: AtScheduler): Remedy {
  const { postFilters } = situation.profile
  const { beforehand } = unfit
  // If an earlier PreFilter plugin rejected the Pod, the PostFilter plugins find no cycle state. DynamicResources runs
  // last, so the state exists if it rejected the Pod.
  if (beforehand && beforehand.plugin !== DYNAMIC_RESOURCES) return { says: postFilters.length > 0 ? 'not found' : '' }
  const { says, orders }: Remedy =
    situation.profile.claims && !beforehand ? giveBack(situation, incoming.pod, unfit) : { says: NOTHING_TO_DEALLOCATE }
  const said = postFilters.includes(DYNAMIC_RESOURCES) ? [says] : []
  if (!postFilters.includes(DEFAULT_PREEMPTION)) return { says: said.join(), orders }
  const tried = makeRoom(situation, incoming, unfit, at)
  if ('candidate' in tried) return { candidate: tried.candidate, says: '', orders }
  const all = [...(tried.failed ? [] : said), `preemption: ${tried.says}`]
  return { says: all.join(', '), forgets: tried.eligible, orders }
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
    ? beginEviction(searched, incoming.pod, incoming.key, candidate, view)
    : [searched, []]
  const nominated = candidate?.node ?? (forgets ? '' : undefined)
  const promised = nominated === undefined ? evicting : promise(evicting, incoming, nominated)
  const [waiting, told] = fail(promised, queued, incoming.pod, failure, view, nominated)
  return [waiting, [...orders, ...evictions, ...told]]
}

const NO_NODES = { reason: 'Unschedulable', message: 'no nodes available to schedule pods', refusedBy: [] }

export const situationOf = (slice: Scheduler, profile: Profile, view: View): Situation => ({
  profile,
  view: slice.reservations.size > 0 ? withReserved(view, slice.reservations) : view,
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
