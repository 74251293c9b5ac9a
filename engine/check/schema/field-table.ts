/** Markdown reference tables for the files that users write, generated from their zod schemas. */
import type { z } from 'zod'
import { allowedValues, alternativesOf, annotationOf, flowText, type JsonSchema, jsonSchemaOf } from './json-schema.ts'

const code = (value: unknown): string => `\`${flowText(value)}\``

function formName(form: JsonSchema): string {
  const values = allowedValues(form)
  if (form.title) return form.title
  if (values) return values.map(code).join(', ')
  if (form.items) return `list of ${typeName(form.items)}`
  if (typeof form.additionalProperties === 'object') return `map of ${typeName(form.additionalProperties)}`
  return String(form.type ?? 'any')
}

const typeName = (schema: JsonSchema): string => [...new Set(alternativesOf(schema).map(formName))].join(' or ')

function row(path: string, field: JsonSchema, isRequired: boolean): string {
  const [fallback, examples] = [annotationOf(field, 'default'), annotationOf(field, 'examples')]
  const sentences = [
    isRequired && 'Required.',
    annotationOf(field, 'description'),
    fallback !== undefined && `Default: ${code(fallback)}.`,
    fallback === undefined && examples && `Example: ${code(examples[0])}.`,
  ]
  const cells = [`\`${path}\``, typeName(field), sentences.filter(Boolean).join(' ')]
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |`
}

function rows(schema: JsonSchema, prefix: string): readonly string[] {
  return alternativesOf(schema).flatMap(({ items, properties = {}, required = [] }) => {
    if (items) return rows(items, `${prefix}[]`)
    return Object.entries(properties).flatMap(([name, field]) => {
      const path = prefix ? `${prefix}.${name}` : name
      return [row(path, field, required.includes(name)), ...rows(field, path)]
    })
  })
}

/** One row for each field, nested ones included. With `fields`, only those top-level fields. */
export function fieldTable(schema: z.ZodType, fields?: readonly string[]): string {
  const root = jsonSchemaOf(schema)
  const properties = Object.entries(root.properties ?? {}).filter(([name]) => fields?.includes(name) ?? true)
  const body = new Set(rows({ ...root, properties: Object.fromEntries(properties) }, ''))
  return ['| Field | Type | Description |', '|---|---|---|', ...body].join('\n')
}

/** Regenerates the table after each `<!-- fields -->` or `<!-- fields: a, b -->` line of a Markdown page. */
export const withFieldTables = (page: string, schema: z.ZodType): string =>
  page.replace(
    /^(<!-- fields(?:: (.+))? -->\n)(?:\|.*\n)*/gm,
    (_all, marker: string, names?: string) => `${marker}${fieldTable(schema, names?.split(', '))}\n`,
  )
