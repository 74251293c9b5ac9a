/** The PersistentVolumeClaims that a Pod uses. */
import type { Pod, Volume } from '../../../engine/api/types.generated.ts'

/** The claim of a generic ephemeral volume is named after the Pod and the volume. */
export const claimNameOf = ({ metadata }: Pod, volume: Volume): string | undefined =>
  volume.ephemeral ? `${metadata.name}-${volume.name}` : volume.persistentVolumeClaim?.claimName

export const claimNamesOf = (pod: Pod): readonly string[] =>
  (pod.spec?.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? [])
