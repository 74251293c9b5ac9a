/** Decides whether a schema allows a field or a value. CEL expressions and partial objects are judged by these same rules. */
import type { Scalar } from '../../api/schema.ts'
import { closestName } from '../../std/did-you-mean.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { parseQuantity } from '../../std/quantity.ts'
import { similarName } from '../../std/similar-name.ts'
import type { SchemaMistake } from '../problems/schema-mistake.ts'
import { type FieldSchema, isUntyped, type ScalarSchema } from './field-schema.ts'
import { closedValuesOf, type SuspectValue, suspectValue } from './known-values.ts'
import { isQuantityField } from './quantities.ts'

/** What the schema says about a condition. */
export interface SchemaFindings<Mistake> {
  readonly mistakes: Mistake[]
  readonly suspects: SuspectValue[]
}

/** A value in a condition. It has several schemas if it comes from a list of several kinds. */
export interface NamedSchemas {
  readonly path: string
  readonly schemas: readonly FieldSchema[]
}

const fieldsOf = (schema: FieldSchema): readonly (readonly [string, FieldSchema])[] =>
  schema.is === 'struct' ? [...schema.fields()] : []

/** Reaches the security context of a CronJob's container. */
const MAX_SEARCH_DEPTH = 8

/** The shortest path to a field with this name, such as `p.spec.containers[].image`. */
function locationOf(name: string, { path: start, schemas }: NamedSchemas): string | undefined {
  let level = new Map(schemas.map((schema) => [schema, start]))
  for (let depth = 0; depth < MAX_SEARCH_DEPTH; depth++) {
    const fields = [...level].flatMap(([parent, path]) =>
      fieldsOf(parent).map(([key, schema]) => ({ key, schema, path: path ? `${path}.${key}` : key })),
    )
    const found = fields.find(({ key }) => key === name)
    if (found) return found.path
    level = new Map()
    // Volumes come first in a Pod, and have fields with common names such as `image`. Containers are more likely meant.
    for (const { schema, path } of [...fields.filter(({ key }) => key === 'containers'), ...fields]) {
      const inner = schema.is === 'list' ? schema.item : schema
      if (!level.has(inner)) level.set(inner, inner === schema ? path : `${path}[]`)
    }
  }
  return undefined
}

/** Explains that `parent` has no such field. It may be misspelt, or be elsewhere in `root`. */
export function unknownField(name: string, parent: NamedSchemas, root: NamedSchemas): SchemaMistake {
  const [first] = parent.schemas
  if (first?.is === 'list') return { type: 'field-of-list' }
  const fields = unique(parent.schemas.flatMap(fieldsOf).map(([key]) => key))
  const location = similarName(name, fields) ? undefined : (locationOf(name, parent) ?? locationOf(name, root))
  const owner = first?.is === 'struct' && !first.custom ? first.name.split('.').at(-1)! : parent.path || 'the object'
  return {
    type: 'unknown-field',
    owner,
    fields,
    location,
    suggestion: location ? undefined : closestName(name, fields),
  }
}

const SCALAR_TYPES: Partial<Record<Scalar, readonly string[]>> = {
  boolean: ['true or false'],
  int32: ['a whole number'],
  int64: ['a whole number'],
  double: ['a number', 'a whole number'],
  intOrString: ['a whole number', 'a string'],
  quantity: ['a string', 'a number', 'a whole number'],
}

function typesOf(schema: FieldSchema): readonly string[] {
  if (schema.is === 'scalar') return SCALAR_TYPES[schema.scalar] ?? ['a string']
  return [schema.is === 'list' ? 'a list' : 'a mapping']
}

function typeOfValue(value: JsonValue): string {
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'a mapping'
  if (typeof value === 'bigint' || Number.isInteger(value)) return 'a whole number'
  return typeof value === 'boolean' ? 'true or false' : `a ${typeof value}`
}

/** The mistake of comparing two fields that can never be equal. */
export function typeMistake(schema: FieldSchema, other: FieldSchema): SchemaMistake | undefined {
  const fits = isUntyped(schema) || isUntyped(other) || typesOf(schema).some((type) => typesOf(other).includes(type))
  return fits ? undefined : { type: 'wrong-type', expected: typesOf(schema).join(' or ') }
}

export const enumValuesOf = (schema: FieldSchema): readonly string[] | undefined =>
  schema.is === 'scalar'
    ? (schema.enum?.map(String) ?? (schema.custom ? undefined : closedValuesOf(schema.field ?? '')))
    : undefined

export function quantityMistake(value: JsonValue): SchemaMistake | undefined {
  if (typeof value === 'object') return { type: 'not-a-quantity' }
  if (parseQuantity(String(value))) return undefined
  const binary = String(value).replace(/ ?([kmgt])i?b?$/i, (_unit, prefix: string) => `${prefix.toUpperCase()}i`)
  return { type: 'not-a-quantity', suggestion: parseQuantity(binary) && binary }
}

const base64Mistake = (value: JsonValue): SchemaMistake | undefined =>
  typeof value === 'string' && /^[A-Za-z\d+/]*={0,2}$/.test(value)
    ? undefined
    : { type: 'wrong-type', expected: 'a value in base64' }

function scalarMistake(schema: ScalarSchema, value: JsonValue): SchemaMistake | undefined {
  const text = String(value)
  if (schema.scalar === 'intOrString' && !schema.custom && value === text && /^\d+$/.test(text))
    return { type: 'wrong-type', expected: 'a number, a name or a percentage', quotes: 'remove' }
  const values = enumValuesOf(schema)
  if (!values || text === '' || values.includes(text)) return undefined
  return { type: 'unknown-value', values, suggestion: closestName(text, values.filter(Boolean)) }
}

/** Why a field can never have this value. It does not look into lists and mappings. */
export function valueMistake(schema: FieldSchema, value: JsonValue): SchemaMistake | undefined {
  if (value === null || isUntyped(schema)) return undefined
  if (isQuantityField(schema)) return quantityMistake(value)
  if (schema.is === 'scalar' && schema.scalar === 'bytes') return base64Mistake(value)
  const types = typesOf(schema)
  if (types.includes(typeOfValue(value))) return schema.is === 'scalar' ? scalarMistake(schema, value) : undefined
  const mistake = { type: 'wrong-type', expected: types.join(' or ') } as const
  if (schema.is !== 'scalar' || typeof value === 'object') return mistake
  if (schema.scalar === 'string')
    return { ...mistake, quotes: 'add', suggestion: closestName(String(value), enumValuesOf(schema) ?? []) }
  const unquoted = schema.scalar === 'boolean' ? /^(true|false)$/ : /^\d+$/
  return typeof value === 'string' && unquoted.test(value) ? { ...mistake, quotes: 'remove' } : mistake
}

/** Judges the value of a string, or a key of a map. */
export function suspectIn(schema: FieldSchema, value: JsonValue): SuspectValue | undefined {
  const isOpen =
    schema.is === 'map' ||
    (schema.is === 'scalar' && ['string', 'any'].includes(schema.scalar) && !enumValuesOf(schema))
  return isOpen && schema.field ? suspectValue(schema.field, value) : undefined
}
