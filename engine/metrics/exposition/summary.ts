/**
 * The kubelet's `/stats/summary`: usage of the node, its Pods, containers and volumes.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/apis/stats/v1alpha1
 * Left out: network, io, psi, inodes, page faults, PIDs, logs; system containers other than `pods`.
 */
import { amountOf } from '../../api/quantity-units.ts'
import { allocatableMemory } from '../../node/node-status.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { Disk, MeasuredContainer, MeasuredMachine, MeasuredPod, MeasuredVolume, Usage } from './measured.ts'

const NANOSECONDS = 1_000_000

const cpu = (time: string, { milliCpu, work }: Usage) => ({
  time,
  usageNanoCores: Math.round(milliCpu * NANOSECONDS),
  usageCoreNanoSeconds: Math.round(work * NANOSECONDS),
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

const space = (time: string, { capacity, used }: Pick<Disk, 'capacity' | 'used'>, usedBytes = used) => ({
  time,
  availableBytes: Math.round(capacity - used),
  capacityBytes: capacity,
  usedBytes: Math.round(usedBytes),
})

const memoryLimit = ({ spec }: MeasuredContainer): number =>
  amountOf(spec.resources?.limits?.['memory'] as string | undefined)

const ofContainer = (time: string, measured: MeasuredContainer, disk: Disk) => ({
  name: measured.spec.name,
  startTime: timestamp(measured.container.startedAt),
  cpu: cpu(time, measured),
  memory: memory(time, measured, memoryLimit(measured)),
  rootfs: space(time, disk, measured.written),
  swap: swap(time),
})

const ofVolume = (time: string, volume: MeasuredVolume, namespace: string) => ({
  ...space(time, volume),
  name: volume.name,
  ...(volume.claim !== undefined && { pvcRef: { name: volume.claim, namespace } }),
})

function ofPod(time: string, measured: MeasuredPod, disk: Disk) {
  const { containers, volumes } = measured
  const { name, namespace = '', uid } = measured.pod.metadata
  const limits = containers.map(memoryLimit)
  const limit = limits.includes(0) ? 0 : limits.reduce((sum, one) => sum + one, 0)
  const own = [
    ...containers.map(({ written }) => written),
    ...volumes.filter(({ claim }) => !claim).map(({ used }) => used),
  ]
  return {
    podRef: { name, namespace, uid },
    startTime: timestamp(measured.startedAt),
    containers: containers.map((container) => ofContainer(time, container, disk)),
    cpu: cpu(time, measured),
    memory: memory(time, measured, limit),
    ...(volumes.length > 0 && { volume: volumes.map((volume) => ofVolume(time, volume, namespace)) }),
    'ephemeral-storage': space(
      time,
      disk,
      own.reduce((sum, bytes) => sum + bytes, 0),
    ),
    swap: { time, swapUsageBytes: 0 },
  }
}

const podsTogether = (time: string, { pods, machine }: MeasuredMachine, startTime: string) => {
  const sum = (field: keyof Usage): number => pods.reduce((total, pod) => total + pod[field], 0)
  const usage = { milliCpu: sum('milliCpu'), work: sum('work'), bytes: sum('bytes') }
  const limit = allocatableMemory(machine)
  return { name: 'pods', startTime, cpu: cpu(time, usage), memory: memory(time, usage, limit) }
}

export function summary(measured: MeasuredMachine) {
  const { machine, pods, disk, now } = measured
  const time = timestamp(now)
  const startTime = timestamp(machine.kubelet.startedAt as Millis)
  const images = space(time, disk, disk.images)
  const node = {
    nodeName: machine.name,
    systemContainers: [podsTogether(time, measured, startTime)],
    startTime,
    cpu: cpu(time, measured),
    memory: memory(time, measured, machine.capacity.memoryBytes),
    fs: space(time, disk),
    runtime: { imageFs: images, containerFs: images },
    swap: swap(time),
  }
  return { node, pods: pods.map((pod) => ofPod(time, pod, disk)) }
}
