/**
 * Derives the merge schema for server-side apply and managedFields from a CRD's OpenAPI schema.
 *
 * Upstream: k8s.io/kube-openapi/pkg/schemaconv
 */
import { type KeyedShape, type MapShape, type Shape, type StructShape, structShape } from '../apply/shape.ts'
import type { Scalar } from '../schema.ts'
import { fieldSchema, isJsonMap, itemSchema, keepsUnknown, type Schema } from './inside.ts'

/** The deduced shape for untyped values: maps are granular, and everything else is atomic. */
const FREE: MapShape = {
  is: 'map',
  isFree: true,
  get item() {
    return FREE
  },
}

const SCALARS: Readonly<Record<string, Scalar>> = {
  string: 'string',
  boolean: 'boolean',
  integer: 'int64',
  number: 'double',
}

function scalarShape({ type = '', format }: Schema): Shape {
  const isPlain = type !== 'string' || format === undefined || format === 'byte'
  return { is: 'leaf', of: (isPlain && SCALARS[type]) || 'any' }
}

function listShape(schema: Schema, keeps: boolean): Shape {
  const type = schema['x-kubernetes-list-type']
  const items = itemSchema(schema)
  if (type === 'set') return { is: 'set', item: items ? shapeOf(items, keeps) : FREE }
  if (type !== 'map' || !items) return { is: 'leaf', of: 'list', ...(items && { inside: () => shapeOf(items, keeps) }) }
  const keys = [...(schema['x-kubernetes-list-map-keys'] ?? [])].sort()
  const defaults = keys.map((key) => [key, fieldSchema(items, key)?.default]).filter(([, value]) => value !== undefined)
  return {
    is: 'keyed',
    keys,
    defaults: Object.fromEntries(defaults) as KeyedShape['defaults'],
    item: shapeOf(items, keeps),
  }
}

/** The shape of additional properties. */
function othersShape({ additionalProperties: others, properties }: Schema, keeps: boolean): Shape | undefined {
  if (isJsonMap(others)) return shapeOf(others, keeps)
  if (others === undefined) return keeps || !properties || Object.keys(properties).length === 0 ? FREE : undefined
  return others ? FREE : undefined
}

function mapShape(schema: Schema, keeps: boolean): Shape {
  if (schema['x-kubernetes-map-type'] === 'atomic') return { is: 'leaf', of: 'map' }
  const others = othersShape(schema, keeps)
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => [name, shapeOf(field, keeps)] as const)
  if (fields.length === 0 && others) return { is: 'map', item: others }
  return { is: 'struct', fields: new Map(fields), ...(others && { others }) }
}

/** preserve-unknown-fields is inherited by all descendants. */
function shapeOf(schema: Schema, above: boolean): Shape {
  const keeps = above || keepsUnknown(schema)
  if (schema.type === 'array') return listShape(schema, keeps)
  if (schema.type === 'object') return mapShape(schema, keeps)
  if (schema.type || schema['x-kubernetes-int-or-string']) return scalarShape(schema)
  return FREE
}

const ofEveryObject = (): StructShape => structShape('meta.v1.PartialObjectMetadata') as StructShape

/** Combines the schema with apiVersion, kind and metadata. */
export function customShape(schema: Schema): Shape {
  const own = shapeOf({ type: 'object', ...schema }, false)
  const { fields, others } = own.is === 'struct' ? own : { fields: [], others: FREE }
  return { is: 'struct', fields: new Map([...fields, ...ofEveryObject().fields]), ...(others && { others }) }
}
