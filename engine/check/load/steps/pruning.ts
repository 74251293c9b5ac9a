/**
 * Builds the steps of an upgrade that delete (prune) or keep the objects which the old revision of the manifests has and the new one
 * lacks.
 */
import { groupBy } from '../../../std/group-by.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import { nameOf, objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export function removedFrom(previous: readonly Manifest[], next: readonly Manifest[]): readonly Manifest[] {
  const kept = new Set(next.map(objectIdOf))
  return previous.filter((manifest) => nameOf(manifest) !== undefined && !kept.has(objectIdOf(manifest)))
}

/** Deletes each object, unless there is a reason for it to stay. */
export const pruningSteps = (
  removed: readonly Manifest[],
  reasonToKeep: (manifest: Manifest) => string | undefined,
): readonly DeliveryStep[] =>
  [...groupBy(removed, (manifest) => reasonToKeep(manifest) ?? '')].map(([reason, manifests]) =>
    reason ? { type: 'keep', manifests, reason } : { type: 'delete', manifests },
  )

export const withoutEmpty = (steps: readonly DeliveryStep[]): readonly DeliveryStep[] =>
  steps.filter(({ manifests }) => manifests.length > 0)
