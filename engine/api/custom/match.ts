/**
 * OpenAPI schema validation for custom resources, with upstream's messages. Validation ratcheting accepts invalid
 * values that an update leaves unchanged.
 *
 * Upstream: k8s.io/kube-openapi/pkg/validation/validate,
 * apiextensions-apiserver/pkg/apiserver/validation/{validation,ratcheting}.go
 */

import { compileRe2 } from '../../lang/regexp/re2.ts'
import { isGoInteger } from '../../std/go-value.ts'
import { equalJson } from '../equal.ts'
import type { Problem } from '../problem.ts'
import { invalid, notSupported, printed, required, tooLong, tooMany } from '../validate/problems.ts'
import { type Before, fieldBefore, itemBefore } from './before.ts'
import { hasFormat, isKnownFormat } from './formats.ts'
import { fieldSchema, isJsonMap, itemSchema, type JsonMap, othersSchema, type Schema } from './inside.ts'
import { limitProblems } from './limits.ts'

/** `fits` counts passed checks. It selects the alternative to report when none is valid. */
interface Found {
  readonly problems: readonly Problem[]
  readonly fits: number
}

const FITS: Found = { problems: [], fits: 1 }

const isTold = (told: readonly Problem[], { field, message }: Problem): boolean =>
  told.some((one) => one.field === field && one.message === message)

/** Merges results and removes duplicate errors. */
function together(all: readonly Found[]): Found {
  const problems: Problem[] = []
  for (const found of all) for (const problem of found.problems) if (!isTold(problems, problem)) problems.push(problem)
  return { problems, fits: all.reduce((sum, { fits }) => sum + fits, 0) }
}

const told = (...problems: readonly Problem[]): Found => ({ problems, fits: 0 })

/** The field path of errors that have none. */
const NOWHERE = '<nil>'

/** The field path drops a leading dot, but the message keeps it. */
export const fieldOf = (place: string): string => place.replace(/^\./, '') || NOWHERE

const inBody = (place: string, value: unknown, words: string): Problem =>
  invalid(fieldOf(place), value, `${place} in body ${words}`)

function typeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (value === null) return 'null'
  if (typeof value === 'number') return isGoInteger(value) ? 'integer' : 'number'
  return typeof value
}

function typesIn(schema: Schema): readonly string[] {
  if (schema['x-kubernetes-int-or-string']) return ['integer', 'string']
  return schema.type ? [schema.type] : []
}

export function wrongType(place: string, wanted: string, found: string): Problem {
  const message = `${place} in body must be of type ${wanted}: ${printed(found)}`
  return {
    type: 'FieldValueTypeInvalid',
    field: fieldOf(place),
    message: `Invalid value: ${printed(found)}: ${message}`,
  }
}

const FORMAT_OF_NUMBERS: Readonly<Record<string, string>> = { integer: 'int64', number: 'float64' }

/** With a known format, the error names the format, and an array passes as a string, as upstream. */
function typeMismatch(found: string, schema: Schema, place: string): Problem | undefined {
  const { format, type } = schema
  const types = typesIn(schema).join()
  if (found === 'null' || found === 'string' || format === undefined || !isKnownFormat(type, format))
    return wrongType(place, types, found)
  if (found === 'array') return type === 'string' ? undefined : wrongType(place, types, found)
  return wrongType(place, format, FORMAT_OF_NUMBERS[found] ?? '')
}

function typeMatch(value: unknown, schema: Schema, place: string): Found {
  const types = typesIn(schema)
  const found = typeOf(value)
  const isFine =
    types.length === 0 ||
    types.includes(found) ||
    (found === 'integer' && types.includes('number')) ||
    (found === 'null' && schema.nullable)
  const problem = isFine ? undefined : typeMismatch(found, schema, place)
  return problem ? told(problem) : FITS
}

/** Invalid patterns are rejected when the CustomResourceDefinition is created. */
function matchesPattern(source: string, text: string): boolean {
  const pattern = compileRe2(source)
  return 'problem' in pattern || pattern.test(text)
}

function textProblem(text: string, { maxLength, minLength, pattern }: Schema, place: string): Problem | undefined {
  const length = [...text].length
  if (maxLength !== undefined && length > maxLength) return tooLong(fieldOf(place), maxLength)
  if (minLength !== undefined && length < minLength)
    return inBody(place, text, `should be at least ${minLength} chars long`)
  return pattern && !matchesPattern(pattern, text) ? inBody(place, text, `should match '${pattern}'`) : undefined
}

function textMatch(text: string, schema: Schema, place: string): Found {
  const { format, type } = schema
  const problem = textProblem(text, schema, place)
  const isOther = format !== undefined && isKnownFormat(type, format) && !hasFormat(text, format)
  return told(...(problem ? [problem] : []), ...(isOther ? [wrongType(place, format, text)] : []))
}

const whole = (words: string): Problem => invalid(NOWHERE, '', words)

