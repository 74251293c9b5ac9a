/** JSON Schemas of the files that users write, generated from their zod schemas. */
import * as z from 'zod'
import { getOwn } from '../../std/own.ts'

/** The keywords that messages and field tables read. */
export interface JsonSchema {
  readonly type?: string | readonly string[]
  /** For a scalar with a syntax of its own, the name of the type: `duration`, `quantity`. */
  readonly title?: string
  readonly description?: string
  readonly examples?: readonly unknown[]
  readonly default?: unknown
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly required?: readonly string[]
  readonly additionalProperties?: JsonSchema | boolean
  readonly items?: JsonSchema
  readonly anyOf?: readonly JsonSchema[]
  readonly oneOf?: readonly JsonSchema[]
}

/** zod drops the examples of a schema that transforms its input. Ours are examples of the input. */
function keepExamples({ zodSchema, jsonSchema }: { zodSchema: z.core.$ZodType; jsonSchema: object }): void {
  const examples = z.globalRegistry.get(zodSchema)?.examples
  if (examples) Object.assign(jsonSchema, { examples })
}

/** Describes the input of `schema` in draft 7, which editors support best. */
export const jsonSchemaOf = (schema: z.ZodType): JsonSchema =>
  z.toJSONSchema(schema, { io: 'input', target: 'draft-7', override: keepExamples }) as JsonSchema

/** @internal Tests write cli/schemas with it. */
export const jsonSchemaText = (schema: z.ZodType): string => `${JSON.stringify(jsonSchemaOf(schema), null, 2)}\n`

/** The forms that a value may take, without null. A schema with a title counts as one form. */
export function schemaAlternatives(schema: JsonSchema): readonly JsonSchema[] {
  const branches = schema.anyOf ?? schema.oneOf
  if (schema.title && !schema.properties) return [schema]
  if (branches) return branches.flatMap(schemaAlternatives)
  const types = [schema.type].flat().filter((type) => type !== 'null')
  return types.map((type) => (type === undefined ? schema : { ...schema, type }))
}

function childOf(schema: JsonSchema, key: PropertyKey): JsonSchema | undefined {
  const { items, properties = {}, additionalProperties } = schema
  if (typeof key === 'number') return items
  if (Object.hasOwn(properties, key)) return getOwn(properties, String(key))
  return typeof additionalProperties === 'object' ? additionalProperties : undefined
}

/** The schemas that may apply to the value at `path`. */
export const schemasAt = (root: JsonSchema, path: readonly PropertyKey[]): readonly JsonSchema[] =>
  path.reduce<readonly JsonSchema[]>(
    (schemas, key) => schemas.flatMap(schemaAlternatives).flatMap((schema) => childOf(schema, key) ?? []),
    [root],
  )

/** An annotation of a schema, or else of the first of its branches that has it. */
export function schemaAnnotation<Key extends 'description' | 'examples' | 'default'>(
  schema: JsonSchema,
  key: Key,
): JsonSchema[Key] | undefined {
  const branches = schema.anyOf ?? schema.oneOf ?? []
  return schema[key] ?? branches.map((branch) => schemaAnnotation(branch, key)).find((value) => value !== undefined)
}

/** The values that an enumeration or a constant allows. */
export const allowedValues = (schema: JsonSchema): readonly unknown[] | undefined =>
  schema.enum ?? (schema.const === undefined ? undefined : [schema.const])

function stringText(text: string): string {
  if (/^\w[\w./=-]*$/.test(text)) return text
  return /['\n]/.test(text) ? JSON.stringify(text) : `'${text}'`
}

/** A value in YAML flow style: `{from: 5s, to: 60s}`. */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`
  if (typeof value === 'string') return stringText(value)
  if (typeof value !== 'object' || value === null) return String(value)
  // YAML reads a leading `*` as an alias.
  const keyText = (key: string): string => (/^\*|[\s,[\]{}]/.test(key) ? JSON.stringify(key) : key)
  const fields = Object.entries(value).map(([key, field]) => `${keyText(key)}: ${flowText(field)}`)
  return `{${fields.join(', ')}}`
}
