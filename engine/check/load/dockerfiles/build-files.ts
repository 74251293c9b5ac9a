/**
 * Lists the Dockerfiles of a repository, and the Compose and pipeline files that may build them. It reads only .gitignore files. Source code can be far
 * larger than the manifests, so the search goes level by level, and stops after a fixed number of folders.
 */
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/file-tree.ts'
import { baseName, join } from '../../model/paths.ts'
import { isTestData } from '../discovery/test-data.ts'
import { gitignoreIn, type IgnoreRules, matches } from '../files/exclusions.ts'
import { CI_FOLDER, fileTypesIn } from '../pipeline/file-types.ts'
import type { FoundPipelineFile } from '../pipeline/pipeline-files.ts'

export interface BuildFiles {
  readonly dockerfiles: string[]
  readonly composeFiles: string[]
  readonly pipelineFiles: FoundPipelineFile[]
}

/** Captures NAME in `NAME.Dockerfile`, or else in `Dockerfile.NAME` and `Dockerfile-NAME`. */
export const DOCKERFILE_NAME =
  /^(?:(.+)\.)?(?:docker|container)file(?:[._-](?!(?:.*\.)?(?:dockerignore|md|j2|tm?pl|template|in|bak|old|orig|[jt]s|go|py|rb|sh|ya?ml)$)(.+))?$/i

const COMPOSE_NAME = /^(?:docker-)?compose(?:[.-].+)?\.ya?ml$/

const MAX_FOLDERS = 2000

/** These hold the code of others, or programs that only illustrate something. */
const FOREIGN_FOLDER = /^(?:node_modules|vendor|third[-_]party|venv|site-packages|examples?|samples?)$/

/** Asking whether an entry is a folder is the main cost, and a name such as `main.go` spares that. */
const SOURCE_FILE =
  /\.(?:[cm]?[jt]sx?|go|py|rb|rs|java|kt|cs|php|[ch](?:pp)?|s?css|html|md|txt|json|ya?ml|xml|png|jpe?g|svg)$/

const isSearched = (files: FileTree, folder: string): boolean => {
  const name = baseName(folder)
  return name.startsWith('.')
    ? CI_FOLDER.test(name) || name === '.docker'
    : !FOREIGN_FOLDER.test(name) && !isTestData(files, folder)
}

interface Folder {
  readonly path: string
  readonly gitignores: readonly IgnoreRules[]
}

/** Adds the files of a folder to `found`, and returns its subfolders. Symbolic links to folders are not followed. */
function visitFolder(
  files: FileTree,
  { path: folder, gitignores: above }: Folder,
  found: BuildFiles,
): readonly Folder[] {
  const names = sortedNames(files, folder)
  const realFolder = files.realPath(folder)
  const gitignores = names.includes('.gitignore') ? [...above, ...gitignoreIn(files, folder)] : above
  const isIgnored = (name: string, isFolder: boolean): boolean => matches(gitignores, join(realFolder, name), isFolder)
  const isCommitted = (name: string): boolean => isFile(files, join(folder, name)) && !isIgnored(name, false)
  const typeOf = fileTypesIn(folder)
  for (const name of names) {
    const path = join(folder, name)
    const type = typeOf(name)
    if (DOCKERFILE_NAME.test(name) && isCommitted(name)) found.dockerfiles.push(path)
    else if (COMPOSE_NAME.test(name) && isCommitted(name)) found.composeFiles.push(path)
    else if (type && !/^(?:program|terraform)$/.test(type) && isCommitted(name))
      found.pipelineFiles.push({ path, type })
  }
  return names
    .filter((name) => !SOURCE_FILE.test(name) && isFolder(files, join(folder, name)) && !isIgnored(name, true))
    .map((name) => ({ path: join(folder, name), gitignores }))
    .filter(({ path }) => files.realPath(path) === join(realFolder, baseName(path)) && isSearched(files, path))
}

export function findBuildFiles(files: FileTree, root: string): BuildFiles {
  const found: BuildFiles = { dockerfiles: [], composeFiles: [], pipelineFiles: [] }
  const folders: Folder[] = isFolder(files, root) ? [{ path: root, gitignores: [] }] : []
  for (let at = 0; at < Math.min(folders.length, MAX_FOLDERS); at++)
    for (const folder of visitFolder(files, folders[at]!, found)) folders.push(folder)
  return found
}
