/** Finds out whether git could restore a file after it has been overwritten. */
import { toPlatformPath, workTreeOf } from '../../../engine/check/load/files/read-gate.ts'
import { relative } from '../../../engine/check/model/files/paths.ts'
import { UsageError } from '../../arguments/command.ts'
import { gitWithoutDrivers, recordsOf } from '../../base/git.ts'
import { diskFiles } from '../../disk/files.ts'

const UNKNOWN = 'may have uncommitted changes, which git could not rule out'

function stateInWorkTree(root: string, path: string): string | undefined {
  const git = gitWithoutDrivers(root)
  // The repository's `core.worktree` could name another folder.
  const ask = (...args: readonly string[]): Buffer | undefined =>
    git.run(['--literal-pathspecs', `--work-tree=${toPlatformPath(root)}`, ...args, '--', path])
  const listed = ask('ls-files', '-z', '-v')
  if (!listed) return UNKNOWN
  const [entry] = recordsOf(listed)
  if (entry === undefined) return 'is not tracked by git'
  const status = ask('status', '--porcelain', '-z', '--untracked-files=no', '--ignore-submodules=all', '--no-renames')
  if (status && status.length > 0) return 'has uncommitted changes'
  // git does not look at a file that is marked with `assume-unchanged` or `skip-worktree`.
  return status && entry.startsWith('H ') ? undefined : UNKNOWN
}

/** The rest of a sentence about the file, or undefined if it equals its committed version. */
export function uncommittedState(realPath: string): string | undefined {
  const root = workTreeOf(diskFiles, realPath)
  if (root === undefined) return 'is not in a git repository'
  try {
    return stateInWorkTree(root, relative(root, realPath))
  } catch (error) {
    // git is not installed, or does not trust the owner of the repository.
    if (error instanceof UsageError) return UNKNOWN
    throw error
  }
}
