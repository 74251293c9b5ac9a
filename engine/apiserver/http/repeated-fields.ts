/**
 * The paths of duplicate keys in a patch, in source order.
 *
 * Upstream: sigs.k8s.io/json (UnmarshalStrict)
 */
import type { Duplicates } from '../../std/json.ts'

export function repeatedFields(value: unknown, duplicates: Duplicates, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap((item, index) => repeatedFields(item, duplicates, `${path}[${index}]`))
  const at = (name: string): string => (path ? `${path}.${name}` : name)
  const again = duplicates.get(value) ?? []
  return Object.entries(value).flatMap(([name, inner], index) => [
    ...repeatedFields(inner, duplicates, at(name)),
    ...again.filter(({ position }) => position === index + 1).map((duplicate) => at(duplicate.name)),
  ])
}
