/**
 * Validation of a CRD's OpenAPI schema: supported keywords, list and map types, defaults and CEL rules.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go (OpenAPISchema)
 */
import { unfitRules } from '../../../api/custom/budget.ts'
import { defaultProblems } from '../../../api/custom/defaults.ts'
import { fieldAt } from '../../../api/custom/selectable.ts'
import type { Problem } from '../../../api/problem.ts'
import type { JSONSchemaProps, ValidationRule } from '../../../api/types.generated.ts'
import { type Check, FINE, itemsOf, oneOf } from '../../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { below, isSchema, structuralProblems, unsupportedIn } from './structural.ts'

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string']

function mustBe(type: string, schema: JSONSchemaProps, path: string, detail: string): readonly Problem[] {
  if (schema.type === type) return FINE
  return [schema.type ? invalid(`${path}.type`, schema.type, detail) : required(`${path}.type`, detail)]
}

/** The position of a schema, which determines whether it may have a default. */
interface Standing {
  readonly isRoot: boolean
  /** Inside `apiVersion`, `kind` or `metadata`. */
  readonly inMetadata: boolean
  /** The reason why a default is forbidden. */
  readonly noDefault?: string
}

const UNKNOWN = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const

const isSaid = (value: unknown): boolean => value !== undefined && value !== '' && value !== null

function wordProblems(schema: JSONSchemaProps, path: string, { inMetadata, noDefault }: Standing): readonly Problem[] {
  const { type, items } = schema
  const unknown = UNKNOWN.filter((name) => isSaid(schema[name]))
  return [
    ...(type ? oneOf(...TYPES)(type, `${path}.type`) : FINE),
    ...(noDefault !== undefined && schema.default !== undefined
      ? [forbidden(`${path}.default`, `must not be set ${noDefault}`)]
      : FINE),
    ...unknown.map((name) => forbidden(`${path}.${name}`, `${name} is not supported`)),
    ...(type === 'null'
      ? [forbidden(`${path}.type`, 'type cannot be set to null, use nullable as an alternative')]
      : FINE),
    ...(Array.isArray(items) ? [forbidden(`${path}.items`, 'items must be a schema object and not an array')] : FINE),
    ...(inMetadata && schema['x-kubernetes-embedded-resource']
      ? [forbidden(`${path}.x-kubernetes-embedded-resource`, 'must not be used inside of resource meta')]
      : FINE),
  ]
}

const QUADRATIC = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic'

function fieldProblems(schema: JSONSchemaProps, path: string): readonly Problem[] {
  const { properties = {}, additionalProperties } = schema
  const isBoth =
    Object.keys(properties).length > 0 && additionalProperties !== undefined && additionalProperties !== true
  return [
    ...(schema.uniqueItems ? [forbidden(`${path}.uniqueItems`, QUADRATIC)] : FINE),
    ...(isBoth
      ? [forbidden(`${path}.additionalProperties`, 'additionalProperties and properties are mutual exclusive')]
      : FINE),
  ]
}

function mapType(schema: JSONSchemaProps, path: string): readonly Problem[] {
  const type = schema['x-kubernetes-map-type']
  if (type === undefined) return FINE
  return [
    ...mustBe('object', schema, path, 'must be object if x-kubernetes-map-type is specified'),
    ...oneOf('atomic', 'granular')(type, `${path}.x-kubernetes-map-type`),
  ]
}

const OF_SET = 'must be atomic as item of a list with x-kubernetes-list-type=set'

/** Set items are identified by their whole value, so they must be atomic. */
function setItems({ items }: JSONSchemaProps, path: string): readonly Problem[] {
  if (!isSchema(items)) return FINE
  const { 'x-kubernetes-list-type': list, 'x-kubernetes-map-type': map } = items
  if (items.type === 'array' && list !== undefined && list !== 'atomic')
    return [invalid(`${path}.items.x-kubernetes-list-type`, list, OF_SET)]
  return items.type === 'object' && map !== 'atomic'
    ? [invalid(`${path}.items.x-kubernetes-map-type`, list ?? null, OF_SET)]
    : FINE
}

const OF_MAP = "if parent array's x-kubernetes-list-type is map"

