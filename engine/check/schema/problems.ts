/**
 * Validates a value against a zod schema, and explains each issue with its field, cause and fix. A form is one
 * alternative of a schema, such as the string in "a string or a list".
 */
import type { z } from 'zod'
import { didYouMean } from '../../std/did-you-mean.ts'
import { fieldPathText } from '../../std/field-path.ts'
import { getOwn } from '../../std/own.ts'
import { joinWords } from '../../std/sentences.ts'
import type { Finding } from '../model/findings/finding.ts'
import {
  allowedValues,
  flowText,
  type JsonSchema,
  jsonSchemaOf,
  schemaAlternatives,
  schemaAnnotation,
  schemasAt,
} from './json-schema.ts'

type Issue = z.core.$ZodIssue
type IssuePath = readonly PropertyKey[]

export interface FieldProblem {
  readonly path: readonly string[]
  /** Starts with the field: `cluster.nodes[0].cpu: "lots" is not a quantity`. */
  readonly message: string
  readonly fix?: string
}

/** `path` is where the problem is located, and `field` is what its message starts with. */
function problem(path: IssuePath, cause: string, fix: string | undefined, field: IssuePath = path): FieldProblem {
  const message = field.length > 0 ? `${fieldPathText(field)}: ${cause}` : cause
  return { path: path.map(String), message, ...(fix && { fix }) }
}

/** Reports a problem from a refinement or a transform. `path` is relative to the value. */
export function reject(context: z.core.ParsePayload, cause: string, fix?: string, path: IssuePath = []): never {
  context.issues.push({ code: 'custom', input: context.value, message: cause, params: { fix }, path: [...path] })
  return undefined as never
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  array: 'a list',
  integer: 'a whole number',
  object: 'a mapping',
}

function formText(form: JsonSchema): readonly string[] {
  if (form.title && !form.properties) return [`a ${form.title}`]
  if (form.type === 'boolean') return ['true', 'false']
  return allowedValues(form)?.map(flowText) ?? [getOwn(TYPE_NAMES, String(form.type)) ?? `a ${form.type}`]
}

function expectedText(schemas: readonly JsonSchema[]): string {
  const forms = [...new Set(schemas.flatMap(schemaAlternatives).flatMap(formText))]
  return forms.length > 0 ? joinWords(forms, 'or') : 'another value'
}

function inputValueText(value: unknown): string {
  if (value === null) return 'empty'
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'a mapping'
  return typeof value === 'string' ? JSON.stringify(value) : String(value)
}

function exampleFix(schemas: readonly JsonSchema[], path: IssuePath): string | undefined {
  const example = schemas
    .map((schema) => schemaAnnotation(schema, 'examples')?.[0])
    .find((first) => first !== undefined)
  const key = typeof path.at(-1) === 'string' ? `${String(path.at(-1))}: ` : ''
  return example === undefined ? undefined : `For example, write \`${key}${flowText(example)}\`.`
}

function mismatch(path: IssuePath, value: unknown, schemas: readonly JsonSchema[]): FieldProblem {
  const expected = expectedText(schemas)
  const example = exampleFix(schemas, path)
  if (value === undefined && path.length > 0) {
    const cause = `missing required field "${String(path.at(-1))}"`
    return problem(path, cause, example ?? `Set it to ${expected}.`, path.slice(0, -1))
  }
  const names = schemas.flatMap(schemaAlternatives).flatMap((form) => allowedValues(form) ?? [])
  const suggestion = typeof value === 'string' ? didYouMean(value, names.map(String)) : undefined
  const isScalar = typeof value === 'number' || typeof value === 'boolean'
  const forms = schemas.flatMap(schemaAlternatives).filter(({ type }) => type !== 'object')
  const takesOnlyText =
    forms.length > 0 && forms.every((form) => form.type === 'string' && !form.title && !allowedValues(form))
  const quote = isScalar && takesOnlyText ? 'Put the value in quotes.' : undefined
  const fix = suggestion ?? quote ?? example ?? `Change it to ${expected}.`
  return problem(path, `must be ${expected}, but is ${inputValueText(value)}`, fix)
}

const allowedFieldNames = (schemas: readonly JsonSchema[]): readonly string[] => [
  ...new Set(schemas.flatMap(schemaAlternatives).flatMap((form) => Object.keys(form.properties ?? {}))),
]

