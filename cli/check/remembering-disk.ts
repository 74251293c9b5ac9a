/**
 * The disk for one run. It asks for the type and the entries of a path once, and reads a small file once for both revisions. Resolving a path costs a
 * system call for each of its segments, so real paths are derived from listings.
 * `remembering-disk.long.test.ts` compares it with the plain disk.
 */
import { lstatSync, readdirSync } from 'node:fs'
import { onceForEachPath } from '../../engine/check/load/files/read-gate.ts'
import { type FileTree, isFile } from '../../engine/check/model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../engine/check/model/files/paths.ts'
import { isPlainPath } from '../../engine/kubectl/paths.ts'
import { optimizationsEnabled, sizedCache } from '../../engine/std/cache.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { diskFiles } from '../disk/files.ts'

/** In characters. The system may be unable to resolve a longer path. */
const MAX_DERIVED_LENGTH = 250

const REMEMBERED_BYTES = 16 * 1024 * 1024

/** A listing cannot show this, because the file system may ignore case. */
const isAbsent = (path: string): boolean => unlessFailing(() => !lstatSync(path, { throwIfNoEntry: false })) === true

/** On Windows, these characters separate segments or name a drive. */
const hasWindowsSyntax = (name: string): boolean => /[\\:]/.test(name)

/** Bytes that are not UTF-8 are decoded as U+FFFD, so a file and a link may seem to have the same path. */
const isAmbiguous = (path: string): boolean => path.includes('\uFFFD')

export function rememberingDisk(): FileTree {
  if (!optimizationsEnabled()) return diskFiles
  /** The files and subfolders of each listed folder, by its real path. Links are left out. */
  const ordinaryNames = new Map<string, ReadonlySet<string>>()
  const absentPaths = new Set<string>()

  function derivedRealPath(path: string): string | undefined {
    const name = baseName(path)
    if (path.length > MAX_DERIVED_LENGTH || !isPlainPath(path) || hasWindowsSyntax(name)) return undefined
    const parent = parentOf(path)
    // `C:` is the working directory of a drive, and not its root.
    if (parent.endsWith(':')) return undefined
    const folder = realPath(parent)
    if (folder.length + name.length > MAX_DERIVED_LENGTH || isAmbiguous(folder) || isAmbiguous(name)) return undefined
    if (ordinaryNames.get(folder)?.has(name)) return join(folder, name)
    if (!isAbsent(path)) return undefined
    absentPaths.add(path)
    return join(folder, name)
  }

  const realPath = onceForEachPath((path): string => derivedRealPath(path) ?? diskFiles.realPath(path))

  function list(path: string): readonly string[] {
    const entries = unlessFailing(() => readdirSync(path, { withFileTypes: true }))
    if (!entries) return diskFiles.list(path)
    const ordinary = entries.filter((entry) => entry.isFile() || entry.isDirectory())
    ordinaryNames.set(realPath(path), new Set(ordinary.map(({ name }) => name)))
    return entries.map(({ name }) => name)
  }

  const contents = sizedCache<string, Uint8Array>(REMEMBERED_BYTES, ({ length }) => length)

  function read(path: string): Uint8Array {
    // A path that cannot be opened, such as `absent/../web.yaml`, has a real path too.
    if (!isFile(files, path) || isAmbiguous(realPath(path))) return diskFiles.read(path)
    const bytes = contents.get(realPath(path)) ?? diskFiles.read(path)
    contents.set(realPath(path), bytes)
    return bytes
  }

  const stat = onceForEachPath((path) => (absentPaths.has(path) ? undefined : diskFiles.stat(path)))
  const files: FileTree = { ...diskFiles, stat, realPath, list: onceForEachPath(list), read }
  return files
}