function keyProblems(schema: JSONSchemaProps, items: JSONSchemaProps, path: string): readonly Problem[] {
  const keys = schema['x-kubernetes-list-map-keys'] ?? []
  const at = `${path}.x-kubernetes-list-map-keys`
  const known = items.properties ?? {}
  return keys.flatMap((key, index) => {
    const isScalar = !['array', 'object'].includes(known[key]?.type ?? '')
    return [
      ...(isScalar
        ? FINE
        : [invalid(`${path}.items.properties[${key}].type`, items.type, `must be a scalar type ${OF_MAP}`)]),
      ...(key in known ? FINE : [invalid(at, keys, 'entries must all be names of item properties')]),
      ...(keys.indexOf(key) < index ? [invalid(at, keys, 'must not contain duplicate entries')] : FINE),
    ]
  })
}

const ONE_SCHEMA = 'must only have a single schema if x-kubernetes-list-type is map'

function mapItems(schema: JSONSchemaProps, path: string): readonly Problem[] {
  const { items } = schema
  const keys = schema['x-kubernetes-list-map-keys'] ?? []
  const detail = 'must not be empty if x-kubernetes-list-type is map'
  return [
    ...(keys.length === 0 ? [required(`${path}.x-kubernetes-list-map-keys`, detail)] : FINE),
    ...(items === undefined
      ? [required(`${path}.items`, 'must have a schema if x-kubernetes-list-type is map')]
      : FINE),
    ...(items !== undefined && !isSchema(items)
      ? [invalid(`${path}.items`, { Schema: null, JSONSchemas: items }, ONE_SCHEMA)]
      : FINE),
    ...(isSchema(items) && items.type !== 'object'
      ? [invalid(`${path}.items.type`, items.type ?? '', `must be object ${OF_MAP}`)]
      : FINE),
    ...(isSchema(items) && items.type === 'object' ? keyProblems(schema, items, path) : FINE),
  ]
}

const IS_KEY = 'this property is in x-kubernetes-list-map-keys, so it'

/** The identity of set and map items must always be present and not null. */
function identity(schema: JSONSchemaProps, path: string): readonly Problem[] {
  const { items, 'x-kubernetes-list-type': type = '' } = schema
  if (!isSchema(items) || (type !== 'set' && type !== 'map')) return FINE
  const keys = type === 'map' ? (schema['x-kubernetes-list-map-keys'] ?? []) : []
  const known = keys.filter((key) => items.properties?.[key])
  return [
    ...(items.nullable
      ? [forbidden(`${path}.items.nullable`, `cannot be nullable when x-kubernetes-list-type is ${type}`)]
      : FINE),
    ...known.flatMap((key) => {
      const at = `${path}.items.properties[${key}]`
      const property = items.properties![key]!
      const mayMiss = !items.required?.includes(key) && property.default === undefined
      return [
        ...(mayMiss ? [required(`${at}.default`, `${IS_KEY} must have a default or be a required property`)] : FINE),
        ...(property.nullable ? [forbidden(`${at}.nullable`, `${IS_KEY} cannot be nullable`)] : FINE),
      ]
    }),
  ]
}

function listType(schema: JSONSchemaProps, path: string): readonly Problem[] {
  const type = schema['x-kubernetes-list-type']
  const at = `${path}.x-kubernetes-list-type`
  const isKeyed = (schema['x-kubernetes-list-map-keys']?.length ?? 0) > 0
  const keyed = 'must be map if x-kubernetes-list-map-keys is non-empty'
  if (type === undefined) return isKeyed ? [required(at, keyed)] : FINE
  const misfit = mustBe('array', schema, path, 'must be array if x-kubernetes-list-type is specified')
  return [
    ...misfit,
    ...(misfit.length === 0 && type === 'set' ? setItems(schema, path) : FINE),
    ...oneOf('atomic', 'set', 'map')(type, at),
    ...(isKeyed && type !== 'map' ? [invalid(at, type, keyed)] : FINE),
    ...(type === 'map' ? mapItems(schema, path) : FINE),
    ...identity(schema, path),
  ]
}

const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired']

const BROKEN = /[\n\r]/

