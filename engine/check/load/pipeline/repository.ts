/**
 * Finds the files that a path in a script may name. Scripts are read as if the repository were checked out at `CHECKOUT`, so `$(pwd)` has a
 * value, and no path of a script reaches a file outside the repository.
 */

import { matchesPattern } from '../../../shell/pattern.ts'
import { type Budget, spend } from '../../../std/budget.ts'
import { unique } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, clean, join, parentOf, relative, segmentsOf } from '../../model/files/paths.ts'
import { isGitIgnored } from '../files/exclusions.ts'
import { fileText } from '../files/text.ts'
import { asGlob, hasUnknown, replaceUnknowns } from './unknowns.ts'

export const CHECKOUT = '/\uE003'

export interface Repository {
  readonly files: FileTree
  /** The path of `CHECKOUT` in `files`. */
  readonly root: string
  /** The manifests, charts and kustomizations that discovery found, and their folders. */
  readonly sources: () => readonly string[]
  readonly charts: readonly string[]
  readonly budget: Budget
}

/** Where a relative path starts. */
export interface Origin {
  /** The working directory. */
  readonly folder: string
  /** The file that has the command. */
  readonly file: string
}

export const checkoutPath = (files: FileTree, root: string, path: string): string =>
  join(CHECKOUT, relative(files.realPath(root), files.realPath(path)) || '.')

/** The path in the `FileTree`, as discovery spells it. */
export function treePath({ files, root }: Repository, path: string): string {
  const joined = join(root, path.slice(CHECKOUT.length + 1) || '.')
  return root.startsWith('..') ? relative(files.realPath('.'), files.realPath(joined)) || '.' : joined
}

const MAX_PATH_LENGTH = 1000

/** On Windows, a backslash or a colon could lead out of it. */
const isInCheckout = (path: string): boolean =>
  isWithin(path, CHECKOUT) && path.length <= MAX_PATH_LENGTH && !/[\uE000\\:\0]/.test(path)

export const exists = (repository: Repository, path: string): boolean =>
  isInCheckout(path) && repository.files.stat(treePath(repository, path)) !== undefined

export const isFolderAt = (repository: Repository, path: string): boolean =>
  isInCheckout(path) && isFolder(repository.files, treePath(repository, path))

/** A larger file is generated, or has an archive in it. */
const MAX_FILE_BYTES = 512 * 1024

export function textAt(repository: Repository, path: string): string {
  const { files } = repository
  const file = isInCheckout(path) ? treePath(repository, path) : undefined
  if (file === undefined || (files.stat(file)?.size ?? 0) > MAX_FILE_BYTES) return ''
  return fileText(files, file, 'scan').replaceAll('\r\n', '\n')
}

/** A file that git ignores, such as `.env`, has the settings and credentials of one machine, and is not read. */
export function committedTextAt(repository: Repository, path: string): string {
  if (!exists(repository, path)) return ''
  const file = treePath(repository, path)
  return isGitIgnored(repository.files, parentOf(file), baseName(file)) ? '' : textAt(repository, path)
}

export function namesIn(repository: Repository, folder: string): readonly string[] {
  const names = isFolderAt(repository, folder) ? sortedNames(repository.files, treePath(repository, folder)) : []
  spend(repository.budget, 1 + names.length / 8)
  return names
}

