/** Markdown reference tables for the files that users write, generated from their zod schemas. */
import type { z } from 'zod'
import {
  allowedValues,
  flowText,
  type JsonSchema,
  jsonSchemaOf,
  schemaAlternatives,
  schemaAnnotation,
} from './json-schema.ts'

const code = (value: unknown): string => `\`${flowText(value)}\``

/** A longer enumeration would fill its cell, so the description says where its names are listed. */
const MAX_LISTED_VALUES = 12

/** The name of one of the forms that a value may take, such as `list of string`. */
function formName(form: JsonSchema): string {
  const values = allowedValues(form)
  if (form.title) return form.title
  if (values) return values.length > MAX_LISTED_VALUES ? 'name' : values.map(code).join(', ')
  if (form.items) return `list of ${typeName(form.items)}`
  if (typeof form.additionalProperties === 'object') return `map of ${typeName(form.additionalProperties)}`
  return String(form.type ?? 'any')
}

const typeName = (schema: JsonSchema): string => [...new Set(schemaAlternatives(schema).map(formName))].join(' or ')

export interface Field {
  /** `[]` stands for an item of a list, and `*` for a key that the user chooses: `images[].paths.*.status`. */
  readonly path: string
  readonly name: string
  readonly schema: JsonSchema
  readonly isRequired: boolean
}

/** The fields of a schema, each followed by those inside it. */
export function fieldsOf(parent: JsonSchema, prefix = ''): readonly Field[] {
  return schemaAlternatives(parent).flatMap(({ items, properties = {}, required = [], additionalProperties }) => {
    if (items) return fieldsOf(items, `${prefix}[]`)
    if (typeof additionalProperties === 'object') return fieldsOf(additionalProperties, `${prefix}.*`)
    return Object.entries(properties).flatMap(([name, schema]) => {
      const path = prefix ? `${prefix}.${name}` : name
      return [{ path, name, schema, isRequired: required.includes(name) }, ...fieldsOf(schema, path)]
    })
  })
}

/** The examples of a field as a user would write them: `count: 3`. */
export const exampleLines = ({ name, schema }: Field): readonly string[] =>
  (schemaAnnotation(schema, 'examples') ?? []).map((example) => `${name}: ${flowText(example)}`)

export const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |`

function row(field: Field): string {
  const { path, schema, isRequired } = field
  const fallback = schemaAnnotation(schema, 'default')
  const examples = exampleLines(field).map((line) => `\`${line}\``)
  const sentences = [
    isRequired && 'Required.',
    schemaAnnotation(schema, 'description'),
    fallback !== undefined && `Default: ${code(fallback)}.`,
    examples.length > 0 && `Example: ${examples.join(' or ')}.`,
  ]
  return tableRow([`\`${path}\``, typeName(schema), sentences.filter(Boolean).join(' ')])
}

const isNestedField = (path: string, parent: string): boolean =>
  path.startsWith(`${parent}.`) || path.startsWith(`${parent}[]`)

/**
 * One row for each field, nested ones included. With `fields`, only those at these paths. The fields inside a
 * `collapsed` one get no rows, because another page describes them.
 */
export function fieldTable(schema: z.ZodType, fields?: readonly string[], collapsed: readonly string[] = []): string {
  const selected = fieldsOf(jsonSchemaOf(schema))
    .filter(({ path }) => fields?.some((field) => path === field || isNestedField(path, field)) ?? true)
    .filter(({ path }) => !collapsed.some((field) => isNestedField(path, field)))
  const body = new Set(selected.map(row))
  return ['| Field | Type | Description |', '|---|---|---|', ...body].join('\n')
}

/**
 * Regenerates the table after each marker line of a Markdown page: `<!-- fields -->`, `<!-- fields: a, b.c -->` or
 * `<!-- fields: a, b; collapsed: a.d -->`.
 */
export const withFieldTables = (page: string, schema: z.ZodType): string =>
  page.replace(
    /^(<!-- fields(?:: ([^;\n]+))?(?:; collapsed: (.+))? -->\n)(?:\|.*\n)*/gm,
    (_all, marker: string, fields?: string, collapsed?: string) =>
      `${marker}${fieldTable(schema, fields?.split(', '), collapsed?.split(', '))}\n`,
  )
