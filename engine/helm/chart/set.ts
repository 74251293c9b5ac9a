/**
 * Parses values on the command line: `--set a.b=1,list[0].name=x,words={a,b}`.
 *
 * Upstream: helm.sh/helm/v4/pkg/strvals
 */

import { fail } from '../../lang/go-template/fault.ts'
import { isList, type Value } from '../../lang/go-template/values.ts'
import { goQuote } from '../../std/go-text.ts'
import type { Tree } from '../../std/tree.ts'
import { fromJson } from '../functions/formats.ts'
import { isTable, type Table } from './tables.ts'

/** Converts the text after `=` into a value: typed, a string, or a file's content. */
export type Meaning = (text: string) => Value

interface Reader {
  readonly letters: readonly string[]
  readonly meaning: Meaning | 'json'
  at: number
}

interface Cut {
  readonly text: string
  /** The delimiter that ended the token. Undefined at the end of the input. */
  readonly stop: string | undefined
}

/** Reads up to one of the delimiters and consumes it. A backslash escapes the next character. */
function until(reader: Reader, stops: string): Cut {
  let text = ''
  while (reader.at < reader.letters.length) {
    const letter = reader.letters[reader.at++]!
    if (stops.includes(letter)) return { text, stop: letter }
    if (letter !== '\\') text += letter
    else if (reader.at < reader.letters.length) text += reader.letters[reader.at++]!
  }
  return { text, stop: undefined }
}

const WHOLE = /^[-+]?[1-9]\d*$|^-0\d*$/

/** Infers booleans, null and integers. Everything else is a string. */
export function typedValue(text: string): Value {
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false') return word === 'true'
  if (word === 'null') return null
  if (text === '0') return 0n
  const isWhole = WHOLE.test(text) && BigInt(text) < 2n ** 63n && BigInt(text) >= -(2n ** 63n)
  return isWhole ? BigInt(text) : text
}

const keep = (table: Table, key: string, value: Value): void => {
  if (key !== '') table[key] = value
}

function readKey(reader: Reader, table: Table): void {
  const { text: key, stop } = until(reader, '=[,.')
  if (stop === undefined) {
    if (key !== '') fail(`key ${goQuote(key)} has no value`)
    return
  }
  if (stop === ',') fail(`key ${goQuote(key)} has no value (cannot end with ,)`)
  if (stop === '=') return keep(table, key, readValue(reader))
  const known = Object.hasOwn(table, key) ? table[key] : undefined
  if (stop === '[') return keep(table, key, readItem(reader, listOr(known), readIndex(reader)))
  const inner = known === undefined ? {} : tableOr(known)
  readKey(reader, inner)
  if (Object.keys(inner).length === 0) fail(`key map ${goQuote(key)} has no value`)
  keep(table, key, inner)
}

const conversion = (value: Value, wanted: string): never => {
  const kind =
    value === null ? 'nil' : isList(value) ? '[]interface {}' : typeof value === 'string' ? 'string' : 'int64'
  return fail(`unable to parse key: interface conversion: interface {} is ${kind}, not ${wanted}`)
}

const tableOr = (value: Value): Table => (isTable(value) ? value : conversion(value, 'map[string]interface {}'))

const listOr = (value: Value): readonly Value[] =>
  isList(value ?? []) ? ((value ?? []) as readonly Value[]) : conversion(value, '[]interface {}')

const MOST = 65_536

function readIndex(reader: Reader): number {
  const { text } = until(reader, ']')
  if (!/^[-+]?\d+$/.test(text)) fail(`error parsing index: strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`)
  const index = Number(text)
  if (index < 0) fail(`negative ${index} index not allowed`)
  return index > MOST ? fail(`index of ${index} is greater than maximum supported index of ${MOST}`) : index
}

function withItem(list: readonly Value[], index: number, value: Value): readonly Value[] {
  const longer: Value[] = Array.from({ length: Math.max(list.length, index + 1) }, (_item, at) => list[at] ?? null)
  longer[index] = value
  return longer
}

function readItem(reader: Reader, list: readonly Value[], index: number): readonly Value[] {
  const { text, stop } = until(reader, '[.=')
  if (text !== '') fail(`unexpected data at end of array index: ${goQuote(text)}`)
  if (stop === undefined) return list
  if (stop === '=') return withItem(list, index, readValue(reader))
  const known = list[index]
  if (stop === '[') return withItem(list, index, readItem(reader, listOr(known ?? undefined), readIndex(reader)))
  const inner = isTable(known) ? known : {}
  readKey(reader, inner)
  return withItem(list, index, inner)
}

function readValue(reader: Reader): Value {
  const { meaning, letters } = reader
  if (meaning === 'json') return readJsonValue(reader)
  if (letters[reader.at] !== '{') return meaning(until(reader, ',').text)
  reader.at++
  const items: Value[] = []
  for (;;) {
    const { text, stop } = until(reader, ',}')
    if (stop === undefined) return fail("list must terminate with '}'")
    items.push(meaning(text))
    if (stop === ',') continue
    if (letters[reader.at] === ',') reader.at++
    return items
  }
}

/** Reads the longest valid JSON value that ends at a comma or at the end of the input. */
function readJsonValue(reader: Reader): Value {
  const rest = reader.letters.slice(reader.at).join('')
  const empty = /^\s*(,|$)/.exec(rest)?.[0]
  if (empty !== undefined) {
    reader.at += [...empty].length
    return null
  }
  for (let end = rest.length; end > 0; end = rest.lastIndexOf(',', end - 1)) {
    const value = parsed(rest.slice(0, end))
    if (value === undefined) continue
    reader.at += [...rest.slice(0, end + 1)].length
    return fromJson(value)
  }
  return fail('')
}

function parsed(text: string): Tree | undefined {
  try {
    return JSON.parse(text) as Tree
  } catch {
    return undefined
  }
}

/** Parses a --set argument into a table. */
export function setInto(table: Table, line: string, meaning: Reader['meaning']): void {
  const reader: Reader = { letters: [...line], meaning, at: 0 }
  while (reader.at < reader.letters.length) readKey(reader, table)
}

/** `--set-literal`: everything after the first `=` is the value. */
export function setLiterally(table: Table, line: string): void {
  const equals = line.indexOf('=')
  if (equals < 0) fail(`key ${goQuote(line)} has no value`)
  setInto(table, `${line.slice(0, equals)}=`, () => line.slice(equals + 1))
}
