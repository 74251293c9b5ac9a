/**
 * The capacity of a memory-backed volume: the smallest of its `sizeLimit`, the Pod's memory limit and the Node's
 * allocatable memory.
 *
 * Upstream: pkg/volume/emptydir
 * Left out: enforcement for ordinary writes; only disk-filling tools such as dd check it.
 */

import { effectivePodResources } from '../../api/pod-resources.ts'
import { amountOf } from '../../api/quantity-units.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { FileNode, Mount } from '../../images/file-tree.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { allocatableMemory } from '../node-status.ts'
import type { NodeHost } from './node-host.ts'

/** Undefined if any container has no memory limit. */
function memoryLimitOf(pod: Pod): number | undefined {
  const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
  const isLimited = pod.spec.resources?.limits?.memory || all.every(({ resources }) => resources?.limits?.memory)
  return isLimited ? amountOf(effectivePodResources(pod, 'limits')['memory'] as string) : undefined
}

/** In bytes; undefined if the mount is not a tmpfs. */
export function tmpfsCapacity(host: NodeHost, { fileSystem, source }: Mount): number | undefined {
  if (fileSystem !== 'tmpfs') return undefined
  const { pod, ctx } = host.kernel()
  const name = source.slice('volume '.length).split('\n', 1)[0]
  const sizeLimit = pod.pod.spec.volumes?.find((volume) => volume.name === name)?.emptyDir?.sizeLimit
  const limits = [amountOf(sizeLimit as string | undefined), memoryLimitOf(pod.pod), allocatableMemory(ctx.machine)]
  return Math.min(...limits.map((limit) => limit || Number.POSITIVE_INFINITY))
}

export const sizeOf = ({ kind, size, text }: FileNode): number => (kind === 'file' ? (size ?? text.length) : 0)

/** The bytes available for a file at `path`, not counting the file that it replaces. */
export function availableBytes(host: NodeHost, path: string): number {
  const enclosing = host.files().mounts.filter(({ at }) => path === at || path.startsWith(`${at}/`))
  const mount = enclosing.toSorted((a, b) => b.at.length - a.at.length)[0]!
  const capacity = tmpfsCapacity(host, mount)
  if (capacity === undefined) return Number.POSITIVE_INFINITY
  const others = sortedEntries(mount.files).filter(([inside]) => mount.at + inside !== path)
  return others.reduce((remaining, [, node]) => remaining - sizeOf(node), capacity)
}
