/**
 * Wrappers around a `FileTree` (a read-only file system) that add or hide paths, so that the old revision (`--base`) and the new one can
 * be loaded with the same paths.
 */

import type { FileTree } from '../../model/files/file-tree.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'

/** A path that only one revision has is an empty folder in the other, so that both can be asked for it. */
export function withEmptyFolders(files: FileTree, paths: readonly string[]): FileTree {
  if (paths.length === 0) return files
  const empty = new Set(paths.map(files.realPath))
  const isEmpty = (path: string): boolean => !files.stat(path) && empty.has(files.realPath(path))
  return {
    ...files,
    stat: (path) => (isEmpty(path) ? { isFolder: true, size: 0 } : files.stat(path)),
    list: (path) => (isEmpty(path) ? [] : files.list(path)),
  }
}

export function withoutPath(files: FileTree, hidden: string): FileTree {
  const realPath = files.realPath(hidden)
  return { ...files, stat: (path) => (files.realPath(path) === realPath ? undefined : files.stat(path)) }
}

/** Lets the old revision (`base`) read downloaded charts and repositories from the cache that is mounted in `files`. */
export function withRemoteSources(base: FileTree, files: FileTree): FileTree {
  if (!files.locate) return base
  const treeOf = (path: string): FileTree => (isRemotePath(path) ? files : base)
  return {
    ...base,
    locate: files.locate,
    stat: (path) => treeOf(path).stat(path),
    list: (path) => treeOf(path).list(path),
    read: (path) => treeOf(path).read(path),
    realPath: (path) => treeOf(path).realPath(path),
    refusal: (path) => treeOf(path).refusal?.(path),
    gitRemotes: (root) => treeOf(root).gitRemotes?.(root) ?? [],
  }
}
