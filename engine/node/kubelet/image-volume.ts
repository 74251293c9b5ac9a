/**
 * Volumes that are what an image holds, read only. A kubelet sees at every look that their images are here, before it starts containers;
 * one that is not keeps the containers back that mount it.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (getImageVolumes)
 */
import type { Pod } from '../../api/types.generated.ts'

/** In the line of what is to be started such an image has a name that no container can have. */
export const MARK = 'volume '

export const isImageVolume = (name: string): boolean => name.startsWith(MARK)

/** What has to be here before these containers are started, and then they. */
export function withImageVolumes({ spec }: Pod, containers: readonly string[]): readonly string[] {
  const volumes = spec.volumes?.filter(({ image }) => image)
  return volumes?.length ? [...volumes.map(({ name }) => MARK + name), ...containers] : containers
}
