/** Finds the comment that switches a source off: an entry of a kustomization, the path of a Flux or Argo CD object, or a command of the pipeline. */
import { lazy } from '../../../std/cache.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { Place } from '../../model/findings/finding.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'

const COMMENTED_ENTRY = /^[ \t]*#[ \t]*-[ \t]+["']?([\w./-]+)["']?[ \t]*(?:#.*)?$/
const COMMENTED_PATH = /^[ \t]*#[ \t]*path:[ \t]+["']?([\w./-]+)["']?[ \t]*$/
/** The comment begins with the command. After other words, as in `# For production: kubectl …`, it is an instruction for a person. */
const COMMENTED_COMMAND =
  /^[ \t]*(?:#|\/\/)[ \t#@-]*(?:(?:run:|sh) ['"]?)?(?:sudo )?(?:\$[({])?(?:kubectl|kustomize|helm)\b/i
const SOURCE_ARGUMENT = /(?:-k|-f|--kustomize|--filename|build)[ =]["']?([\w./-]+)/g

interface Comment {
  readonly path: string
  readonly place: Place
}

function commentsIn(files: FileTree, file: string, pathsIn: (line: string) => readonly string[]): readonly Comment[] {
  return fileText(files, file, 'scan')
    .split(/\r?\n/)
    .flatMap((text, index) => pathsIn(text).map((path) => ({ path, place: { file, line: index + 1, column: 1 } })))
}

const commentedEntries = (files: FileTree, folder: string): readonly Comment[] =>
  commentsIn(files, kustomizationFile(files, folder)!, (line) => {
    const [, entry] = COMMENTED_ENTRY.exec(line) ?? []
    return entry === undefined ? [] : [join(folder, entry)]
  })

const commentedCommands = (files: FileTree, roots: readonly string[], script: string): readonly Comment[] =>
  commentsIn(files, script, (line) => {
    const paths = COMMENTED_COMMAND.test(line) ? [...line.matchAll(SOURCE_ARGUMENT)].map(([, path]) => path!) : []
    return roots.flatMap((root) => paths.map((path) => join(root, path)))
  })

const commentedPaths = (files: FileTree, roots: readonly string[], deployerFile: string): readonly Comment[] =>
  commentsIn(files, deployerFile, (line) => {
    const [, path] = COMMENTED_PATH.exec(line) ?? []
    return path === undefined ? [] : roots.map((root) => join(root, path))
  })

export interface CommentSources {
  readonly roots: readonly string[]
  readonly kustomizations: readonly string[]
  /** The files of the pipeline. */
  readonly scripts: readonly string[]
  /** The files with Flux or Argo CD objects. */
  readonly deployerFiles: readonly string[]
}

/** Returns a function that finds the comment for a file or folder. The path in a comment is only compared, and never opened. */
export function commentFinder(files: FileTree, sources: CommentSources): (path: string) => Place | undefined {
  const places = lazy(() => {
    const comments = [
      ...sources.scripts.flatMap((script) => commentedCommands(files, sources.roots, script)),
      ...sources.deployerFiles.flatMap((file) => commentedPaths(files, sources.roots, file)),
      ...sources.kustomizations.flatMap((folder) => commentedEntries(files, folder)),
    ]
    return new Map(comments.map(({ path, place }) => [path, place]))
  })
  return (path) => places().get(path)
}
