/**
 * CEL's string functions and `format`.
 *
 * Upstream: github.com/google/cel-go/ext/{strings,formatting}.go
 */
import { goQuote } from '../../std/go-text.ts'
import { goFloat } from '../../std/go-value.ts'
import type { FunctionTable } from './functions.ts'
import { withPattern } from './patterns.ts'
import { STANDARD } from './stdlib.ts'
import { bytesIn, errorValue, isErrorValue, isList, isMap, kindOf, type TaggedValue, type Value } from './values.ts'

const codePointsOf = (text: string): readonly string[] => [...text]

const length = (text: string): bigint => BigInt(codePointsOf(text).length)

/** Converts a UTF-16 index to a code point index; keeps -1. */
const toCodePointIndex = (text: string, unit: number): bigint => (unit < 0 ? -1n : length(text.slice(0, unit)))

function substring(text: string, from: bigint, to = length(text)): Value {
  if (from < 0n || from > length(text)) return errorValue(`index out of range: ${from}`)
  if (to < 0n || to > length(text)) return errorValue(`index out of range: ${to}`)
  if (from > to) return errorValue(`invalid substring range. start: ${from}, end: ${to}`)
  return codePointsOf(text).slice(Number(from), Number(to)).join('')
}

/** Like Go's `strings.SplitN`: a negative limit returns all parts, and the last part holds the remainder. */
function split(text: string, separator: string, limit = -1n): readonly string[] {
  if (limit === 0n) return []
  const parts = separator === '' ? codePointsOf(text) : text.split(separator)
  if (limit < 0n || parts.length <= limit) return parts
  const count = Number(limit) - 1
  return [...parts.slice(0, count), parts.slice(count).join(separator)]
}

function replace(text: string, from: string, to: string, limit = -1n): string {
  if (from === '' && limit < 0n) return `${to}${codePointsOf(text).join(to)}${to}`
  const parts = limit < 0n ? split(text, from) : split(text, from, limit + 1n)
  return parts.join(to)
}

const ascii =
  (pattern: RegExp, change: (char: string) => string) =>
  (text: string): string =>
    text.replace(pattern, change)

function join(list: readonly Value[], separator = ''): Value {
  return list.every((item) => typeof item === 'string') ? list.join(separator) : errorValue('no such overload')
}

function charAt(text: string, index: bigint): Value {
  if (index < 0n || index > length(text)) return errorValue(`index out of range: ${index}`)
  return codePointsOf(text)[Number(index)] ?? ''
}

/** Inside lists and maps, strings are quoted and doubles have six decimals. */
function formatElement(value: Value): string {
  if (typeof value === 'string') return goQuote(value)
  return typeof value === 'number' ? value.toFixed(6) : formatValue(value)
}

const pairText = ([key, value]: readonly [Value, Value]): string => `${formatElement(key)}:${formatElement(value)}`

/** Formats a value for `%s`. */
function formatValue(value: Value): string {
  if (value === null) return 'null'
  if (typeof value === 'string') return value
  if (typeof value === 'number') return goFloat(value)
  if (isList(value)) return `[${value.map(formatElement).join(', ')}]`
  if (isMap(value)) return `{${[...value].map(pairText).sort().join(', ')}}`
  if (typeof value !== 'object') return String(value)
  const text = CONVERSIONS[`string(${kindOf(value)}): string`]?.(value)
  return typeof text === 'string' ? text : String((value as TaggedValue).is)
}

const CONVERSIONS = Object.assign({}, ...STANDARD) as FunctionTable

const asNumber = (value: Value): number | bigint | undefined => {
  const plain = kindOf(value) === 'uint' ? ((value as TaggedValue).is as bigint) : value
  return typeof plain === 'number' || typeof plain === 'bigint' ? plain : undefined
}

const inBase = (base: number) => (value: Value) => {
  if (typeof value === 'boolean') return value ? '1' : '0'
  if (typeof value === 'string' || kindOf(value) === 'bytes')
    return bytesIn(value)
      .map((byte) => byte.toString(base).padStart(2, '0'))
      .join('')
  return asNumber(value)?.toString(base)
}

