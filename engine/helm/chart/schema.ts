/**
 * Validates a chart's values against its `values.schema.json`.
 *
 * Upstream: github.com/santhosh-tekuri/jsonschema/v6
 * Left out: references to other documents, `format`, `unevaluatedProperties` and `unevaluatedItems`. They accept every
 * value.
 */

import { fail, isFault, recovering } from '../../lang/go-template/fault.ts'
import { isList, isMap, toTree, type Value, type ValueMap } from '../../lang/go-template/values.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { parseJson } from '../../std/json.ts'
import { sameTree, type Tree } from '../../std/tree.ts'
import { matchesPattern } from '../functions/patterns.ts'
import type { Chart } from './chart.ts'

interface Schema {
  readonly [word: string]: unknown
}

interface Problem {
  readonly place: string
  readonly says: string
  readonly inner?: readonly Problem[]
}

const isNumber = (value: Value): value is number | bigint => typeof value === 'number' || typeof value === 'bigint'

function typeOf(value: Value): string {
  if (value === null || value === undefined) return 'null'
  if (isNumber(value)) return 'number'
  return isList(value) ? 'array' : typeof value
}

const isOfType = (value: Value, type: string): boolean =>
  type === 'integer' ? isNumber(value) && Number.isInteger(Number(value)) : typeOf(value) === type

const shown = (value: unknown): string => (typeof value === 'string' ? `'${value}'` : JSON.stringify(value))

const same = (a: Value, b: unknown): boolean => sameTree(toTree(a), b as Tree)

type Rule = (value: Value, wanted: never) => string | undefined | false

/** One validator per JSON Schema keyword. Each returns an error message if the value violates it. */
const RULES: Readonly<Record<string, Rule>> = {
  enum: (value, words: readonly unknown[]) =>
    !words.some((word) => same(value, word)) &&
    `value must be ${words.length > 1 ? 'one of ' : ''}${words.map(shown).join(', ')}`,
  const: (value, word: unknown) => !same(value, word) && `value must be ${shown(word)}`,
  minimum: (value, least: number) => isNumber(value) && value < least && `minimum: got ${value}, want ${least}`,
  maximum: (value, most: number) => isNumber(value) && value > most && `maximum: got ${value}, want ${most}`,
  exclusiveMinimum: (value, edge: number) =>
    isNumber(value) && value <= edge && `exclusiveMinimum: got ${value}, want ${edge}`,
  exclusiveMaximum: (value, edge: number) =>
    isNumber(value) && value >= edge && `exclusiveMaximum: got ${value}, want ${edge}`,
  minLength: (value, least: number) =>
    typeof value === 'string' && [...value].length < least && `minLength: got ${[...value].length}, want ${least}`,
  maxLength: (value, most: number) =>
    typeof value === 'string' && [...value].length > most && `maxLength: got ${[...value].length}, want ${most}`,
  pattern: (value, source: string) =>
    typeof value === 'string' &&
    matchesPattern(source, value) === false &&
    `'${value}' does not match pattern '${source}'`,
  multipleOf: (value, factor: number) =>
    isNumber(value) &&
    !Number.isInteger(Number((Number(value) / factor).toPrecision(15))) &&
    `multipleOf: got ${value}, want ${factor}`,
  minProperties: (value, least: number) =>
    isMap(value) &&
    Object.keys(value).length < least &&
    `minProperties: got ${Object.keys(value).length}, want ${least}`,
  maxProperties: (value, most: number) =>
    isMap(value) && Object.keys(value).length > most && `maxProperties: got ${Object.keys(value).length}, want ${most}`,
  minItems: (value, least: number) =>
    isList(value) && value.length < least && `minItems: got ${value.length}, want ${least}`,
  maxItems: (value, most: number) =>
    isList(value) && value.length > most && `maxItems: got ${value.length}, want ${most}`,
  uniqueItems: (value) => {
    const texts = isList(value) ? value.map((item) => goJsonOf(toTree(item))) : []
    const second = texts.findIndex((text, at) => texts.indexOf(text) < at)
    return second >= 0 && `items at ${texts.indexOf(texts[second]!)} and ${second} are equal`
  },
  required: (value, names: readonly string[]) => {
    const missing = isMap(value) ? names.filter((name) => !Object.hasOwn(value, name)) : []
    const what = missing.length === 1 ? 'missing property' : 'missing properties'
    return missing.length > 0 && `${what} ${missing.map(shown).join(', ')}`
  },
}

