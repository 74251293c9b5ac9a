/** The edits that are worth trying for a field: ordinary values, the constants that it is compared with, and values that just miss them. */

import type { ScalarSchema, StructSchema } from '../../../../conditions/schema/field-schema.ts'
import { isList, isMap, type JsonValue, jsonMapAt } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import { parseQuantity } from '../../../../std/quantity.ts'
import { isChoice, withDependentFields } from './dependent-fields.ts'
import { type Change, type Edit, withFurtherItem } from './edit.ts'
import { EXAMPLE, examplesOf, smallestValue } from './examples.ts'
import { childField, fieldName, ITEM, type SchemaField } from './field-schema.ts'

export type Constant = string | number

/** The longest text, list or map that is built to cross a bound on its size. */
const MAX_TEXT_LENGTH = 300
const MAX_ITEMS = 64

const textsIn = (constants: readonly Constant[]): readonly string[] =>
  constants.filter((one) => typeof one === 'string').filter((text) => text !== '')

const numbersAround = (constants: readonly Constant[]): readonly number[] =>
  unique(
    constants
      .map((one) => (one === '' ? Number.NaN : Number(one)))
      .filter((number) => Math.abs(number) < Number.MAX_SAFE_INTEGER)
      .flatMap((number) => [number, number + 1, number - 1]),
  )

const sizesAround = (constants: readonly Constant[], max: number): readonly number[] =>
  numbersAround(constants.filter((one) => typeof one === 'number')).filter(
    (size) => Number.isInteger(size) && size > 0 && size <= max,
  )

const SMALLER_UNITS: Readonly<Record<string, readonly [factor: number, unit: string]>> = {
  '': [1000, 'm'],
  G: [1000, 'M'],
  Gi: [1024, 'Mi'],
  Ti: [1024, 'Gi'],
}

const USUAL_UNITS = ['m', 'M', 'Mi', 'Gi']

function quantitiesAround(constant: Constant): readonly string[] {
  const text = String(constant)
  const [, digits = '1', unit = ''] = /^([\d.]+)?([a-zA-Z]*)$/.exec(text) ?? []
  const amount = Number(digits)
  const [factor, smaller] = getOwn(SMALLER_UNITS, unit) ?? [1, unit]
  const close = [1, -1].map((offset) => `${Math.round(amount * factor) + offset}${smaller}`)
  // A rule may strip or divide out the unit before it compares.
  const withUnits =
    typeof constant === 'number' ? USUAL_UNITS.flatMap((one) => [`${amount}${one}`, `${amount + 1}${one}`]) : []
  return [text, `${amount * 2}${unit}`, ...close, ...withUnits].filter((one) => /^\d/.test(one) && parseQuantity(one))
}

/** They tell equality from a prefix, a suffix and a substring. */
function textsAround(text: string): readonly string[] {
  const bare = text.replace(/^[.-]|[./-]$/g, '')
  const below = text.startsWith('/') ? [`${bare}/`, `${bare}/x`, `/x${text}`] : []
  const otherCase = text === text.toLowerCase() ? text.toUpperCase() : text.toLowerCase()
  return unique([text, `${text}x`, `x${text}`, `x${text}x`, bare, `${bare}x`, `x${bare}`, otherCase, ...below])
}

