/**
 * Applies a structural schema's defaults top-down, so a default object gets the defaults of its own fields.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go
 */
import {
  fieldSchema,
  isJsonMap,
  itemSchema,
  type JsonMap,
  othersSchema,
  type Schema,
  withFields,
  withItems,
} from './inside.ts'

const isLeftOut = (value: unknown, schema: Schema): boolean =>
  value === undefined || (value === null && !schema.nullable)

function withOwnDefaults(map: JsonMap, properties: NonNullable<Schema['properties']>): JsonMap {
  let filled: Record<string, unknown> | undefined
  for (const [name, schema] of Object.entries(properties)) {
    if (schema.default === undefined || schema.default === null || !isLeftOut(map[name], schema)) continue
    filled ??= { ...map }
    filled[name] = schema.default
  }
  return filled ?? map
}

/** List items and additional properties cannot be absent, but a null is defaulted. */
const filledOther = (value: unknown, schema: Schema | undefined): unknown => {
  if (!schema) return value
  return filled(value === null && !schema.nullable ? (schema.default ?? null) : value, schema)
}

export function filled(value: unknown, schema: Schema): unknown {
  if (Array.isArray(value)) return withItems(value, (item) => filledOther(item, itemSchema(schema)))
  if (!isJsonMap(value)) return value
  const { properties = {} } = schema
  return withFields(withOwnDefaults(value, properties), (inner, name) =>
    Object.hasOwn(properties, name)
      ? filled(inner, fieldSchema(schema, name)!)
      : filledOther(inner, othersSchema(schema)),
  )
}
