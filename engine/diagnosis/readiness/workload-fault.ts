/** Decides which fault keeps the Pods of one template from being ready, if there are several, and which field is responsible. */

import { containersOf, type FieldPath, type PodSpecWithPath } from '../../api/pod-template.ts'
import type { Container, ContainerStatus } from '../../api/types.generated.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { instantOf, seconds } from '../../std/time.ts'
import { type Symptom, symptomsIn } from '../reports/symptoms.ts'
import {
  type ContainerFault,
  containerFault,
  type FaultAtField,
  type LowMemoryLimitFault,
  lowMemoryLimitFault,
} from './container-fault.ts'
import { type Explanation, statusesOf } from './pod-problems.ts'

/** A fault that lies in the Pod as a whole. */
export interface PodFault {
  readonly type:
    | 'empty-dir-limit'
    | 'ephemeral-storage-limit'
    | 'memory-pressure'
    | 'disk-pressure'
    | 'resource-quota'
    | 'pod-security'
    | 'limit-range'
    | 'unbound-claim'
    | 'exclusive-volume'
    | 'no-capacity'
    | 'pod-affinity'
    | 'topology-spread'
    | 'host-port'
    | 'untolerated-taint'
    | 'unreachable-volume'
    | 'node-affinity'
  /** For an unbound claim that names a PersistentVolume which does not exist. */
  readonly missingVolume?: string
}

/** A probe that has not run yet, because its initial delay outlasts the wait. */
export interface DelayedProbe {
  readonly container: string
  readonly probe: 'startupProbe' | 'readinessProbe'
  readonly initialDelaySeconds: number
}

const FIRST_RESOURCES: FieldPath = ['containers', 0, 'resources']

/**
 * The faults that lie in the Pod as a whole, each with the symptoms that show it and its field in the Pod spec. The first that matches
 * counts. The scheduler gives a reason for each node, so those that usually rule out only some nodes, such as taints, come last.
 */
const POD_FAULTS: readonly (PodFault & { readonly symptoms: readonly Symptom[]; readonly field: FieldPath })[] = [
  { type: 'empty-dir-limit', symptoms: ['empty-dir-limit'], field: ['volumes'] },
  { type: 'ephemeral-storage-limit', symptoms: ['ephemeral-storage-limit'], field: FIRST_RESOURCES },
  { type: 'memory-pressure', symptoms: ['memory-pressure'], field: FIRST_RESOURCES },
  { type: 'disk-pressure', symptoms: ['disk-pressure'], field: FIRST_RESOURCES },
  { type: 'resource-quota', symptoms: ['resource-quota'], field: FIRST_RESOURCES },
  { type: 'pod-security', symptoms: ['pod-security'], field: ['containers', 0, 'securityContext'] },
  { type: 'limit-range', symptoms: ['limit-range'], field: FIRST_RESOURCES },
  { type: 'unbound-claim', symptoms: ['unbound-claim'], field: ['volumes'] },
  { type: 'exclusive-volume', symptoms: ['multi-attach', 'read-write-once-pod'], field: ['volumes'] },
  { type: 'no-capacity', symptoms: ['insufficient-resources', 'too-many-pods'], field: FIRST_RESOURCES },
  { type: 'pod-affinity', symptoms: ['pod-affinity', 'pod-anti-affinity'], field: ['affinity'] },
  { type: 'topology-spread', symptoms: ['topology-spread'], field: ['topologySpreadConstraints'] },
  { type: 'host-port', symptoms: ['host-port'], field: ['containers', 0, 'ports'] },
  { type: 'untolerated-taint', symptoms: ['untolerated-taint'], field: ['tolerations'] },
  { type: 'unreachable-volume', symptoms: ['volume-node-affinity'], field: ['volumes'] },
  { type: 'node-affinity', symptoms: ['node-affinity'], field: ['affinity', 'nodeAffinity'] },
]

export const podFaultShownBy = (shown: ReadonlySet<Symptom>): (typeof POD_FAULTS)[number] | undefined =>
  POD_FAULTS.find(({ symptoms }) => symptoms.some((symptom) => shown.has(symptom)))

/** An Event from the time when a volume was being provisioned still calls its claim unbound. */
function currentSymptomsOf({ pods, symptoms }: Explanation): ReadonlySet<Symptom> {
  if (!symptoms.has('volume-node-affinity')) return symptoms
  const isUnbound = pods.some((pod) => symptomsIn(conditionOf(pod, 'PodScheduled')?.message ?? '').has('unbound-claim'))
  return isUnbound ? symptoms : new Set([...symptoms].filter((symptom) => symptom !== 'unbound-claim'))
}

function podFault({ spec, specPath }: PodSpecWithPath, explanation: Explanation): FaultAtField<PodFault> | undefined {
  const found = podFaultShownBy(currentSymptomsOf(explanation))
  if (!found) return undefined
  const field = found.type === 'node-affinity' && spec.nodeSelector ? ['nodeSelector'] : found.field
  const missingVolume = found.type === 'unbound-claim' && explanation.missingVolume
  return { fault: { type: found.type, ...(missingVolume && { missingVolume }) }, path: [...specPath, ...field] }
}

/** @param knownFault What the caller knows beyond the cluster, such as facts about an image. Its path starts at the container. */
export function workloadFault<Known>(
  workload: PodSpecWithPath,
  explanation: Explanation,
  knownFault: (container: Container, status: ContainerStatus) => FaultAtField<Known> | undefined,
): FaultAtField<Known | PodFault | ContainerFault | LowMemoryLimitFault> | undefined {
  const inPod = podFault(workload, explanation)
  // The exit code of an evicted container says nothing about the cause.
  if (inPod && explanation.symptoms.has('evicted')) return inPod
  const lowLimit = lowMemoryLimitFault(workload, explanation)
  if (lowLimit) return lowLimit
  const failing = explanation.pods.flatMap(statusesOf).filter(({ ready, restartCount }) => !ready || restartCount > 0)
  for (const { container, path } of containersOf(workload)) {
    const status = failing.find(({ name }) => name === container.name)
    const found = status && (knownFault(container, status) ?? containerFault(container, status, explanation))
    if (found) return { fault: found.fault, path: [...path, ...found.path] }
  }
  return inPod
}

/** The probe that a running container is still waiting for. */
export function delayedProbeOf(
  workload: PodSpecWithPath,
  { pods, now }: Pick<Explanation, 'pods' | 'now'>,
): FaultAtField<DelayedProbe> | undefined {
  const running = pods.flatMap(statusesOf).filter(({ ready, state }) => !ready && state?.running)
  for (const { container, path } of containersOf(workload)) {
    const status = running.find(({ name }) => name === container.name)
    const startedAt = status?.state?.running?.startedAt
    if (!startedAt || now === undefined) continue
    const probe = container.startupProbe && !status.started ? 'startupProbe' : 'readinessProbe'
    const { initialDelaySeconds = 0 } = container[probe] ?? {}
    if ((instantOf(startedAt) ?? 0) + seconds(initialDelaySeconds) <= now) continue
    return {
      fault: { container: container.name, probe, initialDelaySeconds },
      path: [...path, probe, 'initialDelaySeconds'],
    }
  }
  return undefined
}
