/** Finds the kustomizations of the repository that are outside the checked paths, and yet include a file that a fix edits. */

import { lazy } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import { loadManifests } from '../../load/discovery/discover.ts'
import { repositoryRoot } from '../../load/entry-points/entry-points.ts'
import { referenceFinder } from '../../load/files/kustomize-references.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import type { Config } from '../../model/applications/config.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import { targetsIn } from '../remedies/catalogue.ts'
import type { WorkloadSource } from './subject.ts'

/** The user did not name this folder, so it is no error if it cannot be read, as with the data directory of a local database. */
function namesIn(files: FileTree, folder: string): readonly string[] {
  try {
    return files.list(folder)
  } catch {
    return []
  }
}

function kustomizationsBelow(files: FileTree, folder: string, visited: Set<string>): readonly string[] {
  if (!isFolder(files, folder) || visited.has(files.realPath(folder))) return []
  visited.add(files.realPath(folder))
  const names = namesIn(files, folder).filter((name) => !name.startsWith('.') && name !== 'node_modules')
  const below = names.toSorted().flatMap((name) => kustomizationsBelow(files, join(folder, name), visited))
  return kustomizationFile(files, folder) ? [folder, ...below] : below
}

/** Returns a function that gives those which include one of the edited files. */
export function uncheckedOverlayFinder(
  files: FileTree,
  checkedPaths: readonly string[],
  config: Config,
): (edited: readonly string[]) => readonly WorkloadSource[] {
  const isChecked = (folder: string): boolean =>
    checkedPaths.some((path) => isWithin(files.realPath(folder), files.realPath(path)))
  const unchecked = lazy(() => {
    const roots = checkedPaths.map((path) => repositoryRoot(files, isFolder(files, path) ? path : parentOf(path)))
    const visited = new Set(checkedPaths.map((path) => files.realPath(path)))
    return roots.flatMap((root) => kustomizationsBelow(files, root, visited)).filter((folder) => !isChecked(folder))
  })
  const referencesOf = referenceFinder(files)
  return (edited) => {
    const realPaths = edited.map((path) => files.realPath(path))
    const includesEdit = (folder: string): boolean =>
      referencesOf(folder).some(({ file, path }) => [file, path].some((one) => realPaths.includes(files.realPath(one))))
    return unchecked()
      .filter(includesEdit)
      .map((folder) => ({
        id: folder,
        name: folder,
        targets: lazy(() => targetsIn(loadManifests(files, [folder], { config }).manifests, { images: config.images })),
      }))
  }
}
