/** Finds the blob that git would store for each file of a work tree, whether or not the file is staged. No filter driver runs. */
import { lstatSync, type Stats } from 'node:fs'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { join } from '../../engine/check/model/files/paths.ts'
import { lazy } from '../../engine/std/cache.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { type GitWithoutDrivers, recordsOf, runGit, splitAtTab } from './git.ts'

/** Paths are relative to the work tree. */
export interface WorkTreeFiles {
  /** The id of each file's blob, by path. It is wrong for an unstaged file that has a filter driver. */
  readonly ids: ReadonlyMap<string, string>
  readonly pathsById: ReadonlyMap<string, readonly string[]>
  /** The files that are untracked, or that may differ from the index. */
  readonly unstaged: ReadonlyMap<string, Stats>
  /** What the index records of the files that were last seen with this blob. */
  readonly lastSeen: (id: string) => readonly IndexedFile[]
}

export interface IndexedFile {
  readonly path: string
  readonly id: string
  readonly size: number
  readonly modifiedMillis: number
}

/**
 * A regular file in `git ls-files -z --stage --debug`: `100644 ID 0<tab>PATH<NUL>`, followed by lines such as `mtime:
 * SECONDS:NANOSECONDS` and `size: BYTES`.
 */
const INDEX_RECORD = /^100\d+ (\w+) 0\t([^\0]+)\0[^\0]*?mtime: (\d+):(\d+)[^\0]*?size: (\d+)/gm

const indexedFiles = (root: string): readonly IndexedFile[] =>
  Array.from(
    String(runGit(root, ['ls-files', '-z', '--stage', '--debug'])).matchAll(INDEX_RECORD),
    ([, id, path, seconds, nanoseconds, size]) => ({
      path: path!,
      id: id!,
      size: Number(size),
      modifiedMillis: Number(seconds) * 1000 + Number(nanoseconds) / 1e6,
    }),
  )

/** `git hash-object` reads one path from each line, and would unquote it. */
const fitsOnLine = (path: string): boolean => !/^"|[\r\n]/.test(path)

/** @param index The records of `git ls-files --stage -v`. */
export function workTreeFiles(root: string, git: GitWithoutDrivers, index: readonly string[]): WorkTreeFiles {
  const listing = git.run(['ls-files', '-z', '--modified', '--others', '--exclude-standard'])
  // The paths whose id in the index cannot be trusted, and which are therefore hashed.
  const inDoubt = new Set(listing ? recordsOf(listing) : [])
  const ids = new Map<string, string>()
  for (const [path, fields] of index.map(splitAtTab)) {
    const [state, mode = '', id = ''] = fields.split(' ')
    // `H` is a tracked file without `assume-unchanged`, `skip-worktree` or a conflict.
    if (state !== 'H' || !listing) inDoubt.add(path)
    if (mode.startsWith('100') && !inDoubt.has(path)) ids.set(path, id)
  }
  const unstaged = new Map<string, Stats>()
  for (const path of inDoubt) {
    const stats = unlessFailing(() => lstatSync(join(toPlatformPath(root), path), { throwIfNoEntry: false }))
    if (stats?.isFile()) unstaged.set(path, stats)
  }
  const hashed = [...unstaged.keys()].filter(fitsOnLine)
  const hashes = hashed.length > 0 && git.run(['hash-object', '--stdin-paths'], `${hashed.join('\n')}\n`)
  if (hashes) for (const [line, id] of recordsOf(hashes, '\n').entries()) ids.set(hashed[line]!, id)
  const pathsById = new Map<string, string[]>()
  for (const [path, id] of ids) {
    const paths = pathsById.get(id)
    if (paths) paths.push(path)
    else pathsById.set(id, [path])
  }
  const indexed = lazy(() => indexedFiles(root))
  return { ids, pathsById, unstaged, lastSeen: (id) => indexed().filter((file) => file.id === id) }
}
