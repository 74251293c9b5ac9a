/**
 * Validates that a schema is structural: every value has a type outside `allOf`, `anyOf`, `oneOf` and `not`, so unknown
 * fields can be pruned.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{validation,complete,convert}.go
 */
import type { Problem } from '../../../api/problem.ts'
import type { JSONSchemaProps } from '../../../api/types.generated.ts'
import { FINE, itemsOf } from '../../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { compileRe2 } from '../../../lang/regexp/re2.ts'

export const isSchema = (value: unknown): value is JSONSchemaProps =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The direct subschemas, each with its path step. */
export function below(schema: JSONSchemaProps): readonly (readonly [way: string, schema: JSONSchemaProps])[] {
  const { properties = {}, additionalProperties, items, not } = schema
  return [
    ...(isSchema(additionalProperties) ? [['additionalProperties', additionalProperties] as const] : []),
    ...Object.keys(properties)
      .sort()
      .map((name) => [`properties[${name}]`, properties[name] ?? {}] as const),
    ...(not ? [['not', not] as const] : []),
    ...(['allOf', 'oneOf', 'anyOf'] as const).flatMap((name) =>
      itemsOf(schema[name]).map((one, index) => [`${name}[${index}]`, one ?? {}] as const),
    ),
    ...(isSchema(items) ? [['items', items] as const] : []),
  ]
}

const isFilled = (value: unknown): boolean =>
  Array.isArray(value) ? value.length > 0 : isSchema(value) ? Object.keys(value).length > 0 : Boolean(value)

const UNSUPPORTED = {
  id: 'id',
  $schema: 'schema',
  $ref: '$ref',
  patternProperties: 'patternProperties',
  dependencies: 'dependencies',
  additionalItems: 'additionalItems',
  definitions: 'definitions',
} as const

/** The reason why a schema cannot be converted to a structural one. */
export function unsupportedIn(schema: JSONSchemaProps): string | undefined {
  const field = (Object.keys(UNSUPPORTED) as (keyof typeof UNSUPPORTED)[]).find((name) => isFilled(schema[name]))
  if (field) return `OpenAPIV3Schema '${UNSUPPORTED[field]}' is not supported`
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    return "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined"
  if (Array.isArray(schema.items)) return "OpenAPIV3Schema 'items' must be a schema, but is an array"
  for (const [, inner] of below(schema)) {
    const found = unsupportedIn(inner)
    if (found) return found
  }
  return undefined
}

type Level = 'root' | 'field' | 'item'

const UNTYPED: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  field: 'must not be empty for specified object fields',
  item: 'must not be empty for specified array items',
}

const isIntOrString = ({ anyOf }: JSONSchemaProps): boolean =>
  anyOf?.length === 2 &&
  anyOf.every((one, index) => Object.keys(one).join() === 'type' && one.type === ['integer', 'string'][index])

function typeProblems(schema: JSONSchemaProps, path: string, level: Level): readonly Problem[] {
  const { type } = schema
  const isFree = schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-int-or-string']
  const embedded = 'must be object if x-kubernetes-embedded-resource is true'
  const isEmbedded = schema['x-kubernetes-embedded-resource'] && type !== 'object'
  return [
    ...(isEmbedded ? [type ? invalid(`${path}.type`, type, embedded) : required(`${path}.type`, embedded)] : FINE),
    ...(type || isFree || isEmbedded ? FINE : [required(`${path}.type`, UNTYPED[level])]),
    ...(level === 'root' && type && type !== 'object'
      ? [invalid(`${path}.type`, type, 'must be object at the root')]
      : FINE),
  ]
}

const METADATA = 'must not specify anything other than name and generateName, but metadata is implicitly specified'

/** In root metadata, only `name` and `generateName` may be constrained. */
function metadataProblems(schema: JSONSchemaProps, path: string, level: Level): readonly Problem[] {
  const { properties = {}, type, default: _default, ...others } = schema
  const isOfNames = Object.keys(properties).every((name) => name === 'name' || name === 'generateName')
  return [
    ...(type === 'object' ? FINE : [invalid(`${path}.type`, type ?? '', 'must be object')]),
    ...(level === 'root' && !(isOfNames && !Object.values(others).some(isFilled)) ? [forbidden(path, METADATA)] : FINE),
  ]
}

/** Validates `apiVersion`, `kind` and `metadata` of a root or embedded resource. */
function resourceProblems(schema: JSONSchemaProps, path: string, level: Level): readonly Problem[] {
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true
  const { properties = {}, additionalProperties } = schema
  if (level !== 'root' && !isEmbedded) return FINE
  const texts = ['kind', 'apiVersion'].filter((name) => properties[name] && properties[name].type !== 'string')
  const isEmpty = Object.keys(properties).length === 0 && !schema['x-kubernetes-preserve-unknown-fields']
  return [
    ...texts.map((name) => invalid(`${path}.properties[${name}].type`, properties[name]!.type ?? '', 'must be string')),
    ...(properties.metadata ? metadataProblems(properties.metadata, `${path}.properties[metadata]`, level) : FINE),
    ...(isEmbedded && additionalProperties !== undefined
      ? [forbidden(`${path}.additionalProperties`, 'must not be used if x-kubernetes-embedded-resource is set')]
      : FINE),
    ...(isEmbedded && isEmpty ? [required(`${path}.properties`, EMPTY)] : FINE),
  ]
}

const EMPTY = 'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields'

const EXCLUSIVE = ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const

