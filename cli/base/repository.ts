/**
 * Finds the git repository of the checked paths, and opens the commit that `kubefold check --base REF` compares with: the merge base of
 * REF and HEAD.
 */
import type { Repository, Revision } from '../../engine/check/load/base/locate.ts'
import { workTreeOf } from '../../engine/check/load/files/read-gate.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { UsageError } from '../arguments/command.ts'
import { withBuiltDependencies } from './built-dependencies.ts'
import { commitTree } from './commit-tree.ts'
import { gitAnswer } from './git.ts'
import { textLinksIn, withTextLinksFollowed } from './links.ts'
import { commitOf, mergeBaseOf } from './merge-base.ts'
import { isUnrelatedChange } from './unrelated-change.ts'

function rootOf(disk: FileTree, paths: readonly string[], name: string): string {
  const roots = paths.map((path) => workTreeOf(disk, disk.realPath(path)))
  const outside = paths[roots.indexOf(undefined)]
  if (outside !== undefined)
    throw new UsageError(
      `--base: there is no file or folder "${name}", and it cannot be a git ref, because "${outside}" is not in a git repository`,
    )
  const other = paths[roots.findIndex((root) => root !== roots[0])]
  if (other === undefined) return roots[0]!
  throw new UsageError(`--base: "${paths[0]}" and "${other}" are in different git repositories. Check them separately`)
}

function open(disk: FileTree, paths: readonly string[], name: string): Revision {
  const root = rootOf(disk, paths, name)
  const tree = { root, isHere: workTreeOf(disk, disk.realPath('.')) === root }
  const commit = mergeBaseOf(tree, name)
  const files = commitTree(disk, tree, commit)
  const ignored = paths.find((path) => files.isIgnored(path))
  if (ignored !== undefined)
    throw new UsageError(
      `--base: git ignores "${ignored}", so ${name} has no old revision of it. Generate the old revision into another folder, and give that to --base`,
    )
  const textLinks = textLinksIn(disk, root)
  const linked = withTextLinksFollowed(disk, root, textLinks)
  const workTree: FileTree = {
    ...linked,
    read: (path) => files.withNewAttributes(linked.realPath(path), linked.read(path)),
  }
  // The result cache and the checker both ask, and must get the same answer.
  const answers = new Map<string, boolean>()
  const touchesNoInput = (settings: string): boolean => {
    if (!answers.has(settings))
      answers.set(settings, isUnrelatedChange({ disk: linked, textLinks, base: files, root, commit, paths }, settings))
    return answers.get(settings)!
  }
  return { commit, root, workTree, touchesNoInput, files: withBuiltDependencies(files, disk, root) }
}

/** Without a usable git, a name can only be a path. */
function refNamed(disk: FileTree, paths: readonly string[], name: string): string | undefined {
  const root = workTreeOf(disk, disk.realPath(paths[0]!))
  // A name such as `./old`, `C:\old` or `old/` is a path, and one that starts with `-` would be a flag of git.
  if (root === undefined || /^[-./]|[:\\]|\/$/.test(name)) return undefined
  try {
    const commit = commitOf(root, name)
    return commit && (gitAnswer(root, ['rev-parse', '--verify', '--quiet', '--symbolic-full-name', name]) || commit)
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}

/** `paths` is not empty. */
export const repositoryOf = (disk: FileTree, paths: readonly string[]): Repository => ({
  refNamed: (name) => refNamed(disk, paths, name),
  open: (name) => open(disk, paths, name),
})
