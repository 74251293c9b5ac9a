/**
 * The kubelet's `/metrics/cadvisor`: usage of the root, Pod and container cgroups.
 *
 * Upstream: github.com/google/cadvisor 0.56 (metrics), pkg/kubelet/server
 * Left out: network, disk, process and pressure metrics; memory other than the working set; cgroups of system services
 * and pause containers.
 */

import { amountOf, milliOf } from '../../api/quantity-units.ts'
import { qualityOfService } from '../../kinds/core/pod/qos.ts'
import { RUNTIMES, runtimeOf } from '../../node/runtime/runtimes.ts'
import { EPOCH, type Millis } from '../../std/time.ts'
import type { ContainerStats, MachineStats, PodStats, Usage } from './kubelet-stats.ts'
import { counter, gauge, type Labels, type MetricFamily, type Sample } from './prometheus.ts'
import { coreSeconds, unixSeconds } from './resource.ts'

/** A cgroup with its usage and limits. A limit of 0 means unlimited. */
interface Cgroup extends Usage {
  readonly labels: Labels
  readonly startedAt: Millis
  readonly cpuLimit: number
  readonly memoryLimit: number
  /** Set for a container. */
  readonly cfs?: ContainerStats['cfs']
}

const EMPTY_LABELS: Labels = { container: '', image: '', name: '', namespace: '', pod: '' }

/** The systemd slice path of a Pod's cgroup. */
function sliceOf({ pod }: PodStats): string {
  const qosClass = qualityOfService(pod)
  const parent = qosClass === 'Guaranteed' ? 'kubepods' : `kubepods-${qosClass.toLowerCase()}`
  const above = qosClass === 'Guaranteed' ? '' : `/${parent}.slice`
  return `/kubepods.slice${above}/${parent}-pod${pod.metadata.uid.replaceAll('-', '_')}.slice`
}

const limitsOf = ({ resources }: Pick<ContainerStats['spec'], 'resources'>) => {
  const { cpu, memory } = (resources?.limits ?? {}) as Readonly<Record<string, string | undefined>>
  return { cpuLimit: cpu === undefined ? 0 : milliOf(cpu), memoryLimit: memory === undefined ? 0 : amountOf(memory) }
}

function groupOfContainer(measured: ContainerStats, podLabels: Labels): Cgroup {
  const { container, spec } = measured
  const labels = {
    container: spec.name,
    id: `${podLabels['id']}/${RUNTIMES[runtimeOf(container)].scope}-${container.id}.scope`,
    image: container.imageName,
    name: container.id,
  }
  return { ...measured, ...limitsOf(spec), labels: { ...podLabels, ...labels }, startedAt: container.startedAt }
}

function groupsOfPod(measured: PodStats): readonly Cgroup[] {
  const { namespace = '', name } = measured.pod.metadata
  const labels = { ...EMPTY_LABELS, id: sliceOf(measured), namespace, pod: name }
  const containers = measured.containers.map((container) => groupOfContainer(container, labels))
  const total = (field: 'cpuLimit' | 'memoryLimit'): number =>
    containers.every((group) => group[field] > 0) ? containers.reduce((sum, group) => sum + group[field], 0) : 0
  return [{ ...measured, labels, cpuLimit: total('cpuLimit'), memoryLimit: total('memoryLimit') }, ...containers]
}

const PERIOD_MICROSECONDS = 100_000

function cgroupMetrics(groups: readonly Cgroup[], now: Millis): readonly MetricFamily[] {
  const at = EPOCH + now
  const each = (value: (group: Cgroup) => number, more: Labels = {}): readonly Sample[] =>
    groups.map((group) => ({ labels: { ...group.labels, ...more }, value: value(group), at }))
  const spec = (value: (group: Cgroup) => number, of = groups): readonly Sample[] =>
    of.map((group) => ({ labels: group.labels, value: value(group) }))
  const limited = groups.filter(({ cpuLimit }) => cpuLimit > 0)
  const quota = ({ cpuLimit }: Cgroup) => (cpuLimit * PERIOD_MICROSECONDS) / 1000
  return [
    gauge(
      'container_last_seen',
      'Last time a container was seen by the exporter',
      each(() => Math.floor(at / 1000)),
    ),
    counter(
      'container_cpu_usage_seconds_total',
      'Cumulative cpu time consumed in seconds.',
      each(coreSeconds, { cpu: 'total' }),
    ),
    gauge(
      'container_memory_working_set_bytes',
      'Current working set in bytes.',
      each(({ bytes }) => bytes),
    ),
    gauge(
      'container_start_time_seconds',
      'Start time of the container since unix epoch in seconds.',
      spec(({ startedAt }) => Math.floor(unixSeconds(startedAt))),
    ),
    gauge(
      'container_spec_cpu_period',
      'CPU period of the container.',
      spec(() => PERIOD_MICROSECONDS),
    ),
    gauge('container_spec_cpu_quota', 'CPU quota of the container.', spec(quota, limited)),
    gauge(
      'container_spec_memory_limit_bytes',
      'Memory limit for the container.',
      spec(({ memoryLimit }) => memoryLimit),
    ),
  ]
}

/** Only containers with a CPU limit have these. */
function throttlingMetrics(groups: readonly Cgroup[], now: Millis): readonly MetricFamily[] {
  const each = (value: (cfs: ContainerStats['cfs']) => number): readonly Sample[] =>
    groups.flatMap(({ labels, cfs, cpuLimit }) =>
      cfs && cpuLimit > 0 ? { labels, value: value(cfs), at: EPOCH + now } : [],
    )
  return [
    counter(
      'container_cpu_cfs_periods_total',
      'Number of elapsed enforcement period intervals.',
      each(({ periods }) => periods),
    ),
    counter(
      'container_cpu_cfs_throttled_periods_total',
      'Number of throttled period intervals.',
      each(({ throttledPeriods }) => throttledPeriods),
    ),
    counter(
      'container_cpu_cfs_throttled_seconds_total',
      'Total time duration the container has been throttled.',
      each(({ throttledTime }) => throttledTime / 1000),
    ),
  ]
}

function machineMetrics({ machine }: MachineStats): readonly MetricFamily[] {
  const { bootId: boot_id, machineId: machine_id, kernelVersion, osImage: osVersion } = machine.identity
  const machineSample = (value: number): readonly Sample[] => [
    { labels: { boot_id, machine_id, system_uuid: machine_id }, value },
  ]
  const versions = { cadvisorRevision: '', cadvisorVersion: '', dockerVersion: '', kernelVersion, osVersion }
  const version =
    "A metric with a constant '1' value labeled by kernel version, OS version, docker version, cadvisor version & cadvisor revision."
  return [
    gauge('cadvisor_version_info', version, [{ labels: versions, value: 1 }]),
    gauge('machine_cpu_cores', 'Number of logical CPU cores.', machineSample(machine.capacity.milliCpu / 1000)),
    gauge(
      'machine_memory_bytes',
      'Amount of memory installed on the machine.',
      machineSample(machine.capacity.memoryBytes),
    ),
  ]
}

export function cadvisorMetrics(measured: MachineStats): readonly MetricFamily[] {
  const { machine, pods, now } = measured
  const root: Cgroup = {
    ...measured,
    labels: { ...EMPTY_LABELS, id: '/' },
    startedAt: machine.kubelet.startedAt,
    cpuLimit: 0,
    memoryLimit: machine.capacity.memoryBytes,
  }
  const groups = [root, ...pods.flatMap(groupsOfPod)]
  return [...cgroupMetrics(groups, now), ...throttlingMetrics(groups, now), ...machineMetrics(measured)]
}
