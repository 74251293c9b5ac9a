/**
 * Gives a file of the base the bytes that it would have in this work tree. If git would store a file of the work tree as the same
 * blob, under any name, these are the bytes of that file, so no filter can make the two differ. Otherwise git converts the blob.
 * A file whose attributes the change alters is converted with those of each revision.
 *
 * An Entry is one file of the base commit.
 *
 * No git hook runs and nothing is downloaded. The comparison can therefore be wrong for a file that git-crypt or Git
 * LFS converts, and the user is warned. An edit that keeps the size of such a file can be missed until it is staged.
 *
 * Left out: filter drivers, which are programs that the repository chooses. Only their earlier results are used.
 */
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { type FileTree, isFile } from '../../engine/check/model/files/file-tree.ts'
import { baseName, join } from '../../engine/check/model/files/paths.ts'
import { lazy, optimizationsEnabled } from '../../engine/std/cache.ts'
import { unique } from '../../engine/std/lists.ts'
import { baseConversion, workTreeConversion } from './attributes.ts'
import { changedCheckoutFinder } from './changed-attributes.ts'
import { isBlob } from './changed-files.ts'
import { gitWithoutDrivers } from './git.ts'
import { isTargetOf, type LfsPointer, lfsPointerIn, storedLfsObject } from './lfs.ts'
import type { Commit, Entry } from './objects.ts'
import { warnAboutBase } from './warn.ts'
import { type WorkTreeFiles, workTreeFiles } from './work-tree-files.ts'

export interface CheckedOutContents {
  /** The contents that a checkout of this file of the base would have. */
  readonly contentsOf: (entry: Entry) => Uint8Array
  /** Git does not rewrite a file when its attributes change. Gives the work tree's copy the bytes that a fresh clone would have. */
  readonly withNewAttributes: (entry: Entry, current: Uint8Array) => Uint8Array
}

type ReadFile = (path: string | undefined) => Uint8Array | undefined

/** The disk remembers its answers by path, and the new revision usually asks with a relative one. */
const diskFolderOf = (disk: FileTree, root: string): string =>
  disk.realPath('.') === root ? '.' : toPlatformPath(root)

/** Reads regular files by their paths in the work tree, and follows no link. */
function workTreeReader(disk: FileTree, root: string): ReadFile {
  const folder = diskFolderOf(disk, root)
  return (path) => {
    if (path === undefined) return undefined
    const file = join(folder, path)
    return isFile(disk, file) && disk.realPath(file) === join(root, path) ? disk.read(file) : undefined
  }
}

function lfsFileInWorkTree(
  path: string,
  pointer: LfsPointer,
  files: WorkTreeFiles,
  readFile: ReadFile,
): Uint8Array | undefined {
  const ofSameSize = [...files.unstaged].filter(([, { size }]) => size === pointer.size).map(([other]) => other)
  for (const candidate of [path, ...ofSameSize]) {
    const bytes = readFile(candidate)
    if (bytes && isTargetOf(pointer, bytes)) return bytes
  }
  return undefined
}

/**
 * The path at which the work tree has the entry's blob: its own if the file is unchanged, or the one to which it was
 * moved.
 */
function fileWithBlob(
  { path, id }: Entry,
  files: WorkTreeFiles,
  baseIds: ReadonlyMap<string, string>,
): string | undefined {
  return files.ids.get(path) === id ? path : files.pathsById.get(id)?.find((other) => baseIds.get(other) !== id)
}

/** Whether the bytes are those of the blob, or the file is absent from both revisions. */
const isSameFile = (bytes: Uint8Array | undefined, id: string | undefined): boolean =>
  bytes && id ? isBlob(bytes, id) : !bytes && !id

const NUL = 0
const LINE_FEED = 10
const CARRIAGE_RETURN = 13

const asText = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')

/** An editor may have saved the edited file with other line endings than a checkout writes, which is no change to git. */
function withLineEndingsOf(edited: Uint8Array, editedId: string | undefined, contents: Uint8Array): Uint8Array {
  if (editedId === undefined || !edited.includes(LINE_FEED) || edited.includes(NUL) || contents.includes(NUL))
    return contents
  const isConverted = asText(edited).includes('\r\n') && !isBlob(edited, editedId)
  return Buffer.from(asText(contents).replace(/\r?\n/g, isConverted ? '\r\n' : '\n'), 'latin1')
}

