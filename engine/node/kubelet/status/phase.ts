/**
 * Computes the Pod phase from the container states and restart policies.
 *
 * Upstream: pkg/kubelet/kubelet_pods.go (getPhase)
 */

import type { Container, ContainerStatus, Pod, PodStatus } from '../../../api/types.generated.ts'
import {
  containersOf,
  initContainersOf,
  isSidecar,
  RESTARTING_ALL,
  restartsAfter,
} from '../kuberuntime/container-kind.ts'

export type Phase = 'Pending' | 'Running' | 'Succeeded' | 'Failed'

interface StateCounts {
  pendingInit: number
  failedInit: number
  pendingSidecars: number
  unknown: number
  running: number
  waiting: number
  stopped: number
  succeeded: number
  restarting: number
}

const EMPTY: StateCounts = {
  pendingInit: 0,
  failedInit: 0,
  pendingSidecars: 0,
  unknown: 0,
  running: 0,
  waiting: 0,
  stopped: 0,
  succeeded: 0,
  restarting: 0,
}

const statusNamed = (statuses: readonly ContainerStatus[], name: string): ContainerStatus | undefined =>
  statuses.find((status) => status.name === name)

type Terminated = NonNullable<NonNullable<ContainerStatus['state']>['terminated']>

const willRestart = (pod: Pod, container: Container, terminated: Terminated): boolean =>
  terminated.reason === RESTARTING_ALL || restartsAfter(pod, container, terminated.exitCode)

function countInit(counts: StateCounts, pod: Pod, container: Container, status: ContainerStatus | undefined): void {
  const ended = status?.state?.terminated ?? (status?.state?.waiting && status.lastState?.terminated)
  if (!ended) counts.pendingInit++
  else if (ended.exitCode !== 0) {
    if (willRestart(pod, container, ended)) counts.pendingInit++
    else counts.failedInit++
  }
}

function countSidecar(counts: StateCounts, status: ContainerStatus | undefined): void {
  if (!status) counts.unknown++
  else if (status.state?.running) {
    if (!status.started) counts.pendingSidecars++
    counts.running++
  } else if (status.state?.waiting && !status.lastState?.terminated) {
    counts.pendingSidecars++
    counts.waiting++
  }
}

function countStopped(counts: StateCounts, pod: Pod, container: Container, terminated: Terminated): void {
  counts.stopped++
  if (terminated.exitCode === 0) counts.succeeded++
  if (willRestart(pod, container, terminated)) counts.restarting++
}

function countRegular(counts: StateCounts, pod: Pod, container: Container, status: ContainerStatus | undefined): void {
  const state = status?.state
  if (state?.running) counts.running++
  else if (state?.terminated) countStopped(counts, pod, container, state.terminated)
  else if (!state?.waiting) counts.unknown++
  else if (status?.lastState?.terminated) countStopped(counts, pod, container, status.lastState.terminated)
  else counts.waiting++
}

/** `isTerminal` means that the Pod is terminal, so no container restarts regardless of its policy. */
export function phaseOf(
  pod: Pod,
  initStatuses: readonly ContainerStatus[],
  statuses: readonly ContainerStatus[],
  isTerminal: boolean,
): Phase {
  const counts = { ...EMPTY }
  for (const container of initContainersOf(pod)) {
    const status = statusNamed(initStatuses, container.name)
    if (isSidecar(container)) countSidecar(counts, status)
    else countInit(counts, pod, container, status)
  }
  for (const container of containersOf(pod)) countRegular(counts, pod, container, statusNamed(statuses, container.name))
  return phaseFromCounts(counts, statuses, isTerminal)
}

const hasStarted = (status: ContainerStatus): boolean =>
  !status.state?.waiting || status.lastState?.terminated !== undefined

function phaseFromCounts(counts: StateCounts, statuses: readonly ContainerStatus[], isTerminal: boolean): Phase {
  if (counts.failedInit > 0) return 'Failed'
  if (counts.pendingInit > 0 || (counts.pendingSidecars > 0 && !statuses.some(hasStarted))) return 'Pending'
  if (counts.waiting > 0 || counts.unknown > 0) return 'Pending'
  if (counts.running > 0) return 'Running'
  if (counts.stopped === 0) return 'Pending'
  if (!isTerminal && counts.restarting > 0) return 'Running'
  return counts.stopped === counts.succeeded ? 'Succeeded' : 'Failed'
}

export interface GeneratedStatus {
  readonly status: PodStatus
  /** The computed phase. `status.phase` lags it until the containers have stopped. */
  readonly phase: Phase
}
