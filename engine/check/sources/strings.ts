/** Rewrites the strings in an object, and shares every part that does not change. */
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'

export type Rewrite = (text: string, path: readonly string[]) => JsonValue

export function hasString(value: JsonValue | undefined, test: (text: string) => boolean): boolean {
  if (typeof value === 'string') return test(value)
  return (isList(value) || isMap(value)) && Object.values(value).some((item) => hasString(item, test))
}

export function mapStrings(value: JsonValue, rewrite: Rewrite, path: readonly string[] = []): JsonValue {
  if (typeof value === 'string') return rewrite(value, path)
  if (!isList(value) && !isMap(value)) return value
  const before = Object.entries(value) as [string, JsonValue][]
  const after = before.map(([key, item]) => [key, mapStrings(item, rewrite, [...path, key])] as const)
  if (after.every(([, item], index) => item === before[index]![1])) return value
  return isList(value) ? after.map(([, item]) => item) : Object.fromEntries(after)
}
