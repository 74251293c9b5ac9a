/**
 * Prunes unknown fields from custom resources, except under x-kubernetes-preserve-unknown-fields, and drops
 * non-nullable nulls.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting/prunenulls.go}
 */
import {
  fieldSchema,
  isJsonMap,
  isResource,
  itemSchema,
  type JsonMap,
  keepsUnknown,
  OF_EVERY_OBJECT,
  type Schema,
  UNSAID,
  withFields,
  withItems,
} from './inside.ts'

/** Called with the path of each pruned field. */
type Tell = (place: string) => void

const placeOf = (place: string, name: string): string => (place ? `${place}.${name}` : name)

interface Here {
  readonly place: string
  readonly tell: Tell
  /** List items inherit preserve-unknown-fields. */
  readonly keeps?: boolean
}

function prunedMap(map: JsonMap, schema: Schema, { place, tell, keeps }: Here, isObject: boolean): JsonMap {
  return withFields(map, (value, name) => {
    if (isObject && OF_EVERY_OBJECT.has(name)) return value
    const known = fieldSchema(schema, name)
    const inner = placeOf(place, name)
    if (known) return prunedValue(value, known, { place: inner, tell })
    if (keeps) return value
    tell(inner)
    return undefined
  })
}

function prunedValue(value: unknown, schema: Schema, here: Here): unknown {
  const keeps = here.keeps || keepsUnknown(schema)
  const inside = { ...here, keeps }
  if (isJsonMap(value)) return prunedMap(value, schema, inside, isResource(schema))
  if (!Array.isArray(value)) return value
  const items = itemSchema(schema)
  if (keeps && !items) return value
  return withItems(value, (item, index) =>
    prunedValue(item, items ?? UNSAID, { ...inside, place: `${here.place}[${index}]` }),
  )
}

/** A null that is not nullable and has no default. */
const meansNothing = (value: unknown, schema: Schema | undefined): boolean =>
  value === null && schema !== undefined && !schema.nullable && schema.default === undefined

function withoutNulls(value: unknown, schema: Schema): unknown {
  if (Array.isArray(value)) return withItems(value, (item) => withoutNulls(item, itemSchema(schema) ?? UNSAID))
  if (!isJsonMap(value)) return value
  return withFields(value, (inner, name) => {
    const known = fieldSchema(schema, name)
    return meansNothing(inner, known) ? undefined : withoutNulls(inner, known ?? UNSAID)
  })
}

export function pruned(object: JsonMap, schema: Schema, tell: Tell = () => {}): JsonMap {
  const known = prunedMap(object, schema, { place: '', tell, keeps: keepsUnknown(schema) }, true)
  return withoutNulls(known, schema) as JsonMap
}
