/** Writes a file into a repository that may be untrusted. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isInGitFolder, leavesWorkTree } from '../../engine/check/load/files/read-gate.ts'
import { UsageError } from '../command.ts'
import { diskFiles } from './files.ts'

/** `context` starts the error message. A committed symbolic link must not redirect the write. */
export function writeOutput(path: string, text: string, context = '', mode = 0o666): void {
  try {
    if (leavesWorkTree(diskFiles, path) || (isInGitFolder(diskFiles.realPath(path)) && !isInGitFolder(path)))
      throw new Error('a symbolic link in the repository redirects it. Remove the link, or choose another path')
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text, { mode })
  } catch (error) {
    throw new UsageError(`${context}cannot write "${path}": ${(error as Error).message}`)
  }
}
