/**
 * CEL's string functions and `format`.
 *
 * Upstream: github.com/google/cel-go/ext/{strings,formatting}.go
 */
import { goQuote } from '../../std/go-text.ts'
import { goFloat } from '../../std/go-value.ts'
import type { Table } from './functions.ts'
import { withPattern } from './patterns.ts'
import { STANDARD } from './standard.ts'
import { bytesIn, failed, isFailed, isList, isMap, kindOf, type Special, type Value } from './values.ts'

const lettersOf = (text: string): readonly string[] => [...text]

const length = (text: string): bigint => BigInt(lettersOf(text).length)

/** Converts a UTF-16 index to a code point index; keeps -1. */
const inLetters = (text: string, unit: number): bigint => (unit < 0 ? -1n : length(text.slice(0, unit)))

function part(text: string, from: bigint, to = length(text)): Value {
  if (from < 0n || from > length(text)) return failed(`index out of range: ${from}`)
  if (to < 0n || to > length(text)) return failed(`index out of range: ${to}`)
  if (from > to) return failed(`invalid substring range. start: ${from}, end: ${to}`)
  return lettersOf(text).slice(Number(from), Number(to)).join('')
}

/** Like Go's `strings.SplitN`: a negative limit returns all parts, and the last part holds the remainder. */
function split(text: string, separator: string, limit = -1n): readonly string[] {
  if (limit === 0n) return []
  const parts = separator === '' ? lettersOf(text) : text.split(separator)
  if (limit < 0n || parts.length <= limit) return parts
  const count = Number(limit) - 1
  return [...parts.slice(0, count), parts.slice(count).join(separator)]
}

function replace(text: string, from: string, to: string, limit = -1n): string {
  if (from === '' && limit < 0n) return `${to}${lettersOf(text).join(to)}${to}`
  const parts = limit < 0n ? split(text, from) : split(text, from, limit + 1n)
  return parts.join(to)
}

const ascii =
  (pattern: RegExp, change: (letter: string) => string) =>
  (text: string): string =>
    text.replace(pattern, change)

function join(list: readonly Value[], separator = ''): Value {
  return list.every((item) => typeof item === 'string') ? list.join(separator) : failed('no such overload')
}

function letterAt(text: string, index: bigint): Value {
  if (index < 0n || index > length(text)) return failed(`index out of range: ${index}`)
  return lettersOf(text)[Number(index)] ?? ''
}

/** Inside lists and maps, strings are quoted and doubles have six decimals. */
function writtenInside(value: Value): string {
  if (typeof value === 'string') return goQuote(value)
  return typeof value === 'number' ? value.toFixed(6) : written(value)
}

const pairText = ([key, value]: readonly [Value, Value]): string => `${writtenInside(key)}:${writtenInside(value)}`

/** Formats a value for `%s`. */
function written(value: Value): string {
  if (value === null) return 'null'
  if (typeof value === 'string') return value
  if (typeof value === 'number') return goFloat(value)
  if (isList(value)) return `[${value.map(writtenInside).join(', ')}]`
  if (isMap(value)) return `{${[...value].map(pairText).sort().join(', ')}}`
  if (typeof value !== 'object') return String(value)
  const text = CONVERSIONS[`string(${kindOf(value)}): string`]?.(value)
  return typeof text === 'string' ? text : String((value as Special).is)
}

const CONVERSIONS = Object.assign({}, ...STANDARD) as Table

const asNumber = (value: Value): number | bigint | undefined => {
  const plain = kindOf(value) === 'uint' ? ((value as Special).is as bigint) : value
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
  s: written,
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

const WANTED: Readonly<Record<string, string>> = {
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
  let wrong: Value | undefined
  const say = (mistake: string) => {
    wrong ??= failed(mistake)
    return ''
  }
  const result = text.replace(CLAUSE, (all, digits = '6', mark: string | undefined) => {
    if (all === '%%') return '%'
    const clause = CLAUSES[mark ?? '']
    if (!clause) return say(`could not parse formatting clause: unrecognized formatting clause ${goQuote(mark ?? '')}`)
    if (next >= args.length) return say(`index ${next} out of range`)
    const value = args[next++]!
    return clause(value, Number(digits)) ?? say(`error during formatting: ${WANTED[mark!]}${kindOf(value)}`)
  })
  return wrong && isFailed(wrong) ? wrong : result
}

const SPACE = /^[\s\u0085]+|[\s\u0085]+$/g

export const TEXTS: Table = {
  'string.startsWith(string): bool': (text: string, start: string) => text.startsWith(start),
  'string.endsWith(string): bool': (text: string, end: string) => text.endsWith(end),
  'string.contains(string): bool': (text: string, inner: string) => text.includes(inner),
  'string.matches(string): bool': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.test(text)),
  'matches(string, string): bool': (text: string, source: string) =>
    withPattern(source, (pattern) => pattern.test(text)),
  'string.size(): int': length,
  'size(string): int': length,
  'string.charAt(int): string': letterAt,
  'string.indexOf(string): int': (text: string, inner: string) => inLetters(text, text.indexOf(inner)),
  'string.indexOf(string, int): int': (text: string, inner: string, from: bigint) => {
    const skipped = lettersOf(text).slice(0, Number(from)).join('').length
    return inLetters(text, text.indexOf(inner, skipped))
  },
  'string.lastIndexOf(string): int': (text: string, inner: string) => inLetters(text, text.lastIndexOf(inner)),
  'string.lastIndexOf(string, int): int': (text: string, inner: string, to: bigint) => {
    const skipped = lettersOf(text).slice(0, Number(to)).join('').length
    return inLetters(text, text.lastIndexOf(inner, skipped))
  },
  'string.lowerAscii(): string': ascii(/[A-Z]/g, (letter) => letter.toLowerCase()),
  'string.upperAscii(): string': ascii(/[a-z]/g, (letter) => letter.toUpperCase()),
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.split(string): list(string)': split,
  'string.split(string, int): list(string)': split,
  'string.substring(int): string': part,
  'string.substring(int, int): string': part,
  'string.trim(): string': (text: string) => text.replace(SPACE, ''),
  'string.format(list(dyn)): string': format,
  'strings.quote(string): string': goQuote,
  'list(string).join(): string': join,
  'list(string).join(string): string': join,
}
