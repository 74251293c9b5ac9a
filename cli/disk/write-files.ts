/**
 * Writes every file that the user names or keeps. After a failure or Ctrl-C, either all files have their new contents, or all are as they
 * were. For a path in a repository that may be untrusted, call it through write-output.ts.
 */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, renameSync, rmdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { isStream, writeStream } from './destination.ts'
import { holdSignals } from './hold-signals.ts'
import { type FileToWrite, type Rename, type StagedWrite, stageWrite, succeeds } from './staged-write.ts'

/** The folder may be writable but not readable, and some file systems cannot sync one. */
const CANNOT_SYNC: readonly unknown[] = ['EACCES', 'EINVAL', 'ENOTSUP']

/** Makes the entries of a folder durable. Windows cannot open a folder, and journals them itself. */
export function syncFolder(path: string): void {
  if (process.platform === 'win32') return
  let folder: number | undefined
  try {
    folder = openSync(path, 'r')
    fsyncSync(folder)
  } catch (error) {
    if (!CANNOT_SYNC.includes((error as NodeJS.ErrnoException).code)) throw error
  } finally {
    if (folder !== undefined) closeSync(folder)
  }
}

/** The folders that do not exist yet, from the deepest upwards. */
const missingFolders = (folder: string): readonly string[] =>
  existsSync(folder) || dirname(folder) === folder ? [] : [folder, ...missingFolders(dirname(folder))]

/** The message names the cause and each file that could not be restored. */
export class WriteError extends Error {
  /** The file whose write failed. */
  readonly path: string
  readonly code: string | undefined

  constructor(path: string, cause: NodeJS.ErrnoException, leftovers: readonly string[] = []) {
    // The name of a temporary file would mean nothing to the user.
    const reason = cause.message.replace(/, \w+ '[^']*\.kubefold-.*/s, '')
    super([reason, ...leftovers].join('. '), { cause })
    this.path = path
    this.code = cause.code
  }
}

/** Throws a `WriteError`. Tests pass a `rename` that fails. */
export function writeFiles(files: readonly FileToWrite[], rename: Rename = renameSync): void {
  if (files.length === 0) return
  const staged = new Map<FileToWrite, StagedWrite>()
  const committed: StagedWrite[] = []
  const newFolders: string[] = []
  let current: FileToWrite | undefined
  try {
    const regularFiles: FileToWrite[] = []
    // A pipe can block for ever, so streams are written while Ctrl-C still works.
    for (current of files)
      if (!current.mustBeNew && !current.breaksLinks && isStream(current.path))
        writeStream(current.path, current.contents)
      else regularFiles.push(current)
    holdSignals()
    for (current of regularFiles) {
      if (current.folderMode !== undefined) {
        newFolders.unshift(...missingFolders(dirname(current.path)))
        mkdirSync(dirname(current.path), { recursive: true, mode: current.folderMode })
      }
      staged.set(current, stageWrite(current, { needsBackup: regularFiles.length > 1, rename }))
    }
    for (const [file, write] of staged) {
      current = file
      committed.push(write)
      write.commit()
    }
  } catch (error) {
    const leftovers = committed.flatMap(({ undo }) => undo() ?? [])
    for (const { cleanUp } of staged.values()) cleanUp()
    // This fails for a folder that was never created, or that another process uses by now.
    for (const folder of newFolders) succeeds(() => rmdirSync(folder))
    throw new WriteError(current!.path, error as Error, leftovers)
  }
  for (const { cleanUp } of committed) cleanUp()
  for (const folder of new Set(committed.map(({ target }) => dirname(target)))) {
    try {
      syncFolder(folder)
    } catch (error) {
      throw new WriteError(folder, error as Error)
    }
  }
}
