/** Reads the path of a field, such as `spec.containers[0].image`. */
import { parsePath } from '#engine/grading/selection.ts'

export type FieldPath = readonly (string | number)[]

/** Undefined if the path is empty or selects a list item by a field, which cannot be written to. */
export function fieldPathOf(field: string): FieldPath | undefined {
  const path = parsePath(field)
  return path.length > 0 && path.every((segment) => typeof segment !== 'object') ? path : undefined
}
