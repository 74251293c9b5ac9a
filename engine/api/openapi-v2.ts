/**
 * The `/openapi/v2` (Swagger 2.0) document, converted from the v3 documents.
 *
 * Upstream: k8s.io/kube-openapi/pkg/schemaconv, pkg/handler
 * Left out: request and response bodies, parameter descriptions.
 */
import { KUBERNETES_SERIES } from '../std/kubernetes-version.ts'
import { type OpenApiDocument, openapiDocument } from './openapi.ts'
import type { ServedKind } from './schema.ts'
import { allServed } from './schema-table.ts'

type Json = Readonly<Record<string, unknown>>

/** Keywords that are dropped in v2. */
const V3_ONLY_KEYWORDS: ReadonlySet<string> = new Set(['default', 'nullable', 'allOf', 'anyOf', 'oneOf', 'not'])

/** Property names are not keywords, so a property named `default` is kept. */
const convertProperties = (fields: Json): Json =>
  Object.fromEntries(Object.entries(fields).map(([name, schema]) => [name, convertSchema(schema)]))

function convertKeyword([name, value]: readonly [string, unknown]): readonly (readonly [string, unknown])[] {
  if (name === '$ref') return [[name, String(value).replace('#/components/schemas/', '#/definitions/')]]
  if (name === 'properties') return [[name, convertProperties(value as Json)]]
  // v3 wraps a $ref that has siblings in allOf.
  if (name === 'allOf' && (value as readonly Json[]).length === 1 && '$ref' in (value as Json[])[0]!)
    return Object.entries(convertSchema((value as Json[])[0]!))
  if (V3_ONLY_KEYWORDS.has(name)) return []
  return [[name, name === 'items' || name === 'additionalProperties' ? convertSchema(value) : value]]
}

const EMBEDDED_FIELDS = { apiVersion: { type: 'string' }, kind: { type: 'string' }, metadata: { type: 'object' } }

const withEmbeddedFields = (schema: Json): Json =>
  schema['x-kubernetes-embedded-resource']
    ? { ...schema, properties: { ...(schema.properties as Json | undefined), ...EMBEDDED_FIELDS } }
    : schema

/** Loosens what v2 cannot express, so that client-side validation accepts every valid object. */
function loosen(schema: Json): Json {
  const { type, items, properties, required, ...rest } = schema
  if (schema.nullable) return rest
  if (schema['x-kubernetes-preserve-unknown-fields'] || (type === 'array' && !items))
    return type === 'array' || type === 'object' ? rest : { ...rest, ...(type !== undefined && { type }) }
  if (!Array.isArray(required)) return schema
  const isNullable = (name: string) => ((properties as Json | undefined)?.[name] as Json | undefined)?.nullable
  return { ...schema, required: required.filter((name) => !isNullable(name)) }
}

function convertSchema<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(loosen(withEmbeddedFields(value as Json))).flatMap(convertKeyword)) as T
}

const KIND = 'x-kubernetes-group-version-kind'

/**
 * A custom resource that preserves unknown fields is published as a plain object, so that clients do not reject those
 * fields.
 */
function definitionOf(schema: Json): Json {
  if (KIND in schema && schema['x-kubernetes-preserve-unknown-fields']) return { type: 'object', [KIND]: schema[KIND] }
  // Quantity and IntOrString are strings in v2.
  return convertSchema(schema.oneOf && !schema.type ? { ...schema, type: 'string' } : schema)
}

const definitions = (schemas: Json): Json =>
  Object.fromEntries(Object.entries(schemas).map(([name, one]) => [name, definitionOf(one as Json)]))

/** In v2, a parameter's type is inline. */
const plainParameter = ({ schema, ...parameter }: Json): Json => ({ ...parameter, ...(schema as Json) })

function convertOperation(operation: unknown): unknown {
  if (Array.isArray(operation)) return operation.map(plainParameter)
  const { parameters, ...rest } = operation as { readonly parameters: readonly Json[] }
  return { ...rest, parameters: parameters.map(plainParameter) }
}

const convertPath = (path: unknown): Json =>
  Object.fromEntries(Object.entries(path as Json).map(([name, value]) => [name, convertOperation(value)]))

export function openapiV2Document(kinds: readonly ServedKind[] = allServed()): Json {
  const versions = new Map(kinds.map(({ group, version }) => [`${group}/${version}`, [group, version] as const]))
  const documents = [...versions.values()].map((of) => openapiDocument(...of, kinds)!)
  const all = (part: (document: OpenApiDocument) => Json) => Object.assign({}, ...documents.map(part)) as Json
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: KUBERNETES_SERIES },
    paths: Object.fromEntries(
      Object.entries(all(({ paths }) => paths)).map(([path, item]) => [path, convertPath(item)]),
    ),
    definitions: definitions(all(({ components }) => components.schemas)),
    securityDefinitions: {
      BearerToken: {
        description: 'Bearer Token authentication',
        type: 'apiKey',
        name: 'authorization',
        in: 'header',
      },
    },
    security: [{ BearerToken: [] }],
  }
}
