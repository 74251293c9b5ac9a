/** Reads files as a command would that runs on the workstation or on a node. */

import { type FileTree, fileTree } from '../../images/file-tree.ts'
import { toShellFiles } from '../../images/shell-files-adapter.ts'
import { filesBelow, ROOT_HOME } from '../../node/host/files.ts'
import type { Machine } from '../../node/machine-state.ts'
import { absolutePath, isFileFailure } from '../../shell/command.ts'
import type { CommandSubject } from '../model/subject.ts'

export type FileAccess = Pick<CommandSubject, 'readFile' | 'listFiles'>

export function fileAccess(tree: FileTree, directory: string, home: string): FileAccess {
  const files = toShellFiles(tree, () => '')
  const resolve = (path: string): string => absolutePath(directory, path.replace(/^~(?=\/|$)/, home))
  return {
    readFile: (path) => {
      const text = files.read(resolve(path))
      return isFileFailure(text) ? undefined : text
    },
    listFiles: (path) => {
      const names = files.list(resolve(path))
      return isFileFailure(names) ? [] : names
    },
  }
}

/** Only its disk, without the logs and sockets that a login also sees. */
export function machineFiles(machine: Machine, now: number): FileAccess {
  const disk = { at: '', files: filesBelow(machine, ''), readOnly: false, fileSystem: 'ext4', source: '' } as const
  return fileAccess(
    fileTree([disk], () => now),
    ROOT_HOME,
    ROOT_HOME,
  )
}
