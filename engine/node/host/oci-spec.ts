/**
 * The OCI runtime spec that containerd passes to runc: the cgroup path and the settings derived from requests, limits
 * and the QoS class.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, containerd's internal/cri/opts
 * Left out: all fields except the OOM score, the cgroup path and resources; limits inherited from pod-level resources.
 */

import { amountOf } from '../../api/quantity-units.ts'
import type { Container, Pod } from '../../api/types.generated.ts'
import { qualityOfService } from '../../kinds/core/pod/qos.ts'
import { MIN_SHARES, PERIOD_MICROSECONDS, quotaOf, resourcesOf, sharesOf } from '../kubelet/cm/cgroup.ts'
import { oomScoreOf, SANDBOX_OOM_SCORE } from '../kubelet/cm/oom-score.ts'
import { containerNamed } from '../kubelet/kuberuntime/container-kind.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import type { Machine } from '../machine-state.ts'
import type { ContainerRecord } from '../runtime/cri.ts'
import { RUNTIMES, runtimeOf } from '../runtime/runtimes.ts'
import { CONTAINERD_CONFIG, fileOn } from './files.ts'

/** Guaranteed Pods are directly under kubepods; the others are under their QoS class. */
function cgroupSegments(pod: Pod): readonly string[] {
  const qosClass = qualityOfService(pod)
  return ['kubepods', ...(qosClass === 'Guaranteed' ? [] : [qosClass.toLowerCase()]), `pod${pod.metadata.uid}`]
}

const usesSystemdCgroups = (machine: Machine): boolean =>
  runtimeOf(machine) !== 'containerd' ||
  /^\s*SystemdCgroup\s*=\s*true/m.test(fileOn(machine, CONTAINERD_CONFIG)?.text ?? '')

/** In systemd slice names a dash separates levels, so dashes in a UID become underscores. */
function cgroupPathOf(machine: Machine, pod: Pod, id: string): string {
  const groups = cgroupSegments(pod)
  if (!usesSystemdCgroups(machine)) return `/${groups.join('/')}/${id}`
  return `${groups.map((group) => group.replaceAll('-', '_')).join('-')}.slice:${RUNTIMES[runtimeOf(machine)].scope}:${id}`
}

/** Unlimited resources are omitted. `swap` includes memory, so setting it to the limit disables swap. */
function limitsOf(resources: NonNullable<Container['resources']>) {
  const bytes = amountOf(resources.limits?.memory)
  const quota = quotaOf(resources)
  return {
    memory: bytes > 0 ? { limit: bytes, swap: bytes } : {},
    cpu: { shares: sharesOf(resources), ...(quota !== undefined && { quota }), period: PERIOD_MICROSECONDS },
  }
}

const specOf = (oomScoreAdj: number, cgroupsPath: string, resources: object) => ({
  process: { oomScoreAdj },
  linux: { resources, cgroupsPath },
})

export function containerSpec(machine: Machine, record: PodRecord, { id, name }: ContainerRecord): object {
  const container = containerNamed(record.pod, name) ?? { name }
  const score = oomScoreOf(record.pod, container, machine.capacity.memoryBytes)
  return specOf(score, cgroupPathOf(machine, record.pod, id), limitsOf(resourcesOf(record, container)))
}

export const sandboxSpec = (machine: Machine, pod: Pod, id: string): object =>
  specOf(SANDBOX_OOM_SCORE, cgroupPathOf(machine, pod, id), { cpu: { shares: MIN_SHARES } })

/** The CRI labels that map a container or sandbox to its Pod. A sandbox has no container name. */
export const runtimeLabels = ({ metadata }: Pod, container?: string) => ({
  ...(container !== undefined && { 'io.kubernetes.container.name': container }),
  'io.kubernetes.pod.name': metadata.name,
  'io.kubernetes.pod.namespace': metadata.namespace,
  'io.kubernetes.pod.uid': metadata.uid,
})
