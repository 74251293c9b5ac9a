/**
 * Finds how a git work tree differs from its commit: ignored files, sparse checkout and filters. The same differences are applied to the
 * base, so that the two are comparable.
 *
 * Ignored files, and submodules that are not checked out, are therefore the same in both revisions.
 */

import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { join, parentOf } from '../../engine/check/model/files/paths.ts'
import { type CheckedOutContents, checkedOutContents } from './checked-out-contents.ts'
import { recordsOf, runGit, splitAtTab } from './git.ts'
import type { Commit } from './objects.ts'

/** Its paths are relative to the work tree. */
export interface Checkout extends CheckedOutContents {
  /** Untracked files and folders that git ignores. */
  readonly ignored: readonly string[]
  /** The files and folders that a sparse checkout leaves out. */
  readonly leftOut: ReadonlySet<string>
}

export function checkoutOf(disk: FileTree, root: string, commit: Commit): Checkout {
  const list = (...flags: readonly string[]): readonly string[] => recordsOf(runGit(root, ['ls-files', '-z', ...flags]))
  const index = list('--stage', '-v')
  const leftOut = new Set<string>()
  const leaveOut = (path: string): void => {
    if (leftOut.has(path) || disk.stat(join(toPlatformPath(root), path))) return
    leftOut.add(path)
    leaveOut(parentOf(path))
  }
  // The state `S` or `s` marks a file with `skip-worktree`, which a sparse checkout sets.
  for (const record of index) if (/^s /i.test(record)) leaveOut(splitAtTab(record)[0])
  const ignored = list('--others', '--ignored', '--exclude-standard', '--directory')
  return {
    ignored: ignored.map((path) => path.replace(/\/$/, '')),
    leftOut,
    ...checkedOutContents(disk, root, commit, index),
  }
}
