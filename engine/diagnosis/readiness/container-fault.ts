/**
 * Decides which kind of fault keeps a container from being ready, and which of its fields is responsible. `workloads/` follows it further.
 */

import { allContainers, containersOf, type FieldPath, type PodSpecWithPath } from '../../api/pod-template.ts'
import type { Container, ContainerStatus } from '../../api/types.generated.ts'
import { hasUnusableMemoryLimit } from '../../node/kubelet/cm/runtime-memory.ts'
import { symptomsIn } from '../reports/symptoms.ts'
import { type LoopbackListener, probedListener } from './loopback-listeners.ts'
import { appliesToPort, loopbackSettingsOf } from './loopback-settings.ts'
import { diagnoseMount, type RefusedMountCause } from './mount-diagnosis.ts'
import { type Explanation, lastTerminationOf } from './pod-problems.ts'

export type ProbeFaultType = 'startup-probe' | 'liveness-probe' | 'readiness-probe'

/** The container runtime itself needs more memory than the limit allows. */
interface LowMemoryLimitFault {
  readonly type: 'memory-limit-below-runtime'
  readonly container: string
  /** In the canonical form that the API server stores. */
  readonly limit: string
}

export type ContainerFault =
  | RefusedMountCause
  | (LoopbackListener & { readonly type: 'loopback-listener' })
  | { readonly type: 'crash'; readonly container: string; readonly exitCode: number }
  | {
      readonly type: ProbeFaultType | 'runs-as-root' | 'memory-limit' | 'node-out-of-memory' | 'keeps-exiting'
      readonly container: string
    }

export interface FaultAtField<Fault> {
  readonly fault: Fault
  readonly path: FieldPath
}

/** What has been seen of the Pods that run a container. */
export type Observation = Pick<Explanation, 'pods' | 'symptoms'> & {
  /** The servers that do not listen on the IP address of their Pod. */
  readonly loopbackListeners?: readonly LoopbackListener[]
  /** The kubelet is known to have ended the last run, so its exit code is only the program's reaction to SIGTERM. */
  readonly wasKilled?: boolean
}

const PROBE_FAILURES = [
  { type: 'startup-probe', field: 'startupProbe', restartsContainer: true },
  { type: 'liveness-probe', field: 'livenessProbe', restartsContainer: true },
  { type: 'readiness-probe', field: 'readinessProbe', restartsContainer: false },
] as const

/** A container that the kubelet stops exits with 0, or with the code for SIGKILL or SIGTERM. */
const EXIT_CODES_WHEN_STOPPED = [0, 137, 143]

/** The probe to blame, unless the container has crashed by itself. */
function failingProbe(container: Container, status: ContainerStatus, { symptoms, wasKilled }: Observation) {
  const ended = lastTerminationOf(status)
  const isCandidate = ended ? EXIT_CODES_WHEN_STOPPED.includes(ended.exitCode) : status.state?.running
  if (!isCandidate && !wasKilled) return undefined
  const wasRestarted = status.restartCount > 0
  return PROBE_FAILURES.find(
    ({ type, field, restartsContainer }) =>
      container[field] && symptoms.has(type) && restartsContainer === wasRestarted,
  )
}

/** If the server refuses the probe because of its bind address, the cause is that setting. */
function probeFault(
  container: Container,
  probe: (typeof PROBE_FAILURES)[number],
  { loopbackListeners = [] }: Observation,
): FaultAtField<ContainerFault> {
  const listener = probedListener(container, loopbackListeners)
  if (!listener) return { fault: { type: probe.type, container: container.name }, path: [probe.field] }
  const setting = loopbackSettingsOf(container).find((candidate) => appliesToPort(candidate, listener.port))
  return { fault: { type: 'loopback-listener', ...listener }, path: setting?.path ?? [probe.field] }
}

/** Reads the Pods and not the manifest, because a LimitRange may have added the limit. */
const hasMemoryLimit = ({ name }: Container, { pods }: Observation): boolean =>
  pods.some(({ spec }) =>
    [spec, ...allContainers({ spec }).filter((container) => container.name === name)].some(
      ({ resources }) => resources?.limits?.memory !== undefined,
    ),
  )

/** The field that decides what the container runs. */
export const programField = (container: Container): string =>
  (['command', 'args'] as const).find((field) => container[field]) ?? 'image'

/** The path of the result starts at the container. */
export function containerFault(
  container: Container,
  status: ContainerStatus,
  observation: Observation,
): FaultAtField<ContainerFault> | undefined {
  const { name } = container
  if (symptomsIn(status.state?.waiting?.message ?? '').has('runs-as-root'))
    return { fault: { type: 'runs-as-root', container: name }, path: ['securityContext'] }

  const ended = lastTerminationOf(status)
  const refusedMount = ended?.reason === 'StartError' && diagnoseMount(container, ended.message ?? '')
  if (refusedMount) return { fault: refusedMount.cause, path: refusedMount.path }
  if (ended?.reason === 'OOMKilled')
    return hasMemoryLimit(container, observation)
      ? { fault: { type: 'memory-limit', container: name }, path: ['resources', 'limits', 'memory'] }
      : { fault: { type: 'node-out-of-memory', container: name }, path: ['resources'] }

  const probe = failingProbe(container, status, observation)
  if (probe) return probeFault(container, probe, observation)

  const path = [programField(container)]
  if (ended?.exitCode) return { fault: { type: 'crash', container: name, exitCode: ended.exitCode }, path }
  return ended && status.restartCount > 0 ? { fault: { type: 'keeps-exiting', container: name }, path } : undefined
}

/** Reads the limit from a Pod, because a LimitRange may have added it. */
export function lowMemoryLimitFault(
  workload: PodSpecWithPath,
  { pods: [pod], symptoms }: Observation,
): FaultAtField<LowMemoryLimitFault> | undefined {
  if (!pod || !symptoms.has('runtime-out-of-memory')) return undefined
  for (const { container, path } of containersOf(workload)) {
    const admitted = allContainers(pod).filter(({ name }) => name === container.name)
    const limited = [pod.spec, ...admitted].find(hasUnusableMemoryLimit)
    if (!limited) continue
    const limit = String(limited.resources!.limits!.memory)
    return {
      fault: { type: 'memory-limit-below-runtime', container: container.name, limit },
      path: [...(limited === pod.spec ? workload.specPath : path), 'resources', 'limits', 'memory'],
    }
  }
  return undefined
}
