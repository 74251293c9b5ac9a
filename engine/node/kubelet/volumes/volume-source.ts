/**
 * Resolves a volume of a Pod to the source that the kubelet mounts. On a machine with `isStandIn`, an emptyDir replaces a source that
 * kubefold does not simulate, so that the Pod can start.
 */

import type { Pod, Volume } from '../../../api/types.generated.ts'
import { claimNameOf } from '../../../kinds/core/persistentvolumeclaim/claim-name.ts'
import type { NodeContext } from '../../node-context.ts'
import type { MissingReference } from '../envvars/missing-reference.ts'
import { resolveClaim } from './csi-and-pvc.ts'

/** Resolves a claim to the volume behind it, or returns the message for the FailedMount Event. */
export function resolveVolume(ctx: NodeContext, pod: Pod, volume: Volume): Volume | MissingReference {
  const claim = claimNameOf(pod.metadata.name, volume)
  const source = claim === undefined ? volume : resolveClaim(ctx, pod, volume, claim)
  const isReplaced = ctx.machine.isStandIn && 'name' in source && unmodelledSourceOf(source) !== undefined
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

/** Returns the volume's source field if it is not simulated, such as `nfs` or `csi`. */
export const unmodelledSourceOf = (volume: Volume): string | undefined =>
  Object.keys(volume).find((field) => !MODELLED_FIELDS.has(field))
