/** Marks a ConfigMap or Secret that was generated without one of its files, so that it may have any further key and value. */
import { type JsonObject, withJsonAtPath } from '../../../std/json-value.ts'
import { writtenAnnotation } from './metadata.ts'

const UNKNOWN_DATA = 'kubefold.example/unknown-data'

export const withUnknownData = (object: JsonObject): JsonObject =>
  withJsonAtPath(object, ['metadata', 'annotations', UNKNOWN_DATA], 'true') as JsonObject

export const hasUnknownData = (object: unknown): boolean => writtenAnnotation(object, UNKNOWN_DATA) !== undefined
