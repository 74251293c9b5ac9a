/** Writes the patches of `--fix` into a repository that may be untrusted. */

import { lstatSync } from 'node:fs'
import { dirname } from 'node:path'
import { encodeLike, isSameBytes } from '../../../engine/check/fixes/patch/encoding.ts'
import {
  isInGitFolder,
  leavesWorkTree,
  restrictedFiles,
  toPlatformPath,
} from '../../../engine/check/load/files/read-gate.ts'
import { isChart } from '../../../engine/check/load/files/source-folders.ts'
import { decodeText } from '../../../engine/check/load/files/text.ts'
import type { FileChange } from '../../../engine/check/model/applications/remedy.ts'
import { isFile } from '../../../engine/check/model/files/file-tree.ts'
import { isRemotePath } from '../../../engine/check/model/files/remote-source.ts'
import { isWithin } from '../../../engine/std/paths.ts'
import { pathArgument } from '../../../engine/std/shell-word.ts'
import { diskFiles } from '../../disk/files.ts'
import type { FileToWrite } from '../../disk/staged-write.ts'
import { type WriteError, writeFiles } from '../../disk/write-files.ts'
import { cacheFolder } from '../../fetch/cache.ts'
import { uncommittedState } from './uncommitted.ts'

export interface WriteOptions {
  /** The subcommand that a refusal suggests. By default, `check`. */
  readonly command?: string
  /** Nothing outside these files and folders is written. */
  readonly checkedPaths: readonly string[]
  /** `--allow-dirty` */
  readonly allowsDirty: boolean
  /** `--cache` */
  readonly cache?: string | undefined
}

export type WriteOutcome =
  | { readonly type: 'written'; readonly paths: readonly string[] }
  | { readonly type: 'refused'; readonly cause: RefusalCause; readonly message: string }

type RefusalCause = 'location' | 'changed' | 'uncommitted' | 'write-failed'

const refused = (cause: RefusalCause, message: string): WriteOutcome => ({ type: 'refused', cause, message })

const BY_HAND = 'Apply the diff yourself.'

const isInChartTemplatesOrDependencies = (realPath: string): boolean =>
  [...realPath.matchAll(/\/(?:templates|charts)(?=\/)/g)].some(({ index }) =>
    isChart(diskFiles, toPlatformPath(realPath.slice(0, index) || '/')),
  )

export const isChecked = (path: string, checkedPaths: readonly string[]): boolean =>
  checkedPaths.some((root) => root !== '-' && isWithin(diskFiles.realPath(path), diskFiles.realPath(root)))

function uncheckedRefusal(
  changes: readonly FileChange[],
  { checkedPaths, command: name = 'check' }: WriteOptions,
): WriteOutcome | undefined {
  const outside = changes.map(({ path }) => path).filter((path) => !isChecked(path, checkedPaths))
  if (outside.length === 0) return undefined
  const paths = [...checkedPaths, ...new Set(outside.map((path) => dirname(path)))]
  const command = `kubefold ${name} ${paths.map(pathArgument).join(' ')} --fix`
  return refused(
    'location',
    `${outside[0]} is outside the checked paths, so it is not written. To write it, run: ${command}`,
  )
}

/** Why nothing is ever written at this path, as the rest of a sentence about it. */
function forbiddenLocation(path: string, { checkedPaths, cache }: WriteOptions): string | undefined {
  const realPath = diskFiles.realPath(path)
  if (isRemotePath(path) || isWithin(realPath, diskFiles.realPath(cacheFolder(cache)))) return 'is a download'
  if (leavesWorkTree(diskFiles, path)) return 'is behind a symbolic link that leaves the git work tree'
  const isUnreadable =
    isChecked(path, checkedPaths) && restrictedFiles(diskFiles, { paths: checkedPaths }).refusal?.(path)
  if (isInGitFolder(realPath) || isUnreadable) return "is in git's own folder"
  return isInChartTemplatesOrDependencies(realPath) ? 'is a template or a dependency of a chart' : undefined
}

function isAsChecked({ path, before }: FileChange): boolean {
  if (before === undefined) return lstatSync(path, { throwIfNoEntry: false }) === undefined
  if (!isFile(diskFiles, path)) return false
  const bytes = diskFiles.read(path)
  return decodeText(bytes) === before && isSameBytes(encodeLike(bytes, before), bytes)
}

function forbiddenRefusal({ path }: FileChange, options: WriteOptions): WriteOutcome | undefined {
  const location = forbiddenLocation(path, options)
  return location === undefined
    ? undefined
    : refused('location', `${path} ${location}, so it is not written. ${BY_HAND}`)
}

function uncommittedRefusal({ path, before }: FileChange, options: WriteOptions): WriteOutcome | undefined {
  const state = before === undefined || options.allowsDirty ? undefined : uncommittedState(diskFiles.realPath(path))
  if (state) return refused('uncommitted', `${path} ${state}. Commit it, or add --allow-dirty to edit it anyway.`)
  return undefined
}

/** Another hard link to the file may be outside the checked paths, as in a package store. */
function replacementOf({ path, before, after }: FileChange): FileToWrite {
  const bytes = before === undefined ? undefined : diskFiles.read(path)
  return { path: toPlatformPath(diskFiles.realPath(path)), contents: encodeLike(bytes, after), breaksLinks: true }
}

/** Why the files must not be written, because of where they are or their state in git. */
export const refusalToWrite = (changes: readonly FileChange[], options: WriteOptions): WriteOutcome | undefined =>
  changes.map((change) => forbiddenRefusal(change, options)).find(Boolean) ??
  uncheckedRefusal(changes, options) ??
  changes.map((change) => uncommittedRefusal(change, options)).find(Boolean)

/** Writes all the files or none. Each has one change. */
export function writeFixes(changes: readonly FileChange[], options: WriteOptions): WriteOutcome {
  const refusal = refusalToWrite(changes, options)
  if (refusal) return refusal
  // This comes last, because asking git takes time.
  const changed = changes.find((change) => !isAsChecked(change))
  if (changed) return refused('changed', `${changed.path} has changed since it was checked. Run the command again.`)
  try {
    writeFiles(changes.map(replacementOf))
    return { type: 'written', paths: changes.map(({ path }) => path) }
  } catch (error) {
    const { path, message } = error as WriteError
    return refused('write-failed', `The files cannot be written: ${path}: ${message}`)
  }
}