function typeProblem(value: Value, wanted: unknown): string | undefined {
  const types = wanted === undefined ? [] : ((Array.isArray(wanted) ? wanted : [wanted]) as readonly string[])
  if (types.length === 0 || types.some((type) => isOfType(value, type))) return undefined
  return `got ${typeOf(value)}, want ${types.join(' or ')}`
}

/** The schemas that `properties` and `patternProperties` give to a property. */
function declaredSchemas(name: string, { properties, patternProperties }: Schema): readonly unknown[] {
  const named = (properties ?? {}) as Schema
  const matching = Object.entries((patternProperties ?? {}) as Schema).filter(([source]) =>
    matchesPattern(source, name),
  )
  return [...(Object.hasOwn(named, name) ? [named[name]] : []), ...matching.map(([, schema]) => schema)]
}

const unknownProperties = (value: Value, schema: Schema): readonly string[] =>
  schema.additionalProperties === false && isMap(value)
    ? Object.keys(value).filter((name) => declaredSchemas(name, schema).length === 0)
    : []

/** The position of a value, and the schema document that `$ref` is resolved in. */
interface Context {
  readonly place: string
  readonly root: Schema
}

const below = ({ place, root }: Context, key: string | number): Context => ({ place: `${place}/${key}`, root })

function checkItems(list: readonly Value[], schema: Schema, context: Context): readonly Problem[] {
  const isTuple = Array.isArray(schema.items)
  const prefix = ((isTuple ? schema.items : schema.prefixItems) ?? []) as readonly unknown[]
  const rest = isTuple ? schema.additionalItems : schema.items
  const problems = list.flatMap((item, at) => check(item, prefix[at] ?? rest, below(context, at)))
  const needsMatch = schema.contains !== undefined && schema.minContains !== 0
  return needsMatch && !list.some((item) => check(item, schema.contains, context).length === 0)
    ? [...problems, { place: context.place, says: 'no items match contains schema' }]
    : problems
}

/** `dependencies` and its two successors: what must hold when a property is present. */
function checkDependents(map: ValueMap, schema: Schema, context: Context): readonly Problem[] {
  const dependents = ['dependencies', 'dependentRequired', 'dependentSchemas'].flatMap((keyword) =>
    Object.entries((schema[keyword] ?? {}) as Schema).filter(([name]) => Object.hasOwn(map, name)),
  )
  return dependents.flatMap(([name, dependent]) => {
    if (!Array.isArray(dependent)) return check(map, dependent, context)
    const missing = dependent.filter((other) => !Object.hasOwn(map, other)).map(shown)
    const says = `properties ${missing.join(', ')} required, if ${shown(name)} exists`
    return missing.length > 0 ? [{ place: context.place, says }] : []
  })
}

function checkProperties(map: ValueMap, schema: Schema, context: Context): readonly Problem[] {
  const problems = Object.keys(map).flatMap((name) => {
    const declared = declaredSchemas(name, schema)
    const schemas = declared.length > 0 ? declared : [schema.additionalProperties || true]
    const inner = check(name, schema.propertyNames, { ...context, place: '' })
    const invalidName = inner.length > 0 ? [{ place: '', says: `invalid propertyName ${shown(name)}`, inner }] : []
    return [...invalidName, ...schemas.flatMap((one) => check(map[name], one, below(context, name)))]
  })
  return [...problems, ...checkDependents(map, schema, context)]
}