export const isGlob = (path: string): boolean => /[*?[]/.test(path)

const visibleEntries = (repository: Repository, folder: string): readonly string[] =>
  namesIn(repository, folder).filter((name) => !name.startsWith('.') && name !== 'node_modules')

/** Symbolic links may lead in a circle. */
const MAX_GLOB_DEPTH = 6

function foldersBelow(repository: Repository, folder: string, depth: number): readonly string[] {
  if (depth > MAX_GLOB_DEPTH || !isFolderAt(repository, folder)) return []
  const entries = visibleEntries(repository, folder)
  return [folder, ...entries.flatMap((name) => foldersBelow(repository, join(folder, name), depth + 1))]
}

function matchSegment(repository: Repository, folder: string, segment: string): readonly string[] {
  if (segment === '**') return foldersBelow(repository, folder, 0)
  if (!isGlob(segment)) return [`${folder}/${segment}`]
  const names = visibleEntries(repository, folder).filter((name) => matchesPattern(name, segment))
  return names.map((name) => `${folder}/${name}`)
}

/** The existing paths that an absolute pattern matches. An unknown matches any part of one name. */
export function expandGlob(repository: Repository, pattern: string): readonly string[] {
  spend(repository.budget)
  if (!isWithin(pattern, CHECKOUT) || pattern.length > MAX_PATH_LENGTH) return []
  let paths: readonly string[] = [CHECKOUT]
  for (const segment of segmentsOf(asGlob(pattern)).slice(1))
    paths = paths.flatMap((folder) => matchSegment(repository, folder, segment))
  return paths.filter((path) => exists(repository, path))
}

/** Whether a pattern says more than `$DIR/*.yaml` does. */
const hasLiteralName = (path: string): boolean =>
  /[^\s*./_\uE003-]/.test(asGlob(path).replace(/\.(ya?ml|y\*ml|json)$/, ''))

export function foldersAbove(path: string): readonly string[] {
  const folder = parentOf(path)
  return isWithin(folder, CHECKOUT) ? [folder, ...foldersAbove(folder)] : []
}

/** The discovered sources that match. Here a wildcard also matches slashes. */
function matchingSources({ sources, budget }: Repository, pattern: string): readonly string[] {
  spend(budget, sources().length / 16)
  const glob = asGlob(pattern)
  return sources().filter((path) => matchesWildcard(path, glob))
}

/** `k8s/web.yaml` and `web.yaml` for `/srv/k8s/web.yaml`: the repository may have been copied there. */
function endingsOf(path: string): readonly string[] {
  const segments = segmentsOf(path).filter((segment) => segment !== '..' && `/${segment}` !== CHECKOUT)
  return segments.map((_, start) => segments.slice(start).join('/')).filter(hasLiteralName)
}

type Accepts = (path: string) => boolean

function firstFound(candidates: readonly string[], find: (candidate: string) => readonly string[]): readonly string[] {
  for (const candidate of candidates) {
    const found = find(candidate)
    if (found.length > 0) return found
  }
  return []
}

function fromBases(
  repository: Repository,
  { folder, file }: Origin,
  path: string,
  accepts: Accepts,
): readonly string[] {
  const bases = unique([folder, CHECKOUT, ...foldersAbove(file)]).filter((base) => !hasUnknown(base))
  return firstFound(bases, (base) => expandGlob(repository, join(base, path)).filter(accepts))
}

/** An unknown at the start may be the root, and any unknown may be several folders. */
function withUnknowns(repository: Repository, origin: Origin, path: string, accepts: Accepts): readonly string[] {
  if (!hasLiteralName(path)) return []
  const inPlace = expandGlob(repository, path).filter(accepts)
  if (inPlace.length > 0) return inPlace
  const fromRoot = replaceUnknowns(path, (_, __, offset) => (offset === 0 ? '.' : undefined))
  return unique([
    ...fromBases(repository, origin, fromRoot, accepts),
    ...matchingSources(repository, path).filter(accepts),
  ])
}

/**
 * The existing paths that `accepts` and that a path may name. The working directory is often not known for sure, so a path that names nothing
 * there is tried from the root, from the folders of the script, and at last as the end of any path.
 */
export function resolvePath(repository: Repository, origin: Origin, path: string, accepts: Accepts): readonly string[] {
  const { folder } = origin
  if (folder.length + path.length > MAX_PATH_LENGTH) return []
  const whole = hasUnknown(folder + path) && !path.startsWith('\uE000') ? join(folder, path) : clean(path)
  const found = (hasUnknown(whole) ? withUnknowns : fromBases)(repository, origin, whole, accepts)
  if (found.length > 0) return found
  const isElsewhere = !isFolderAt(repository, parentOf(join(folder, path)))
  const endings = endingsOf(whole).slice(0, isElsewhere ? undefined : 1)
  return firstFound(endings, (ending) => matchingSources(repository, `*/${ending}`).filter(accepts))
}
