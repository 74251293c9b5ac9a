/** Lists the files of a repository that may belong to its pipeline, and the sources that they may name. It reads none of them. */

import { type FileTree, isFile, isFolder, sortedNames } from '../../model/file-tree.ts'
import { join } from '../../model/paths.ts'
import { type FolderContents, type VisitedFolder, walkFolder } from '../discovery/walk.ts'
import { gitignoreIn, type IgnoreRules, matches } from '../files/exclusions.ts'
import { workTreeRootOf } from '../files/work-tree.ts'
import { CI_FOLDER, fileTypesIn, type PipelineFileType } from './file-types.ts'

export interface FoundPipelineFile {
  readonly path: string
  readonly type: PipelineFileType
}

export interface FoundPipelineFiles extends FolderContents {
  readonly pipelineFiles: readonly FoundPipelineFile[]
}

const CI_FOLDER_DEPTH = 3

/** The root of the git work tree that a folder is in, or else the folder itself. */
export const repositoryRootOf = (files: FileTree, folder: string): string => workTreeRootOf(files, folder) ?? folder

/** The files in a folder, and in the CI folders in it. `depth` counts the levels of those. */
function candidatesIn(files: FileTree, folder: string, depth = 0): readonly FoundPipelineFile[] {
  const typeOf = fileTypesIn(folder)
  const entersFolder = (name: string): boolean =>
    depth === 0 ? name.startsWith('.') && CI_FOLDER.test(name) : depth < CI_FOLDER_DEPTH && name !== 'node_modules'
  return sortedNames(files, folder).flatMap((name) => {
    if (entersFolder(name) && isFolder(files, join(folder, name)))
      return candidatesIn(files, join(folder, name), depth + 1)
    const type = typeOf(name)
    return type && isFile(files, join(folder, name)) ? { path: join(folder, name), type } : []
  })
}

function pipelineFilesIn(
  files: FileTree,
  folder: VisitedFolder,
  excludes: readonly IgnoreRules[],
): readonly FoundPipelineFile[] {
  const isLeftOut = (path: string): boolean =>
    [folder.gitignores, ...excludes.map((rules) => [rules])].some((rules) =>
      matches(rules, files.realPath(path), /* isFolder */ false),
    )
  return candidatesIn(files, folder.path).filter(({ path }) => !isLeftOut(path))
}

/** Searches these folders of a repository. If its root is not among them, the files at the root and its CI folders are added. */
export function findPipelineFiles(
  files: FileTree,
  root: string,
  folders: readonly string[],
  excludesOf: (folder: string) => readonly IgnoreRules[],
): FoundPipelineFiles {
  const lists = { charts: [], kustomizations: [], files: [], toolInputs: [], hiddenFolders: [] }
  const contents: FolderContents = { ...lists, visited: new Set() }
  const found = folders.flatMap((folder) => {
    const excludes = excludesOf(folder)
    const visitedFolders: VisitedFolder[] = []
    walkFolder(files, folder, excludes, { ...contents, visitedFolders })
    return visitedFolders.flatMap((visited) => pipelineFilesIn(files, visited, excludes))
  })
  const atRoot = contents.visited.has(files.realPath(root))
    ? []
    : pipelineFilesIn(files, { path: root, gitignores: gitignoreIn(files, root) }, [])
  return { ...contents, pipelineFiles: [...found, ...atRoot] }
}
