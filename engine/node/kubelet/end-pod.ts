/**
 * Pod termination: stops the containers and the sandbox, reports the final status, cleans up the node, and completes a
 * pending deletion.
 *
 * Upstream: pkg/kubelet/kubelet.go (SyncTerminatingPod, SyncTerminatedPod)
 */

import type { PodStatus } from '../../api/types.generated.ts'
import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import { removePod } from '../network/host-local.ts'
import { readySandbox } from '../runtime/runtime.ts'
import { after, around, type Turn } from '../turn.ts'
import { hold } from './admission.ts'
import { initContainersOf } from './container-kind.ts'
import { evictedIfLate } from './deadline.ts'
import { withoutContainers } from './disk-limits.ts'
import { NONE, type PodRecord, withWorker } from './pod-record.ts'
import { generateStatus } from './pod-status.ts'
import { finished, relistNow } from './pod-worker.ts'
import { roomWasMade } from './size.ts'
import { stopContainers } from './stop-container.ts'
import { deleteWhenDone, tellStatus } from './tell-status.ts'

const STOPPING_SANDBOX: Millis = 100

export function endPod(turn: Turn, record: PodRecord): PodRecord {
  const judged = evictedIfLate(turn, record)
  return killEverything(turn, tellStatus(turn, judged, generateStatus(turn, judged, false).status), 'end')
}

export function killEverything(turn: Turn, record: PodRecord, during: 'sync' | 'end'): PodRecord {
  const waiting = withWorker(record, { step: { is: 'ending', during } })
  const running = record.runtime.containers.filter(({ state }) => state === 'running')
  const kills = running.map((container) => ({ container, message: `Stopping container ${container.name}` }))
  return kills.length === 0 ? turn.podWorker.goOnAfterStopping(turn, waiting) : stopContainers(turn, waiting, kills)
}

export function stopSandbox(turn: Turn, record: PodRecord): PodRecord {
  const { uid } = record.pod.metadata
  const delay = readySandbox(record.runtime) ? around(turn, STOPPING_SANDBOX, 'stop', uid) : 0
  after(turn, delay, { type: 'sandbox/stopped', pod: uid })
  return record
}

function withoutSandbox(turn: Turn, record: PodRecord): PodRecord {
  const network = removePod(turn.machine.network, record.pod.metadata.uid)
  if (network !== turn.machine.network) turn.machine = { ...turn.machine, network }
  const sandboxes = record.runtime.sandboxes.map((sandbox) => (sandbox.ready ? { ...sandbox, ready: false } : sandbox))
  return { ...record, runtime: { ...record.runtime, sandboxes } }
}

export function onSandboxStopped(turn: Turn, record: PodRecord): PodRecord {
  const { step } = record.worker
  if (step?.is !== 'ending') return record
  const stopped = withoutSandbox(turn, record)
  if (step.during === 'sync') return relistNow(turn, finished(turn, stopped))
  const judged = evictedIfLate(turn, { ...stopped, seen: stopped.runtime, relistAt: null })
  const told = tellStatus(turn, judged, generateStatus(turn, judged, true).status)
  // Release the resources now, because the scheduler reuses them as soon as it sees the terminal phase.
  hold(turn, record.pod, -1)
  roomWasMade(turn)
  return finished(turn, withWorker(told, { phase: 'terminated', again: true }))
}

/** Cleans up after all containers have stopped. */
export function podHasEnded(turn: Turn, record: PodRecord): PodRecord {
  const judged = evictedIfLate(turn, record)
  const last = tellStatus(turn, judged, withFinalPhase(judged, generateStatus(turn, judged, true).status))
  const { eviction } = record.worker
  const left = eviction && !eviction.fails ? withoutContainers(last) : last
  const cleared = withWorker({ ...left, volumes: NONE, probes: NONE }, { phase: 'ended', step: null })
  return record.removed ? forgotten(turn, cleared) : deleteWhenDone(turn, cleared)
}

/** Schedules removal of the record of a Pod whose API object is already gone. */
const forgotten = (turn: Turn, record: PodRecord): PodRecord => {
  after(turn, 0, { type: 'pod/forgotten', pod: record.pod.metadata.uid })
  return record
}

/** A Pod that is terminated before reaching a terminal phase is Failed. */
function withFinalPhase(record: PodRecord, status: PodStatus): PodStatus {
  if (isTerminalPhase(status.phase)) return status
  const containerStatuses = hadBegun(record) ? status.containerStatuses?.map(lost) : status.containerStatuses
  return { ...status, phase: 'Failed', ...(containerStatuses && { containerStatuses }) }
}

type ContainerStatuses = NonNullable<PodStatus['containerStatuses']>

const lost = (status: ContainerStatuses[number]): ContainerStatuses[number] =>
  status.state?.terminated
    ? status
    : {
        ...status,
        state: {
          terminated: {
            exitCode: 137,
            reason: 'ContainerStatusUnknown',
            message: 'The container could not be located when the pod was terminated',
            startedAt: null,
            finishedAt: null,
          } as never,
        },
      }

/** Whether the Pod's stored status shows that its init containers completed. */
function hadBegun({ pod }: PodRecord): boolean {
  const inits = initContainersOf(pod)
  if (inits.length === 0) return true
  const begun = (pod.status?.containerStatuses ?? []).some(
    (status) => status.state?.running || status.state?.terminated,
  )
  const last = pod.status?.initContainerStatuses?.find(({ name }) => name === inits.at(-1)!.name)
  return begun || last?.state?.terminated?.exitCode === 0
}
