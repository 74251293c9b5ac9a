/** Decides which paths discovery leaves out: those that match `--exclude`, the Config's `exclude` or a .gitignore file. */
import ignore, { type Ignore } from 'ignore'
import type { FileTree } from '../../model/files/file-tree.ts'
import { join, parentOf, relative } from '../../model/files/paths.ts'
import { fileText } from './text.ts'

/** Patterns in .gitignore syntax, and the real path of the folder (`base`) that they are relative to. */
export interface IgnoreRules {
  readonly base: string
  /** Undefined if there are none. */
  readonly patterns: Ignore | undefined
}

export const ignoreRulesOf = (base: string, patterns: string | readonly string[]): IgnoreRules => ({
  base,
  patterns: patterns.length === 0 ? undefined : ignore({ ignorecase: false, allowRelativePaths: true }).add(patterns),
})

/** Later rules override earlier ones, as a nested .gitignore overrides that of its parent folder. */
export function matches(rules: readonly IgnoreRules[], realPath: string, isFolder: boolean): boolean {
  return rules.reduce((isMatched, { base, patterns }) => {
    if (!patterns) return isMatched
    const path = relative(base, realPath)
    if (path === '' || path === '..' || path.startsWith('../')) return isMatched
    const { ignored, unignored } = patterns.test(isFolder ? `${path}/` : path)
    return ignored || (isMatched && !unignored)
  }, false)
}

export function gitignoreIn(files: FileTree, folder: string): readonly IgnoreRules[] {
  const text = fileText(files, join(folder, '.gitignore'))
  return text === '' ? [] : [ignoreRulesOf(files.realPath(folder), text)]
}

/** The rules of the folders above this one, up to the root of its repository. Outside a repository there are none. */
export function gitignoresAbove(files: FileTree, folder: string): readonly IgnoreRules[] {
  const parents: string[] = []
  for (let here = folder; !files.stat(join(here, '.git')); here = parentOf(here)) {
    if (!files.stat(parentOf(here)) || files.realPath(parentOf(here)) === files.realPath(here)) return []
    parents.unshift(parentOf(here))
  }
  return parents.flatMap((parent) => gitignoreIn(files, parent))
}

/** Whether git ignores a file, which need not exist. */
export function isGitIgnored(files: FileTree, folder: string, path: string): boolean {
  const rules = [...gitignoresAbove(files, folder), ...gitignoreIn(files, folder)]
  return matches(rules, join(files.realPath(folder), path), /* isFolder */ false)
}
