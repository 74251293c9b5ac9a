/**
 * Finds the fixes that cannot be applied to an existing object, because they change an immutable field, such as the `selector` of a
 * Deployment.
 *
 * kubefold tests a fix by creating the edited objects in a new cluster, where such a change is accepted. So this also runs the API
 * server's validation of an update from the old manifest to the edited one.
 */
import type { Draft, KubeObject } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { strategyFor } from '../../../kinds/index.ts'
import { unique } from '../../../std/lists.ts'
import { storedFormOf } from '../../deploy/calls/defaulted.ts'
import { changedManifestOf, type ObjectChange } from '../../model/applications/remedy.ts'
import { builtInKindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { withChanges } from '../patch/with-changes.ts'

function isUpdateRefused(before: Manifest, after: Manifest): boolean {
  const served = builtInKindOf(before)
  const validateUpdate = served && strategyFor(resourceNameOf(served))?.validateUpdate
  if (!validateUpdate) return false
  const stored = (manifest: Manifest): KubeObject & Draft => storedFormOf(manifest) as KubeObject & Draft
  // A manifest lacks what the server fills in, such as the selector of a Job. That causes errors even in an update that
  // changes nothing, so only additional errors count.
  const errorsWithoutChange = validateUpdate(stored(after), stored(after), '')
  return validateUpdate(stored(after), stored(before), '').length > errorsWithoutChange.length
}

/** The manifests in which the changes touch an immutable field. */
export const refusedUpdates = (changes: readonly ObjectChange[]): readonly Manifest[] =>
  unique(changes.map(changedManifestOf)).filter((before) => isUpdateRefused(before, withChanges([before], changes)[0]!))
