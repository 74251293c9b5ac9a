/**
 * Restricts which files the checker can read. A checked repository is untrusted, so it must not be able to name a file
 * outside itself. The gate is a file tree in which all other paths appear not to exist. A folder is "opened" when
 * reading below it is allowed.
 */

import { getOrCompute, optimizationsEnabled, sizedCache } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import type { Config } from '../../model/applications/config.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { baseName, clean, join, parentOf, segmentsOf } from '../../model/files/paths.ts'
import { realPathWithinShares } from './network-shares.ts'
import { isChart, kustomizationFile, owningChart } from './source-folders.ts'
import { fileText } from './text.ts'

/** The paths that the user chose. Nothing here may come from the contents of a checked file. */
export interface AllowedPaths {
  /** The files and folders to check. Each opens its git work tree. */
  readonly paths: readonly string[]
  /** Other files that the user named, such as values files and the file of `--config`. */
  readonly named?: readonly string[] | undefined
  /** Unless it is also in `named`, it was discovered, and may be a link that the repository supplied. */
  readonly configFile?: string | undefined
  /** The paths given with `--allow-path`. */
  readonly allowed?: readonly string[] | undefined
}

/** A real path and the folders above it, nearest first. */
const ancestorsOf = (realPath: string): readonly string[] =>
  segmentsOf(realPath)
    .map((_, depth, names) => `/${names.slice(0, names.length - depth).join('/')}`)
    .concat('/')

/** Real paths start with a slash on every platform, but Windows opens `/C:/work` as `C:/work`, and `/\\host\share/work` as `//host/share/work`. */
export const toPlatformPath = (realPath: string): string =>
  realPath.replace(/^\/(?=[A-Za-z]:)/, '').replace(/^\/\\\\([^/\\]+)\\/, '//$1/')

export const workTreeOf = (files: FileTree, realPath: string): string | undefined =>
  ancestorsOf(realPath).find((folder) => files.stat(join(toPlatformPath(folder), '.git')))

/** True if the path passes through a symbolic link that leads out of a work tree. A pull request may have added that link. */
export function leavesWorkTree(files: FileTree, path: string): boolean {
  const names = clean(files.normalize(path)).split('/')
  return names.some((name, depth) => {
    // The root, `..` and a Windows drive cannot be links.
    if (name === '' || name === '..' || /^[A-Za-z]:$/.test(name)) return false
    const folder = depth === 0 ? '.' : `${names.slice(0, depth).join('/')}/`
    const tree = workTreeOf(files, files.realPath(folder))
    return tree !== undefined && !isWithin(files.realPath(join(folder, name)), tree)
  })
}

/** The folder with git's own data, which need not be called `.git`: that name may be a link or a file that points to it. */
function gitFolderOf(files: FileTree, tree: string): string {
  const entry = join(toPlatformPath(tree), '.git')
  const target = /^gitdir: (.+?)\r?$/m.exec(fileText(files, entry))?.[1]
  return files.realPath(target === undefined ? entry : join(toPlatformPath(tree), files.normalize(target)))
}

