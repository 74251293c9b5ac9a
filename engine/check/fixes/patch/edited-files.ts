/** Combines the changes of files that fixes make. */

import type { FileChange, Patch } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { mergeFileChanges } from './merge.ts'

/** Undefined unless editing files is all that the patches need. A part of a fix has not been verified. */
export function editedFilesOf(files: FileTree, patches: readonly Patch[]): readonly FileChange[] | undefined {
  if (!patches.every((patch) => patch.type === 'files')) return undefined
  const changes = patches.flatMap((patch) => patch.files)
  const merged = mergeFileChanges(files, changes)
  return merged.type === 'merged' ? merged.files : undefined
}

/** Why `editedFilesOf` has no result. It can follow "because". */
export function whyNotWritable(patches: readonly Patch[]): string {
  const ofFiles = patches.filter(({ type }) => type === 'files')
  if (ofFiles.length === patches.length) return 'its patches conflict in a file that they share'
  return ofFiles.length > 0
    ? 'it also needs changes that you must make yourself, and the edits of files alone were not verified'
    : 'it needs values of a chart or changes that you must make yourself'
}

/** `later` changes the files as `earlier` has left them. */
export function inSequence(
  { realPath }: FileTree,
  earlier: readonly FileChange[],
  later: readonly FileChange[],
): readonly FileChange[] {
  const byFile = new Map(earlier.map((change) => [realPath(change.path), change]))
  for (const change of later) {
    const first = byFile.get(realPath(change.path)) ?? change
    byFile.set(realPath(change.path), { ...first, after: change.after })
  }
  return [...byFile.values()]
}