function structure(schema: JSONSchemaProps, path: string, level: Level): readonly Problem[] {
  const { type, items, properties = {}, additionalProperties } = schema
  const both = schema['x-kubernetes-int-or-string'] ? EXCLUSIVE.filter((name) => schema[name]) : []
  return [
    ...(type === 'array' && !isSchema(items) ? [required(`${path}.items`, 'must be specified')] : FINE),
    ...(isSchema(items) ? structure(items, `${path}.items`, 'item') : FINE),
    ...Object.keys(properties).flatMap((name) =>
      structure(properties[name] ?? {}, `${path}.properties[${name}]`, 'field'),
    ),
    ...(level === 'root' && additionalProperties !== undefined
      ? [forbidden(`${path}.additionalProperties`, 'must not be used at the root')]
      : FINE),
    ...(isSchema(additionalProperties)
      ? structure(additionalProperties, `${path}.additionalProperties`, 'field')
      : FINE),
    ...both.map((name) => invalid(`${path}.${name}`, true, 'must be false if x-kubernetes-int-or-string is true')),
    ...restrictions(schema, path, isIntOrString(schema), isIntOrString(schema.allOf?.[0] ?? {})),
    ...typeProblems(schema, path, level),
    ...resourceProblems(schema, path, level),
  ]
}

/** Checks value validations. The int-or-string pair is allowed in `anyOf` and in `allOf[0].anyOf`. */
function restrictions(
  schema: JSONSchemaProps,
  path: string,
  mayBePair = false,
  mayBeginWithPair = false,
): readonly Problem[] {
  const { pattern, not } = schema
  const read = compileRe2(pattern ?? '')
  const wrong = 'problem' in read ? read.problem : undefined
  return [
    ...(mayBePair ? FINE : itemsOf(schema.anyOf).flatMap((one, index) => nested(one, `${path}.anyOf[${index}]`))),
    ...itemsOf(schema.allOf).flatMap((one, index) =>
      nested(one, `${path}.allOf[${index}]`, mayBeginWithPair && index === 0),
    ),
    ...itemsOf(schema.oneOf).flatMap((one, index) => nested(one, `${path}.oneOf[${index}]`)),
    ...(not ? nested(not, `${path}.not`) : FINE),
    ...(wrong
      ? [invalid(`${path}.pattern`, pattern, `must be a valid regular expression, but isn't: ${wrong}`)]
      : FINE),
  ]
}

/** The keywords that are forbidden inside value validations, with the value that the error message requires. */
const OUTSIDE: Readonly<Partial<Record<keyof JSONSchemaProps, 'empty' | 'undefined' | 'false'>>> = {
  type: 'empty',
  additionalProperties: 'undefined',
  default: 'undefined',
  title: 'empty',
  description: 'empty',
  nullable: 'false',
  'x-kubernetes-preserve-unknown-fields': 'false',
  'x-kubernetes-embedded-resource': 'false',
  'x-kubernetes-int-or-string': 'false',
  'x-kubernetes-list-map-keys': 'empty',
  'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined',
  'x-kubernetes-validations': 'empty',
}

/** `additionalProperties: false` counts as unset. */
const isSaid = (schema: JSONSchemaProps, name: keyof JSONSchemaProps): boolean =>
  name === 'default'
    ? schema.default !== undefined
    : schema[name] === true || isSchema(schema[name]) || isFilled(schema[name])

function nested(schema: JSONSchemaProps, path: string, mayBePair = false): readonly Problem[] {
  const { items, properties = {} } = schema
  const said = (Object.keys(OUTSIDE) as (keyof JSONSchemaProps)[]).filter((name) => isSaid(schema, name))
  return [
    ...restrictions(schema, path, mayBePair),
    ...(isSchema(items) ? nested(items, `${path}.items`) : FINE),
    ...Object.keys(properties).flatMap((name) => nested(properties[name] ?? {}, `${path}.properties[${name}]`)),
    ...said.map((name) => forbidden(`${path}.${name}`, `must be ${OUTSIDE[name]} to be structural`)),
    ...(properties.metadata
      ? [forbidden(`${path}.properties[metadata]`, 'must not be specified in a nested context')]
      : FINE),
  ]
}

/** Every field that a value validation mentions must also be declared outside it. */
function completeness(
  inside: JSONSchemaProps,
  outside: JSONSchemaProps | undefined,
  path: string,
  way: string,
): readonly Problem[] {
  if (!outside) return [required(path, `because it is defined in ${way}`)]
  const { items, properties = {} } = inside
  return [
    ...alternatives(inside, outside, path, way),
    ...(isSchema(items)
      ? completeness(items, isSchema(outside.items) ? outside.items : undefined, `${path}.items`, `${way}.items`)
      : FINE),
    ...Object.keys(properties).flatMap((name) => {
      const field = `properties[${name}]`
      return completeness(properties[name] ?? {}, outside.properties?.[name], `${path}.${field}`, `${way}.${field}`)
    }),
  ]
}

function alternatives(
  schema: JSONSchemaProps,
  outside: JSONSchemaProps,
  path: string,
  way: string,
): readonly Problem[] {
  const all = below(schema).filter(([name]) => /^(not$|allOf|anyOf|oneOf)/.test(name))
  return all.flatMap(([name, one]) => completeness(one, outside, path, `${way}.${name}`))
}

const lineOf = ({ field, message }: Problem): string => `${field}: ${message}`

/** Sorted, because upstream's order is random. */
export const structuralProblems = (schema: JSONSchemaProps, path: string): readonly Problem[] =>
  [...structure(schema, path, 'root'), ...alternatives(schema, schema, path, path)].sort((one, other) =>
    lineOf(one) < lineOf(other) ? -1 : lineOf(one) > lineOf(other) ? 1 : 0,
  )
