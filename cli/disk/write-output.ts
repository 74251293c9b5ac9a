/** Writes a file into a repository that may be untrusted. */
import { accessSync, constants, mkdirSync, mkdtempSync, rmdirSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isInGitFolder, leavesWorkTree } from '../../engine/check/load/files/read-gate.ts'
import { UsageError } from '../command.ts'
import { diskFiles } from './files.ts'

/** `context` starts the error message. A committed symbolic link must not redirect the write. */
function guarded(path: string, context: string, write: () => void): void {
  try {
    if (leavesWorkTree(diskFiles, path) || (isInGitFolder(diskFiles.realPath(path)) && !isInGitFolder(path)))
      throw new Error('a symbolic link in the repository redirects it. Remove the link, or choose another path')
    write()
  } catch (error) {
    throw new UsageError(`${context}cannot write "${path}": ${(error as Error).message}`)
  }
}

export function writeOutput(path: string, text: string, context = '', mode = 0o666): void {
  guarded(path, context, () => {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text, { mode })
  })
}

function tryWriting(path: string, type: 'file' | 'folder'): void {
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found && dirname(path) !== path) tryWriting(dirname(path), 'folder')
  else if (found?.isDirectory() !== (type === 'folder'))
    throw new Error(`"${path}" is not a ${type}. Choose another path`)
  else if (type === 'file') accessSync(path, constants.W_OK)
  // Permissions do not show whether a file system takes new files.
  else rmdirSync(mkdtempSync(join(path, '.kubefold-')))
}

/** Fails as `writeOutput` would, and leaves nothing behind. Call it before long work. */
export function requireWritable(path: string, type: 'file' | 'folder', context: string): void {
  guarded(path, context, () => tryWriting(path, type))
}