/** The file that a filter driver made of the blob. Only the driver could tell whether an unstaged file was edited, so its size and time decide. */
function fileFromDriver({ id }: Entry, files: WorkTreeFiles, baseIds: ReadonlyMap<string, string>): string | undefined {
  for (const seen of files.lastSeen(id)) {
    const ofSameSize = [...files.unstaged].filter(([, { size }]) => size === seen.size)
    const untouched = ofSameSize.filter(([, { mtimeMs }]) => Math.abs(mtimeMs - seen.modifiedMillis) < 0.001)
    const candidates = untouched.length > 0 ? untouched : ofSameSize
    // In order: the file at its old path, a new file with the same name, and any new file with the same size and time.
    const [found] =
      candidates.find(([path]) => path === seen.path) ??
      candidates.find(([path]) => baseName(path) === baseName(seen.path) && !baseIds.has(path)) ??
      untouched.find(([path]) => !baseIds.has(path)) ??
      []
    if (found === undefined) continue
    if (untouched.length === 0)
      warnAboutBase(
        `${found} has a git filter, which is not run, and is assumed to be unchanged. If you edited it, stage it`,
      )
    return found
  }
  return undefined
}

/** @param index The records of `git ls-files --stage -v`. */
export function checkedOutContents(
  disk: FileTree,
  root: string,
  commit: Commit,
  index: readonly string[],
): CheckedOutContents {
  const git = lazy(() => gitWithoutDrivers(root))
  const files = lazy(() => workTreeFiles(root, git(), index))
  const baseIds = lazy(() => new Map(commit.entries.map(({ path, id }) => [path, id])))
  const inWorkTree = lazy(() => workTreeConversion(root, git(), unique([...baseIds().keys(), ...files().ids.keys()])))
  const folder = diskFolderOf(disk, root)
  const readFile = workTreeReader(disk, root)
  const changedCheckoutOf = changedCheckoutFinder({
    commit,
    inWorkTree,
    inBase: lazy(() => baseConversion(root, git(), commit)),
    isUnchanged: (path) => isSameFile(readFile(path), baseIds().get(path)),
    newPathOf: (entry) =>
      isFile(disk, join(folder, entry.path)) ? entry.path : (fileWithBlob(entry, files(), baseIds()) ?? entry.path),
  })

  // Tries the work tree's copy of the blob, then an earlier result of LFS or another filter, and then git's conversion.
  function asInWorkTree(entry: Entry): Uint8Array {
    const { path, id } = entry
    const current = readFile(path)
    if (current && optimizationsEnabled() && isBlob(current, id)) return current
    const same = readFile(fileWithBlob(entry, files(), baseIds()))
    if (same) return same
    const blob = commit.read(entry)
    const pointer = lfsPointerIn(blob)
    // A checkout without git-lfs has pointers too.
    if (pointer && current && lfsPointerIn(current)) return blob
    const driver = inWorkTree().attributesOf(path).filter
    const hasDriver = driver !== undefined && driver !== 'lfs' && git().drivers.has(driver)
    const filtered = pointer
      ? (lfsFileInWorkTree(path, pointer, files(), readFile) ?? storedLfsObject(root, pointer))
      : hasDriver && readFile(fileFromDriver(entry, files(), baseIds()))
    if (filtered) return filtered
    if (pointer)
      warnAboutBase(
        `the base has only the LFS pointer of ${path}. To compare its contents, run git lfs fetch for the base`,
      )
    else if (hasDriver) warnAboutBase(`the git filter "${driver}" is not run, so the base has ${path} as git stores it`)
    const contents = inWorkTree().convert(entry, blob) ?? blob
    return current && !blob.includes(CARRIAGE_RETURN)
      ? withLineEndingsOf(current, files().ids.get(path), contents)
      : contents
  }

  return {
    contentsOf: (entry) => changedCheckoutOf(entry)?.before ?? asInWorkTree(entry),
    withNewAttributes(entry, current) {
      const changed = changedCheckoutOf(entry)
      const isStale = changed && (isBlob(current, entry.id) || Buffer.compare(current, changed.before) === 0)
      return isStale ? changed.after : current
    },
  }
}
