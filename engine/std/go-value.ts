/** Formats values as Go's fmt and encoding/json do, for kubectl's templates and JSONPath errors. */

import { enforce, TEXT_LENGTH } from './budget.ts'
import { isExactNumber } from './exact-number.ts'
import { goJson, goQuote } from './go-text.ts'
import { integerText, isLargeInteger } from './int64.ts'
import { isList, isMap, type JsonValue, sortedKeysOf } from './json-value.ts'

const MAX_INTEGER = 2 ** 63

/** Whether Go would have read this number as an int64. */
export const isGoInteger = (value: unknown): boolean =>
  typeof value === 'bigint' ||
  isLargeInteger(value) ||
  (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) < MAX_INTEGER)

function exponentForm(value: number): string {
  const [digits, exponent] = value.toExponential().split('e') as [string, string]
  const size = exponent.slice(1).padStart(2, '0')
  return `${digits}e${exponent[0]}${size}`
}

/** strconv.FormatFloat(value, 'g', -1, 64) where exponents begin at 10^`limit`. */
export function goFloat(value: number, limit = 21): string {
  if (value === 0 || !Number.isFinite(value))
    return value === 0 ? '0' : Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'
  const exponent = Number(value.toExponential().split('e')[1])
  return exponent < -4 || exponent >= limit ? exponentForm(value) : String(value)
}

export const goNumber = (value: number | bigint): string =>
  isGoInteger(value) ? BigInt(value).toString() : goFloat(value as number)

/** fmt's %v. */
export function goValue(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (isExactNumber(value)) return value.text
  if (typeof value === 'string') return isLargeInteger(value) ? integerText(value) : value
  if (typeof value === 'number' || typeof value === 'bigint') return goNumber(value)
  if (isList(value)) return `[${value.map(goValue).join(' ')}]`
  if (isMap(value))
    return `map[${sortedKeysOf(value)
      .map((key) => `${key}:${goValue(value[key])}`)
      .join(' ')}]`
  return String(value)
}

/** fmt's %#v for a decoded JSON value. */
export function goSyntax(value: JsonValue): string {
  if (value === null) return 'interface {}(nil)'
  if (typeof value === 'string') return isLargeInteger(value) ? integerText(value) : goQuote(value)
  if (typeof value === 'number' || typeof value === 'bigint') return goNumber(value)
  if (isList(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`
  if (!isMap(value)) return String(value)
  const entries = sortedKeysOf(value).map((key) => `${goQuote(key)}:${goSyntax(value[key]!)}`)
  return `map[string]interface {}{${entries.join(', ')}}`
}

const jsonNumber = (value: number | bigint): string =>
  typeof value === 'bigint' ? value.toString() : String(value).replace(/e-(\d)$/, 'e-0$1')

export interface JsonStyle {
  readonly indent?: string
  /** Keeps key order, as for a Go struct. Otherwise keys are sorted, as for a map. */
  readonly keepOrder?: boolean
}

/** encoding/json of a tree. Unlike JSON.stringify it keeps exact integers and never reorders keys that look like numbers. */
export const goJsonOf = (value: JsonValue, style: JsonStyle = {}): string =>
  jsonAt(value, style, style.indent ? '\n' : '')

function jsonAt(value: JsonValue, style: JsonStyle, newline: string): string {
  if (typeof value === 'string') return goJson(value)
  if (typeof value === 'number' || typeof value === 'bigint') return jsonNumber(value)
  const inner = newline && newline + style.indent
  if (isList(value))
    return jsonBlock(
      '[',
      value.map((item) => jsonAt(item, style, inner)),
      ']',
      newline,
      inner,
    )
  if (!isMap(value)) return String(value)
  const keys = style.keepOrder ? Object.keys(value) : sortedKeysOf(value)
  const colon = newline ? ': ' : ':'
  const entries = keys.map((key) => goJson(key) + colon + jsonAt(value[key]!, style, inner))
  return jsonBlock('{', entries, '}', newline, inner)
}

/** Concatenates instead of joining, because `join` would copy a nested value once for each level around it. */
function jsonBlock(open: string, items: string[], close: string, newline: string, inner: string): string {
  if (items.length === 0) return open + close
  const body = items.reduce((text, item) => `${text},${inner}${item}`)
  enforce(TEXT_LENGTH, body.length)
  return open + inner + body + newline + close
}

export function goType(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (typeof value === 'string') return isLargeInteger(value) ? 'int64' : 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number' || typeof value === 'bigint') return isGoInteger(value) ? 'int64' : 'float64'
  return isList(value) ? '[]interface {}' : 'map[string]interface {}'
}
