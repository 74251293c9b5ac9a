/**
 * How much a process can still write: to the machine's disk, or to a memory-backed volume, whose files also count
 * against the container's memory limit.
 *
 * Left out: the size of CSI volumes; a full disk for programs other than the shell and its commands.
 */

import { mountFor } from '../../images/file-tree.ts'
import { ERRNO_MESSAGES } from '../../images/shell-files-adapter.ts'
import type { FileFailure } from '../../shell/command.ts'
import { sortedValues } from '../../std/sorted.ts'
import { sizeOf } from '../kubelet/eviction/local-storage.ts'
import { MEBIBYTE, requestUsageCheck } from '../kubelet/eviction/state.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { persistMount } from '../kubelet/volumes/persist-mount.ts'
import type { Machine } from '../machine-state.ts'
import { scheduleAfter, storeRecord } from '../node-context.ts'
import { CSI_MOUNTS, freeDisk, isFiniteNode, usedMemory } from '../runtime/node-usage.ts'
import { canWriteTo, memoryLimitOf, processMemory, runningContainers, sumOf, tmpfsBytes } from '../runtime/usage.ts'
import type { NodeHost } from './node-host.ts'
import { tmpfsCapacity } from './tmpfs-capacity.ts'

/** The machine and the Pod as they will be once the writes of the running process are stored. */
export function withPendingWrites(host: NodeHost): { readonly machine: Machine; readonly record: PodRecord } {
  const { ctx, pod } = host.kernel()
  const scratch = { ...ctx, effects: [] }
  const written = host.files().mounts.filter(({ readOnly, source }) => !readOnly && source !== '')
  const record = written.reduce((current, mount) => persistMount(scratch, current, mount), pod)
  storeRecord(scratch, record)
  return { machine: scratch.machine, record }
}

export interface FreeSpace {
  /** The largest size that the file can have. */
  readonly bytes: number
  /** At this size, the container reaches its memory limit. */
  readonly untilOomKill: number
}

const UNLIMITED = Number.POSITIVE_INFINITY

/** The memory that is left in the container, or on the machine if that is less. */
function memoryLeft(host: NodeHost): number {
  const { machine, record } = withPendingWrites(host)
  const running = runningContainers(record).find(({ container }) => container.id === host.kernel().running.id)
  if (!running) return UNLIMITED
  const used = processMemory(running) + tmpfsBytes(record, (name) => canWriteTo(running.spec, name))
  const onMachine = isFiniteNode(machine) ? machine.capacity.memoryBytes - usedMemory(machine) : UNLIMITED
  return Math.min(memoryLimitOf(running) - used, onMachine)
}

/** The room for a file at `path`, including that of the file that it replaces. */
export function freeSpaceFor(host: NodeHost, path: string): FreeSpace {
  const files = host.files()
  const mount = mountFor(files.mounts, path)
  const existing = files.stat(path)
  const replaced = existing ? sizeOf(existing) : 0
  const capacity = tmpfsCapacity(host, mount)
  if (mount.readOnly) return { bytes: UNLIMITED, untilOomKill: UNLIMITED }
  if (capacity !== undefined)
    return {
      bytes: Math.max(0, capacity - sumOf(sortedValues(mount.files), sizeOf)) + replaced,
      untilOomKill: Math.max(0, memoryLeft(host) + replaced),
    }
  const isOnDisk = isFiniteNode(host.kernel().ctx.machine) && !mount.source.startsWith(`host ${CSI_MOUNTS}`)
  return { bytes: isOnDisk ? freeDisk(withPendingWrites(host).machine) + replaced : UNLIMITED, untilOomKill: UNLIMITED }
}

/** Whether a write of text must be checked. Small writes to a machine with plenty of room need no measurement. */
function mayBeFull(host: NodeHost, path: string): boolean {
  const { ctx } = host.kernel()
  const isWatched = ctx.hasUsageGrown === true || ctx.machine.eviction !== undefined
  return isWatched || mountFor(host.files().mounts, path).fileSystem === 'tmpfs'
}

export const NO_SPACE = 'No space left on device'

/** A write by the shell or one of its commands. The bytes of `origin` that are not stored count too. */
export function writeIfSpace(host: NodeHost, path: string, text: string, origin?: string): FileFailure | undefined {
  const source = origin === undefined ? undefined : host.files().stat(origin)
  const unstored = source?.size === undefined ? 0 : Math.max(0, source.size - source.text.length)
  const size = text.length + unstored
  if (size >= MEBIBYTE) requestUsageCheck(host.kernel().ctx)
  const freeSpace = mayBeFull(host, path) ? freeSpaceFor(host, path) : undefined
  if (freeSpace && Math.max(1, size) > freeSpace.bytes) return { failure: NO_SPACE }
  const failed = host.files().write(path, text, undefined, unstored > 0 ? size : undefined)
  if (!failed && freeSpace && size > freeSpace.untilOomKill) killForMemory(host)
  return failed && { failure: ERRNO_MESSAGES[failed.problem] }
}

export function killForMemory(host: NodeHost): void {
  const { ctx, pod, running } = host.kernel()
  scheduleAfter(ctx, 0, { type: 'container/oomKilled', pod: pod.pod.metadata.uid, container: running.id })
}
