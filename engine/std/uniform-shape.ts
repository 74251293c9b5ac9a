/**
 * JavaScript engines optimize property access on objects of one shape (hidden class). Optional fields multiply the
 * shapes.
 */

/** Copies the values so that each has every field that any of them has. */
export function withUniformShape<T extends object>(values: readonly T[]): readonly T[] {
  const fields: Record<string, undefined> = {}
  for (const value of values) for (const name in value) fields[name] = undefined
  return values.map((value) => ({ ...fields, ...value }))
}
