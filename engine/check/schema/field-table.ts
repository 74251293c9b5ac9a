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

const isWithin = (path: string, fields: readonly string[]): boolean =>
  fields.some((field) => path === field || isNestedField(path, field))

/** Which fields a table has, by their paths. */
interface Selection {
  /** Only these, and the fields inside them. */
  readonly fields?: readonly string[] | undefined
  /** The fields inside these get no rows, because another page describes them. */
  readonly collapsed?: readonly string[] | undefined
  /** These get no rows at all, because they have a table of their own. */
  readonly without?: readonly string[] | undefined
}

/** One row for each field, nested ones included. */
export function fieldTable(schema: z.ZodType, { fields, collapsed = [], without = [] }: Selection = {}): string {
  const selected = fieldsOf(jsonSchemaOf(schema))
    .filter(({ path }) => (!fields || isWithin(path, fields)) && !isWithin(path, without))
    .filter(({ path }) => !collapsed.some((field) => isNestedField(path, field)))
  return ['| Field | Type | Description |', '|---|---|---|', ...new Set(selected.map(row))].join('\n')
}

/**
 * Regenerates the table after each marker line of a Markdown page: `<!-- fields -->`, `<!-- fields: a, b.c -->`,
 * `<!-- fields: a, b; collapsed: a.d -->` or `<!-- fields: a; without: a.d -->`.
 */
export const withFieldTables = (page: string, schema: z.ZodType): string =>
  page.replace(/^(<!-- (fields\b.*) -->\n)(?:\|.*\n)*/gm, (_all, marker: string, options: string) => {
    const lists = options.split('; ').map((option) => option.split(': '))
    const selection: Selection = Object.fromEntries(lists.map(([name, paths]) => [name, paths?.split(', ')]))
    return `${marker}${fieldTable(schema, selection)}\n`
  })