function unknownField(path: IssuePath, key: string, root: JsonSchema): FieldProblem {
  const names = allowedFieldNames(schemasAt(root, path))
  const allowsKey = (...below: IssuePath) => allowedFieldNames(schemasAt(root, [...path, ...below])).includes(key)
  const parents = [
    ...names.filter((name) => allowsKey(name)).map((name) => `"${name}"`),
    ...names.filter((name) => allowsKey(name, '*')).map((name) => `a key of "${name}"`),
  ]
  const otherwise = parents[0] ? `Move it under ${parents[0]}.` : `Remove it. The fields here are ${names.join(', ')}.`
  return problem([...path, key], `unknown field "${key}"`, didYouMean(key, names) ?? otherwise, path)
}

type BoundRelation = 'at least' | 'more than' | 'at most' | 'less than'

/** `origin` is zod's name for the type of the value. */
function outOfRange(
  path: IssuePath,
  value: unknown,
  origin: string,
  relation: BoundRelation,
  limit: number | bigint,
): FieldProblem {
  const bound = `${relation} ${limit}`
  if (origin !== 'array' && origin !== 'string')
    return problem(path, `must be ${bound}, but is ${inputValueText(value)}`, `Use a number that is ${bound}.`)
  if (relation === 'at least' && Number(limit) === 1)
    return problem(path, 'must not be empty', 'Give it a value, or remove it.')
  const unit = origin === 'array' ? 'items' : 'characters'
  return problem(path, `must have ${bound} ${unit}`, 'Change its length.')
}

/** Whether a branch of a union refused the value as a whole, so that the user did not mean that branch. */
const isOtherForm = (issues: readonly Issue[]): boolean =>
  issues.some((issue) => {
    if (issue.path.length > 0) return false
    if (issue.code === 'invalid_union') return issue.errors.every(isOtherForm)
    return issue.code === 'invalid_type' || issue.code === 'invalid_value'
  })

const inputValueAt = (root: unknown, path: IssuePath): unknown =>
  path.reduce((value, key) => (value as Readonly<Record<PropertyKey, unknown>> | null | undefined)?.[key], root)

function explainIssue(issue: Issue, prefix: IssuePath, input: unknown, root: JsonSchema): readonly FieldProblem[] {
  const path = [...prefix, ...issue.path]
  const value = inputValueAt(input, path)
  const schemas = schemasAt(root, path)
  const explainAll = (issues: readonly Issue[]) => issues.flatMap((inner) => explainIssue(inner, path, input, root))
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.map((key) => unknownField(path, key, root))
    case 'invalid_union': {
      // Of the branches that accept this type of value, the user probably meant the one with the fewest issues.
      const meant = issue.errors.filter((issues) => !isOtherForm(issues)).sort((a, b) => a.length - b.length)[0]
      return meant ? explainAll(meant) : [mismatch(path, value, schemas)]
    }
    case 'invalid_key':
      return explainAll(issue.issues)
    case 'invalid_type':
    case 'invalid_value':
      return [mismatch(path, value, schemas)]
    case 'too_small':
      return [outOfRange(path, value, issue.origin, issue.inclusive ? 'at least' : 'more than', issue.minimum)]
    case 'too_big':
      return [outOfRange(path, value, issue.origin, issue.inclusive ? 'at most' : 'less than', issue.maximum)]
    default:
      return [problem(path, issue.message, (issue.code === 'custom' && issue.params?.fix) || exampleFix(schemas, path))]
  }
}

export type Validated<Value> = { readonly value: Value } | { readonly problems: readonly FieldProblem[] }

/** Fixes are drawn from the schema: give fields `examples` with `.meta()`, and use `reject` in refinements. */
export function validate<Schema extends z.ZodType>(schema: Schema, input: unknown): Validated<z.output<Schema>> {
  const result = schema.safeParse(input)
  if (result.success) return { value: result.data }
  const root = jsonSchemaOf(schema)
  return { problems: result.error.issues.flatMap((issue) => explainIssue(issue, [], input, root)) }
}

/** Problems are found in the order of the schema, and reported in the order of the file. */
export const inOrderOfLines = (findings: readonly Finding[]): readonly Finding[] =>
  findings.toSorted((a, b) => a.place.line - b.place.line || a.place.column - b.place.column)
