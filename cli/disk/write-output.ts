/** Writes files into a repository that may be untrusted. */
import { accessSync, constants, mkdtempSync, rmdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isInGitFolder, leavesWorkTree } from '../../engine/check/load/files/read-gate.ts'
import { UsageError } from '../arguments/command.ts'
import { diskFiles } from './files.ts'
import type { FileToWrite } from './staged-write.ts'
import { type WriteError, writeFiles } from './write-files.ts'

const cannotWrite = (path: string, context: string, { message }: Error): UsageError =>
  new UsageError(`${context}cannot write "${path}": ${message}`)

/** `context` starts the error message. A committed symbolic link must not redirect the write. */
function guarded(path: string, context: string, probe?: () => void): void {
  try {
    if (leavesWorkTree(diskFiles, path) || (isInGitFolder(diskFiles.realPath(path)) && !isInGitFolder(path)))
      throw new Error('a symbolic link in the repository redirects it. Remove the link, or choose another path')
    probe?.()
  } catch (error) {
    throw cannotWrite(path, context, error as Error)
  }
}

/** Writes all the files or none, and creates their folders. */
export function writeOutputs(files: readonly FileToWrite[], context = ''): void {
  for (const { path } of files) guarded(path, context)
  try {
    writeFiles(files.map((file) => ({ folderMode: 0o777, ...file })))
  } catch (error) {
    throw cannotWrite((error as WriteError).path, context, error as WriteError)
  }
}

export const writeOutput = (path: string, contents: string, context = ''): void =>
  writeOutputs([{ path, contents }], context)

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
