/** Compares an object with a partial object, and finds the first field in which they differ. */
import type { Field, FieldType } from '../../api/schema.ts'
import { typeOf } from '../../api/schema-table.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { compareQuantities, parseQuantity } from '../../std/quantity.ts'
import { hasQuantityUnit } from '../schema/quantities.ts'

export interface Difference {
  /** An item of a list with a key is named as `type=Ready`. */
  readonly path: readonly (string | number)[]
  readonly expected: JsonValue
  readonly actual: JsonValue | undefined
}

/** What the schema says about a value. `field` is undefined for an item of a list or a value of a map, and both in a custom resource. */
export interface ValueSchema {
  readonly type?: FieldType | undefined
  readonly field?: Field | undefined
}

type Path = Difference['path']

function schemaOfChild({ type }: ValueSchema, key: string): ValueSchema {
  if (type && 'map' in type) return { type: type.map }
  const field = type && 'type' in type ? getOwn(typeOf(type.type).fields, key) : undefined
  return { type: field?.fieldType, field }
}

/** The value that the API server leaves out. For a pointer, such as `runAsUser`, zero and absent differ. */
function omittedValueOf({ field }: ValueSchema): JsonValue | undefined {
  if (!field) return undefined
  const type = field.fieldType
  if ('map' in type) return {}
  if ('list' in type) return []
  if ('type' in type || field.presence === 'pointer' || field.presence === 'null') return undefined
  return getOwn<JsonValue>({ int32: 0, int64: 0, double: 0, boolean: false, string: '' }, type.scalar)
}

/**
 * The field by which the items of a list are matched, such as `name`. Their order and any further items then do not
 * matter. Undefined if the list must match item by item.
 */
function listKeyOf(
  expected: readonly JsonValue[],
  { field }: ValueSchema,
  item: FieldType | undefined,
  path: Path,
): string | undefined {
  if (expected.length === 0) return undefined
  const declared = field?.listKeys?.[0] ?? field?.patchKey
  if (declared) return declared
  if (path.at(-1) === 'conditions') return 'type'
  const hasNames = item
    ? 'type' in item && 'name' in typeOf(item.type).fields
    : expected.every((one) => jsonAtPath(one, 'name') !== undefined)
  return hasNames ? 'name' : undefined
}

function firstOf<Item>(
  items: readonly Item[],
  find: (item: Item, index: number) => Difference | undefined,
): Difference | undefined {
  for (const [index, item] of items.entries()) {
    const difference = find(item, index)
    if (difference) return difference
  }
  return undefined
}

function listDifference(
  expected: readonly JsonValue[],
  actual: readonly JsonValue[],
  schema: ValueSchema,
  path: Path,
): Difference | undefined {
  const type = schema.type && 'list' in schema.type ? schema.type.list : undefined
  const key = listKeyOf(expected, schema, type, path)
  if (key === undefined) {
    if (expected.length !== actual.length) return { path, expected, actual }
    return firstOf(expected, (item, index) => firstDifference(item, actual[index], { type }, [...path, index]))
  }
  return firstOf(expected, (item) => {
    if (actual.some((candidate) => !firstDifference(item, candidate, { type }, path))) return undefined
    const name = jsonAtPath(item, key)
    const closest = actual.find((candidate) => name === undefined || jsonAtPath(candidate, key) === name)
    return firstDifference(item, closest, { type }, [...path, name === undefined ? 0 : `${key}=${name}`])
  })
}

const mappingDifference = (
  expected: JsonObject,
  actual: JsonObject,
  schema: ValueSchema,
  path: Path,
): Difference | undefined =>
  firstOf(Object.entries(expected), ([key, value = null]) =>
    firstDifference(value, getOwn(actual, key), schemaOfChild(schema, key), [...path, key]),
  )

function isSameScalar(expected: JsonValue, actual: JsonValue, { type }: ValueSchema): boolean {
  const isQuantity = type ? 'scalar' in type && type.scalar === 'quantity' : hasQuantityUnit(expected)
  if (!isQuantity) return expected === actual
  const wanted = parseQuantity(String(expected))
  const stored = parseQuantity(String(actual))
  return wanted !== undefined && stored !== undefined && compareQuantities(wanted, stored) === 0
}

/** Undefined if `stored` contains `expected`. `null` expects that a field is absent. */
export function firstDifference(
  expected: JsonValue,
  stored: JsonValue | undefined,
  schema: ValueSchema,
  path: Path = [],
): Difference | undefined {
  if (expected === null) return (stored ?? null) === null ? undefined : { path, expected, actual: stored }
  const actual = stored ?? omittedValueOf(schema)
  if (isList(expected) && isList(actual)) return listDifference(expected, actual, schema, path)
  if (isMap(expected) && isMap(actual)) return mappingDifference(expected, actual, schema, path)
  return actual !== undefined && isSameScalar(expected, actual, schema) ? undefined : { path, expected, actual }
}
