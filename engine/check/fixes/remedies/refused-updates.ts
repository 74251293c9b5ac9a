/** A trial only creates objects. This runs the update validation of the API server, to find the changes that it would reject for an existing object. */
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
  // A manifest lacks what the server fills in, such as the selector of a Job. The errors about that come without any change too.
  const unrelated = validateUpdate(stored(after), stored(after), '')
  return validateUpdate(stored(after), stored(before), '').length > unrelated.length
}

/** The manifests in which the changes touch an immutable field. */
export const refusedUpdates = (changes: readonly ObjectChange[]): readonly Manifest[] =>
  unique(changes.map(changedManifestOf)).filter((before) => isUpdateRefused(before, withChanges([before], changes)[0]!))
