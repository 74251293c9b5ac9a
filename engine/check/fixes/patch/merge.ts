/** Combines the changes that several fixes make to the same files. They are compared field by field, so an equal change is made once. */
import { isList, type JsonObject, jsonEquals } from '../../../std/json-value.ts'
import type { FileChange } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { type FileText, insertObject, objectsIn, rewriteObject } from './edit-file.ts'
import { editsBetween, type FieldEdit, fieldName, valueAt, withEdit } from './field-edits.ts'
import { isNotEditable, notEditable, unlessNotEditable } from './not-editable.ts'
import { writtenId } from './written-object.ts'

function mergeEdit(current: JsonObject, original: JsonObject | undefined, { path, value }: FieldEdit): JsonObject {
  const now = valueAt(current, path)
  const old = valueAt(original, path)
  if (jsonEquals(now, value)) return current
  if (jsonEquals(now, old)) return withEdit(current, { path, value })
  // Both fixes add entries to a kustomization.
  const [field = ''] = path
  const list = current[field]
  if (old !== undefined || value === undefined || !isList(list) || (field !== 'resources' && field !== 'patches'))
    throw notEditable(`another fix gives ${fieldName(path)} a different value`)
  const added = (isList(value) ? value : [value]).filter((item) => !list.some((other) => jsonEquals(item, other)))
  return { ...current, [field]: [...list, ...added] }
}

function mergeText(current: string, { path, before, after }: FileChange): string {
  if (current === after) return current
  const originals = objectsIn({ path, text: before ?? '' })
  const wanted = objectsIn({ path, text: after })
  if (before === undefined || wanted.length === 0) throw notEditable('another fix writes it with different contents')
  const indexOf = (file: FileText, object: JsonObject): number =>
    objectsIn(file).findLastIndex((other) => writtenId(other) === writtenId(object))
  return wanted.reduce((text, object, position) => {
    const original = originals.findLast((other) => writtenId(other) === writtenId(object))
    if (jsonEquals(original, object)) return text
    const file = { path, text }
    const index = indexOf(file, object)
    if (index < 0) return insertObject(file, indexOf(file, wanted[position - 1]!), object)
    const existing = objectsIn(file)[index]!
    if (!original && !jsonEquals(existing, object))
      throw notEditable(`another fix adds a different ${object.kind} of the same name`)
    const merged = editsBetween(original ?? object, object).reduce(
      (sum, edit) => mergeEdit(sum, original, edit),
      existing,
    )
    return rewriteObject(file, index, merged)
  }, current)
}

export type Merged =
  | { readonly type: 'merged'; readonly files: readonly FileChange[] }
  | { readonly type: 'conflict'; readonly path: string; readonly reason: string }

/** All changes start from the same contents of their files. */
export function mergeFileChanges(files: Pick<FileTree, 'realPath'>, changes: readonly FileChange[]): Merged {
  const merged = new Map<string, FileChange>()
  for (const change of changes) {
    const { path, before } = change
    const earlier = merged.get(files.realPath(path)) ?? change
    if (earlier.before !== before) return { type: 'conflict', path, reason: 'it changed while it was being checked' }
    const after = unlessNotEditable(() => mergeText(earlier.after, change))
    if (isNotEditable(after)) return { type: 'conflict', path, reason: after.message }
    merged.set(files.realPath(path), { ...earlier, after })
  }
  return { type: 'merged', files: [...merged.values()] }
}
