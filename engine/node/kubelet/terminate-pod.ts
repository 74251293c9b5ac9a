/**
 * Pod termination: stops the containers and the sandbox, reports the final status, cleans up the node, and completes a pending deletion.
 *
 * Upstream: pkg/kubelet/kubelet.go (SyncTerminatingPod, SyncTerminatedPod)
 */

import type { PodStatus } from '../../api/types.generated.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import { cniDel } from '../network/cni/host-local.ts'
import { type NodeContext, randomLatency, scheduleAfter } from '../node-context.ts'
import { readySandbox } from '../runtime/cri.ts'
import { retryDeferredResizes } from './allocation/allocation.ts'
import { withoutContainers } from './eviction/local-storage.ts'
import { initContainersOf, isSidecar } from './kuberuntime/container-kind.ts'
import { stopContainers } from './kuberuntime/stop-container.ts'
import { enforceActiveDeadline } from './lifecycle/active-deadline.ts'
import { accountRequests } from './lifecycle/admission.ts'
import { NONE, type PodRecord, withWorker } from './pod-record.ts'
import { completeAndRelist, completeWork, pruneDeadContainers } from './pod-worker.ts'
import { syncProbeWorkers } from './prober/schedule.ts'
import { killedState } from './status/killed-state.ts'
import { generatePodStatus } from './status/pod-status.ts'
import { deleteIfTerminated, setPodStatus } from './status/status-manager.ts'

const SANDBOX_STOP_TIME: Millis = 100

export function syncTerminatingPod(ctx: NodeContext, record: PodRecord): PodRecord {
  const checked = enforceActiveDeadline(ctx, record)
  const reported = setPodStatus(ctx, checked, generatePodStatus(ctx, checked, false).status)
  return killPod(ctx, syncProbeWorkers(ctx, reported), 'termination')
}

export function killPod(ctx: NodeContext, record: PodRecord, during: 'sync' | 'termination'): PodRecord {
  const waiting = withWorker(record, { step: { kind: 'killingPod', during } })
  const running = record.runtime.containers.filter(({ state }) => state === 'running')
  const kills = running.map((container) => ({ container, message: `Stopping container ${container.name}` }))
  return kills.length === 0 ? ctx.deps.podWorker.continueAfterStop(ctx, waiting) : stopContainers(ctx, waiting, kills)
}

export function stopSandbox(ctx: NodeContext, record: PodRecord): PodRecord {
  const { uid } = record.pod.metadata
  const delay = readySandbox(record.runtime) ? randomLatency(ctx, SANDBOX_STOP_TIME, 'stop', uid) : 0
  scheduleAfter(ctx, delay, { type: 'sandbox/stopped', pod: uid })
  return record
}

function withoutSandbox(ctx: NodeContext, record: PodRecord): PodRecord {
  const network = cniDel(ctx.machine.network, record.pod.metadata.uid)
  if (network !== ctx.machine.network) ctx.machine = { ...ctx.machine, network }
  const sandboxes = record.runtime.sandboxes.map((sandbox) => (sandbox.ready ? { ...sandbox, ready: false } : sandbox))
  return { ...record, runtime: { ...record.runtime, sandboxes } }
}

export function onSandboxStopped(ctx: NodeContext, record: PodRecord): PodRecord {
  const { step } = record.worker
  if (step?.kind !== 'killingPod') return record
  const stopped = withoutSandbox(ctx, record)
  if (step.during === 'sync') return completeAndRelist(ctx, stopped)
  const checked = enforceActiveDeadline(ctx, { ...stopped, observed: stopped.runtime, relistAt: null })
  const reported = setPodStatus(ctx, checked, generatePodStatus(ctx, checked, true).status)
  // Release the resources now, because the scheduler reuses them as soon as it sees the terminal phase.
  accountRequests(ctx, record.pod, -1)
  retryDeferredResizes(ctx)
  return completeWork(ctx, withWorker(pruneDeadContainers(reported), { phase: 'terminated', hasPendingUpdate: true }))
}

/** Cleans up after all containers have stopped. */
export function syncTerminatedPod(ctx: NodeContext, record: PodRecord): PodRecord {
  const checked = enforceActiveDeadline(ctx, record)
  const last = setPodStatus(ctx, checked, withFinalPhase(checked, generatePodStatus(ctx, checked, true).status))
  const { eviction } = record.worker
  const { deletionTimestamp, finalizers } = record.pod.metadata
  const isEvicted = eviction && !eviction.failsPod && !eviction.isRejection
  // Finalizers keep only the API object of a deleted Pod. Without any, the whole record is about to be removed.
  const isKeptByFinalizers =
    deletionTimestamp !== undefined &&
    finalizers !== undefined &&
    !wasRecordedWith(ctx.env.view, 'logs-of-deleted-pods', ctx.env.now)
  const remaining = isEvicted || isKeptByFinalizers ? withoutContainers(last) : last
  const cleared = withWorker({ ...remaining, volumes: NONE, probes: NONE }, { phase: 'finished', step: null })
  return record.removed ? scheduleCleanUp(ctx, cleared) : deleteIfTerminated(ctx, cleared)
}

/** Schedules removal of the record of a Pod whose API object is already gone. */
const scheduleCleanUp = (ctx: NodeContext, record: PodRecord): PodRecord => {
  scheduleAfter(ctx, 0, { type: 'pod/cleanedUp', pod: record.pod.metadata.uid })
  return record
}

/** A Pod that is terminated before reaching a terminal phase is Failed. Containers that were due to run are terminated. */
function withFinalPhase(record: PodRecord, status: PodStatus): PodStatus {
  const { containerStatuses: regular, initContainerStatuses: inits } = status
  if (isTerminalPhase(status.phase) && !inits && regular?.every(({ state }) => state?.terminated)) return status
  const reached = Math.max(0, inits?.findLastIndex(hasRun) ?? 0)
  const { eviction } = record.worker
  const failsAsRejected = eviction?.isRejection && status.phase !== 'Succeeded'
  return {
    ...status,
    ...(failsAsRejected && { reason: eviction.reason, message: eviction.message }),
    phase: isTerminalPhase(status.phase) ? status.phase! : 'Failed',
    ...(regular && wasInitialized(record) && { containerStatuses: regular.map(markStatusUnknown) }),
    ...(inits && { initContainerStatuses: inits.map((init, i) => (i <= reached ? markStatusUnknown(init) : init)) }),
  }
}

const hasRun = ({ state, lastState }: ContainerStatuses[number]): boolean =>
  !state?.waiting || lastState?.terminated !== undefined

type ContainerStatuses = NonNullable<PodStatus['containerStatuses']>

const markStatusUnknown = (status: ContainerStatuses[number]): ContainerStatuses[number] =>
  status.state?.terminated
    ? status
    : {
        ...status,
        state: killedState({
          reason: 'ContainerStatusUnknown',
          message: 'The container could not be located when the pod was terminated',
        }),
      }

/** Whether the Pod's stored status shows that its init containers completed. */
function wasInitialized({ pod }: PodRecord): boolean {
  const inits = initContainersOf(pod)
  if (inits.length === 0) return true
  if (pod.status?.containerStatuses?.some(hasRun)) return true
  const last = pod.status?.initContainerStatuses?.at(-1)
  if (isSidecar(inits.at(-1)!)) return last?.started === true
  return last?.state?.terminated?.exitCode === 0 || last?.lastState?.terminated?.exitCode === 0
}
