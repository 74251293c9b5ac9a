/** jq's values: their types, ordering and serialization. */

export type Json = null | boolean | number | string | readonly Json[] | JsonObject

export interface JsonObject {
  readonly [key: string]: Json
}

/** A runtime error. `jq` is the value that `catch` receives. */
export interface JqError {
  readonly jq: Json
}

export const jqError = (jq: Json): JqError => ({ jq })

export const isJqError = (thrown: unknown): thrown is JqError =>
  typeof thrown === 'object' && thrown !== null && 'jq' in thrown

export const isList = (value: Json): value is readonly Json[] => Array.isArray(value)

export const isObject = (value: Json): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export type Kind = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object'

export function kindOf(value: Json): Kind {
  if (value === null) return 'null'
  if (isList(value)) return 'array'
  return typeof value as Kind
}

export const isTruthy = (value: Json): boolean => value !== null && value !== false

const byCodeUnit = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export const keysOf = (value: JsonObject): readonly string[] => Object.keys(value).sort(byCodeUnit)

const ORDER: Readonly<Record<Kind, number>> = { null: 0, boolean: 1, number: 3, string: 4, array: 5, object: 6 }

const rank = (value: Json): number => (value === true ? 2 : ORDER[kindOf(value)])

function compareLists(a: readonly Json[], b: readonly Json[]): number {
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const order = compare(a[at]!, b[at]!)
    if (order !== 0) return order
  }
  return a.length - b.length
}

function compareObjects(a: JsonObject, b: JsonObject): number {
  const [keys, others] = [keysOf(a), keysOf(b)]
  return (
    compareLists(keys, others) ||
    compareLists(
      keys.map((key) => a[key]!),
      keys.map((key) => b[key]!),
    )
  )
}

/** null, false, true, numbers, strings, arrays, objects: in that order. */
export function compare(a: Json, b: Json): number {
  if (rank(a) !== rank(b)) return rank(a) - rank(b)
  if (typeof a === 'number') return a - (b as number)
  if (typeof a === 'string') return byCodeUnit(a, b as string)
  if (isList(a)) return compareLists(a, b as readonly Json[])
  return isObject(a) ? compareObjects(a, b as JsonObject) : 0
}

export interface FormatOptions {
  /** Undefined for compact output. */
  readonly indent?: string
  readonly sortKeys?: boolean
  readonly ascii?: boolean
}

const escaped = (code: number): string => `\\u${code.toString(16).padStart(4, '0')}`

function stringifyString(text: string, ascii = false): string {
  const quoted = JSON.stringify(text).replaceAll('\u007f', '\\u007f')
  return ascii ? quoted.replace(/[\u0080-\uffff]/g, (char) => escaped(char.charCodeAt(0))) : quoted
}

const LARGEST = 1.7976931348623157e308

function stringifyNumber(value: number): string {
  if (Number.isNaN(value)) return 'null'
  const text = String(Object.is(value, -0) ? '-0' : Math.max(-LARGEST, Math.min(LARGEST, value)))
  return text.replace(/e([+-])(\d)$/, 'e$10$2')
}

function bracket(
  open: string,
  parts: readonly string[],
  close: string,
  options: FormatOptions,
  margin: string,
): string {
  if (parts.length === 0) return open + close
  if (options.indent === undefined) return open + parts.join(',') + close
  const inner = margin + options.indent
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${margin}${close}`
}

export function stringify(value: Json, options: FormatOptions = {}, margin = ''): string {
  if (typeof value === 'string') return stringifyString(value, options.ascii)
  if (typeof value === 'number') return stringifyNumber(value)
  if (value === null || typeof value === 'boolean') return String(value)
  const inner = margin + (options.indent ?? '')
  if (isList(value)) {
    const items = value.map((item) => stringify(item, options, inner))
    return bracket('[', items, ']', options, margin)
  }
  const colon = options.indent === undefined ? ':' : ': '
  const keys = options.sortKeys ? keysOf(value) : Object.keys(value)
  const fields = keys.map((key) => stringifyString(key, options.ascii) + colon + stringify(value[key]!, options, inner))
  return bracket('{', fields, '}', options, margin)
}

/** Like `tostring`: strings are unchanged and other values become JSON. */
export const textOf = (value: Json): string => (typeof value === 'string' ? value : stringify(value))

const MAX_ERROR_VALUE_LENGTH = 14

/** Describes a value in an error message: `object ({"b":"a lon...)`. */
export function describeValue(value: Json): string {
  const text = stringify(value)
  const short = text.length > MAX_ERROR_VALUE_LENGTH ? `${text.slice(0, MAX_ERROR_VALUE_LENGTH - 3)}...` : text
  return `${kindOf(value)} (${short})`
}
