/**
 * Writes YAML as `kubectl -o yaml` does: sorted keys, lists that are not indented, and quotes exactly where a string would otherwise be
 * read as another type.
 *
 * Upstream: sigs.k8s.io/yaml over go.yaml.in/yaml/v2 (emitterc.go).
 * Left out: keys longer than 128 characters are written like shorter ones.
 */

import { enforce, TEXT_LENGTH } from '../budget.ts'
import { goFloat, isGoInteger } from '../go-value.ts'
import { integerText, isLargeInteger } from '../int64.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../json-value.ts'
import { inferScalar } from './resolve.ts'

const LINE_WIDTH = 80

const isLetter = (code: number): boolean =>
  (code >= 65 && code <= 90) || (code >= 97 && code <= 122) || (code > 127 && /\p{L}/u.test(String.fromCodePoint(code)))

const isDigit = (code: number): boolean => code >= 48 && code <= 57

function numberAt(text: string, from: number): readonly [value: number, end: number] {
  let end = from
  while (end < text.length && isDigit(text.charCodeAt(end))) end++
  return [end > from ? Number(text.slice(from, end)) : 0, end]
}

/** go-yaml's order of keys: letters after everything else, runs of digits by their value. */
export function compareYamlKeys(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  for (let at = 0; at < length; at++) {
    const left = a.charCodeAt(at)
    const right = b.charCodeAt(at)
    if (left === right) continue
    if (isLetter(left) && isLetter(right)) return left - right
    if (isLetter(left) || isLetter(right)) return isLetter(right) ? -1 : 1
    const [leftNumber, leftEnd] = numberAt(a, at)
    const [rightNumber, rightEnd] = numberAt(b, at)
    return leftNumber - rightNumber || leftEnd - rightEnd || left - right
  }
  return a.length - b.length
}

const BASE_60 = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/
const TIMESTAMP = /^\d{4}-\d{1,2}-\d{1,2}([Tt ]\d{1,2}:\d{1,2}:\d{1,2}(\.\d+)?\s*(Z|[-+]\d\d?(:\d\d)?)?)?$/

const readsAsOther = (text: string): boolean =>
  text === '<<' || typeof inferScalar(text, false) !== 'string' || BASE_60.test(text) || TIMESTAMP.test(text)

const PRINTABLE = /^[\n\x20-\x7e\u0085\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]*$/u
const FORBIDDEN_START = /^[#,[\]{}&*!|>'"%@`]|^(---|\.\.\.)|^[?:-](\s|$)/
const FORBIDDEN_INSIDE = /:(\s|$)|\s#/

interface Analysis {
  readonly plain: boolean
  readonly single: boolean
  readonly block: boolean
}

/** emitterc.go's analyze_scalar: the styles that a string may use in block context. */
function analyze(text: string): Analysis {
  const special = !PRINTABLE.test(text)
  const spaceBreak = / \n/.test(text)
  const edge = /^[ \n]|[ \n]$/.test(text)
  const breaks = text.includes('\n')
  return {
    plain: !(special || spaceBreak || edge || breaks || FORBIDDEN_START.test(text) || FORBIDDEN_INSIDE.test(text)),
    single: !(special || spaceBreak || /\n /.test(text)),
    block: !(special || spaceBreak || text.endsWith(' ')),
  }
}

const ESCAPE: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\u0007': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\u001b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\u0085': '\\N',
  '\u00a0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
}

function escapeCharacter(char: string): string {
  const known = ESCAPE[char]
  if (known) return known
  if (PRINTABLE.test(char) && char !== '\ufeff') return char
  const code = char.codePointAt(0)!
  if (code <= 0xff) return `\\x${code.toString(16).toUpperCase().padStart(2, '0')}`
  return code <= 0xffff
    ? `\\u${code.toString(16).toUpperCase().padStart(4, '0')}`
    : `\\U${code.toString(16).toUpperCase().padStart(8, '0')}`
}

/** The starting column of a scalar, and the indentation of its continuation lines. */
interface Place {
  readonly column: number
  readonly indent: number
  readonly key?: true
}

