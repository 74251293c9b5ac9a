/** Reads and extends the file of a kustomization. */
import { type JsonObject, type JsonValue, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { type Draft, textToEdit, withText } from './draft.ts'
import { objectsIn, rewriteObject } from './edit-file.ts'
import { notEditable } from './not-editable.ts'
import { nameBetween } from './written-object.ts'

export function kustomizationIn(draft: Draft, path: string): JsonObject {
  const [kustomization] = objectsIn({ path, text: textToEdit(draft, path) })
  if (!kustomization) throw notEditable(`${path} cannot be read as a mapping`)
  return kustomization
}

export const withKustomization = (draft: Draft, path: string, wanted: JsonObject): Draft =>
  withText(draft, path, rewriteObject({ path, text: textToEdit(draft, path) }, 0, wanted))

/** Appends to a list such as `resources`, which may be missing. */
export function withEntry(draft: Draft, path: string, field: string, entry: JsonValue): Draft {
  const kustomization = kustomizationIn(draft, path)
  return withKustomization(draft, path, { ...kustomization, [field]: [...jsonListAt(kustomization, field), entry] })
}

/** The name that an object has before this kustomization adds its prefix and its suffix. */
export function nameBefore(kustomization: JsonObject, name: string): string {
  const bare = nameBetween(name, jsonTextAt(kustomization, 'namePrefix'), jsonTextAt(kustomization, 'nameSuffix'))
  if (!bare) throw notEditable(`the name ${name} lacks the namePrefix or nameSuffix of the kustomization`)
  return bare
}
