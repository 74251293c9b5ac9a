/**
 * Lists the files of a repository, matches them against the globs of Argo CD objects, and finds the existing path nearest to a misspelt
 * one.
 */
import { globPattern } from '../../../helm/chart/glob.ts'
import { type Limit, newBudget, spend } from '../../../std/budget.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { editDistance } from '../../../std/edit-distance.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join, segmentsOf } from '../../model/files/paths.ts'

/**
 * This limit applies below one folder, such as the `path` of an Application, and to each search for a pattern of a git
 * generator.
 */
const ENTRIES: Limit = { what: 'files and folders searched for one path', max: 200_000 }

export interface TreeEntry {
  /** Relative to the folder that was listed. */
  readonly path: string
  readonly isFolder: boolean
}

/** In lexical order. Like git and Argo CD, it does not follow symbolic links to folders. */
export function entriesBelow(files: FileTree, folder: string, depth = Number.POSITIVE_INFINITY): readonly TreeEntry[] {
  const budget = newBudget(ENTRIES)
  const visit = (prefix: string, left: number): readonly TreeEntry[] => {
    const here = join(folder, `./${prefix}`)
    return sortedNames(files, here).flatMap((name) => {
      spend(budget)
      if (name === '.git') return []
      const path = prefix + name
      if (!isFolder(files, join(here, name))) return [{ path, isFolder: false }]
      if (files.realPath(join(here, name)) !== join(files.realPath(here), name)) return []
      return [{ path, isFolder: true }, ...(left > 1 ? visit(`${path}/`, left - 1) : [])]
    })
  }
  return depth > 0 && isFolder(files, folder) ? visit('', depth) : []
}

export const isGlob = (path: string): boolean => /[*?[]/.test(path)

/** The folders of a pattern before its first wildcard. */
export function fixedFolderOf(pattern: string): string {
  const segments = segmentsOf(pattern)
  return segments.slice(0, segments.findIndex(isGlob)).join('/')
}

/** The entries that may match a pattern, with paths relative to the root. */
export function candidatesFor(files: FileTree, root: string, pattern: string, depth?: number): readonly TreeEntry[] {
  const fixed = segmentsOf(fixedFolderOf(pattern))
  if (fixed.includes('..')) return []
  const entries = entriesBelow(files, join(root, ['.', ...fixed].join('/')), depth && depth - fixed.length)
  return entries.map((entry) => ({ ...entry, path: [...fixed, entry.path].join('/') }))
}

/** `*` stops at a slash. */
export const pathMatcher = memoizeByString((glob): ((path: string) => boolean) => {
  if (!/[*?[{\\]/.test(glob)) return (path) => path === glob
  const pattern = globPattern(glob)
  return (path) => pattern?.matches(path) ?? false
})

/** `*` also matches slashes. */
export const greedyMatcher = (glob: string): ((path: string) => boolean) => pathMatcher(glob.replace(/\*+/g, '**'))

/** The `tolerance` with which a segment may have only two letters wrong, however long it is. */
export const TYPOS_ONLY = 0

/**
 * The existing path that differs least, segment by segment, and is not among the `excluded` files. A segment may have two letters wrong, or
 * the fraction `tolerance` of them if that is more. Undefined if no path is that near.
 */
export function nearestExistingPath(
  files: FileTree,
  folder: string,
  path: string,
  tolerance = 0.5,
  excluded: readonly string[] = [],
): string | undefined {
  const found: string[] = []
  for (const segment of segmentsOf(path)) {
    const here = join(folder, ['.', ...found].join('/'))
    // No file name is longer than 255 characters, and comparing such a text would be slow.
    if (!isFolder(files, here) || segment.length > 255) return undefined
    const names = files.stat(join(here, segment)) ? [segment] : sortedNames(files, here)
    const [best] = names
      .filter((name) => !excluded.includes(join(here, name)))
      .map((name) => ({ name, distance: editDistance(segment.toLowerCase(), name.toLowerCase()) }))
      .sort((a, b) => a.distance - b.distance)
    if (!best || best.distance > Math.max(2, segment.length * tolerance)) return undefined
    found.push(best.name)
  }
  return found.join('/')
}
