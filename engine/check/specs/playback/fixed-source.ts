/** Writes a remedy into the files of a source. */

import { editedFilesOf } from '../../fixes/patch/edited-files.ts'
import { memoryFiles } from '../../model/file-tree.ts'
import type { ObjectChange } from '../../model/remedy.ts'
import type { CheckSource } from '../../model/run-plan.ts'
import { patchesOfCheck } from '../advice/check-patches.ts'
import { manifestsInSteps } from '../inputs/inputs.ts'
import type { DeployedSource } from './deployed-source.ts'

/** Undefined if the files cannot be edited, as when a chart generates the objects. */
export function fixedSource(
  source: CheckSource,
  { check, inputs }: DeployedSource,
  changes: readonly ObjectChange[],
): CheckSource | undefined {
  const tree = memoryFiles(source.files)
  const patches = patchesOfCheck(tree, inputs, manifestsInSteps(check, inputs, source.path), changes)
  const files = editedFilesOf(tree, patches)
  if (!files) return undefined
  const writtenPath = (path: string): string =>
    Object.keys(source.files).find((written) => tree.realPath(written) === tree.realPath(path)) ?? path
  const edited = files.map(({ path, after }) => [writtenPath(path), after])
  return { ...source, files: { ...source.files, ...Object.fromEntries(edited) } }
}
