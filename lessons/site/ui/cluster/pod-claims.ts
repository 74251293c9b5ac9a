/** The PersistentVolumeClaims that a Pod uses. */
import type { Pod } from '#engine/api/types.generated.ts'
import { claimNameOf } from '#engine/kinds/core/persistentvolumeclaim/claim-name.ts'

export const claimNamesOf = (pod: Pod): readonly string[] =>
  (pod.spec?.volumes ?? []).flatMap((volume) => claimNameOf(pod.metadata.name, volume) ?? [])
