/**
 * The kubelet's handlers for Pod watch events: additions, updates, graceful deletions and removals.
 *
 * Upstream: pkg/kubelet/kubelet.go (syncLoopIteration, HandlePodAdditions and related handlers)
 */

import type { Pod } from '../../api/types.generated.ts'
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { seconds, timestamp } from '../../std/time.ts'
import { forgetRecord, keepRecord, after as later, record as recordEvent, recordOf, type Turn } from '../turn.ts'
import { admissionProblem, hold } from './admission.ts'
import { sayWhatIsNotModelled } from './not-modelled.ts'
import { isOver, newRecord, type PodRecord, withWorker } from './pod-record.ts'
import { wake } from './pod-worker.ts'
import { withStoredReadiness } from './reconcile-readiness.ts'
import { withDelivered } from './resize.ts'
import { deleteWhenDone, tellStatus } from './tell-status.ts'

export function added(turn: Turn, pod: Pod, fresh = newRecord(pod)): PodRecord {
  if (isTerminalPhase(pod.status?.phase)) return deleteWhenDone(turn, withWorker(fresh, { phase: 'ended' }))
  const problem = isDeleting(pod) ? undefined : admissionProblem(turn, pod)
  if (!problem) {
    sayWhatIsNotModelled(turn, pod)
    hold(turn, pod, 1)
    return wake(turn, isDeleting(pod) ? withWorker(fresh, { phase: 'terminating' }) : fresh)
  }
  recordEvent(turn, pod, 'Warning', problem.reason, problem.message)
  const rejected = withWorker(fresh, { phase: 'rejected' })
  const { qosClass } = fresh.status
  return tellStatus(turn, rejected, {
    observedGeneration: pod.metadata.generation ?? 1,
    phase: 'Failed',
    reason: problem.reason,
    message: `Pod was rejected: ${problem.message}`,
    startTime: timestamp(turn.at.now),
    ...(qosClass !== undefined && { qosClass }),
  })
}

const isDeleting = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined

export function updated(turn: Turn, known: PodRecord, pod: Pod): PodRecord {
  const record = withStoredReadiness(withDelivered(turn, known, pod), pod)
  const wasDeleting = isDeleting(known.pod)
  if (isDeleting(pod) && !wasDeleting) return beginDeletion(turn, record)
  if (isOver(record)) return deleteWhenDone(turn, record)
  if (known.mounted && showsItself(pod) && wordsChanged(known.pod, pod)) later(turn, REMOUNT, refreshing(pod))
  return record.worker.phase === 'syncing' ? wake(turn, record) : record
}

/** The delay before downward API volumes reflect a metadata change. */
const REMOUNT = seconds(1)

const refreshing = ({ metadata }: Pod) => ({ type: 'volumes/refreshed', pod: metadata.uid }) as const

const wordsChanged = (old: Pod, pod: Pod): boolean =>
  old.metadata.labels !== pod.metadata.labels || old.metadata.annotations !== pod.metadata.annotations

/** Whether the Pod has a downward API volume. */
const showsItself = ({ spec }: Pod): boolean =>
  (spec.volumes ?? []).some(
    ({ downwardAPI, projected }) => downwardAPI || projected?.sources?.some((source) => source.downwardAPI),
  )

function beginDeletion(turn: Turn, record: PodRecord): PodRecord {
  if (isOver(record)) return deleteWhenDone(turn, record)
  const { phase } = record.worker
  if (phase === 'terminated') return record
  const graceSeconds = record.pod.metadata.deletionGracePeriodSeconds
  const step = record.worker.step?.is === 'mounting' ? null : record.worker.step
  const ending = withWorker(record, {
    step,
    phase: 'terminating',
    ...(record.worker.graceSeconds === null && graceSeconds !== undefined && { graceSeconds }),
  })
  return phase === 'terminating' ? ending : wake(turn, ending)
}

/** Handles removal of the API object by terminating whatever still runs. */
export function removed(turn: Turn, { metadata }: Pod): void {
  const record = recordOf(turn, metadata.uid)
  if (!record) return
  if (isOver(record)) forgetRecord(turn, metadata.uid)
  else keepRecord(turn, withoutObject(turn, record, metadata))
}

function withoutObject(turn: Turn, record: PodRecord, metadata: Pod['metadata']): PodRecord {
  const { phase } = record.worker
  if (phase === 'terminated') return { ...record, removed: true }
  const graceSeconds = metadata.deletionGracePeriodSeconds ?? record.pod.spec.terminationGracePeriodSeconds ?? 30
  const gone = withWorker(
    { ...record, removed: true },
    { phase: 'terminating', graceSeconds: record.worker.graceSeconds ?? graceSeconds },
  )
  return phase === 'terminating' ? gone : wake(turn, gone)
}
