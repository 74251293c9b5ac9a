/** Lists the files of a repository that may belong to its pipeline, and the sources that they may name. It reads none of them. */

import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { type FolderContents, type VisitedFolder, walkFolder } from '../discovery/walk.ts'
import { gitignoreIn, type IgnoreRules, matches } from '../files/exclusions.ts'
import { workTreeRootOf } from '../files/work-tree.ts'
import { CI_FOLDER, fileTypesIn, type PipelineFileType } from './file-types.ts'

export type FoundPipelineFile = TypedFile<PipelineFileType>

export interface FoundPipelineFiles extends FolderContents {
  readonly pipelineFiles: readonly FoundPipelineFile[]
}

const CI_FOLDER_DEPTH = 3

/** The root of the git work tree that a folder is in, or else the folder itself. */
export const repositoryRootOf = (files: FileTree, folder: string): string => workTreeRootOf(files, folder) ?? folder

export interface TypedFile<Type> {
  readonly path: string
  readonly type: Type
}

/** Returns the function that gives the type of each name in a folder, or undefined for a file of no interest. */
type FileTypes<Type> = (folder: string) => (name: string) => Type | undefined

/** The files in a folder, and in the CI folders in it. `depth` counts the levels of those. */
function candidatesIn<Type>(
  files: FileTree,
  folder: string,
  typesIn: FileTypes<Type>,
  depth = 0,
): readonly TypedFile<Type>[] {
  const typeOf = typesIn(folder)
  const entersFolder = (name: string): boolean =>
    depth === 0 ? name.startsWith('.') && CI_FOLDER.test(name) : depth < CI_FOLDER_DEPTH && name !== 'node_modules'
  return sortedNames(files, folder).flatMap((name) => {
    if (entersFolder(name) && isFolder(files, join(folder, name)))
      return candidatesIn(files, join(folder, name), typesIn, depth + 1)
    const type = typeOf(name)
    return type && isFile(files, join(folder, name)) ? { path: join(folder, name), type } : []
  })
}

/** The files that have a type, in a folder and in its CI folders. Those that git ignores or that are excluded are left out. */
export function typedFilesIn<Type>(
  files: FileTree,
  folder: VisitedFolder,
  typesIn: FileTypes<Type>,
  excludes: readonly IgnoreRules[] = [],
): readonly TypedFile<Type>[] {
  const isLeftOut = (path: string): boolean =>
    [folder.gitignores, ...excludes.map((rules) => [rules])].some((rules) =>
      matches(rules, files.realPath(path), /* isFolder */ false),
    )
  return candidatesIn(files, folder.path, typesIn).filter(({ path }) => !isLeftOut(path))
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
    return visitedFolders.flatMap((visited) => typedFilesIn(files, visited, fileTypesIn, excludes))
  })
  const atRoot = contents.visited.has(files.realPath(root))
    ? []
    : typedFilesIn(files, { path: root, gitignores: gitignoreIn(files, root) }, fileTypesIn)
  return { ...contents, pipelineFiles: [...found, ...atRoot] }
}