/** `allOf`, `anyOf`, `oneOf`, `not` and `if`. */
function checkCombinations(value: Value, schema: Schema, context: Context): readonly Problem[] {
  const { place } = context
  const each = (keyword: string): readonly (readonly Problem[])[] =>
    ((schema[keyword] ?? []) as readonly unknown[]).map((one) => check(value, one, context))
  const passes = (one: unknown): boolean => check(value, one, context).length === 0
  const inner = each('allOf').flat()
  const problems: Problem[] = inner.length > 0 ? [{ place, says: "'allOf' failed", inner }] : []
  for (const keyword of ['anyOf', 'oneOf']) {
    const tried = each(keyword)
    const matched = tried.flatMap((found, index) => (found.length === 0 ? [index] : []))
    const says = `'${keyword}' failed${keyword === 'oneOf' ? ', none matched' : ''}`
    if (tried.length > 0 && matched.length === 0) problems.push({ place, says, inner: tried.flat() })
    if (keyword === 'oneOf' && matched.length > 1)
      problems.push({ place, says: `'oneOf' failed, subschemas ${matched[0]}, ${matched[1]} matched` })
  }
  if (schema.not && passes(schema.not)) problems.push({ place, says: "'not' failed" })
  if (schema.if !== undefined) problems.push(...check(value, passes(schema.if) ? schema.then : schema.else, context))
  return problems
}

/** The target of a JSON pointer such as `#/$defs/image`. */
function resolve(reference: unknown, root: Schema): unknown {
  if (typeof reference !== 'string' || !/^#(\/|$)/.test(reference)) return undefined
  const keys = decodeURIComponent(reference).split('/').slice(1)
  return keys.reduce<unknown>((here, key) => (here as Schema)?.[key.replaceAll('~1', '/').replaceAll('~0', '~')], root)
}

/** Up to draft 7, `$ref` hides the keywords beside it. */
const ignoresRefSiblings = ({ $schema }: Schema): boolean => /draft-0[467]/.test(String($schema))

function check(value: Value, wanted: unknown, outer: Context): readonly Problem[] {
  const { place } = outer
  if (typeof wanted !== 'object' || wanted === null) return wanted === false ? [{ place, says: 'false schema' }] : []
  const schema = wanted as Schema
  const context = /^[a-z]+:[^#]+#?$/.test(String(schema.$id)) ? { place, root: schema } : outer
  const referenced = check(value, resolve(schema.$ref, context.root), context)
  if (schema.$ref !== undefined && ignoresRefSiblings(context.root)) return referenced
  const wrongType = typeProblem(value, schema.type)
  if (wrongType) return [{ place, says: wrongType }]
  const broken = Object.keys(RULES)
    .filter(
      (word) =>
        schema[word] !== undefined &&
        (typeof schema[word] !== 'boolean' || word === 'const' || (word === 'uniqueItems' && schema[word])),
    )
    .flatMap((word) => RULES[word]!(value, schema[word] as never) || [])
  const unknown = unknownProperties(value, schema)
  const more = unknown.length > 0 ? [`additional properties ${unknown.map(shown).join(', ')} not allowed`] : []
  const own = [...broken, ...more].map((says): Problem => ({ place, says }))
  const inner = isList(value)
    ? checkItems(value, schema, context)
    : isMap(value)
      ? checkProperties(value, schema, context)
      : []
  return [...referenced, ...own, ...inner, ...checkCombinations(value, schema, context)]
}

function validate(values: ValueMap, { schema, metadata }: Chart): readonly Problem[] {
  if (!schema?.trim()) return []
  const invalid = (cause: string): never =>
    fail(`${metadata.name}: values.schema.json is not a valid JSON Schema: ${cause}`)
  const parsed = parseJson(schema)
  if ('problem' in parsed) return invalid(String(parsed.problem))
  const root = JSON.parse(schema) as Schema
  const problems = recovering(() => check(values, root, { place: '', root }))
  return isFault(problems) ? invalid(problems.fault) : problems
}

const told = ({ place, says, inner = [] }: Problem, indent = ''): string =>
  `${indent}- at '${place}': ${says}\n${inner.map((one) => told(one, `${indent}  `)).join('')}`

/** Validates the values of a chart and its subcharts. Returns the formatted errors, or an empty string. */
export function problemsWith(chart: Chart, values: ValueMap): string {
  const problems = validate(values, chart)
  const own = problems.length > 0 ? `${chart.metadata.name}:\n${problems.map((problem) => told(problem)).join('')}` : ''
  const parts = chart.parts.map((part) => {
    const inner = values[part.metadata.name]
    return isMap(inner) ? problemsWith(part, inner) : ''
  })
  return own + parts.join('')
}
