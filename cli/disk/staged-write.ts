/**
 * The ways to give one regular file new contents, each with a way back.
 *
 * The usual way is to write a temporary file beside it and rename that, which also survives a crash. A file is overwritten in place only
 * if a new one cannot take its place: it has other hard links, its folder is read-only, its owner cannot be kept, or it is a mount point.
 */
import { randomUUID } from 'node:crypto'
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { followLinks } from './destination.ts'

export interface FileToWrite {
  readonly path: string
  readonly contents: string | Uint8Array
  /** By default, an existing file keeps its mode. */
  readonly mode?: number | undefined
  /** Missing folders are created with this mode. Without it, a missing folder is an error. */
  readonly folderMode?: number
  /** Fails with EEXIST if anything has this name, even a symbolic link. */
  readonly mustBeNew?: boolean
  /** The caller has locked the file, and it must survive a crash. It is never overwritten in place. */
  readonly isDatabase?: boolean
}

export type Rename = (from: string, to: string) => void

export interface StagedWrite {
  /** The path without symbolic links. */
  readonly target: string
  readonly commit: () => void
  /** Takes back `commit`, or as much of it as was done. Returns a sentence about the file if that fails. */
  readonly undo: () => string | undefined
  /** Removes the temporary files. */
  readonly cleanUp: () => void
}

/** The errors which say that no new file can take the place of an old one. A full disk is not among them. */
const CANNOT_REPLACE: readonly unknown[] = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV', 'EINVAL', 'ENOTSUP']

const cannotReplace = (error: unknown): boolean => CANNOT_REPLACE.includes((error as NodeJS.ErrnoException).code)

function succeeds(action: () => void): boolean {
  try {
    action()
    return true
  } catch {
    return false
  }
}

/** Creates a whole file or none. It gets the owner of `old`, and by default its mode. */
function create({ path, contents, mode }: FileToWrite, old?: Stats): void {
  const file = openSync(path, 'wx', mode ?? (old ? 0o600 : 0o666))
  try {
    try {
      writeFileSync(file, contents)
      const { uid, gid } = fstatSync(file)
      if (old && (old.uid !== uid || old.gid !== gid)) fchownSync(file, old.uid, old.gid)
      if (old && mode === undefined) fchmodSync(file, old.mode)
      fsyncSync(file)
    } finally {
      closeSync(file)
    }
  } catch (error) {
    rmSync(path, { force: true })
    throw error
  }
}

function writeRange(file: number, bytes: Uint8Array, start: number, end: number): void {
  for (let at = start; at < end; ) at += writeSync(file, bytes, at, end - at, at)
}

/** Writes the part beyond the old end first, so that a full disk shows before any old byte has changed. */
function overwrite(path: string, bytes: Uint8Array, mode?: number): void {
  const file = openSync(path, 'r+')
  try {
    if (mode !== undefined) fchmodSync(file, mode)
    const overlap = Math.min(fstatSync(file).size, bytes.length)
    writeRange(file, bytes, overlap, bytes.length)
    fsyncSync(file)
    writeRange(file, bytes, 0, overlap)
    ftruncateSync(file, bytes.length)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

function stageInPlace(target: string, { contents, mode }: FileToWrite): StagedWrite {
  const before = readFileSync(target)
  return {
    target,
    commit: () => overwrite(target, Buffer.from(contents), mode),
    undo() {
      // This can fail at the same byte as the write did, and has then restored all that had changed.
      const isRestored = succeeds(() => overwrite(target, before)) || readFileSync(target).equals(before)
      return isRestored ? undefined : `${target} could not be restored`
    },
    cleanUp() {},
  }
}

function stageNew(file: FileToWrite): StagedWrite {
  const target = file.path
  let isCreated = false
  return {
    target,
    commit() {
      create(file)
      isCreated = true
    },
    undo: () => (isCreated ? removeAgain(target) : undefined),
    cleanUp() {},
  }
}

const removeAgain = (path: string): string | undefined =>
  succeeds(() => rmSync(path)) ? undefined : `${path} could not be removed again`

const temporaryBeside = (path: string): string => join(dirname(path), `.kubefold-${randomUUID()}`)

export interface StageOptions {
  /** Other files are written with this one, so it may have to be restored after its own write has succeeded. */
  readonly needsBackup: boolean
  readonly rename: Rename
}

function stageBeside(target: string, file: FileToWrite, old: Stats | undefined, options: StageOptions): StagedWrite {
  // With a fixed name, the next write removes what a crash has left.
  const next = file.isDatabase ? `${target}.kubefold-new` : temporaryBeside(target)
  const backup = temporaryBeside(target)
  const temporaries = new Set([next, backup])
  const cleanUp = (): void => {
    for (const path of temporaries) succeeds(() => rmSync(path, { force: true }))
  }
  try {
    if (file.isDatabase) rmSync(next, { force: true })
    create({ ...file, path: next }, old)
    if (old && options.needsBackup) create({ path: backup, contents: readFileSync(target) }, old)
  } catch (error) {
    cleanUp()
    throw error
  }
  const restore = (): string | undefined => {
    if (succeeds(() => options.rename(backup, target))) return undefined
    temporaries.delete(backup)
    return `${target} could not be restored. Its old contents are in ${backup}`
  }
  let undo: StagedWrite['undo'] | undefined
  const commit = (): void => {
    try {
      options.rename(next, target)
      undo = old ? restore : () => removeAgain(target)
    } catch (error) {
      if (!old || file.isDatabase || !cannotReplace(error)) throw error
      const inPlace = stageInPlace(target, file)
      undo = inPlace.undo
      inPlace.commit()
    }
  }
  return { target, commit, undo: () => undo?.(), cleanUp }
}

const STICKY = 0o1000

/** In a shared folder such as /tmp, another user may have created the file in order to read the keys that go into it. */
function isPlanted(target: string, { uid }: Stats): boolean {
  const folder = statSync(dirname(target))
  return (folder.mode & STICKY) !== 0 && uid !== folder.uid && uid !== process.getuid?.()
}

/** Does all that can be done without changing the file. */
export function stageWrite(file: FileToWrite, options: StageOptions): StagedWrite {
  if (file.mustBeNew) return stageNew(file)
  const target = followLinks(file.path)
  const old = statSync(target, { throwIfNoEntry: false })
  if (old?.isDirectory() || file.path.endsWith('/')) throw new Error(`"${file.path}" is a folder. Name a file`)
  if (old && file.mode !== undefined && isPlanted(target, old))
    throw new Error('it is a file of another user in a shared folder. Choose another path')
  // Renaming would replace a read-only file too.
  if (old) accessSync(target, constants.W_OK)
  if (!old || file.isDatabase) return stageBeside(target, file, old, options)
  if (old.nlink > 1) return stageInPlace(target, file)
  try {
    return stageBeside(target, file, old, options)
  } catch (error) {
    if (!cannotReplace(error)) throw error
    return stageInPlace(target, file)
  }
}
