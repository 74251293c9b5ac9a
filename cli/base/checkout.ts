/**
 * Finds how a git work tree differs from its commit: ignored files, sparse checkout, filters and line endings. The same
 * differences are applied to the base, so that the two are comparable.
 */

import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { type FileTree, isFile } from '../../engine/check/model/file-tree.ts'
import { join, parentOf } from '../../engine/check/model/paths.ts'
import { lazy, optimizationsEnabled } from '../../engine/std/cache.ts'
import { isBlob } from './changed-files.ts'
import { recordsOf, runGit } from './git.ts'
import type { Entry } from './objects.ts'

/** Its paths are relative to the work tree. */
export interface Checkout {
  /** Untracked files and folders that git ignores. */
  readonly ignored: readonly string[]
  /** The files and folders that a sparse checkout leaves out. */
  readonly leftOut: ReadonlySet<string>
  /** The contents that a checkout of this blob would have. */
  readonly contentsOf: (entry: Entry, readBlob: () => Uint8Array) => Uint8Array
}

const FILTERED = /^(version https:\/\/git-lfs\.|\0GITCRYPT)/

const asText = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')

const splitAtTab = (record: string): readonly [string, string] => [
  record.slice(record.indexOf('\t') + 1),
  record.slice(0, record.indexOf('\t')),
]

export function checkoutOf(disk: FileTree, root: string): Checkout {
  const list = (...flags: readonly string[]): readonly string[] => recordsOf(runGit(root, ['ls-files', '-z', ...flags]))
  // The disk remembers its answers by path, and the new revision usually asks with a relative one.
  const folder = disk.realPath('.') === root ? '.' : toPlatformPath(root)
  const onDisk = (path: string): string => join(folder, path)
  const staged = list('--stage', '-t')
  const index = lazy(() => new Map(staged.map(splitAtTab)))
  const lineEndings = lazy(() => new Map(list('--eol').map(splitAtTab)))
  const leftOut = new Set<string>()
  const leaveOut = (path: string): void => {
    if (leftOut.has(path) || disk.stat(onDisk(path))) return
    leftOut.add(path)
    leaveOut(parentOf(path))
  }
  for (const record of staged) if (record.startsWith('S ')) leaveOut(splitAtTab(record)[0])
  const contentsOf = ({ path, id }: Entry, readBlob: () => Uint8Array): Uint8Array => {
    const file = onDisk(path)
    if (!isFile(disk, file) || disk.realPath(file) !== join(root, path)) return readBlob()
    const current = disk.read(file)
    if (optimizationsEnabled() && isBlob(current, id)) return current
    const blob = readBlob()
    const text = asText(blob)
    // A filter is a program that the repository chooses, so only its earlier result is used.
    if (FILTERED.test(text)) return index().get(path)?.includes(id) ? current : blob
    const isConverted =
      current.includes(13) && !text.includes('\r') && /^i\/lf +w\/crlf/.test(lineEndings().get(path) ?? '')
    return isConverted ? Buffer.from(text.replaceAll('\n', '\r\n'), 'latin1') : blob
  }
  const ignored = list('--others', '--ignored', '--exclude-standard', '--directory')
  return { ignored: ignored.map((path) => path.replace(/\/$/, '')), leftOut, contentsOf }
}
