/** Finds the claims, ConfigMaps and Secrets that a Pod lists as volumes, and that none of its containers mounts. */
import { allContainers } from '../api/pod-template.ts'
import type { Pod, StatefulSet, Volume } from '../api/types.generated.ts'

const projectsConfiguration = ({ projected }: Volume): boolean =>
  projected?.sources?.some(({ configMap, secret }) => configMap ?? secret) === true

/** A webhook may add the container that mounts a volume, as with `sidecar.istio.io/userVolumeMount`. A template may lack metadata. */
const asksForSidecar = ({ metadata }: Partial<Pod>): boolean =>
  /inject|userVolumeMount|dapr\.io\/volume-mounts/.test(JSON.stringify([metadata?.annotations, metadata?.labels]))

export function unmountedVolumesOf(
  pod: Pod,
  templates: StatefulSet['spec']['volumeClaimTemplates'] = [],
): readonly string[] {
  if (asksForSidecar(pod)) return []
  const mounts = allContainers(pod).flatMap((container) => [
    ...(container.volumeMounts ?? []),
    ...(container.volumeDevices ?? []),
  ])
  const volumes = (pod.spec.volumes ?? []).filter(
    (volume) => volume.persistentVolumeClaim ?? volume.configMap ?? volume.secret ?? projectsConfiguration(volume),
  )
  return [...volumes.map(({ name }) => name), ...templates.flatMap((template) => template.metadata?.name ?? [])].filter(
    (volume) => !mounts.some(({ name }) => name === volume),
  )
}
