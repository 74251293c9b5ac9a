/** Lists the fields of an object by their paths, such as `.spec.containers[name="web"].image`, and finds their managers. */
import { setOfEntry } from '#engine/api/apply/managed-fields.ts'
import type { FieldsV1, KubeObject } from '#engine/api/object.ts'
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals, jsonTextAt } from '#engine/std/json-value.ts'

function itemPath(path: string, item: unknown, index: number): string {
  const name = jsonTextAt(item, 'name')
  return `${path}[${name ? `name="${name}"` : index}]`
}

export function leavesOf(value: unknown, path = ''): readonly (readonly [string, string])[] {
  if (value === undefined || value === null) return []
  if (isMap(value)) return Object.entries(value).flatMap(([key, child]) => leavesOf(child, `${path}.${key}`))
  if (!Array.isArray(value)) return [[path, String(value)]]
  return value.flatMap((item, index) => leavesOf(item, itemPath(path, item, index)))
}

/** A field set names an item of a list by its keys (`k:`) or by its value (`v:`). */
function isItemOf(element: string, item: JsonValue): boolean {
  const wanted: JsonValue = JSON.parse(element.slice(2))
  if (!element.startsWith('k:') || !isMap(wanted)) return jsonEquals(item, wanted)
  return Object.entries(wanted).every(([key, value]) => jsonEquals(jsonAtPath(item, key), value))
}

/** The paths at which the field set ends. */
function ownedPaths(set: FieldsV1, value: unknown, path: string): readonly string[] {
  const children = Object.entries(set).filter(([element]) => element !== '.')
  if (children.length === 0) return [path]
  return children.flatMap(([element, child]) => {
    const key = element.slice(2)
    if (element.startsWith('f:')) return ownedPaths(child, jsonAtPath(value, key), `${path}.${key}`)
    const items = isList(value) ? value : []
    const index = items.findIndex((item) => isItemOf(element, item))
    return index < 0 ? [] : ownedPaths(child, items[index], itemPath(path, items[index], index))
  })
}

const isWithin = (path: string, parent: string): boolean =>
  path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`)

/** A field within an atomic list or map, such as `args` or a selector, has the managers of that list or map. */
export function managersIn(object: KubeObject): (path: string) => readonly string[] {
  const owned = (object.metadata.managedFields ?? []).flatMap((entry) => {
    const set = setOfEntry(entry)
    return (set ? ownedPaths(set, object, '') : []).map((path) => ({ path, manager: entry.manager ?? '' }))
  })
  return (path) => {
    const enclosing = owned.filter((one) => isWithin(path, one.path))
    const longest = Math.max(...enclosing.map((one) => one.path.length))
    return [...new Set(enclosing.filter((one) => one.path.length === longest).map(({ manager }) => manager))]
  }
}
