/** Makes the patches for changes of a Check's manifests. The files of its steps get them too, because a step would otherwise undo them. */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { patchFor } from '../../fixes/patch/patch-for.ts'
import { changedManifestOf, type ObjectChange, type Patch, type PatchSource } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import { changesOfVersion } from './changed-inputs.ts'

/** One patch for each source that changes. `restrict` may limit the paths in which a source is edited. */
export function patchesOfCheck(
  files: FileTree,
  inputs: LoadedInputs,
  inSteps: readonly Manifest[],
  changes: readonly ObjectChange[],
  restrict = (source: PatchSource): PatchSource => source,
): readonly Patch[] {
  const deployed = changes.filter((change) => inputs.manifests.includes(changedManifestOf(change)))
  const sourceOf = (change: ObjectChange): PatchSource | undefined =>
    inputs.applications?.find(({ manifests }) => manifests.includes(changedManifestOf(change)))
  const patches = unique(deployed.map(sourceOf)).map((source) => {
    const own = deployed.filter((change) => sourceOf(change) === source)
    return patchFor(files, restrict(source ?? { manifests: inputs.manifests }), own)
  })
  const positionOf = ({ place }: Manifest): string => `${files.realPath(place.file)}:${place.line}`
  const edited = deployed.map(changedManifestOf).map(positionOf)
  const ofSteps = inSteps
    .filter((version) => !edited.includes(positionOf(version)) && !inputs.fromCharts?.includes(version))
    .flatMap((version) => changesOfVersion(version, changes))
  const byFile = [...groupBy(ofSteps, ({ target }) => target.place.file).values()]
  return [...patches, ...byFile.map((own) => patchFor(files, restrict({ manifests: inSteps }), own))]
}
