/**
 * Image volumes. Each sync pulls their images before starting containers; a failed pull blocks the containers that
 * mount the volume.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (getImageVolumes)
 */
import type { Pod } from '../../../api/types.generated.ts'

/** Marks image volumes in the start queue. Container names cannot contain spaces. */
export const IMAGE_VOLUME_PREFIX = 'volume '

export const isImageVolume = (name: string): boolean => name.startsWith(IMAGE_VOLUME_PREFIX)

/** Prepends the Pod's image volumes to the start queue. */
export function withImageVolumes({ spec }: Pod, containers: readonly string[]): readonly string[] {
  const volumes = spec.volumes?.filter(({ image }) => image)
  return volumes?.length ? [...volumes.map(({ name }) => IMAGE_VOLUME_PREFIX + name), ...containers] : containers
}
