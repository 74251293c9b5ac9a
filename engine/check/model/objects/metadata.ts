/** Reads the metadata of an object of any kind, which may not have been validated. */
import type { ObjectMeta } from '../../../api/object.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath, jsonListAt, jsonMapAt } from '../../../std/json-value.ts'
import type { AsWritten } from './as-written.ts'

/** Empty if `metadata` is missing or is not a map. */
export const writtenMetadata = (object: unknown): AsWritten<ObjectMeta> => jsonMapAt(object, 'metadata')

/** The value as it is written, which may be a YAML boolean or number. */
export const writtenLabel = (object: unknown, key: string): JsonValue | undefined =>
  jsonAtPath(object, 'metadata', 'labels', key)

/** The value as it is written, which may be a YAML boolean or number. */
export const writtenAnnotation = (object: unknown, key: string): JsonValue | undefined =>
  jsonAtPath(object, 'metadata', 'annotations', key)

const ifString = (value: JsonValue | undefined): string | undefined => (typeof value === 'string' ? value : undefined)

/** Undefined if the label is missing or is not a string. */
export const labelText = (object: unknown, key: string): string | undefined => ifString(writtenLabel(object, key))

/** Undefined if the annotation is missing or is not a string. */
export const annotationText = (object: unknown, key: string): string | undefined =>
  ifString(writtenAnnotation(object, key))

export const ownerReferencesOf = (object: unknown): readonly JsonObject[] =>
  jsonListAt(object, 'metadata', 'ownerReferences').filter(isMap)