/** The first and the last address of an IPv4 range, and the one after it. A prefix such as `10.0.` counts as a range. */
function addressesAround(text: string): readonly string[] {
  const [, written, bits] = /^(\d{1,3}\.[\d.]{0,11})(?:\/(\d\d?))?$/.exec(text) ?? []
  if (!written) return []
  const bytes = written.split('.').filter(Boolean).map(Number)
  const start = [0, 1, 2, 3].reduce((address, index) => address * 256 + (bytes[index] ?? 0), 0)
  const end = start + 2 ** (32 - Number(bits ?? 8 * bytes.length))
  return [start + 1, end - 1, end].map((address) => [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.'))
}

const DIGEST = `@sha256:${'0123456789abcdef'.repeat(4)}`

/** The API server takes any text as an image, but a hole that only a malformed name passes through is none. */
const IMAGE = /^([a-z\d][a-z\d.-]*:\d+\/)?([a-z\d][a-z\d._-]*\/)*[a-z\d][a-z\d._-]*(:\w[\w.-]*)?(@sha256:[a-f\d]{64})?$/

/** Each changes the registry or the version of an image and keeps the other, since different rules judge them. */
function imageChanges(texts: readonly string[]): readonly Change[] {
  const replacing =
    (part: RegExp) =>
    (replacement: string): Change =>
    (current) => {
      const image = String(current).replace(part, () => replacement)
      return IMAGE.test(image) ? image : current
    }
  const prefixes = texts.flatMap((text) => {
    const bare = text.replace(/\/$/, '')
    return [`${bare}/`, `${bare}.other.example/`, `other.example/${bare}/`, `x${bare}/`]
  })
  const tags = texts.map((text) => text.replace(/^.*:/, '')).flatMap((tag) => [`:${tag}`, `:${tag}-x`, `:x-${tag}`])
  const registries = unique(['', 'other.example/', 'other.example:5000/', ...prefixes])
  const versions = unique([':1.0', '', ':latest', DIGEST, `:1.0${DIGEST}`, `:latest${DIGEST}`, ...tags])
  const names = texts.map((text) => text.replace(/[:@]$/, '')).filter((text) => IMAGE.test(text))
  return [
    ...registries.filter((prefix) => IMAGE.test(`${prefix}app`)).map(replacing(/^(.*\/)?/)),
    ...versions.filter((version) => IMAGE.test(`app${version}`)).map(replacing(/([:@][^/]*)?$/)),
    ...names.map(replacing(/^.*/)),
    ...names.map(replacing(/^(.*\/)?[^:@]*/)),
  ]
}

function scalarValues({ scalar, enum: allowed }: ScalarSchema, constants: readonly Constant[]): readonly JsonValue[] {
  if (allowed || scalar === 'boolean') return []
  if (scalar === 'quantity') return constants.flatMap(quantitiesAround)
  const numbers = numbersAround(constants)
  if (scalar === 'double') return numbers
  if (scalar === 'int32' || scalar === 'int64') return numbers.map(Math.round)
  const texts = textsIn(constants)
  const amounts = texts.filter((text) => /^\d+[a-zA-Z]+$/.test(text)).flatMap(quantitiesAround)
  const near = [...texts, ...amounts, ...texts.flatMap(addressesAround), ...texts.flatMap(textsAround)]
  if (scalar !== 'string') return [...numbers, ...near]
  const sized = sizesAround(constants, MAX_TEXT_LENGTH).map((size) => 'a'.repeat(size))
  return [...near, '', ...numbers.map(String), ...sized]
}

/** With few constants, a text may have to contain several, as with a required prefix and a forbidden suffix. */
const MAX_JOINED_CONSTANTS = 4

function scalarChanges(field: SchemaField, schema: ScalarSchema, constants: readonly Constant[]): readonly Change[] {
  const texts = schema.scalar === 'string' && !schema.enum ? textsIn(constants) : undefined
  if (texts && fieldName(field) === 'image') return imageChanges(texts)
  const values = unique([...examplesOf(field, schema), ...scalarValues(schema, constants)])
  const joined = texts && texts.length > 1 && texts.length <= MAX_JOINED_CONSTANTS ? texts : []
  return [
    ...values.map((value) => () => value),
    ...joined.flatMap((text): Change[] => [(current) => `${current}${text}`, (current) => `${text}${current}`]),
  ]
}

function resized(field: SchemaField, current: JsonValue, size: number): JsonValue {
  if (isMap(current)) {
    const value = smallestValue(childField(field, EXAMPLE)!)
    const further = Array.from({ length: size }, (_, index) => [`${EXAMPLE}-${index}`, value])
    return Object.fromEntries([...Object.entries(current), ...further].slice(0, size))
  }
  let items = isList(current) && current.length > 0 ? current : [smallestValue(childField(field, ITEM)!)]
  while (items.length < size) items = withFurtherItem(items)
  return items.slice(0, size)
}

/** A rule that lists the allowed sources of a volume never names the others. */
function choicesOf(field: SchemaField, schema: StructSchema): readonly Change[] {
  return [...schema.fields()]
    .filter(([, inner]) => inner.is === 'struct')
    .map(([name]) => (current) => {
      const chosen = { ...jsonMapAt(current), [name]: smallestValue(childField(field, name)!) }
      return withDependentFields(chosen, name, schema)
    })
}

function changesOf(field: SchemaField, constants: readonly Constant[]): readonly Change[] {
  const { schema } = field
  if (schema.is === 'scalar') return scalarChanges(field, schema, constants)
  if (schema.is === 'struct') return [() => smallestValue(field), ...(isChoice(schema) ? choicesOf(field, schema) : [])]
  const sizes = sizesAround([1, ...constants], MAX_ITEMS)
  return [() => smallestValue(field), ...sizes.map((size) => (current: JsonValue) => resized(field, current, size))]
}

/** Within a list, each change is also made to the first item and to a further one, which finds a rule that is content with one good item. */
export function editsOf(field: SchemaField, constants: readonly Constant[] = []): readonly Edit[] {
  const edits = [...changesOf(field, constants), () => undefined].map((change): Edit => ({ field, change }))
  const growing = field.path.flatMap((step, growsAt) =>
    step === ITEM ? edits.map((one) => ({ ...one, growsAt })) : [],
  )
  if (growing.length === 0) return edits
  const ofFirst = [...edits, ...growing.slice(-edits.length)].map((one): Edit => ({ ...one, isOfFirst: true }))
  return [...edits, ...growing, ...ofFirst]
}
