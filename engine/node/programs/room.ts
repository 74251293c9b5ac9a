/**
 * How much fits into a volume that lies in memory: what it may take, what its Pod may take, or what the machine has.
 *
 * Upstream: pkg/volume/emptydir
 * Left out: small writes are not counted, only those of programs that fill disks.
 */

import { wholePodAmounts } from '../../api/pod-amounts.ts'
import { amountOf } from '../../api/quantity-units.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { FileNode, Mount } from '../../images/file-tree.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { allocatableMemory } from '../node-status.ts'
import type { NodeHost } from './node-host.ts'

/** Undefined if one of its containers may take any amount. */
function memoryLimitOf(pod: Pod): number | undefined {
  const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
  const isLimited = pod.spec.resources?.limits?.memory || all.every(({ resources }) => resources?.limits?.memory)
  return isLimited ? amountOf(wholePodAmounts(pod, 'limits')['memory'] as string) : undefined
}

/** In bytes; undefined for what is not in memory. */
export function roomIn(host: NodeHost, { fileSystem, source }: Mount): number | undefined {
  if (fileSystem !== 'tmpfs') return undefined
  const { pod, turn } = host.kernel()
  const name = source.slice('volume '.length).split('\n', 1)[0]
  const own = pod.pod.spec.volumes?.find((volume) => volume.name === name)?.emptyDir?.sizeLimit
  const limits = [amountOf(own as string | undefined), memoryLimitOf(pod.pod), allocatableMemory(turn.machine)]
  return Math.min(...limits.map((limit) => limit || Number.POSITIVE_INFINITY))
}

export const sizeOf = ({ kind, size, text }: FileNode): number => (kind === 'file' ? (size ?? text.length) : 0)

/** How many bytes still fit where a path lies, if what is there now is written anew. */
export function roomAt(host: NodeHost, path: string): number {
  const around = host.files().mounts.filter(({ at }) => path === at || path.startsWith(`${at}/`))
  const mount = around.toSorted((a, b) => b.at.length - a.at.length)[0]!
  const room = roomIn(host, mount)
  if (room === undefined) return Number.POSITIVE_INFINITY
  const others = sortedEntries(mount.files).filter(([inside]) => mount.at + inside !== path)
  return others.reduce((left, [, node]) => left - sizeOf(node), room)
}