function gitRemotes(files: FileTree, root: string): readonly string[] {
  // The folder of a linked work tree is below that of the repository, which has the configuration.
  const folder = gitFolderOf(files, files.realPath(root)).replace(/\/worktrees\/[^/]+$/, '')
  const sections = fileText(files, join(toPlatformPath(folder), 'config')).split(/^(?=\[)/m)
  return sections.flatMap(
    (section) => (section.startsWith('[remote ') && /^\s*url\s*=\s*(\S+)/m.exec(section)?.[1]) || [],
  )
}

/** Without a work tree, a named file opens its folder: a Check names the manifests beside it. */
function foldersAllowedBy(files: FileTree, path: string): readonly string[] {
  if (!isFile(files, path)) return isFolder(files, path) ? [files.realPath(path)] : []
  return [files.realPath(owningChart(files, path) ?? parentOf(path))]
}

/** For a tree that serves one run. An error is not remembered. */
export function onceForEachPath<Answer>(ask: (path: string) => Answer): (path: string) => Answer {
  const answers = new Map<string, Answer>()
  return (path) => {
    if (!optimizationsEnabled()) return ask(path)
    const known = answers.get(path)
    if (known !== undefined || answers.has(path)) return known as Answer
    const answer = ask(path)
    answers.set(path, answer)
    return answer
  }
}

export const isInGitFolder = (path: string): boolean => /(^|\/)\.git(\/|$)/i.test(path)

/** Returns a function that says why a path may not be read, or undefined if it may. */
function refusalFinder(files: FileTree, access: AllowedPaths): (path: string) => string | undefined {
  const usable = (paths: readonly string[]): readonly string[] =>
    paths.filter((path) => path !== '-' && !leavesWorkTree(files, path)).map((path) => clean(files.normalize(path)))
  const paths = usable(access.paths).filter((path) => files.stat(path))
  const configFiles = usable(access.configFile === undefined ? [] : [access.configFile])
  const treeOf = (path: string): string | undefined => workTreeOf(files, files.realPath(path))
  const workTrees = [...new Set(paths.flatMap((path) => treeOf(path) ?? []))]
  const pathsOutsideGit = paths.filter((path) => treeOf(path) === undefined)
  // Without a work tree as the boundary, the folders of the given paths and of the Config are opened.
  const openFolders = [
    ...new Set([
      ...workTrees,
      ...(pathsOutsideGit.length > 0 ? [...pathsOutsideGit, ...configFiles] : []).flatMap((path) =>
        foldersAllowedBy(files, path),
      ),
      ...(access.allowed ?? []).map((path) => files.realPath(files.normalize(path))),
    ]),
  ]
  const named = new Set([
    ...[...usable(access.paths), ...usable(access.named ?? [])].map(files.realPath),
    // Only the folder is resolved: if a discovered Config is a link, that must not make its target readable.
    ...configFiles.map((file) => join(files.realPath(parentOf(file)), baseName(file))),
  ])
  const gitFolders = workTrees.map((tree) => gitFolderOf(files, tree))
  // An overlay's `../base` and a chart's `file://../common` are outside the path that the user named. So if a path
  // without a work tree is in the working directory, every chart and kustomization in that directory may be read.
  const isInLocalChartOrKustomization = (realPath: string): boolean =>
    pathsOutsideGit.some((path) => isWithin(files.realPath(path), files.realPath('.'))) &&
    ancestorsOf(realPath)
      .filter((folder) => isWithin(folder, files.realPath('.')))
      .some((folder) => isChart(files, toPlatformPath(folder)) || kustomizationFile(files, toPlatformPath(folder)))
  return (path) => {
    const realPath = files.realPath(path)
    if (isInGitFolder(realPath) || gitFolders.some((folder) => isWithin(realPath, folder)))
      return "is in git's own folder, which may hold credentials and is never read"
    if (
      named.has(realPath) ||
      openFolders.some((root) => isWithin(realPath, root)) ||
      isInLocalChartOrKustomization(realPath)
    )
      return undefined
    const boundary = pathsOutsideGit.length > 0 ? 'the paths given' : 'the git work tree'
    return `leads outside ${boundary}, so it is not read unless you allow it with --allow-path`
  }
}

/** A load reads a chart again for each of its releases. Texts and digests are cached by the identity of the bytes, so those are kept. */
const REMEMBERED_BYTES = 32 * 1024 * 1024

/** Returns the files that `access` allows. All others appear not to exist, and `refusal` says why. */
export function restrictedFiles(disk: FileTree, access: AllowedPaths): FileTree {
  const chosen = [access.paths, access.named, access.configFile, access.allowed].flatMap((paths) => paths ?? [])
  const files = { ...disk, realPath: onceForEachPath(realPathWithinShares(disk, chosen)) }
  const refusal = onceForEachPath(refusalFinder(files, access))
  const allowed = (path: string): string => (refusal(path) ? files.reject(`"${path}" ${refusal(path)}`) : path)
  // Discovery looks for the entry `.git` to find the root of a repository.
  const isMarker = (path: string): boolean => /(^|\/)\.git$/.test(path) && !refusal(parentOf(path))
  const contents = sizedCache<string, Uint8Array>(REMEMBERED_BYTES, ({ length }) => length)
  return {
    ...files,
    refusal,
    gitRemotes: onceForEachPath((root) => gitRemotes(files, root)),
    stat: onceForEachPath((path) => (refusal(path) && !isMarker(path) ? undefined : files.stat(path))),
    list: onceForEachPath((path) => files.list(allowed(path))),
    read: (path) => getOrCompute(contents, path, () => files.read(allowed(path))),
  }
}

/** Without paths, the Config's sources are checked, or else the working directory. */
export const checkedPaths = (disk: FileTree, { paths, configFile }: AllowedPaths): readonly string[] =>
  paths.length > 0 ? paths : [configFile === undefined ? '.' : parentOf(disk.normalize(configFile))]

/** Reads the Config through the gate, and returns it with the gate for the run. */
export function restrictFilesAndLoadConfig(
  disk: FileTree,
  access: AllowedPaths,
  loadConfig: (files: FileTree) => Config,
): { readonly files: FileTree; readonly config: Config } {
  const { paths, configFile } = access
  const implied = configFile === undefined ? paths : checkedPaths(disk, access)
  const files = restrictedFiles(disk, { ...access, paths: implied })
  const config = loadConfig(files)
  // Only the loaded Config shows whether the working directory is checked, so that is opened in a second gate.
  const checksWorkingDirectory = paths.length === 0 && !config.sources
  return {
    config,
    files: checksWorkingDirectory ? restrictedFiles(disk, { ...access, paths: [...implied, '.'] }) : files,
  }
}
