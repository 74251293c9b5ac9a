/**
 * A container that mounts a part of a volume, by subPath, holds the very file that was there when it started. When the kubelet writes
 * the volume anew, that container goes on with the old one until it is started again.
 */
import type { VolumeMount } from '../../api/types.generated.ts'
import type { Files } from '../../images/file-tree.ts'
import { containerNamed } from './container-kind.ts'
import type { PodRecord } from './pod-record.ts'

type Volumes = PodRecord['volumes']

export const isPart = ({ subPath, subPathExpr }: Omit<VolumeMount, 'name'>): boolean =>
  Boolean(subPath) || Boolean(subPathExpr)

/** Under which name a volume is kept as one container found it; no volume's own name has a space. */
export const heldPart = (volume: string, containerId: string): string => `${volume} ${containerId}`

/** What the running containers hold of volumes that are about to be written anew. */
export function heldParts({ pod, runtime, volumes }: PodRecord, renewed: ReadonlySet<string>): Volumes {
  const held: Record<string, Files> = {}
  for (const { id, name, state } of runtime.containers) {
    if (state !== 'running') continue
    const { volumeMounts = [] } = containerNamed(pod, name) ?? {}
    for (const mount of volumeMounts) {
      const key = heldPart(mount.name, id)
      const files = volumes[key] ?? volumes[mount.name]
      if (isPart(mount) && renewed.has(mount.name) && files) held[key] = files
    }
  }
  return held
}