/** Ties go to the first result. */
const best = (all: readonly Found[]): Found => all.reduce((one, other) => (other.fits > one.fits ? other : one))

const isValid = ({ problems }: Found): boolean => problems.length === 0

function anyOf(all: readonly Found[], place: string): Found {
  const fitting = all.find(isValid)
  if (fitting) return fitting
  return together([told(whole(`${printed(place)} must validate at least one schema (anyOf)`)), best(all)])
}

function oneOf(all: readonly Found[], place: string): Found {
  const fitting = all.filter(isValid)
  if (fitting.length === 1) return fitting[0]!
  const how = fitting.length === 0 ? 'Found none valid' : `Found ${fitting.length} valid alternatives`
  const problem = told(whole(`${printed(place)} must validate one and only one schema (oneOf). ${how}`))
  return fitting.length === 0 ? together([problem, best(all)]) : problem
}

function allOf(all: readonly Found[], place: string): Found {
  const fitting = all.filter(isValid).length
  if (fitting === all.length) return together(all)
  const how = fitting === 0 ? '. None validated' : ''
  return together([...all, told(whole(`${printed(place)} must validate all the schemas (allOf)${how}`))])
}

function alternatives(value: unknown, schema: Schema, place: string, before: Before): readonly Found[] {
  const each = (schemas: readonly Schema[]) => schemas.map((one) => match(value, one, place, before))
  return [
    ...(schema.anyOf?.length ? [anyOf(each(schema.anyOf), place)] : []),
    ...(schema.oneOf?.length ? [oneOf(each(schema.oneOf), place)] : []),
    ...(schema.allOf?.length ? [allOf(each(schema.allOf), place)] : []),
    ...(schema.not && isValid(match(value, schema.not, place, before))
      ? [told(whole(`${printed(place)} must not validate the schema (not)`))]
      : []),
  ]
}

function listMatch(list: readonly unknown[], schema: Schema, place: string, before: Before): readonly Found[] {
  const items = itemSchema(schema)
  const { minItems, maxItems } = schema
  const inside = items
    ? list.map((item, index) => match(item, items, `${place}[${index}]`, itemBefore(before, item, schema)))
    : []
  return [
    ...inside,
    ...(minItems !== undefined && list.length < minItems
      ? [told(inBody(place, list.length, `should have at least ${minItems} items`))]
      : []),
    ...(maxItems !== undefined && list.length > maxItems ? [told(tooMany(fieldOf(place), list.length, maxItems))] : []),
  ]
}

/** Declared top-level properties have no leading dot. */
const placeOf = (place: string, name: string, schema: Schema): string =>
  place === '' && schema.properties && Object.hasOwn(schema.properties, name) ? name : `${place}.${name}`

function mapMatch(map: JsonMap, schema: Schema, place: string, before: Before): readonly Found[] {
  const { minProperties, maxProperties, required: needed = [] } = schema
  const count = Object.keys(map).length
  const names = Object.keys(map).sort()
  const inside = names.flatMap((name) => {
    const known = fieldSchema(schema, name)
    if (!known || (known === othersSchema(schema) && schema.additionalProperties === true)) return []
    return [match(map[name], known, placeOf(place, name, schema), fieldBefore(before, name, schema))]
  })
  return [
    ...(minProperties !== undefined && count < minProperties
      ? [told(inBody(place, count, `should have at least ${minProperties} properties`))]
      : []),
    ...(maxProperties !== undefined && count > maxProperties
      ? [told(tooMany(fieldOf(place), count, maxProperties))]
      : []),
    ...inside,
    ...needed.filter((name) => !Object.hasOwn(map, name)).map((name) => told(required(fieldOf(`${place}.${name}`)))),
  ]
}

function ofItsType(value: unknown, schema: Schema, place: string, before: Before): readonly Found[] {
  if (typeof value === 'string') return [textMatch(value, schema, place)]
  if (typeof value === 'number') return [told(...limitProblems(value, schema, place))]
  if (Array.isArray(value)) return listMatch(value, schema, place, before)
  return isJsonMap(value) ? mapMatch(value, schema, place, before) : []
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))

const choice = (value: unknown, schema: Schema, place: string): readonly Found[] =>
  !schema.enum?.length || schema.enum.some((one) => equalJson(one, value))
    ? []
    : [told(notSupported(fieldOf(place), value, schema.enum.map(textOf)))]

function match(value: unknown, schema: Schema, place: string, before: Before): Found {
  const parts =
    value === null
      ? [typeMatch(value, schema, place), ...choice(value, schema, place)]
      : [
          typeMatch(value, schema, place),
          ...alternatives(value, schema, place, before),
          ...ofItsType(value, schema, place, before),
          ...choice(value, schema, place),
        ]
  const found = together(parts)
  return found.problems.length > 0 && before && equalJson(before.value, value)
    ? { problems: [], fits: found.fits }
    : found
}

export const schemaProblems = (value: unknown, schema: Schema, before?: Before): readonly Problem[] =>
  match(value, schema, '', before).problems
