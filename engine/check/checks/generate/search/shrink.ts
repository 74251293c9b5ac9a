/** Makes an object smaller by removing fields and items. */
import { isList, isMap, type JsonObject, type JsonValue, withoutKey } from '../../../../std/json-value.ts'

const KEPT = ['.apiVersion', '.kind', '.metadata', '.metadata.name', '.metadata.namespace']

function smallerValues(value: JsonValue, path: string): Iterable<JsonValue> {
  if (isList(value)) return smallerLists(value, path)
  return isMap(value) ? smallerObjects(value, path) : []
}

function* smallerLists(list: readonly JsonValue[], path: string): Generator<JsonValue> {
  for (const index of [...list.keys()].reverse()) yield list.toSpliced(index, 1)
  for (const [index, item] of list.entries())
    for (const smaller of smallerValues(item, path)) yield list.with(index, smaller)
}

/** Each lacks one field or item. Outer fields come first. */
export function* smallerObjects(object: JsonObject, path = ''): Generator<JsonObject> {
  for (const key of Object.keys(object)) if (!KEPT.includes(`${path}.${key}`)) yield withoutKey(object, key)
  for (const [key, inner] of Object.entries(object))
    for (const smaller of smallerValues(inner, `${path}.${key}`)) yield { ...object, [key]: smaller }
}

const MAX_ATTEMPTS = 2000

export function shrinkObject(object: JsonObject, stillFails: (smaller: JsonObject) => boolean): JsonObject {
  let smallest = object
  let remaining = smallerObjects(smallest)
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const { done, value } = remaining.next()
    if (done) break
    if (!stillFails(value)) continue
    smallest = value
    remaining = smallerObjects(smallest)
  }
  return smallest
}
