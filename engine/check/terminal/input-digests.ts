/** Notes what a command has read from a terminal's files, so that a page can tell when its result is out of date. */
import { type Files, fileTree } from '../../images/file-tree.ts'
import { toShellFiles } from '../../images/shell-files-adapter.ts'
import type { ShellFiles } from '../../shell/command.ts'
import { sha256 } from '../../std/digests.ts'

/** For each absolute path, a digest of the file's text, or of the names in the folder. */
export type InputDigests = Readonly<Record<string, string>>

function readOnly(files: Files): ShellFiles {
  const tree = fileTree([{ at: '', files, readOnly: true, fileSystem: 'ext4', source: 'home' }], () => 0)
  return toShellFiles(tree, () => '')
}

const digestAt = (files: ShellFiles, path: string): string =>
  sha256(JSON.stringify([files.read(path), files.list(path)]))

/** A read-only view, which adds to `digests` each path that is read, listed or found missing, such as that of a Config. */
export function trackedFiles(files: Files, digests: Record<string, string>): ShellFiles {
  const view = readOnly(files)
  const noted = (path: string): string => {
    digests[path] ??= digestAt(view, path)
    return path
  }
  const stat: ShellFiles['stat'] = (path) => view.stat(path) ?? view.stat(noted(path))
  return { ...view, stat, read: (path) => view.read(noted(path)), list: (path) => view.list(noted(path)) }
}

export function haveInputsChanged(files: Files, digests: InputDigests): boolean {
  const view = readOnly(files)
  return Object.entries(digests).some(([path, digest]) => digestAt(view, path) !== digest)
}
