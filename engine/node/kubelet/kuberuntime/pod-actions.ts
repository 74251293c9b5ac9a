/**
 * Computes what a sync must do, from the last observed runtime state: create a sandbox, kill changed or unhealthy containers, and start the
 * next init container or the regular ones.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions)
 */

import type { Container, Pod } from '../../../api/types.generated.ts'
import { memoize, optimizationsEnabled } from '../../../std/cache.ts'
import type { ContainerRecord } from '../../runtime/cri.ts'
import { inCurrentSandbox, latestContainer, readySandbox, statusContainerId } from '../../runtime/cri.ts'
import { needsRestart } from '../allocation/resize.ts'
import type { ContainerToKill, PodRecord } from '../pod-record.ts'
import { failedProbeOf, isStarted } from '../prober/worker.ts'
import {
  containersOf,
  ephemeralContainersOf,
  initContainersOf,
  isSidecar,
  restartsAfter,
  shouldRestart,
  succeeded,
} from './container-kind.ts'

export interface PodActions {
  readonly sandbox: 'none' | 'create'
  readonly kill: readonly ContainerToKill[]
  readonly start: readonly string[]
  /** No container will run again, so the remaining ones and the sandbox are stopped. */
  readonly killPod: boolean
}

const NO_ACTIONS: PodActions = { sandbox: 'none', kill: [], start: [], killPod: false }

const hasRegularContainerRun = (record: PodRecord): boolean =>
  record.observed.containers.some(({ kind, state }) => kind === 'regular' && state !== 'created')

const restartable = (container: Container, record: PodRecord): boolean => {
  const latest = latestContainer(record.observed, container.name)
  return latest?.state !== 'exited' || restartsAfter(record.pod, container, latest.exitCode)
}

/** Creates a sandbox, unless no container will be restarted. */
function newSandboxActions(record: PodRecord): PodActions {
  const { pod, observed } = record
  if (pod.spec.restartPolicy === 'Never' && observed.sandboxes.length > 0 && observed.containers.length > 0)
    return { ...NO_ACTIONS, killPod: true }
  const regular = containersOf(pod).filter((container) => restartable(container, record))
  if (regular.length === 0) return NO_ACTIONS
  const inits = initContainersOf(pod)
  const start = inits.length > 0 ? [inits[0]!.name] : regular.map(({ name }) => name)
  return { ...NO_ACTIONS, sandbox: 'create', start }
}

interface InitActions {
  readonly start: string[]
  readonly kill: ContainerToKill[]
  /** `done` means that the regular containers may start. */
  progress: 'pending' | 'done' | 'failed'
}

/** Adds the actions for a sidecar, and returns whether it has started. */
function checkSidecar(record: PodRecord, container: Container, actions: InitActions): boolean {
  const latest = latestContainer(record.observed, container.name)
  const isRunning = latest?.state === 'running'
  const hasStarted = isRunning && isStarted(record.probes, container, statusContainerId(latest))
  const toKill = isRunning ? containerToKill(record, container, latest, hasStarted) : undefined
  if (toKill) actions.kill.unshift(toKill)
  if (toKill || !isRunning) actions.start.push(container.name)
  return hasStarted
}

/** Adds the actions for an init container, and returns whether it has completed. */
function checkInit(record: PodRecord, container: Container, actions: InitActions): boolean {
  const latest = latestContainer(record.observed, container.name)
  if (succeeded(latest)) return true
  if (latest?.state === 'running') return false
  if (shouldRestart(record.pod, container, record.observed)) actions.start.push(container.name)
  else actions.progress = 'failed'
  return false
}

/**
 * Only the last init container that was created decides whether the next one starts. Earlier sidecars are kept running
 * without holding it back. A new sandbox is initialized from the start.
 */
function initActions(podRecord: PodRecord): InitActions {
  const record = { ...podRecord, observed: inCurrentSandbox(podRecord.observed) }
  const { pod, observed } = record
  const inits = initContainersOf(pod)
  const actions: InitActions = { start: [], kill: [], progress: 'pending' }
  const wasInitialized = hasRegularContainerRun(record)
  const current = wasInitialized ? inits.length - 1 : inits.findLastIndex(({ name }) => latestContainer(observed, name))
  let canProceed = true
  for (const [i, container] of inits.slice(0, current + 1).entries()) {
    if (isSidecar(container)) canProceed = checkSidecar(record, container, actions)
    else canProceed = i < current || wasInitialized || checkInit(record, container, actions)
  }
  const next = inits[current + 1]
  if (canProceed && next) actions.start.push(next.name)
  else if (canProceed || observed.containers.some(({ kind, state }) => kind === 'regular' && state === 'running'))
    actions.progress = 'done'
  return actions
}

