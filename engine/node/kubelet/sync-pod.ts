/**
 * One Pod sync: reports the status, mounts volumes, and reconciles the runtime with the spec. It suspends while waiting
 * for a sandbox, a pull, a hook or a container to stop.
 *
 * Upstream: pkg/kubelet/kubelet.go (SyncPod), pkg/kubelet/kuberuntime/kuberuntime_manager.go (SyncPod)
 */

import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { host } from '../host-part.ts'
import { addPod } from '../network/host-local.ts'
import { withSandbox } from '../runtime/runtime.ts'
import { after, around, record as recordEvent, type Turn } from '../turn.ts'
import { hasRestartRules } from './container-kind.ts'
import { hostPortsOf } from './container-ports.ts'
import { deadlineOf, evictedIfLate } from './deadline.ts'
import { killEverything } from './end-pod.ts'
import { withImageVolumes } from './image-volume.ts'
import { mountProblem, mountVolumes } from './mount-volumes.ts'
import { noNetwork } from './no-network.ts'
import { containersToStart, NOTHING_TO_DO, type PodActions, podActions } from './pod-actions.ts'
import { readyToStart, withCondition } from './pod-conditions.ts'
import { type PodRecord, type Step, withWorker } from './pod-record.ts'
import { generateStatus } from './pod-status.ts'
import { errorDelay, finished, finishedInSight } from './pod-worker.ts'
import { addProbeWorkers, noticeContainers } from './probe-schedule.ts'
import { complainAboutPullSecrets } from './pull-credentials.ts'
import { growInPlace } from './resize.ts'
import { restartAll } from './restart-all.ts'
import { startNext } from './start-containers.ts'
import { stopContainers } from './stop-container.ts'
import { tellStatus } from './tell-status.ts'

/** Typical durations of each step. */
const MOUNTING: Millis = 250
const MAKING_SANDBOX: Millis = 250

export function syncPod(turn: Turn, record: PodRecord): PodRecord {
  const judged = evictedIfLate(turn, record)
  const { status, phase } = generateStatus(turn, judged, false)
  const told = noticeContainers(turn, tellStatus(turn, judged, status))
  if (isTerminalPhase(phase)) return finished(turn, withWorker(told, { phase: 'terminating', again: true }))
  if (told.worker.syncedAt === null) deadlineOf(turn, told)
  const { trouble } = turn.machine.kubelet
  if (trouble && !told.pod.spec.hostNetwork) return host().waitForNetwork(turn, told, trouble.message)
  return mount(turn, told, 0)
}

const RETRY_FIRST: Millis = 500
const RETRY_MOST: Millis = seconds(122)

/** Waits until every volume can be mounted, retrying with exponential backoff. */
export function mount(turn: Turn, record: PodRecord, tries: number): PodRecord {
  if (record.mounted) return act(turn, record, 0)
  const problem = mountProblem(turn, record.pod)
  if (!problem) return act(turn, mountVolumes(turn, record), MOUNTING)
  // A volume that is still being attached has no message and produces no Event.
  if (problem.message) recordEvent(turn, record.pod, 'Warning', 'FailedMount', problem.message)
  const wait = problem.message ? Math.min(RETRY_FIRST * 2 ** tries, RETRY_MOST) : RETRY_FIRST
  const retryAt = turn.at.now + wait
  const { uid } = record.pod.metadata
  after(turn, wait, { type: 'mount/retried', pod: uid, at: retryAt })
  return inStep(record, { is: 'mounting', volume: problem.volume, tries, retryAt })
}

const inStep = (record: PodRecord, step: Step): PodRecord => withWorker(record, { step })

function act(turn: Turn, record: PodRecord, delay: Millis): PodRecord {
  if (record.pod.spec.imagePullSecrets) complainAboutPullSecrets(turn, record.pod)
  const probed = resize(turn, addProbeWorkers(turn, record, delay))
  const actions = podActions(probed)
  if (actions.sandbox === 'create') return createSandbox(turn, probed, delay)
  return perform(turn, probed, actions)
}

/** Applies in-place resizes and reports the new status immediately. */
function resize(turn: Turn, record: PodRecord): PodRecord {
  const grown = growInPlace(turn, record)
  return grown === record
    ? record
    : tellStatus(turn, grown, generateStatus(turn, evictedIfLate(turn, grown), false).status)
}

function createSandbox(turn: Turn, record: PodRecord, delay: Millis): PodRecord {
  const { uid } = record.pod.metadata
  const old = record.seen.sandboxes[0]
  const attempt = old ? old.attempt + 1 : 0
  if (old)
    recordEvent(turn, record.pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')
  after(turn, delay + around(turn, MAKING_SANDBOX, 'sandbox', uid, attempt), { type: 'sandbox/created', pod: uid })
  return inStep(record, { is: 'sandbox', attempt })
}

export function onSandboxCreated(turn: Turn, record: PodRecord): PodRecord {
  const { step } = record.worker
  if (step?.is !== 'sandbox') return record
  const problem = record.pod.spec.runtimeClassName && host().runtimeProblem(turn, record.pod, step.attempt)
  if (problem) return sandboxFailed(turn, record, problem)
  const ip = addressFor(turn, record)
  if (ip === undefined) return sandboxFailed(turn, record, noNetwork(turn, record, step.attempt))
  const sandbox = { attempt: step.attempt, ready: true, createdAt: turn.at.now, ip }
  const made = { ...record, runtime: withSandbox(record.runtime, sandbox) }
  const told = tellStatus(turn, made, withReadyToStart(turn, made))
  return startNext(turn, told, withImageVolumes(told.pod, containersToStart(told)), [])
}

function addressFor(turn: Turn, { pod }: PodRecord): string | undefined {
  if (pod.spec.hostNetwork) return ''
  // A CNI plugin can be missing only if the host has been modified.
  if (turn.machine.services && host().pluginProblem(turn.machine)) return undefined
  const [network, address] = addPod(turn.machine.network, pod.metadata, hostPortsOf(pod))
  turn.machine = { ...turn.machine, network }
  return address
}

function sandboxFailed(turn: Turn, record: PodRecord, cause: string): PodRecord {
  const message = `Failed to create pod sandbox: rpc error: code = Unknown desc = ${cause}`
  recordEvent(turn, record.pod, 'Warning', 'FailedCreatePodSandBox', message)
  return finished(turn, record, errorDelay(turn, record))
}

/** Only PodReadyToStartContainers is reported before containers start; the rest waits for the next sync. */
function withReadyToStart(turn: Turn, { status, pod }: PodRecord): PodRecord['status'] {
  const old = status.conditions ?? []
  const conditions = withCondition(old, readyToStart(true), pod.metadata.generation, timestamp(turn.at.now))
  return conditions === old ? status : { ...status, conditions }
}

/** Kills and then starts containers, as the actions specify. */
function perform(turn: Turn, record: PodRecord, actions: PodActions): PodRecord {
  const restarting = hasRestartRules(record.pod) && restartAll(turn, record)
  if (restarting) return restarting
  if (actions.killPod) return killEverything(turn, record, 'sync')
  const start = withImageVolumes(record.pod, actions.start)
  if (actions === NOTHING_TO_DO && start.length === 0) return finishedInSight(turn, record)
  if (actions.kill.length === 0) return startNext(turn, record, start, [])
  return stopContainers(turn, inStep(record, { is: 'killing', start }), actions.kill)
}
