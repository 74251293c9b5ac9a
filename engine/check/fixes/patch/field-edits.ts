/** Describes a change of an object as the smallest edits of its fields, so that everything else keeps its text. */
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { follow, pathStepsOf } from '../../load/files/positions.ts'
import type { FieldChange } from '../../model/applications/remedy.ts'
import { pathText } from '../../model/objects/identity.ts'

/** The index after the last item of a list appends an item. */
export type FieldEdit = Pick<FieldChange, 'path' | 'value'>

export const valueAt = (root: JsonValue | undefined, path: readonly string[]): JsonValue | undefined =>
  jsonAtPath(root, ...path)

function withChild(parent: JsonValue | undefined, key: string, child: JsonValue | undefined): JsonValue {
  if (isList(parent)) return parent.toSpliced(Number(key), 1, ...(child === undefined ? [] : [child]))
  if (parent === undefined && key === '0' && child !== undefined) return [child]
  const entries = Object.entries({ ...(isMap(parent) ? parent : {}), [key]: child })
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as JsonObject
}

function edited(root: JsonValue | undefined, { path, value }: FieldEdit): JsonValue | undefined {
  const [key, ...rest] = path
  if (key === undefined) return value
  if (value === undefined && valueAt(root, path) === undefined) return root
  return withChild(root, key, edited(jsonAtPath(root, key), { path: rest, value }))
}

export const withEdit = (object: JsonObject, edit: FieldEdit): JsonObject => edited(object, edit) as JsonObject

export function editsBetween(
  before: JsonValue | undefined,
  after: JsonValue | undefined,
  path: readonly string[] = [],
): readonly FieldEdit[] {
  if (jsonEquals(before, after)) return []
  if (isMap(before) && isMap(after)) {
    // Additions come first, so that a mapping whose only key is replaced is never empty.
    const keys = new Set([...Object.keys(after), ...Object.keys(before)])
    return [...keys].flatMap((key) => editsBetween(getOwn(before, key), getOwn(after, key), [...path, key]))
  }
  if (isList(before) && isList(after) && before.length <= after.length)
    return after.flatMap((item, index) => editsBetween(before[index], item, [...path, String(index)]))
  return [{ path, value: after }]
}

/** The path of the same field in another form of the object, where named list items may have moved. Undefined if its item is not there. */
export function pathIn(other: JsonObject, object: JsonObject, path: readonly string[]): readonly string[] | undefined {
  const steps = pathStepsOf(object, path)
  const found = follow(other, steps).path
  const lacksItem = steps.slice(found.length).some((step) => typeof step !== 'string')
  return lacksItem ? undefined : [...found, ...path.slice(found.length)]
}

/** `spec.containers[0].image` */
export const fieldName = (path: readonly string[]): string =>
  pathText(path.map((key) => (/^\d+$/.test(key) ? Number(key) : key)))
