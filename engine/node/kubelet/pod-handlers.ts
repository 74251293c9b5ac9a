/**
 * The kubelet's handlers for Pod watch events: additions, updates, graceful deletions and removals.
 *
 * Upstream: pkg/kubelet/kubelet.go (syncLoopIteration, HandlePodAdditions and related handlers)
 */

import type { Pod } from '../../api/types.generated.ts'
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { seconds, timestamp } from '../../std/time.ts'
import { deleteRecord, type NodeContext, recordEvent, recordOf, scheduleAfter, storeRecord } from '../node-context.ts'
import { withUpdatedPod } from './allocation/resize.ts'
import { accountRequests, admissionFailure } from './lifecycle/admission.ts'
import { warnUnmodelledFields } from './not-modelled.ts'
import { isFinished, newRecord, type PodRecord, withSyncInput, withWorker } from './pod-record.ts'
import { requestSync } from './pod-worker.ts'
import { cancelExecProbes } from './prober/interruption.ts'
import { resumeProbes } from './prober/schedule.ts'
import { kubeletHas } from './release.ts'
import { withStoredReadiness } from './status/reconcile-readiness.ts'
import { deleteIfTerminated, setPodStatus } from './status/status-manager.ts'

export function handlePodAddition(ctx: NodeContext, pod: Pod, initial = newRecord(pod)): PodRecord {
  if (isTerminalPhase(pod.status?.phase)) return deleteIfTerminated(ctx, withWorker(initial, { phase: 'finished' }))
  const rejection = isDeleting(pod) ? undefined : admissionFailure(ctx, pod)
  if (!rejection) {
    warnUnmodelledFields(ctx, pod)
    accountRequests(ctx, pod, 1)
    return requestSync(ctx, isDeleting(pod) ? withWorker(initial, { phase: 'terminating' }) : initial)
  }
  recordEvent(ctx, pod, 'Warning', rejection.reason, rejection.message)
  const rejected = withWorker(initial, { phase: 'rejected' })
  const { qosClass } = initial.status
  return setPodStatus(ctx, rejected, {
    observedGeneration: pod.metadata.generation ?? 1,
    phase: 'Failed',
    reason: rejection.reason,
    message: `Pod was rejected: ${rejection.message}`,
    startTime: timestamp(ctx.env.now),
    ...(qosClass !== undefined && { qosClass }),
  })
}

const isDeleting = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined

export function handlePodUpdate(ctx: NodeContext, current: PodRecord, pod: Pod): PodRecord {
  const record = withStoredReadiness(withUpdatedPod(ctx, withSyncInput(current), pod), pod)
  const wasDeleting = isDeleting(current.pod)
  if (isDeleting(pod) && !wasDeleting) return beginDeletion(ctx, record)
  if (isFinished(record)) return deleteIfTerminated(ctx, record)
  if (current.mounted && hasDownwardApiVolume(pod) && metadataChanged(current.pod, pod))
    scheduleAfter(ctx, REMOUNT_DELAY, refreshFact(pod))
  if (wasDeleting) return withGracePeriod(record, pod.metadata.deletionGracePeriodSeconds)
  return record.worker.phase === 'syncing' ? requestSync(ctx, record) : record
}

/** The delay before downward API volumes reflect a metadata change. */
const REMOUNT_DELAY = seconds(1)

const refreshFact = ({ metadata }: Pod) => ({ type: 'volumes/refreshed', pod: metadata.uid }) as const

const metadataChanged = (old: Pod, pod: Pod): boolean =>
  old.metadata.labels !== pod.metadata.labels || old.metadata.annotations !== pod.metadata.annotations

/** Whether the Pod has a downward API volume. */
const hasDownwardApiVolume = ({ spec }: Pod): boolean =>
  (spec.volumes ?? []).some(
    ({ downwardAPI, projected }) => downwardAPI || projected?.sources?.some((source) => source.downwardAPI),
  )

/**
 * The grace period can only get shorter, and is at least a second, so a preStop hook starts even after a forced
 * deletion. Containers that are already stopping keep theirs.
 */
const withGracePeriod = (record: PodRecord, requested: number | undefined): PodRecord =>
  requested === undefined
    ? record
    : withWorker(record, { graceSeconds: Math.min(record.worker.graceSeconds ?? Infinity, Math.max(1, requested)) })

function beginDeletion(ctx: NodeContext, record: PodRecord): PodRecord {
  if (isFinished(record)) return deleteIfTerminated(ctx, record)
  const { phase } = record.worker
  if (phase === 'terminated') return record
  if (!kubeletHas(ctx.machine, 'exec-probes-during-termination')) cancelExecProbes(ctx, record)
  const step = record.worker.step?.kind === 'mounting' ? null : record.worker.step
  const limited = withGracePeriod(record, record.pod.metadata.deletionGracePeriodSeconds)
  const terminating = withWorker(resumeProbes(ctx, limited), { step, phase: 'terminating' })
  return phase === 'terminating' ? terminating : requestSync(ctx, terminating)
}

/** Handles removal of the API object by terminating whatever still runs. */
export function handlePodRemoval(ctx: NodeContext, { metadata }: Pod): void {
  const record = recordOf(ctx, metadata.uid)
  if (!record) return
  if (isFinished(record)) deleteRecord(ctx, metadata.uid)
  else storeRecord(ctx, terminateRemovedPod(ctx, record, metadata))
}

function terminateRemovedPod(ctx: NodeContext, record: PodRecord, metadata: Pod['metadata']): PodRecord {
  const { phase } = record.worker
  if (phase === 'terminated') return { ...record, removed: true }
  const graceSeconds = metadata.deletionGracePeriodSeconds ?? record.pod.spec.terminationGracePeriodSeconds ?? 30
  const terminating = withWorker(withGracePeriod({ ...record, removed: true }, graceSeconds), { phase: 'terminating' })
  return phase === 'terminating' ? terminating : requestSync(ctx, terminating)
}
