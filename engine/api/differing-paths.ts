/** Finds the fields in which two JSON values differ. */
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals, jsonKeysAt } from '../std/json-value.ts'
import { unique } from '../std/lists.ts'
import type { FieldPath } from './pod-template.ts'

/** The deepest paths that differ. A list whose length has changed differs as a whole, and a missing map counts as an empty one. */
export function differingPaths(before: JsonValue | undefined, after: JsonValue | undefined): readonly FieldPath[] {
  if (jsonEquals(before, after)) return []
  const differencesBelow = (steps: readonly (string | number)[]): readonly FieldPath[] =>
    steps.flatMap((step) =>
      differingPaths(jsonAtPath(before, step), jsonAtPath(after, step)).map((path) => [step, ...path]),
    )
  if (isList(before) && isList(after) && before.length === after.length) return differencesBelow([...before.keys()])
  const areMaps = isMap(before ?? {}) && isMap(after ?? {})
  const nested = areMaps ? differencesBelow(unique([...jsonKeysAt(before), ...jsonKeysAt(after)])) : []
  return nested.length > 0 ? nested : [[]]
}

export const pathStartsWith = (path: FieldPath, prefix: FieldPath): boolean =>
  prefix.every((step, index) => String(path[index]) === String(step))