/** Breaks a long line at single spaces, after the eightieth column. */
function folded(letters: readonly string[], { column, indent, key }: Place, inner: boolean, double: boolean): string {
  if (key) return letters.join('')
  let out = ''
  let at = column
  let spaces = false
  for (const [index, char] of letters.entries()) {
    if (char !== ' ') {
      out += char
      at += [...char].length
      spaces = false
      continue
    }
    const next = letters[index + 1]
    const may = !spaces && at > LINE_WIDTH && (!inner || (index > 0 && index < letters.length - 1))
    if (may && (double || next !== ' ')) {
      out += `\n${' '.repeat(indent)}${double && next === ' ' ? '\\' : ''}`
      at = indent
    } else {
      out += ' '
      at++
    }
    spaces = true
  }
  return out
}

const doubleQuoted = (text: string, place: Place): string =>
  `"${folded([...text].map(escapeCharacter), { ...place, column: place.column + 1 }, true, true)}"`

const singleQuoted = (text: string, place: Place): string =>
  `'${folded(
    [...text].map((char) => (char === "'" ? "''" : char)),
    { ...place, column: place.column + 1 },
    true,
    false,
  )}'`

function literal(text: string, indent: number): string {
  const hint = /^[ \n]/.test(text) ? '2' : ''
  const chomp = !text.endsWith('\n') ? '-' : text.length === 1 || text.endsWith('\n\n') ? '+' : ''
  const lines = (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n')
  return `|${hint}${chomp}\n${lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line)).join('\n')}`
}

function textScalar(text: string, place: Place): string {
  const { plain, single, block } = analyze(text)
  if (text.includes('\n')) return block && !place.key ? literal(text, place.indent) : doubleQuoted(text, place)
  if (readsAsOther(text)) return doubleQuoted(text, place)
  if (plain) return folded([...text], place, false, false)
  return single ? singleQuoted(text, place) : doubleQuoted(text, place)
}

function scalar(value: JsonValue, place: Place): string {
  if (typeof value === 'string') return isLargeInteger(value) ? integerText(value) : textScalar(value, place)
  if (typeof value === 'number') return isGoInteger(value) ? String(BigInt(value)) : goFloat(value)
  return String(value)
}

const isEmpty = (value: JsonValue): boolean =>
  isList(value) ? value.length === 0 : isMap(value) && Object.keys(value).length === 0

const emptyText = (value: JsonValue): string => (isList(value) ? '[]' : '{}')

export interface YamlStyle {
  /** Keep the order of keys instead of sorting them as go-yaml does. */
  readonly keepOrder?: boolean
  /** Indent lists relative to their key. */
  readonly indentsLists?: boolean
}

function mapLines(map: JsonObject, indent: number, out: string[], style: YamlStyle): void {
  const keys = style.keepOrder ? Object.keys(map) : Object.keys(map).sort(compareYamlKeys)
  const pad = ' '.repeat(indent)
  for (const key of keys) {
    const value = map[key]!
    const name = `${pad}${textScalar(key, { column: indent, indent, key: true })}:`
    if (isEmpty(value)) out.push(`${name} ${emptyText(value)}`)
    else if (isMap(value)) {
      out.push(name)
      mapLines(value, indent + 2, out, style)
    } else if (isList(value)) {
      out.push(name)
      listLines(value, style.indentsLists ? indent + 2 : indent, out, style)
    } else out.push(`${name} ${scalar(value, { column: name.length + 1, indent: indent + 2 })}`)
  }
}

function listLines(list: readonly JsonValue[], indent: number, out: string[], style: YamlStyle): void {
  const dash = `${' '.repeat(indent)}- `
  for (const value of list) {
    if (isEmpty(value)) out.push(dash + emptyText(value))
    else if (isMap(value) || isList(value)) {
      const first = out.length
      if (isMap(value)) mapLines(value, indent + 2, out, style)
      else listLines(value, indent + 2, out, style)
      out[first] = dash + out[first]!.slice(indent + 2)
    } else out.push(dash + scalar(value, { column: indent + 2, indent: indent + 2 }))
  }
}

/** YAML of a value, as `-o yaml` prints it, ending in a line break. */
export function formatYaml(value: JsonValue, style: YamlStyle = {}): string {
  const out: string[] = []
  if (isEmpty(value)) out.push(emptyText(value))
  else if (isMap(value)) mapLines(value, 0, out, style)
  else if (isList(value)) listLines(value, 0, out, style)
  else out.push(scalar(value, { column: 0, indent: 2 }))
  enforce(
    TEXT_LENGTH,
    out.reduce((length, line) => length + line.length + 1, 0),
  )
  return `${out.join('\n')}\n`
}
