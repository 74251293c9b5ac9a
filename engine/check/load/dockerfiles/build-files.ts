/**
 * Lists the Dockerfiles of a repository, and the Compose and pipeline files that may build them. It recognises them by
 * their names, and opens no file other than .gitignore.
 *
 * Source code can be far larger than the manifests, so the search goes level by level, and stops after `MAX_FOLDERS`
 * folders.
 */
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, join } from '../../model/files/paths.ts'
import { isTestData } from '../discovery/test-data.ts'
import type { VisitedFolder } from '../discovery/walk.ts'
import { gitignoreIn, matches } from '../files/exclusions.ts'
import { fileTypesIn, type PipelineFileType } from '../pipeline/file-types.ts'
import { type FoundPipelineFile, typedFilesIn } from '../pipeline/pipeline-files.ts'

export interface BuildFiles {
  readonly dockerfiles: readonly string[]
  readonly composeFiles: readonly string[]
  readonly pipelineFiles: readonly FoundPipelineFile[]
}

/**
 * Matches the name of a Dockerfile or a Containerfile. The first group captures NAME in `NAME.Dockerfile`, and the
 * second in `Dockerfile.NAME` or `Dockerfile-NAME`. The long list excludes files such as `Dockerfile.md` and
 * `Dockerfile.bak`.
 */
export const DOCKERFILE_NAME =
  /^(?:(.+)\.)?(?:docker|container)file(?:[._-](?!(?:.*\.)?(?:dockerignore|md|j2|tm?pl|template|in|bak|old|orig|[jt]s|go|py|rb|sh|ya?ml)$)(.+))?$/i

const COMPOSE_NAME = /^(?:docker-)?compose(?:[.-].+)?\.ya?ml$/

const MAX_FOLDERS = 2000

/** These hold the code of others, or programs that only illustrate something. */
const FOREIGN_FOLDER = /^(?:node_modules|vendor|third[-_]party|venv|site-packages|examples?|samples?)$/

/**
 * Matches names such as `main.go`, which are taken for files without asking. Asking whether an entry is a folder is the
 * main cost.
 */
const SOURCE_FILE =
  /\.(?:[cm]?[jt]sx?|go|py|rb|rs|java|kt|cs|php|[ch](?:pp)?|s?css|html|md|txt|json|ya?ml|xml|png|jpe?g|svg)$/

/**
 * Whether the search enters the folder. It skips hidden ones except `.docker`. The files in CI folders such as
 * `.github` are still found, because they are listed together with the folder above.
 */
const isSearched = (files: FileTree, folder: string): boolean => {
  const name = baseName(folder)
  return name.startsWith('.') ? name === '.docker' : !FOREIGN_FOLDER.test(name) && !isTestData(files, folder)
}

/** Symbolic links to folders are not followed. */
function subfoldersOf(files: FileTree, { path: folder, gitignores }: VisitedFolder): readonly VisitedFolder[] {
  const realFolder = files.realPath(folder)
  return sortedNames(files, folder)
    .filter((name) => !SOURCE_FILE.test(name) && isFolder(files, join(folder, name)))
    .filter((name) => !matches(gitignores, join(realFolder, name), /* isFolder */ true))
    .map((name) => join(folder, name))
    .filter((path) => files.realPath(path) === join(realFolder, baseName(path)) && isSearched(files, path))
    .map((path) => ({ path, gitignores: [...gitignores, ...gitignoreIn(files, path)] }))
}

function searchedFolders(files: FileTree, root: string): readonly VisitedFolder[] {
  const folders: VisitedFolder[] = isFolder(files, root) ? [{ path: root, gitignores: gitignoreIn(files, root) }] : []
  for (let at = 0; at < folders.length && folders.length < MAX_FOLDERS; at++)
    for (const folder of subfoldersOf(files, folders[at]!)) folders.push(folder)
  return folders.slice(0, MAX_FOLDERS)
}

type BuildFileType = 'dockerfile' | 'compose' | PipelineFileType

function buildFileTypesIn(folder: string): (name: string) => BuildFileType | undefined {
  const pipelineTypeOf = fileTypesIn(folder)
  return (name) => {
    if (DOCKERFILE_NAME.test(name)) return 'dockerfile'
    if (COMPOSE_NAME.test(name)) return 'compose'
    const type = pipelineTypeOf(name)
    return type === 'program' || type === 'terraform' ? undefined : type
  }
}

export function findBuildFiles(files: FileTree, root: string): BuildFiles {
  const found = searchedFolders(files, root).flatMap((folder) => typedFilesIn(files, folder, buildFileTypesIn))
  const pathsOf = (wanted: BuildFileType): readonly string[] =>
    found.filter(({ type }) => type === wanted).map(({ path }) => path)
  return {
    dockerfiles: pathsOf('dockerfile'),
    composeFiles: pathsOf('compose'),
    pipelineFiles: found.flatMap(({ path, type }) =>
      type === 'dockerfile' || type === 'compose' ? [] : { path, type },
    ),
  }
}
