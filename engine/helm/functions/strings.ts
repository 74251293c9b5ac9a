/**
 * Sprig's string functions, such as `trunc`, `quote`, `indent` and `join`.
 *
 * Upstream: github.com/Masterminds/sprig/v3/strings.go
 * Left out: `abbrevboth` on short strings.
 */

import { functions } from '../../lang/go-template/call.ts'
import { checkLength, fail } from '../../lang/go-template/fault.ts'
import { isList, printed, typed, type Value } from '../../lang/go-template/values.ts'
import { encodeBase64, textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import { strictBase64, utf8TextOf } from '../../std/bytes.ts'
import { goQuote } from '../../std/go-text.ts'

export const textOf = (value: Value): string => (typeof value === 'string' ? value : printed(value))

const withoutNils = (values: readonly Value[]): readonly Value[] =>
  values.filter((value) => value !== null && value !== undefined)

export const textsOf = (value: Value): readonly string[] =>
  isList(value) ? withoutNils(value).map(textOf) : withoutNils([value]).map(textOf)

const repeat = (count: number, text: string): string =>
  count < 0 ? fail('strings: negative Repeat count') : text.repeat(checkLength(count))

/** An empty separator splits between code points. */
const split = (text: string, separator: string): string[] => (separator === '' ? [...text] : text.split(separator))

const indent = (spaces: number, text: string): string => {
  const pad = repeat(spaces, ' ')
  return pad + text.replaceAll('\n', `\n${pad}`)
}

/** Slices by UTF-8 bytes, as Go indexes strings. */
const cutBytes = (text: string, from: number, to?: number): string => textOfUtf8(utf8Bytes(text).slice(from, to))

function truncate(count: number, text: string): string {
  const { length } = utf8Bytes(text)
  if (count < 0) return length + count > 0 ? cutBytes(text, length + count) : text
  return length > count ? cutBytes(text, 0, count) : text
}

function substring(from: number, to: number, text: string): string {
  const { length } = utf8Bytes(text)
  const end = to < 0 || to > length ? length : to
  if (from > end) return fail(`runtime error: slice bounds out of range [${from}:${end}]`)
  if (from < 0) return cutBytes(text, 0, to)
  return cutBytes(text, from, end)
}

const trimChars = (text: string, chars: string): string => {
  const all = [...text]
  const from = all.findIndex((char) => !chars.includes(char))
  return from < 0 ? '' : all.slice(from, all.findLastIndex((char) => !chars.includes(char)) + 1).join('')
}

const indexedMap = (parts: readonly string[]): Value =>
  typed(Object.fromEntries(parts.map((part, at) => [`_${at}`, part])), 'map[string]string')

export function splitOnce(text: string, separator: string, count: number): readonly string[] {
  const parts = text.split(separator)
  if (count === 0) return []
  return count < 0 || parts.length <= count
    ? parts
    : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

const capitalize = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1)

/** Where a capital letter begins a new word: `apiServerURL` → api, Server, URL. */
const WORD_STARTS = /(?<=[\p{Ll}\p{N}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/gu

const toDelimitedCase = (separator: string, text: string): string =>
  text
    .replace(/[\s_-]+/g, separator)
    .replace(WORD_STARTS, separator)
    .toLowerCase()

const swapCase = (text: string): string =>
  [...text].map((char) => (char === char.toUpperCase() ? char.toLowerCase() : char.toUpperCase())).join('')

function abbreviate(width: number, text: string): string {
  return width < 4 || text.length <= width ? text : `${text.slice(0, width - 3)}...`
}

function wrap(width: number, text: string, separator: string): string {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines.join(separator)
}

function base64Decode(text: string): string {
  const bytes = strictBase64(text)
  if ('corruptAt' in bytes) return `illegal base64 data at input byte ${bytes.corruptAt}`
  return utf8TextOf(bytes) ?? textOfUtf8(bytes)
}

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

function base32(text: string): string {
  const bits = utf8Bytes(text)
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('')
  const chars = (bits.match(/.{1,5}/g) ?? []).map((five) => BASE32[Number.parseInt(five.padEnd(5, '0'), 2)]!)
  return chars.join('').padEnd(Math.ceil(chars.length / 8) * 8, '=')
}

function fromBase32(text: string): string {
  const bits = [...text.replace(/=+$/, '')].map((char) => BASE32.indexOf(char).toString(2).padStart(5, '0')).join('')
  return textOfUtf8((bits.match(/.{8}/g) ?? []).map((eight) => Number.parseInt(eight, 2)))
}

export const STRING_FUNCTIONS = functions({
  'hello() string': () => 'Hello!',
  'abbrev(int, string) string': abbreviate,
  'abbrevboth(int, int, string) string': (left: number, right: number, text: string) =>
    right < 4 || (left > 0 && right < 7) || text.length <= right ? text : `...${text.slice(left, left + right - 6)}...`,
  'trunc(int, string) string': truncate,
  'trim(string) string': (text: string) => text.trim(),
  'upper(string) string': (text: string) => text.toUpperCase(),
  'lower(string) string': (text: string) => text.toLowerCase(),
  'title(string) string': (text: string) => text.replace(/(?<![\p{L}\p{N}_])\p{L}/gu, (char) => char.toUpperCase()),
  'untitle(string) string': (text: string) => text.replace(/(^|\s)\S/g, (start) => start.toLowerCase()),
  'substr(int, int, string) string': substring,
  'repeat(int, string) string': repeat,
  'trimall(string, string) string': (chars: string, text: string) => trimChars(text, chars),
  'trimAll(string, string) string': (chars: string, text: string) => trimChars(text, chars),
  'trimSuffix(string, string) string': (end: string, text: string) =>
    end !== '' && text.endsWith(end) ? text.slice(0, -end.length) : text,
  'trimPrefix(string, string) string': (start: string, text: string) =>
    text.startsWith(start) ? text.slice(start.length) : text,
  'nospace(string) string': (text: string) => text.replace(/\s/g, ''),
  'initials(string) string': (text: string) =>
    text
      .split(/\s+/)
      .map((word) => word.slice(0, 1))
      .join(''),
  'swapcase(string) string': swapCase,
  'snakecase(string) string': (text: string) => toDelimitedCase('_', text),
  'kebabcase(string) string': (text: string) => toDelimitedCase('-', text),
  'camelcase(string) string': (text: string) =>
    text
      .split(/[\s_-]+/)
      .map((word) => capitalize(word.replace(/(?<=^\p{Lu})\p{Lu}+/u, (run) => run.toLowerCase())))
      .join(''),
  'wrap(int, string) string': (width: number, text: string) => wrap(width, text, '\n'),
  'wrapWith(int, string, string) string': (width: number, separator: string, text: string) =>
    wrap(width, text.replace(new RegExp(`[^ ]{${Math.max(1, width)}}(?=[^ ])`, 'g'), '$& '), separator),
  'contains(string, string) bool': (part: string, text: string) => text.includes(part),
  'hasPrefix(string, string) bool': (start: string, text: string) => text.startsWith(start),
  'hasSuffix(string, string) bool': (end: string, text: string) => text.endsWith(end),
  'quote(...any) string': (...values: readonly Value[]) =>
    withoutNils(values)
      .map((value) => goQuote(textOf(value)))
      .join(' '),
  'squote(...any) string': (...values: readonly Value[]) =>
    withoutNils(values)
      .map((value) => `'${textOf(value)}'`)
      .join(' '),
  'cat(...any) string': (...values: readonly Value[]) => withoutNils(values).map(textOf).join(' '),
  'indent(int, string) string': indent,
  'nindent(int, string) string': (spaces: number, text: string) => `\n${indent(spaces, text)}`,
  'replace(string, string, string) string': (old: string, by: string, text: string) => text.replaceAll(old, () => by),
  'plural(string, string, int) string': (one: string, many: string, count: number) => (count === 1 ? one : many),
  'toString(any) string': textOf,
  'toStrings(any) strings': textsOf,
  'join(string, any) string': (separator: string, value: Value) => textsOf(value).join(separator),
  'split(string, string) map': (separator: string, text: string) => indexedMap(split(text, separator)),
  'splitn(string, int, string) map': (separator: string, count: number, text: string) =>
    indexedMap(splitOnce(text, separator, count)),
  'splitList(string, string) strings': (separator: string, text: string) => split(text, separator),
  'b64enc(string) string': (text: string) => encodeBase64(utf8Bytes(text)),
  'b64dec(string) string': base64Decode,
  'b32enc(string) string': base32,
  'b32dec(string) string': fromBase32,
})
