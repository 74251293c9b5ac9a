/**
 * Applies a structural schema's defaults top-down, so a default object gets the defaults of its own fields.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go
 */
import { own, setOwn } from '../../std/own.ts'
import {
  additionalPropertiesSchema,
  fieldSchema,
  isJsonMap,
  itemSchema,
  type JsonMap,
  type Schema,
  withFields,
  withItems,
} from './structural.ts'

const isUnset = (value: unknown, schema: Schema): boolean => value === undefined || (value === null && !schema.nullable)

function withOwnDefaults(map: JsonMap, properties: NonNullable<Schema['properties']>): JsonMap {
  let withSchemaDefaults: Record<string, unknown> | undefined
  for (const [name, schema] of Object.entries(properties)) {
    if (schema.default === undefined || schema.default === null || !isUnset(own(map, name), schema)) continue
    withSchemaDefaults ??= { ...map }
    setOwn(withSchemaDefaults, name, schema.default)
  }
  return withSchemaDefaults ?? map
}

/** List items and additional properties cannot be absent, but a null is defaulted. */
const defaultElement = (value: unknown, schema: Schema | undefined): unknown => {
  if (!schema) return value
  return withSchemaDefaults(value === null && !schema.nullable ? (schema.default ?? null) : value, schema)
}

export function withSchemaDefaults(value: unknown, schema: Schema): unknown {
  if (Array.isArray(value)) return withItems(value, (item) => defaultElement(item, itemSchema(schema)))
  if (!isJsonMap(value)) return value
  const { properties = {} } = schema
  return withFields(withOwnDefaults(value, properties), (inner, name) =>
    Object.hasOwn(properties, name)
      ? withSchemaDefaults(inner, fieldSchema(schema, name)!)
      : defaultElement(inner, additionalPropertiesSchema(schema)),
  )
}