/** Reports only the first error in a rule's text or message. */
function ruleMessage({ rule: text, message = '' }: ValidationRule, path: string): readonly Problem[] {
  const at = `${path}.message`
  if (!text?.trim()) return [required(`${path}.rule`, 'rule is not specified')]
  if (message !== '' && !message.trim()) return [invalid(at, message, 'must be non-empty if specified')]
  if (BROKEN.test(message.trim())) return [invalid(at, message, 'must not contain line breaks')]
  return BROKEN.test(text.trim()) && !message.trim()
    ? [required(at, 'message must be specified if rule contains line breaks')]
    : FINE
}

/** Validates a rule's `fieldPath`. */
function ruleField({ fieldPath = '' }: ValidationRule, path: string, schema: JSONSchemaProps): readonly Problem[] {
  if (fieldPath === '') return FINE
  return [
    ...(fieldPath.trim() ? FINE : [invalid(path, fieldPath, 'must be non-empty if specified')]),
    ...(BROKEN.test(fieldPath) ? [invalid(path, fieldPath, 'must not contain line breaks')] : FINE),
    ...(typeof fieldAt(schema, fieldPath) === 'string' ? [invalid(path, fieldPath, 'must be a valid path')] : FINE),
  ]
}

function rule(one: ValidationRule, path: string, schema: JSONSchemaProps): readonly Problem[] {
  const { reason, messageExpression } = one
  const isBlank = messageExpression && !messageExpression.trim()
  return [
    ...ruleMessage(one, path),
    ...(isBlank ? [required(`${path}.messageExpression`, 'messageExpression must be non-empty if specified')] : FINE),
    ...(reason === undefined ? FINE : oneOf(...REASONS)(reason, `${path}.reason`)),
    ...ruleField(one, `${path}.fieldPath`, schema),
  ]
}

const META_FIELDS = ['properties[apiVersion]', 'properties[kind]', 'properties[metadata]']

/** The position of the child schema at `step`. */
function standingOf(standing: Standing, schema: JSONSchemaProps, way: string): Standing {
  const isMeta = (standing.isRoot || schema['x-kubernetes-embedded-resource']) && META_FIELDS.includes(way)
  const name = way.slice('properties['.length, -1)
  const isOfAny = standing.inMetadata && way === 'additionalProperties'
  return {
    ...standing,
    isRoot: false,
    inMetadata: standing.inMetadata || Boolean(isMeta),
    ...(isMeta && standing.isRoot && { noDefault: `in top-level ${name}` }),
    ...(isOfAny && { noDefault: 'inside additionalProperties applying to object metadata' }),
  }
}

function words(schema: JSONSchemaProps, path: string, standing: Standing): readonly Problem[] {
  const keeps = schema['x-kubernetes-preserve-unknown-fields']
  return [
    ...wordProblems(schema, path, standing),
    ...fieldProblems(schema, path),
    ...below(schema).flatMap(([way, inner]) => words(inner, `${path}.${way}`, standingOf(standing, schema, way))),
    ...(keeps === false
      ? [invalid(`${path}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined')]
      : FINE),
    ...mapType(schema, path),
    ...listType(schema, path),
    ...itemsOf(schema['x-kubernetes-validations']).flatMap((one, index) =>
      rule(one, `${path}.x-kubernetes-validations[${index}]`, schema),
    ),
  ]
}

/** CEL rules are compiled only if the schema has no other errors. */
export const schemaProblems: Check<JSONSchemaProps> = (schema, path) => {
  const unsupported = unsupportedIn(schema)
  const structural = unsupported === undefined ? structuralProblems(schema, path) : FINE
  const isStructural = unsupported === undefined && structural.length === 0
  const found = [
    ...(schema.nullable ? [forbidden(`${path}.nullable`, 'nullable cannot be true at the root')] : FINE),
    ...structural,
    ...(isStructural ? defaultProblems(schema, path, true) : FINE),
    ...words(schema, path, { isRoot: true, inMetadata: false }),
  ]
  if (found.length > 0) return found
  return unsupported === undefined ? unfitRules(schema, path) : [invalid(path, '', unsupported)]
}
