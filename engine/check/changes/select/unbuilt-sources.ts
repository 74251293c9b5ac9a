/**
 * Corrects the pairs of applications where a source does not build in one revision. Discovery cannot see what such a source holds, so it
 * groups the repository differently, and objects seem to be added or removed. A root is a folder that no other GitOps object deploys.
 */
import { isWithin } from '../../../std/paths.ts'
import type { Application } from '../../model/applications/application.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import { type ApplicationPair, objectKey } from './pairs.ts'
import { lacksObjects } from './unrendered.ts'

export type Side = 'before' | 'after'

export const otherSide = (side: Side): Side => (side === 'before' ? 'after' : 'before')

/** As the Kustomization that `flux bootstrap` writes does. */
const deploysItself = ({ deployedBy, manifests }: Application): boolean =>
  deployedBy !== undefined && manifests.some((one) => objectKey(one) === objectKey(deployedBy))

/** A folder that another GitOps object deployed does not count: that object is really gone, and the folder need not build alone. */
function isSameRoot(unbuilt: Application, built: Application): boolean {
  if (!built.deployedBy) return built.path === unbuilt.path
  return deploysItself(built) && (built.path === unbuilt.path || isWithin(built.deployedBy.place.file, unbuilt.path))
}

/** A folder that is renamed by the change that breaks it is recognised by the names of its files. */
function isMovedRoot(unbuilt: Application, built: Application, files: FileTree): boolean {
  if (unbuilt.manifests.length > 0 || (built.deployedBy && !deploysItself(built))) return false
  const ownFiles = built.manifests.map(({ place }) => place.file).filter((file) => isWithin(file, built.path))
  return ownFiles.length > 0 && ownFiles.every((file) => isFile(files, join(unbuilt.path, relative(built.path, file))))
}

/** A cluster's folder that does not build shows no GitOps objects, and so has no environment. It is still the same folder. */
function withRootsPaired(
  pairs: readonly ApplicationPair[],
  unbuiltSide: Side,
  files: FileTree,
): readonly ApplicationPair[] {
  const builtSide = otherSide(unbuiltSide)
  const roots = pairs.filter(
    (pair) => !pair[builtSide] && !pair[unbuiltSide]!.deployedBy && lacksObjects(pair[unbuiltSide]),
  )
  let result = pairs
  for (const root of roots) {
    const unbuilt = root[unbuiltSide]!
    const candidates = result.filter((pair) => !pair[unbuiltSide])
    const counterpart =
      candidates.find((pair) => isSameRoot(unbuilt, pair[builtSide]!)) ??
      candidates.find((pair) => isMovedRoot(unbuilt, pair[builtSide]!, files))
    if (!counterpart) continue
    const joined = { ...counterpart, [unbuiltSide]: unbuilt }
    result = result.filter((pair) => pair !== root).map((pair) => (pair === counterpart ? joined : pair))
  }
  return result
}

/** The files that a GitOps object fails to reach, as after a typing error in its path, are discovered as plain manifests. They are not new. */
function withoutStrayFiles(pairs: readonly ApplicationPair[], unbuiltSide: Side): readonly ApplicationPair[] {
  const builtSide = otherSide(unbuiltSide)
  // A render that both revisions share reaches the same files in both, and asking for them would render an indexed application.
  const failed = pairs
    .filter(({ before, after }) => before?.manifests !== after?.manifests)
    .filter((pair) => pair[builtSide]?.deployedBy && lacksObjects(pair[unbuiltSide]))
  const strayFiles = new Set(failed.flatMap((pair) => pair[builtSide]!.manifests.map(({ place }) => place.file)))
  if (strayFiles.size === 0) return pairs
  return pairs.map((pair) => {
    const application = pair[unbuiltSide]
    if (!application || application.deployedBy || application.type !== 'manifests' || !pair[builtSide]) return pair
    const ownFiles = new Set(pair[builtSide].manifests.map(({ place }) => place.file))
    const manifests = application.manifests.filter(
      ({ place }) => ownFiles.has(place.file) || !strayFiles.has(place.file),
    )
    return { ...pair, [unbuiltSide]: { ...application, manifests } }
  })
}

export function withUnbuiltSourcesPaired(
  pairs: readonly ApplicationPair[],
  oldFiles: FileTree,
  newFiles: FileTree,
): readonly ApplicationPair[] {
  const paired = withRootsPaired(withRootsPaired(pairs, 'after', newFiles), 'before', oldFiles)
  return withoutStrayFiles(withoutStrayFiles(paired, 'after'), 'before')
}
