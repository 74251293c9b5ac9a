/**
 * The kubelet's `/stats/summary`: usage of the node, its Pods, containers and volumes.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/apis/stats/v1alpha1
 * Left out: network, io, psi, inodes, page faults, PIDs, logs; system containers other than `pods`.
 */
import { amountOf } from '../../api/quantity-units.ts'
import { allocatableMemory } from '../../node/node-status.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { ContainerStats, Disk, MachineStats, PodStats, Usage, VolumeStats } from './kubelet-stats.ts'

const NANOSECONDS = 1_000_000

const cpu = (time: string, { milliCpu, cpuTime }: Usage) => ({
  time,
  usageNanoCores: Math.round(milliCpu * NANOSECONDS),
  usageCoreNanoSeconds: Math.round(cpuTime * NANOSECONDS),
})

/** A `limit` of 0 means unlimited. */
const memory = (time: string, { bytes }: Usage, limit: number) => ({
  time,
  ...(limit > 0 && { availableBytes: Math.max(0, limit - bytes) }),
  usageBytes: bytes,
  workingSetBytes: bytes,
  rssBytes: bytes,
})

const NO_SWAP = { swapAvailableBytes: 0, swapUsageBytes: 0 }

const swap = (time: string) => ({ time, ...NO_SWAP })

const fsStats = (time: string, { capacity, used }: Pick<Disk, 'capacity' | 'used'>, usedBytes = used) => ({
  time,
  availableBytes: Math.round(capacity - used),
  capacityBytes: capacity,
  usedBytes: Math.round(usedBytes),
})

const memoryLimit = ({ spec }: ContainerStats): number =>
  amountOf(spec.resources?.limits?.['memory'] as string | undefined)

const containerSummary = (time: string, stats: ContainerStats, disk: Disk) => ({
  name: stats.spec.name,
  startTime: timestamp(stats.container.startedAt),
  cpu: cpu(time, stats),
  memory: memory(time, stats, memoryLimit(stats)),
  rootfs: fsStats(time, disk, stats.written),
  swap: swap(time),
})

const volumeSummary = (time: string, volume: VolumeStats, namespace: string) => ({
  ...fsStats(time, volume),
  name: volume.name,
  ...(volume.claim !== undefined && { pvcRef: { name: volume.claim, namespace } }),
})

function podSummary(time: string, stats: PodStats, disk: Disk) {
  const { containers, volumes } = stats
  const { name, namespace = '', uid } = stats.pod.metadata
  const limits = containers.map(memoryLimit)
  const limit = limits.includes(0) ? 0 : limits.reduce((sum, one) => sum + one, 0)
  const ephemeralUsage = [
    ...containers.map(({ written }) => written),
    ...volumes.filter(({ claim }) => !claim).map(({ used }) => used),
  ]
  return {
    podRef: { name, namespace, uid },
    startTime: timestamp(stats.startedAt),
    containers: containers.map((container) => containerSummary(time, container, disk)),
    cpu: cpu(time, stats),
    memory: memory(time, stats, limit),
    ...(volumes.length > 0 && { volume: volumes.map((volume) => volumeSummary(time, volume, namespace)) }),
    'ephemeral-storage': fsStats(
      time,
      disk,
      ephemeralUsage.reduce((sum, bytes) => sum + bytes, 0),
    ),
    swap: { time, swapUsageBytes: 0 },
  }
}

const podsSystemContainer = (time: string, { pods, machine }: MachineStats, startTime: string) => {
  const sum = (field: keyof Usage): number => pods.reduce((total, pod) => total + pod[field], 0)
  const usage = { milliCpu: sum('milliCpu'), cpuTime: sum('cpuTime'), bytes: sum('bytes') }
  const limit = allocatableMemory(machine)
  return { name: 'pods', startTime, cpu: cpu(time, usage), memory: memory(time, usage, limit) }
}

export function statsSummary(stats: MachineStats) {
  const { machine, pods, disk, now } = stats
  const time = timestamp(now)
  const startTime = timestamp(machine.kubelet.startedAt as Millis)
  const images = fsStats(time, disk, disk.images)
  const node = {
    nodeName: machine.name,
    systemContainers: [podsSystemContainer(time, stats, startTime)],
    startTime,
    cpu: cpu(time, stats),
    memory: memory(time, stats, machine.capacity.memoryBytes),
    fs: fsStats(time, disk),
    runtime: { imageFs: images, containerFs: images },
    swap: swap(time),
  }
  return { node, pods: pods.map((pod) => podSummary(time, pod, disk)) }
}
