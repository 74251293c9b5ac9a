/**
 * Evicts preemption victims. All but the last victim are deleted in parallel while the preemptor is gated. The deletion of the last victim
 * then requeues the preemptor.
 *
 * Upstream: pkg/scheduler/framework/preemption/preemption.go (prepareCandidateAsync)
 */
import type { Key } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { deleteSorted, getSorted, setSorted, sortedEntries } from '../std/sorted.ts'
import { clearNomination, deletePod, type Effects, evictionTag, recordPreempted, writeStatus } from './effects.ts'
import type { Candidate, Victim } from './preemption-candidate.ts'
import type { Scheduler } from './slice.ts'

const DISRUPTED = {
  type: 'DisruptionTarget',
  status: 'True',
  reason: 'PreemptionByScheduler',
} as const

function evict(pod: Pod, preemptor: Pod, key: Key, node: string, view: View): Effects {
  if (pod.metadata.deletionTimestamp) return []
  const schedulerName = preemptor.spec.schedulerName ?? 'default-scheduler'
  const message = `${schedulerName}: preempting to accommodate a higher priority pod`
  const statusPatches = writeStatus(pod, view, { ...DISRUPTED, message })
  return [...statusPatches, deletePod(pod, evictionTag(key)), recordPreempted(pod, preemptor, node)]
}

/** Clears the nominations of lower-priority Pods on the same node. */
function clearLowerPriorityNominations(
  slice: Scheduler,
  node: string,
  priority: number,
  view: View,
): readonly [Scheduler, Effects] {
  const lowerPriority = sortedEntries(slice.nominations).filter(
    ([, nomination]) => nomination.node === node && nomination.priority < priority,
  )
  const nominations = lowerPriority.reduce((remaining, [key]) => deleteSorted(remaining, key), slice.nominations)
  const effects = lowerPriority.flatMap(([key]) => {
    const pod = view.get<Pod>('pods', key)
    return pod?.status?.nominatedNodeName ? [clearNomination(pod)] : []
  })
  return [{ ...slice, nominations }, effects]
}

const isNotTerminating = ({ pod }: Victim): boolean => pod.metadata.deletionTimestamp === undefined

export function prepareCandidate(
  slice: Scheduler,
  preemptor: Pod,
  key: Key,
  { node, victims }: Candidate,
  view: View,
): readonly [Scheduler, Effects] {
  const toEvict = victims.filter(isNotTerminating)
  const last = toEvict.at(-1)
  const others = toEvict.slice(0, -1)
  if (!last) return [slice, []]
  const [freed, withdrawn] = clearLowerPriorityNominations(slice, node, preemptor.spec.priority ?? 0, view)
  if (others.length === 0) return [freed, [...withdrawn, ...evict(last.pod, preemptor, key, node, view)]]
  const eviction = { pendingDeletions: others.length, last: { key: last.key, uid: last.pod.metadata.uid }, node }
  const effects = others.flatMap(({ pod }) => evict(pod, preemptor, key, node, view))
  return [{ ...freed, evictions: setSorted(freed.evictions, key, eviction) }, [...withdrawn, ...effects]]
}

/** Handles the response to a victim's deletion. After the final response, it evicts the last victim. */
export function handleEvictionResponse(slice: Scheduler, key: Key, view: View): readonly [Scheduler, Effects] {
  const eviction = getSorted(slice.evictions, key)
  if (!eviction) return [slice, []]
  if (eviction.pendingDeletions > 1) {
    const evictions = setSorted(slice.evictions, key, { ...eviction, pendingDeletions: eviction.pendingDeletions - 1 })
    return [{ ...slice, evictions }, []]
  }
  const freed = { ...slice, evictions: deleteSorted(slice.evictions, key) }
  const pod = view.get<Pod>('pods', eviction.last.key)
  const preemptor = view.get<Pod>('pods', key)
  if (!pod || pod.metadata.uid !== eviction.last.uid || !preemptor) return [freed, []]
  return [freed, evict(pod, preemptor, key, eviction.node, view)]
}
