/** Lists the files in which a work tree differs from a commit, including untracked ones. A renamed file is a removal and an addition. */
import { createHash } from 'node:crypto'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { type FileTree, isFile } from '../../engine/check/model/files/file-tree.ts'
import { join } from '../../engine/check/model/files/paths.ts'
import { gitWithoutDrivers, recordsOf, runGit } from './git.ts'

const SHA1_LENGTH = 40

/** Whether git would store these bytes under this id. */
export function isBlob(bytes: Uint8Array, id: string): boolean {
  const hash = createHash(id.length === SHA1_LENGTH ? 'sha1' : 'sha256')
  return hash.update(`blob ${bytes.length}\0`).update(bytes).digest('hex') === id
}

/** An absent or a regular file. */
const ORDINARY_MODE = /^:?(000000|100\d{3})$/

function changedTrackedFiles(disk: FileTree, root: string, commit: string): string[] | undefined {
  const command = ['diff-index', '--raw', '-z', '--no-renames', '--ignore-submodules=dirty', commit, '--']
  const output = gitWithoutDrivers(root).run(command)
  if (!output) return undefined
  const records = recordsOf(output)
  const changed: string[] = []
  for (let index = 0; index < records.length; index += 2) {
    const [oldMode = '', newMode = '', id = ''] = records[index]!.split(' ')
    if (!ORDINARY_MODE.test(oldMode) || !ORDINARY_MODE.test(newMode)) return undefined
    const path = join(toPlatformPath(root), records[index + 1]!)
    // Git also lists a file of which only the time has changed.
    if (!isFile(disk, path) || !isBlob(disk.read(path), id)) changed.push(path)
  }
  return changed
}

/**
 * Absolute paths. A new folder stands for its contents. Ignored files are not listed, because both revisions have the work tree's copy.
 * Undefined if a list of files cannot describe the change: a link or the commit of a submodule differs, or git was told to overlook a file.
 */
export function changedFiles(disk: FileTree, root: string, commit: string): readonly string[] | undefined {
  const list = (...flags: readonly string[]): readonly string[] => recordsOf(runGit(root, ['ls-files', '-z', ...flags]))
  const changed = changedTrackedFiles(disk, root, commit)
  if (!changed) return undefined
  for (const record of list('--stage', '-v')) {
    const [state, mode, id = ''] = record.split(' ')
    // `H` is a tracked file without `assume-unchanged`, `skip-worktree` or a conflict.
    if (state !== 'H') return undefined
    if (mode !== '160000') continue
    const submodule = join(root, record.slice(record.indexOf('\t') + 1))
    const folder = toPlatformPath(submodule)
    if (disk.list(folder).length === 0) continue
    const inner = disk.stat(join(folder, '.git')) && changedFiles(disk, submodule, id)
    if (!inner) return undefined
    changed.push(...inner)
  }
  const untracked = list('--others', '--exclude-standard', '--directory')
  return [...changed, ...untracked.map((path) => join(toPlatformPath(root), path))]
}
