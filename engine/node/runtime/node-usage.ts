/**
 * The memory and disk that a machine uses. The eviction manager, the metrics, `df` and `free` all read them here. Images, writable layers,
 * logs, emptyDir volumes and host files share one disk.
 *
 * Left out: inodes, PIDs, a separate image filesystem, blocks reserved for root, layers that images share.
 */

import { type Files, noFiles } from '../../images/file-tree.ts'
import { memoize } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { recordsIn } from '../kubelet/compact-pod.ts'
import { changedBytes, containerDiskBytes, sizeOf } from '../kubelet/eviction/local-storage.ts'
import { imageBytes, MEBIBYTE } from '../kubelet/eviction/state.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import type { Machine } from '../machine-state.ts'
import { podMemory, sumOf } from './usage.ts'

/** Whether the machine can run out of memory and disk. One with `isStandIn` can only if the user specified its size. */
export const hasLimitedCapacity = ({ isStandIn, hasKnownSize }: Machine): boolean => !isStandIn || hasKnownSize === true

/** The CPU usage of the operating system, the kubelet and the container runtime. */
export const SYSTEM_MILLI_CPU = 42

/**
 * The memory usage of the operating system, the kubelet and the container runtime: at most a third of the machine's
 * memory. It is 0 with `isStandIn`, where all memory is available to Pods.
 */
export const systemMemory = ({ capacity, isStandIn }: Machine): number =>
  isStandIn ? 0 : Math.min(610 * MEBIBYTE, Math.floor(capacity.memoryBytes / 3 / MEBIBYTE) * MEBIBYTE)

export const podsMemory = (machine: Machine): number => sumOf(recordsIn(machine), podMemory)

export const usedMemory = (machine: Machine): number =>
  Math.min(machine.capacity.memoryBytes, systemMemory(machine) + podsMemory(machine))

export const systemDiskBytes = ({ capacity }: Machine): number =>
  Math.min(3_900_000 * 1024, capacity.ephemeralBytes / 4)

/** CSI volumes are mounted here, and are disks of their own. */
export const CSI_MOUNTS = '/var/lib/kubelet/plugins/kubernetes.io/csi/'

const hostFileBytes = memoize((files: Files): number =>
  sumOf(sortedEntries(files), ([path, node]) => (path.startsWith(CSI_MOUNTS) ? 0 : sizeOf(node))),
)

export const emptyDirBytes = ({ pod, volumes }: PodRecord): number =>
  sumOf(pod.spec.volumes ?? [], ({ name, emptyDir }) =>
    emptyDir && emptyDir.medium !== 'Memory' ? changedBytes(noFiles, getOwn(volumes, name) ?? noFiles) : 0,
  )

/** A Pod's ephemeral storage: writable layers, logs and emptyDir volumes on disk. */
export const podDiskBytes = (machine: Machine, record: PodRecord): number =>
  emptyDirBytes(record) +
  sumOf(record.runtime.containers, (container) => containerDiskBytes(machine, record, container))

const BLOCK = 4096

export function usedDisk(machine: Machine): number {
  const written = hostFileBytes(machine.files) + sumOf(recordsIn(machine), (record) => podDiskBytes(machine, record))
  const bytes = systemDiskBytes(machine) + imageBytes(machine) + written
  return Math.min(machine.capacity.ephemeralBytes, Math.ceil(bytes / BLOCK) * BLOCK)
}

export const freeDisk = (machine: Machine): number => machine.capacity.ephemeralBytes - usedDisk(machine)
