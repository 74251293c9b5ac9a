/**
 * Keeps a checked file from making Windows connect to a host. Merely resolving `//host/share` logs the user in there, so such a path is
 * recognised by its text.
 */
import type { FileTree } from '../../model/files/file-tree.ts'

/**
 * Captures the host and the share. Either slash separates them, `\??\` starts a device path, and `..` can move a segment that starts
 * with a backslash to the root.
 */
const SHARE = /(?:^[\\/]{2,}|^[\\/](?=\?\?)|\/\\+)([^\\/]+[\\/]*[^\\/]*)/g

/** The real path of everything on a share that is not opened. It is outside every repository. */
const FOREIGN_SHARE = '/(network share)'

const sharesIn = (path: string): readonly string[] =>
  Array.from(path.matchAll(SHARE), ([, share]) => share!.replace(/[\\/]+/, '/').toLowerCase())

export const mayNameShare = (path: string): boolean => sharesIn(path).length > 0

/** @param chosen The paths that the user chose. Only their shares and that of the working directory are resolved. */
export function realPathWithinShares(disk: FileTree, chosen: readonly string[]): FileTree['realPath'] {
  const isWindows = disk.normalize('\\') === '/'
  if (!isWindows) return disk.realPath
  const opened = new Set(['.', ...chosen].flatMap((path) => [path, disk.realPath(path)]).flatMap(sharesIn))
  return (path) => (sharesIn(path).every((share) => opened.has(share)) ? disk.realPath(path) : FOREIGN_SHARE)
}
