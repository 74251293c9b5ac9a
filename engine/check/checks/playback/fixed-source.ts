/**
 * Applies a fix to the source of a recorded run, which is the Check with all of its files, so that the player can run
 * the fixed version. For example, a fix that sets `replicas: 2` edits the manifest of the Deployment, and each copy of
 * it that a step applies.
 */

import { editedFilesOf } from '../../fixes/patch/edited-files.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import type { CheckSource } from '../../model/runs/run-plan.ts'
import { changedStep, withChangedHereDocuments } from '../advice/changed-inputs.ts'
import { patchesOfCheck } from '../advice/check-patches.ts'
import { manifestsInSteps } from '../inputs/inputs.ts'
import type { DeployedSource } from './deployed-source.ts'

/** Returns the edited source. Undefined if the files cannot be edited, as when a chart generates the objects. */
export function fixedSource(
  source: CheckSource,
  { check, inputs }: DeployedSource,
  changes: readonly ObjectChange[],
): CheckSource | undefined {
  const tree = memoryFiles(source.files)
  const inFiles = manifestsInSteps(check, inputs, source.path).filter(({ place }) => place.file !== source.path)
  const patches = patchesOfCheck(tree, inputs, inFiles, changes)
  const files = editedFilesOf(tree, patches)
  if (!files) return undefined
  const writtenPath = (path: string): string =>
    Object.keys(source.files).find((written) => tree.realPath(written) === tree.realPath(path)) ?? path
  const edited = files.map(({ path, after }) => [writtenPath(path), after])
  const texts: CheckSource['files'] = { ...source.files, ...Object.fromEntries(edited) }
  const checkText = withChangedHereDocuments(texts[source.path]!, changes)
  // A here-document in a quoted string is not found in the text of the file.
  if (checkText === texts[source.path] && check.steps.some((step) => changedStep(step, changes) !== step))
    return undefined
  return { ...source, files: { ...texts, [source.path]: checkText } }
}
