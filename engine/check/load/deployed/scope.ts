/** What the user asked to check, and what the names of folders say about their use. */

import { isExamplePath, isTierName, tierFolderOf, tierIn } from '../../../links/names/tier.ts'
import { isWithin } from '../../../std/paths.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { clean, join, relative } from '../../model/files/paths.ts'
import type { SourceOptions } from '../files/discovery-context.ts'

export interface Scope {
  /** The checked paths. */
  readonly roots: readonly string[]
  /** Each is the working directory or a git work tree, so the user has chosen nothing in it. */
  readonly isWholeRepository: boolean
  /** Whether a checked path is this one, or lies in it. */
  readonly isNamed: (path: string) => boolean
  readonly isExample: (path: string) => boolean
  /** Whether it lies in a folder whose name begins with a dot. */
  readonly isHidden: (path: string) => boolean
  /** Whether it is named like what a person applies once, such as `bootstrap` or `clusters/edge`. */
  readonly isBootstrap: (path: string) => boolean
  /** That, or like an environment. Another repository often deploys `overlays/prod`, while this one has only a local setup. */
  readonly isAppliedElsewhere: (path: string) => boolean
  /** Its outermost folder below the checked path that is named after a tier. */
  readonly tierFolderOf: (path: string) => string | undefined
}

const APPLIED_BY_HAND = /(?:^|\/)(?:bootstrap|clusters?|flux-system)(?:[/.]|$)/

/** Leaves out a folder `test` that has one such as `prod` beside it, because it is then a tier too. `path` is below `root`. */
function withoutTestTier(files: FileTree, root: string, path: string): string {
  const [, parent = '.', rest] = /^(?:(.*?)\/)?test(?:\/|$)(.*)/.exec(path) ?? []
  const folder = join(root, parent)
  if (rest === undefined || files.refusal?.(folder) || !isFolder(files, folder)) return path
  const isProduction = (name: string): boolean => isTierName(name) && tierIn(name) === 'production'
  return files.list(folder).some(isProduction) ? join(parent, rest) : path
}

/** Undefined if the Config or standard input says what is deployed. */
export function scopeOf(files: FileTree, { paths, config }: SourceOptions): Scope | undefined {
  if (config?.sources || paths.includes('-') || paths.includes('')) return undefined
  const roots = paths.length > 0 ? paths.map((path) => clean(files.normalize(path))) : ['.']
  const isRepository = (path: string): boolean =>
    !files.refusal?.(path) &&
    (files.realPath(path) === files.realPath('.') || files.stat(join(path, '.git')) !== undefined)
  // The folders in the checked paths themselves say nothing.
  const rootOf = (path: string): string => roots.find((root) => !relative(root, path).startsWith('..')) ?? path
  const belowRoot = (path: string): string => relative(rootOf(path), path)
  const isExample = (path: string): boolean =>
    isExamplePath(belowRoot(path)) && isExamplePath(withoutTestTier(files, rootOf(path), belowRoot(path)))
  const isBootstrap = (path: string): boolean => !isExample(path) && APPLIED_BY_HAND.test(belowRoot(path))
  return {
    roots,
    isWholeRepository: roots.every(isRepository),
    isNamed: (path) => roots.some((root) => isWithin(files.realPath(root), files.realPath(path))),
    isExample,
    isHidden: (path) => /(?:^|\/)\.\w/.test(belowRoot(path)),
    isBootstrap,
    isAppliedElsewhere: (path) => isBootstrap(path) || (!isExample(path) && tierIn(belowRoot(path)) !== 'unknown'),
    tierFolderOf: (path) => {
      const folder = tierFolderOf(belowRoot(path))
      return folder && join(rootOf(path), folder)
    },
  }
}
