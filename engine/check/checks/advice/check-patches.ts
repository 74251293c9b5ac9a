/**
 * Turns the fix of a Check into patches of its source files. If the fix changes the Deployment `web`, and a step
 * applies another version of it from `web-v2.yaml`, that file gets a patch too, because the step would otherwise undo
 * the fix.
 */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { patchFor } from '../../fixes/patch/patch-for.ts'
import { changedManifestOf, type ObjectChange, type Patch, type PatchSource } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import { changesOfVersion } from './changed-inputs.ts'

/**
 * Returns one patch for each application that changes, and one for each file of a step that does.
 * @param inSteps The manifests that the steps apply.
 * @param restrict May limit the paths in which a source is edited.
 */
export function patchesOfCheck(
  files: FileTree,
  inputs: LoadedInputs,
  inSteps: readonly Manifest[],
  changes: readonly ObjectChange[],
  restrict = (source: PatchSource): PatchSource => source,
): readonly Patch[] {
  const changesOfDeployed = changes.filter((change) => inputs.manifests.includes(changedManifestOf(change)))
  const applicationOf = (change: ObjectChange): PatchSource | undefined =>
    inputs.applications?.find(({ manifests }) => manifests.includes(changedManifestOf(change)))
  const applicationPatches = unique(changesOfDeployed.map(applicationOf)).map((application) => {
    const ownChanges = changesOfDeployed.filter((change) => applicationOf(change) === application)
    return patchFor(files, restrict(application ?? { manifests: inputs.manifests }), ownChanges)
  })

  // A step may apply the very file or chart that was deployed, which must not be patched twice.
  const positionOf = ({ place }: Manifest): string => `${files.realPath(place.file)}:${place.line}`
  const patchedPositions = changesOfDeployed.map(changedManifestOf).map(positionOf)
  const changesOfSteps = inSteps
    .filter((version) => !patchedPositions.includes(positionOf(version)) && !inputs.fromCharts?.includes(version))
    .flatMap((version) => changesOfVersion(version, changes))
  const changesByFile = [...groupBy(changesOfSteps, ({ target }) => target.place.file).values()]
  const stepPatches = changesByFile.map((ownChanges) => patchFor(files, restrict({ manifests: inSteps }), ownChanges))
  return [...applicationPatches, ...stepPatches]
}
