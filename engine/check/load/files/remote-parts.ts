/**
 * Finds the downloaded copy of a remote part, such as a chart dependency or a kustomize base, and keeps its reads
 * within its own folder.
 *
 * While a remote part has not been fetched, the result of its chart or kustomization is inconclusive. The local objects
 * that the download could not change are still checked.
 */

import { isWithin } from '../../../std/paths.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isRemotePath, type RemoteSource } from '../../model/files/remote-source.ts'
import type { Place } from '../../model/findings/finding.ts'
import { withPlaces } from './positions.ts'

export function downloadedCopyOf(files: FileTree, source: RemoteSource): string | undefined {
  const located = files.locate?.(source)
  return located?.state === 'present' ? located.path : undefined
}

/** The folder of the download that holds a path below REMOTE_ROOT. It is the first one with an `@` and a version in its name. */
export const downloadOf = (path: string): string => /^[^@]*@[^/]*/.exec(path)?.[0] ?? path

/** A tree in which only these folders exist. The list is read on each access, so it may grow. */
export function confinedTo(files: FileTree, folders: readonly string[]): FileTree {
  const isInside = (path: string): boolean => folders.some((folder) => isWithin(files.realPath(path), folder))
  return {
    ...files,
    stat: (path) => (isInside(path) ? files.stat(path) : undefined),
    refusal: (path) => (isInside(path) ? files.refusal?.(path) : undefined),
  }
}

/** The user cannot edit a downloaded file, so its places are replaced by a line of the repository. */
export const withLocalPlaces = (loaded: SourceLoadResult, fallback: (remote: Place) => Place): SourceLoadResult =>
  withPlaces(loaded, (place) => (isRemotePath(place.file) ? fallback(place) : place))
