/**
 * The artifact of a Flux source: a view of its repository without the files that source-controller does not package.
 *
 * Upstream: github.com/fluxcd/pkg/artifact/storage, github.com/fluxcd/source-controller/internal/controller
 */

import { lazy, memoizeByString } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import type { ArtifactOmission } from '../../findings/gitops/flux-build.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf, relative, segmentsOf } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { fileText } from '../files/text.ts'
import {
  DEFAULT_IGNORE_PATTERNS,
  GIT_FILE_PATTERNS,
  parseSourceIgnore,
  type SourceIgnorePattern,
} from './source-ignore.ts'

/** A folder that `spec.include` copies from a repository that is not available. */
export interface UnknownInclude {
  readonly path: string
  readonly findings: readonly Finding[]
}

export interface Artifact {
  readonly root: string
  /** Paths outside `root`, such as those of remote bases, are not affected. */
  readonly files: FileTree
  /** Why a path that the repository has is not in `files`. */
  readonly omissionOf: (path: string) => ArtifactOmission | undefined
  /** Where a file is stored. This differs from its path if it is included from another repository. */
  readonly storedPath: (path: string) => string
  readonly unknownIncludes: readonly UnknownInclude[]
}

export const wholeFolder = (files: FileTree, root: string): Artifact => ({
  root,
  files,
  omissionOf: () => undefined,
  storedPath: (path) => path,
  unknownIncludes: [],
})

/** The names that lead from a folder to a path, without resolving links. Undefined if the path is outside the folder. */
export function namesBelow(files: FileTree, folder: string, path: string): readonly string[] | undefined {
  if (isRemotePath(folder) !== isRemotePath(path)) return undefined
  const workingDirectory = files.realPath('.')
  const start = join(workingDirectory, folder)
  const end = join(workingDirectory, path)
  return isWithin(end, start) ? segmentsOf(relative(start, end)) : undefined
}

export const pathOfNames = (folder: string, names: readonly string[]): string => join(folder, `./${names.join('/')}`)

type OmissionRule = (path: string, names: readonly string[]) => ArtifactOmission | undefined

function withOmissions(artifact: Artifact, rule: OmissionRule): Artifact {
  const { files, root } = artifact
  // The rule is not asked about the root, a path outside it, or a missing path. These count as `kept`.
  const verdictOn = memoizeByString((path): ArtifactOmission | 'kept' => {
    const names = namesBelow(files, root, path) ?? []
    return (names.length > 0 && files.stat(path) && rule(path, names)) || 'kept'
  })
  return {
    ...artifact,
    omissionOf: (path) => {
      const verdict = verdictOn(path)
      return verdict === 'kept' ? artifact.omissionOf(path) : verdict
    },
    files: {
      ...files,
      stat: (path) => (verdictOn(path) === 'kept' ? files.stat(path) : undefined),
      list: (path) => files.list(path).filter((name) => verdictOn(join(path, name)) === 'kept'),
      // Charts are cached by the identity of this function, and another artifact may have other files of the same chart.
      realPath: (path) => files.realPath(path),
    },
  }
}

export function withoutSymbolicLinks(artifact: Artifact): Artifact {
  const { files, root } = artifact
  const realRoot = files.realPath(root)
  return withOmissions(artifact, (path, names) =>
    files.realPath(path) === pathOfNames(realRoot, names) ? undefined : { type: 'symbolic-link' },
  )
}

/** Flux compares the entries as text, so `apps/web` also checks out `apps/web-admin`. */
export function withSparseCheckout(artifact: Artifact, entries: readonly string[]): Artifact {
  if (entries.length === 0) return artifact
  const prefixes = entries.map((entry) => entry.replace(/^\.\//, ''))
  return withOmissions(artifact, (_path, names) => {
    const inSource = `${names.join('/')}/`
    const isCheckedOut = prefixes.some((prefix) => inSource.startsWith(prefix) || prefix.startsWith(inSource))
    return isCheckedOut ? undefined : { type: 'not-checked-out' }
  })
}

/** Keeps what an ArtifactGenerator copies from a folder. */
export function withCopiedFiles(artifact: Artifact, root: string, isCopied: (path: string) => boolean): Artifact {
  const { files } = artifact
  const list: FileTree['list'] = (path) => files.list(path).filter((name) => isCopied(join(path, name)))
  return { ...artifact, root, files: { ...files, list } }
}

/** The entries of a folder for a recursive search. Links may form a loop, and `node_modules` is large and not committed. */
function entriesToSearch(files: FileTree, folder: string): readonly string[] {
  if (!isFolder(files, folder) || files.refusal?.(folder)) return []
  const realFolder = files.realPath(folder)
  return files
    .list(folder)
    .filter((name) => name !== '.git' && name !== 'node_modules')
    .map((name) => join(folder, name))
    .filter((path) => files.realPath(path) === join(realFolder, baseName(path)))
}

/** @param specIgnore `spec.ignore` of the source, which overrides the `.sourceignore` files. */
export function withoutIgnoredFiles(artifact: Artifact, specIgnore: string): Artifact {
  const { files, root } = artifact
  const specPatterns = parseSourceIgnore(specIgnore, 'spec.ignore of the source')
  const filePatternsFor = memoizeByString((folder): readonly SourceIgnorePattern[] => {
    const names = namesBelow(files, root, folder) ?? []
    const origin = [...names, '.sourceignore'].join('/')
    const own = parseSourceIgnore(fileText(files, join(folder, '.sourceignore')), origin, names.length)
    return names.length === 0 ? own : [...filePatternsFor(parentOf(folder)), ...own]
  })
  const hasPatternBelow = (path: string): boolean =>
    isFolder(files, path) && (filePatternsFor(path).length > 0 || entriesToSearch(files, path).some(hasPatternBelow))
  // This searches the whole repository, so it runs only when a default pattern matches.
  const defaults = lazy(() => ({ areOn: specPatterns.length === 0 && !hasPatternBelow(root) }))

  const ignoring: OmissionRule = (path, names) => {
    const isFolderPath = isFolder(files, path)
    const coversPath = ({ covers }: SourceIgnorePattern): boolean => covers(names, isFolderPath)
    const patterns = [...GIT_FILE_PATTERNS, ...filePatternsFor(isFolderPath ? path : parentOf(path)), ...specPatterns]
    // The last matching pattern wins. Flux's default patterns apply only if the source has no pattern of its own.
    const deciding = patterns.findLast(coversPath)
    if (!deciding) {
      const byDefault = DEFAULT_IGNORE_PATTERNS.find(coversPath)
      return byDefault && defaults().areOn ? { type: 'ignored-by-default', pattern: byDefault.text } : undefined
    }
    if (deciding.isNegated) return undefined
    // An ignored folder stays if a negated pattern keeps something in it.
    const hasKeptEntry = entriesToSearch(files, path).some((entry) => !ignoring(entry, [...names, baseName(entry)]))
    return hasKeptEntry ? undefined : { type: 'ignored', pattern: deciding.text, origin: deciding.origin }
  }
  return withOmissions(artifact, ignoring)
}
