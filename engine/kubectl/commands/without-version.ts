/** A create request must not set resourceVersion, so kubectl removes it. */
import { isMap, type JsonObject } from '../../std/json-value.ts'

export function withoutVersion(object: JsonObject): JsonObject {
  if (!isMap(object.metadata)) return object
  const { resourceVersion: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
