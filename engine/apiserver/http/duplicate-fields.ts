/**
 * The paths of duplicate keys in a patch, in source order.
 *
 * Upstream: sigs.k8s.io/json (UnmarshalStrict)
 */
import type { Duplicates } from '../../std/json.ts'

export function duplicateFieldPaths(value: unknown, duplicates: Duplicates, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value))
    return value.flatMap((item, index) => duplicateFieldPaths(item, duplicates, `${path}[${index}]`))
  const at = (name: string): string => (path ? `${path}.${name}` : name)
  const repeats = duplicates.get(value) ?? []
  return Object.entries(value).flatMap(([name, inner], index) => [
    ...duplicateFieldPaths(inner, duplicates, at(name)),
    ...repeats.filter(({ position }) => position === index + 1).map((duplicate) => at(duplicate.name)),
  ])
}
