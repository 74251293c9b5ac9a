/** Makes changes in plain manifest files. */
import { groupBy } from '../../../std/group-by.ts'
import { type JsonObject, jsonEquals } from '../../../std/json-value.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import type { ObjectAddition } from '../../model/applications/remedy.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Draft, isEditable, withText } from './draft.ts'
import { insertObject, requireNoVariable, rewriteObject } from './edit-file.ts'
import { type FieldEdit, fieldName, pathIn, valueAt, withEdit } from './field-edits.ts'
import { notEditable } from './not-editable.ts'
import { asWrittenBeside, withSiblingFile, withWrittenLabels, writtenObjectOf } from './written-object.ts'

/**
 * Returns the path of the field in `source`. It throws if the field has another value after loading, because an edit in
 * `source` would then not take effect.
 */
export function requireSameField(manifest: Manifest, source: JsonObject, path: readonly string[]): readonly string[] {
  const sourcePath = pathIn(source, manifest.object, path)
  if (sourcePath) requireNoVariable(source, sourcePath, manifest.placeOf(path).file)
  if (sourcePath && jsonEquals(valueAt(source, sourcePath), valueAt(manifest.object, path))) return sourcePath
  throw notEditable(`${fieldName(path)} of ${titleOf(manifest)} is set by ${manifest.placeOf(path).file}`)
}

/** Edits the file that defines the object. `manifest.object` is the object as it is loaded before this edit. */
export function setInResourceFile(draft: Draft, manifest: Manifest, { path, value }: FieldEdit): Draft {
  const { file, index, object } = writtenObjectOf(draft, manifest)
  const writtenPath = pathIn(object, manifest.object, path)
  if (!writtenPath) throw notEditable(`${fieldName(path)} of ${titleOf(manifest)} is not in ${file.path}`)
  const edit = { path: writtenPath, value: value && withWrittenLabels(value, manifest.object, object) }
  return withText(draft, file.path, rewriteObject(file, index, withEdit(object, edit)))
}

export function setInPlainFile(draft: Draft, manifest: Manifest, edit: FieldEdit): Draft {
  requireSameField(manifest, writtenObjectOf(draft, manifest).object, edit.path)
  return setInResourceFile(draft, manifest, edit)
}

/** Whether each manifest file of the folder is deployed, and has one object. */
function hasOneObjectPerFile(draft: Draft, folder: string, manifests: readonly Manifest[]): boolean {
  if (!isEditable(draft, folder) || kustomizationFile(draft.files, folder)) return false
  const counts = groupBy(manifests, ({ place }) => place.file)
  const names = draft.files.list(folder).filter((name) => /\.(ya?ml|json)$/.test(name))
  return names.length > 1 && names.every((name) => counts.get(join(folder, name))?.length === 1)
}

/** `inFolders` are the manifests that are deployed because they are in a folder, as a new file there would be. */
export function addToPlainFiles(
  draft: Draft,
  { object, beside }: ObjectAddition,
  inFolders: readonly Manifest[],
): Draft {
  const workload = writtenObjectOf(draft, beside)
  const { file, index } = workload
  const written = asWrittenBeside(object, beside.object, workload.object)
  if (hasOneObjectPerFile(draft, parentOf(file.path), inFolders)) return withSiblingFile(draft, workload, written)
  return withText(draft, file.path, insertObject(file, index, written))
}
