/**
 * Image volumes. Each sync pulls their images before starting containers; a failed pull blocks the containers that
 * mount the volume.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (getImageVolumes)
 */
import type { Pod } from '../../api/types.generated.ts'

/** Marks image volumes in the start queue. Container names cannot contain spaces. */
export const MARK = 'volume '

export const isImageVolume = (name: string): boolean => name.startsWith(MARK)

/** Prepends the Pod's image volumes to the start queue. */
export function withImageVolumes({ spec }: Pod, containers: readonly string[]): readonly string[] {
  const volumes = spec.volumes?.filter(({ image }) => image)
  return volumes?.length ? [...volumes.map(({ name }) => MARK + name), ...containers] : containers
}