/** The container has no exit code yet, so its restart rules do not apply. */
const restartsAfterProbe = (pod: Pod, { restartPolicy }: Container): boolean =>
  (restartPolicy ?? pod.spec.restartPolicy) !== 'Never'

const changedImage = (container: Container, latest: ContainerRecord): boolean => latest.image !== container.image

/** Returns the reason to kill a running container, if there is one. The kubelet applies a sidecar's edits only after its startup probe has passed. */
function containerToKill(
  record: PodRecord,
  container: Container,
  latest: ContainerRecord,
  appliesEdits = true,
): ContainerToKill | undefined {
  const isInit = latest.kind === 'init'
  const subject = `${isInit ? 'Init container' : 'Container'} ${container.name}`
  if (appliesEdits && changedImage(container, latest))
    return { container: latest, message: `${subject} definition changed${isInit ? '' : ', will be restarted'}` }
  if (appliesEdits && needsRestart(record, container))
    return { container: latest, message: `Container ${container.name} resize requires restart` }
  const probe = failedProbeOf(record.probes, container, statusContainerId(latest))
  if (!probe) return undefined
  const restart = !isInit && restartsAfterProbe(record.pod, container) ? ', will be restarted' : ''
  return { container: latest, message: `${subject} failed ${probe} probe${restart}`, probe }
}

const isRestarted = (record: PodRecord, container: Container, kill: ContainerToKill): boolean =>
  kill.probe === undefined || restartsAfterProbe(record.pod, container)

/** Ephemeral containers that have never been started. */
const newEphemeralContainers = ({ pod, observed }: PodRecord): readonly string[] =>
  ephemeralContainersOf(pod)
    .filter(({ name }) => !latestContainer(observed, name))
    .map(({ name }) => name)

/** Fast path: all containers are running as desired. */
function isInDesiredState(record: PodRecord): boolean {
  const { pod, observed } = record
  if (pod.spec.initContainers || pod.spec.ephemeralContainers || !readySandbox(observed)) return false
  for (const container of containersOf(pod)) {
    const latest = latestContainer(observed, container.name)
    if (latest?.state !== 'running' || containerToKill(record, container, latest)) return false
  }
  return true
}

export function computePodActions(record: PodRecord): PodActions {
  if (optimizationsEnabled() && isInDesiredState(record)) return NO_ACTIONS
  const actions = containerActions(record)
  if (!record.pod.spec.ephemeralContainers || actions.sandbox === 'create' || actions.killPod) return actions
  return { ...actions, start: [...newEphemeralContainers(record), ...actions.start] }
}

/** Whether the Pod has no containers yet and no init containers. */
const isNew = ({ pod: { spec, metadata }, observed }: PodRecord): boolean =>
  observed.containers.length === 0 && !spec.initContainers && metadata.deletionTimestamp === undefined

const namesOf = memoize((containers: readonly Container[]): readonly string[] => containers.map(({ name }) => name))

/** The containers to start in a newly created sandbox. */
export function containersToStart(record: PodRecord): readonly string[] {
  const { pod, observed, runtime } = record
  if (optimizationsEnabled() && isNew(record) && !pod.spec.ephemeralContainers) return namesOf(containersOf(pod))
  return computePodActions({ ...record, observed: { ...observed, sandboxes: runtime.sandboxes } }).start
}

/** The actions for init and regular containers. */
function containerActions(record: PodRecord): PodActions {
  const { pod, observed } = record
  const sandbox = readySandbox(observed) ? 'none' : 'create'
  if (isNew(record)) return { ...NO_ACTIONS, sandbox, start: namesOf(containersOf(pod)) }
  if (sandbox === 'create') return newSandboxActions(record)
  const { start, kill, progress } = initActions(record)
  if (progress === 'failed') return { ...NO_ACTIONS, killPod: true }
  if (progress === 'pending') return { ...NO_ACTIONS, kill, start }
  let keepCount = 0
  for (const container of containersOf(pod)) {
    const latest = latestContainer(observed, container.name)
    if (latest?.state !== 'running') {
      if (shouldRestart(pod, container, observed)) start.push(container.name)
      continue
    }
    const toKill = containerToKill(record, container, latest)
    if (!toKill) keepCount++
    else {
      kill.push(toKill)
      if (isRestarted(record, container, toKill)) start.push(container.name)
    }
  }
  const regular = start.some((name) => !initContainersOf(pod).some((init) => init.name === name))
  if (keepCount === 0 && !regular) return { ...NO_ACTIONS, kill, killPod: true }
  return { ...NO_ACTIONS, kill, start }
}