const exponent = (text: string): string => text.replace(/e([-+])(\d)$/, 'e$10$2')

const CLAUSES: Readonly<Record<string, (value: Value, digits: number) => string | undefined>> = {
  s: formatValue,
  d: (value) => (typeof value === 'number' ? undefined : asNumber(value)?.toString()),
  f: (value, digits) => (asNumber(value) === undefined ? undefined : Number(asNumber(value)).toFixed(digits)),
  e: (value, digits) =>
    asNumber(value) === undefined ? undefined : exponent(Number(asNumber(value)).toExponential(digits)),
  b: inBase(2),
  o: inBase(8),
  x: inBase(16),
  X: (value) => inBase(16)(value)?.toUpperCase(),
}

const CLAUSE = /%(?:%|(?:\.(\d+))?([\s\S]?))/g

const CLAUSE_ERRORS: Readonly<Record<string, string>> = {
  d: 'decimal clause can only be used on integers, was given ',
  f: 'fixed-point clause can only be used on doubles, was given ',
  e: 'scientific clause can only be used on doubles, was given ',
  b: 'only integers and bools can be formatted as binary, was given ',
  o: 'octal clause can only be used on integers, was given ',
  x: 'only integers, byte buffers, and strings can be formatted as hex, was given ',
  X: 'only integers, byte buffers, and strings can be formatted as hex, was given ',
}

function format(text: string, args: readonly Value[]): Value {
  let next = 0
  let error: Value | undefined
  const reportError = (message: string) => {
    error ??= errorValue(message)
    return ''
  }
  const result = text.replace(CLAUSE, (all, digits = '6', verb: string | undefined) => {
    if (all === '%%') return '%'
    const clause = CLAUSES[verb ?? '']
    if (!clause)
      return reportError(`could not parse formatting clause: unrecognized formatting clause ${goQuote(verb ?? '')}`)
    if (next >= args.length) return reportError(`index ${next} out of range`)
    const value = args[next++]!
    return (
      clause(value, Number(digits)) ?? reportError(`error during formatting: ${CLAUSE_ERRORS[verb!]}${kindOf(value)}`)
    )
  })
  return error && isErrorValue(error) ? error : result
}

const SPACE = /^[\s\u0085]+|[\s\u0085]+$/g

export const STRINGS: FunctionTable = {
  'string.startsWith(string): bool': (text: string, start: string) => text.startsWith(start),
  'string.endsWith(string): bool': (text: string, end: string) => text.endsWith(end),
  'string.contains(string): bool': (text: string, inner: string) => text.includes(inner),
  'string.matches(string): bool': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.test(text)),
  'matches(string, string): bool': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.test(text)),
  'string.size(): int': length,
  'size(string): int': length,
  'string.charAt(int): string': charAt,
  'string.indexOf(string): int': (text: string, inner: string) => toCodePointIndex(text, text.indexOf(inner)),
  'string.indexOf(string, int): int': (text: string, inner: string, from: bigint) => {
    const skipped = codePointsOf(text).slice(0, Number(from)).join('').length
    return toCodePointIndex(text, text.indexOf(inner, skipped))
  },
  'string.lastIndexOf(string): int': (text: string, inner: string) => toCodePointIndex(text, text.lastIndexOf(inner)),
  'string.lastIndexOf(string, int): int': (text: string, inner: string, to: bigint) => {
    const skipped = codePointsOf(text).slice(0, Number(to)).join('').length
    return toCodePointIndex(text, text.lastIndexOf(inner, skipped))
  },
  'string.lowerAscii(): string': ascii(/[A-Z]/g, (char) => char.toLowerCase()),
  'string.upperAscii(): string': ascii(/[a-z]/g, (char) => char.toUpperCase()),
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.split(string): list(string)': split,
  'string.split(string, int): list(string)': split,
  'string.substring(int): string': substring,
  'string.substring(int, int): string': substring,
  'string.trim(): string': (text: string) => text.replace(SPACE, ''),
  'string.format(list(dyn)): string': format,
  'strings.quote(string): string': goQuote,
  'list(string).join(): string': join,
  'list(string).join(string): string': join,
}
