/** Resolves a volume of a Pod to the source that the kubelet mounts. */

import type { Pod, Volume } from '../../api/types.generated.ts'
import { claimNameOf } from '../../kinds/core/persistentvolumeclaim/claim-name.ts'
import type { Turn } from '../turn.ts'
import { behindClaim } from './claimed-volume.ts'
import type { MissingReference } from './missing-reference.ts'

/** The volume as it would be if the pod had named what is behind its claim, or what the pod's Event says. */
export function unclaimed(turn: Turn, pod: Pod, volume: Volume): Volume | MissingReference {
  const claim = claimNameOf(pod.metadata.name, volume)
  const source = claim === undefined ? volume : behindClaim(turn, pod, volume, claim)
  const isReplaced = turn.machine.isStandIn && 'name' in source && unmodelledSourceOf(source) !== undefined
  return isReplaced ? { name: source.name, emptyDir: {} } : source
}

const MODELLED_FIELDS: ReadonlySet<string> = new Set([
  'name',
  'configMap',
  'downwardAPI',
  'emptyDir',
  'hostPath',
  'image',
  'projected',
  'secret',
])

/** The source of a volume that no kubelet here can mount: `nfs`, `csi`. */
export const unmodelledSourceOf = (volume: Volume): string | undefined =>
  Object.keys(volume).find((field) => !MODELLED_FIELDS.has(field))
