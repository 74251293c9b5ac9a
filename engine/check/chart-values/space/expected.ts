/**
 * Works out the type that a Helm value must have, from the chart's JSON Schema or from the manifest field to which a template writes
 * the value.
 */
import type { FieldType, Scalar } from '../../../api/schema.ts'
import { allServed, typeOf } from '../../../api/schema-table.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { newestGitOpsKinds } from '../../knowledge/gitops-schemas.ts'
import { bundledKinds } from '../../knowledge/operator-schemas.ts'
import { ANY_KEY, type ManifestField } from '../../load/template-analysis/use.ts'

export interface ExpectedType {
  /** The allowed JSON Schema type names. The list is empty if every type is allowed. */
  readonly types: readonly string[]
  /** The values of an enumeration. The list is empty if there is none. */
  readonly allowed: readonly JsonValue[]
  /** The fields of a struct. A map has none. */
  readonly fields: readonly string[]
  readonly required: readonly string[]
  /** Returns the type of a field. The key `ANY_KEY` gives the type of the items of a list or a map. */
  readonly childType: (key: string) => ExpectedType | undefined
}

const ANYTHING: ExpectedType = { types: [], allowed: [], fields: [], required: [], childType: () => undefined }

const SCALAR_TYPES: Partial<Record<Scalar, readonly string[]>> = {
  boolean: ['boolean'],
  int32: ['integer'],
  int64: ['integer'],
  double: ['number'],
  quantity: ['string', 'number'],
  intOrString: ['integer', 'string'],
  any: [],
}

function expectedFromApiType(type: FieldType): ExpectedType {
  if ('scalar' in type) return { ...ANYTHING, types: SCALAR_TYPES[type.scalar] ?? ['string'], allowed: type.enum ?? [] }
  if ('list' in type) return { ...ANYTHING, types: ['array'], childType: () => expectedFromApiType(type.list) }
  if ('map' in type) return { ...ANYTHING, types: ['object'], childType: () => expectedFromApiType(type.map) }
  const { fields } = typeOf(type.type)
  const names = Object.keys(fields)
  const childType = (key: string) => (getOwn(fields, key) ? expectedFromApiType(fields[key]!.fieldType) : undefined)
  return {
    types: ['object'],
    allowed: [],
    fields: names,
    required: names.filter((name) => fields[name]!.required),
    childType,
  }
}

const listAt = (schema: JsonValue, key: string): readonly JsonValue[] => [jsonAtPath(schema, key) ?? []].flat()

/**
 * References and alternatives are not followed. A chart's schema allows fields that it does not list, unless it says
 * otherwise. `isClosed`: only the listed fields are allowed, here and in all nested schemas.
 */
export function expectedFromSchema(schema: JsonObject, isClosed = schema.additionalProperties === false): ExpectedType {
  const childType = (key: string) => {
    const found = jsonAtPath(schema, 'properties', key) ?? schema.items ?? schema.additionalProperties
    return isMap(found) ? expectedFromSchema(found, isClosed || undefined) : undefined
  }
  return {
    types: listAt(schema, 'type').map(String),
    allowed: listAt(schema, 'enum'),
    fields: isClosed && isMap(schema.properties) ? Object.keys(schema.properties) : [],
    required: listAt(schema, 'required').map(String),
    childType,
  }
}

/**
 * The types that a document can have. If a template computes its kind, it is usually a Deployment or a StatefulSet, and
 * the latter stands for both.
 */
function typesOfKind(kind = 'StatefulSet'): readonly ExpectedType[] {
  const served = allServed().filter((known) => known.kind === kind)
  if (served.length > 0) return served.map(({ type }) => expectedFromApiType({ type }))
  const bundled = [...newestGitOpsKinds(), ...bundledKinds()].filter((known) => known.kind === kind)
  const isClosed = true
  return bundled.map(({ schema }) => expectedFromSchema(schema() as JsonObject, isClosed))
}

export function expectedAt({ kind, keys }: ManifestField): ExpectedType | undefined {
  // Every kind has the same metadata, also one that is not known.
  const roots = typesOfKind(keys[0] === 'metadata' ? 'Pod' : kind)
  const found = roots.map((root) => keys.reduce<ExpectedType | undefined>((at, key) => at?.childType(key), root))
  return keys.length > 0 ? found.find(Boolean) : undefined
}

function typeNamesOf(value: JsonValue): readonly string[] {
  if (typeof value === 'number') return ['integer', 'number']
  if (value === null) return ['null']
  return [isList(value) ? 'array' : typeof value]
}

export function matchesType(expected: ExpectedType | undefined, value: JsonValue): boolean {
  if (!expected) return true
  const { types, allowed, fields, required, childType } = expected
  if (types.length > 0 && !typeNamesOf(value).some((name) => types.includes(name))) return false
  if (isList(value)) return value.every((item) => matchesType(childType(ANY_KEY), item))
  if (!isMap(value)) return allowed.length === 0 || allowed.includes(value)
  const isKnown = (key: string) => fields.length === 0 || fields.includes(key)
  const hasRequired = required.every((key) => getOwn(value, key) !== undefined)
  return hasRequired && Object.entries(value).every(([key, item]) => isKnown(key) && matchesType(childType(key), item))
}
