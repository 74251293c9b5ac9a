/**
 * Finds the charts, kustomizations and manifests in hidden folders, such as `.ci`. Discovery does not check these folders, so the report
 * lists such files as skipped.
 */
import { type Application, HIDDEN_BY_GITIGNORE, type Skipped } from '../../model/applications/application.ts'
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import { fileText } from '../files/text.ts'
import { resemblesManifest } from './classify.ts'
import { type FolderContents, MANIFEST_NAME } from './walk.ts'

/** Most hidden folders belong to tools and may be huge, so only a sample is read. */
const MAX_DEPTH = 3
const MAX_ENTRIES = 200
const MAX_BYTES = 256 * 1024

const SOURCE_NAME = /^(Chart|kustomization)\.ya?ml$/

function isDeployable(files: FileTree, path: string): boolean {
  if (!MANIFEST_NAME.test(path) || !isFile(files, path)) return false
  if (SOURCE_NAME.test(baseName(path))) return true
  return files.stat(path)!.size <= MAX_BYTES && resemblesManifest(fileText(files, path, 'scan'))
}

/** The paths in a folder. For a chart or a kustomization, only its main file is returned, so that it is listed once. */
function entriesOf(files: FileTree, folder: string): readonly string[] {
  const names = sortedNames(files, folder)
  const source = names.find((name) => SOURCE_NAME.test(name))
  return (source ? [source] : names).map((name) => join(folder, name))
}

/** The charts, kustomizations and manifests, level by level. `checked` has the real paths to leave out. */
function deployablesIn(files: FileTree, folder: string, checked: ReadonlySet<string>): readonly string[] {
  const isUnchecked = (path: string): boolean => !checked.has(files.realPath(path))
  const found: string[] = []
  let level = [folder].filter(isUnchecked)
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    level = level
      .filter((path) => isFolder(files, path))
      .flatMap((path) => entriesOf(files, path))
      .slice(0, MAX_ENTRIES)
      .filter(isUnchecked)
    found.push(...level.filter((path) => isDeployable(files, path)))
  }
  return found
}

/**
 * The files in hidden folders that the user did not name and that no application deploys. Files are listed instead of folders, because
 * one file may turn out to be used while its neighbour is not.
 */
export function skippedInHiddenFolders(
  files: FileTree,
  { hiddenFolders, visited }: FolderContents,
  applications: readonly Pick<Application, 'path'>[],
): readonly Skipped[] {
  if (hiddenFolders.length === 0) return []
  const checked = new Set([...visited, ...applications.map(({ path }) => files.realPath(path))])
  return hiddenFolders
    .flatMap((folder) => deployablesIn(files, folder, checked))
    .map((file) => ({ file, reason: 'in a hidden folder', remedy: 'name the folder to check it' }))
}

/** The charts and kustomizations that a .gitignore file hides, unless they were checked all the same. */
export const skippedAsIgnored = (
  files: FileTree,
  { ignoredSources = [], visited }: FolderContents,
  applications: readonly Pick<Application, 'path'>[],
): readonly Skipped[] =>
  ignoredSources
    .filter((file) => !visited.has(files.realPath(parentOf(file))))
    .filter((file) => !applications.some(({ path }) => path === parentOf(file)))
    .map((file) => ({ file, reason: HIDDEN_BY_GITIGNORE, remedy: 'name the folder to check it' }))
