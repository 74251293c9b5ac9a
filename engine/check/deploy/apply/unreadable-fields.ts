/**
 * Tells the errors of an object from those that only follow from a field that the API server cannot read. With `imge: nginx`, the
 * container also lacks its image, but that is one mistake.
 */

import type { FieldSuggestion } from '../../../diagnosis/manifests/field-suggestion.ts'
import {
  isList,
  isMap,
  isObject,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  withJsonAtPath,
  withoutKey,
} from '../../../std/json-value.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { type FieldPath, hasPathPrefix } from '../../model/objects/identity.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { parseMissingEntry } from './parse-api-error.ts'

/** An unknown field, or one with a value that cannot be decoded. */
export interface UnreadableField {
  readonly path: readonly string[]
  readonly suggestion?: FieldSuggestion | undefined
}

/** Makes the indexes of lists numbers. A suggestion names a list without an index, which stands for the first item. */
function pathIn(value: JsonValue | undefined, path: readonly string[]): FieldPath {
  const [step, ...rest] = path
  if (step === undefined) return []
  if (!isList(value)) return [step, ...pathIn(jsonAtPath(value, step), rest)]
  return /^\d+$/.test(step) ? [Number(step), ...pathIn(value[Number(step)], rest)] : [0, ...pathIn(value[0], path)]
}

const valueAt = (object: JsonObject, path: readonly string[]): JsonValue | undefined =>
  jsonAtPath(object, ...pathIn(object, path)) ?? undefined

const withValueAt = (object: JsonObject, path: readonly string[], value: JsonValue): JsonObject =>
  withJsonAtPath(object, pathIn(object, path), value) as JsonObject

/** An item of a list becomes null, so that the others keep their indexes. */
export function withoutField(object: JsonObject, { path }: UnreadableField): JsonObject {
  const parentPath = path.slice(0, -1)
  const parent = valueAt(object, parentPath)
  if (isList(parent)) return withValueAt(object, path, null)
  return isMap(parent) ? withValueAt(object, parentPath, withoutKey(parent, path.at(-1)!)) : object
}

/** Where the field belongs, if that is known and the place is free. */
function meantPath(object: JsonObject, { path, suggestion }: UnreadableField): readonly string[] | undefined {
  if (!suggestion) return undefined
  const meant =
    suggestion.type === 'misspelt'
      ? path.with(-1, suggestion.meant)
      : [...fieldPath(suggestion.parent), suggestion.name]
  return valueAt(object, meant) === undefined ? meant : undefined
}

/** The longest start of the path that the object has. */
const writtenPart = (object: JsonObject, path: readonly string[]): readonly string[] =>
  valueAt(object, path) === undefined ? writtenPart(object, path.slice(0, -1)) : path

const keysAndValuesIn = (value: unknown): readonly string[] =>
  isObject(value) ? Object.entries(value).flatMap(([key, item]) => [key, ...keysAndValuesIn(item)]) : [String(value)]

/** For a field whose meaning is not known: whether it may be what the error misses. */
function maySupply(object: JsonObject, field: UnreadableField, error: ApiError): boolean {
  const readable = withoutField(object, field)
  const parent = writtenPart(readable, field.path)
  const path = fieldPath(error.field)
  const written = writtenPart(readable, path)
  const words = [field.path.at(-1), ...keysAndValuesIn(valueAt(object, field.path))]
  // A mount names a volume in it.
  if (error.type === 'not-found') return words.includes(parseMissingEntry(error))
  // The labels of a Pod template are compared with the selector.
  if (error.comparesWithSelector && !valueAt(readable, ['spec', 'selector'])) return true
  // `nodePort` is forbidden because the `type` of the Service was not read.
  if (error.type === 'forbidden' && parent.length > 0 && hasPathPrefix(path, parent)) return true
  // A selector is empty without it.
  if (written.length === path.length) return hasPathPrefix(parent, path)
  const isAbsentBesideIt = written.length === parent.length && hasPathPrefix(written, parent)
  return isAbsentBesideIt || words.includes(path[written.length])
}

/**
 * Returns a test of whether an error is a mistake of its own. A field with a suggestion is corrected in a copy, which must still have
 * the error.
 *
 * @param validate Ignores unknown fields. Undefined if the object cannot be decoded.
 */
export function ownMistakeTest(
  object: JsonObject,
  fields: readonly UnreadableField[],
  validate?: (corrected: JsonObject) => readonly ApiError[] | undefined,
): (error: ApiError) => boolean {
  const correctable = fields.filter((field) => meantPath(object, field))
  const corrected = correctable.reduce(
    (result, field) => withValueAt(result, meantPath(object, field)!, valueAt(object, field.path) ?? null),
    fields.reduce(withoutField, object),
  )
  const remaining = correctable.length > 0 ? validate?.(corrected) : undefined
  const unexplained = remaining ? fields.filter((field) => !correctable.includes(field)) : fields
  return (error) => {
    if (error.followsOtherErrors) return fields.length === 0
    const remains = remaining?.some(({ field, type }) => field === error.field && type === error.type) ?? true
    return remains && !unexplained.some((field) => maySupply(object, field, error))
  }
}
