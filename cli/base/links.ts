/**
 * Follows the symbolic links of a work tree in which git has written them as text files, as it does with `core.symlinks=false`.
 *
 * They are followed only when the base is a git ref. Any other run reads them as the text files that they are.
 */

import { lstatSync } from 'node:fs'
import { mayNameShare } from '../../engine/check/load/files/network-shares.ts'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { join, parentOf, relative } from '../../engine/check/model/files/paths.ts'
import { isWithin } from '../../engine/std/paths.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { MAX_LINKS } from '../disk/files.ts'
import { gitAnswer, recordsOf, runGit, splitAtTab } from './git.ts'

/**
 * Where a link in `folder` with these contents leads, as an absolute path with one leading slash. Undefined if it could
 * name a network share, which Windows would connect to.
 */
export function linkTarget(folder: string, contents: Uint8Array): string | undefined {
  const target = Buffer.from(contents).toString()
  const written = target.startsWith('/') ? target.replace(/^\/+/, '/') : `./${target}`
  if (mayNameShare(written)) return undefined
  return target.startsWith('/') ? written : `${folder}/${target}`
}

const LINK_MODE = '120000'
const SUBMODULE_MODE = '160000'

/** The real paths of the links in git's index that are regular files on disk, including those in submodules. */
function indexedTextLinks(disk: FileTree, root: string): readonly string[] {
  return recordsOf(runGit(root, ['ls-files', '-z', '--stage'])).flatMap((record) => {
    const [name, fields] = splitAtTab(record)
    const isLink = fields.startsWith(LINK_MODE)
    if (!isLink && !fields.startsWith(SUBMODULE_MODE)) return []
    const path = join(root, name)
    const file = toPlatformPath(path)
    if (disk.realPath(file) !== path) return []
    if (isLink) return unlessFailing(() => lstatSync(file).isFile()) ? [path] : []
    return disk.stat(join(file, '.git')) ? indexedTextLinks(disk, path) : []
  })
}

/** The real paths of the links that are text files. */
export function textLinksIn(disk: FileTree, root: string): ReadonlySet<string> {
  const hasRealLinks = gitAnswer(root, ['config', '--bool', 'core.symlinks']) !== 'false'
  return new Set(hasRealLinks ? [] : indexedTextLinks(disk, root))
}

/**
 * Makes the text files in `links` act as real links, so that the check of which paths may be read sees where they lead.
 */
export function withTextLinksFollowed(disk: FileTree, root: string, links: ReadonlySet<string>): FileTree {
  if (links.size === 0) return disk

  function linkOn(realPath: string): string | undefined {
    if (realPath === root || !isWithin(realPath, root)) return undefined
    return links.has(realPath) ? realPath : linkOn(parentOf(realPath))
  }

  /** A path that the disk can open. Undefined if the links lead nowhere. */
  function follow(path: string, count = 0): string | undefined {
    const realPath = disk.realPath(path)
    const link = linkOn(realPath)
    if (link === undefined) return path
    const target = count < MAX_LINKS ? linkTarget(parentOf(link), disk.read(toPlatformPath(link))) : undefined
    return target && follow(toPlatformPath(join(target, relative(link, realPath) || '.')), count + 1)
  }

  const existing = (path: string): string => follow(path) ?? disk.reject(`there is no file or folder "${path}"`)
  return {
    ...disk,
    stat(path) {
      const target = follow(path)
      return target === undefined ? undefined : disk.stat(target)
    },
    list: (path) => disk.list(existing(path)),
    read: (path) => disk.read(existing(path)),
    realPath: (path) => disk.realPath(follow(path) ?? path),
  }
}
