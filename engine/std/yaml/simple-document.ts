/**
 * Fast path that reads the commonest kind of manifest line by line, without tokens or a syntax tree. A simple document is
 * a block mapping of ASCII text whose scalars each fit on one line, with no anchor, tag, escape or duplicate key. Any other
 * text, including every invalid one, is left to the parser.
 * `simple-document.long.test.ts` compares it with the parser.
 */
import type { JsonObject, JsonValue } from '../json-value.ts'
import { inferScalar } from './resolve.ts'

/** A `key:` or a `-`. The line `- key: value` has one of each. */
interface Entry {
  readonly indent: number
  /** Undefined for a `-`. */
  readonly key: string | undefined
  /** Undefined if the value is empty or consists of the entries that follow. */
  readonly value: JsonValue | undefined
  readonly line: number
}

const OTHER_CHARACTER = /[^\n\x20-\x7e]/

/** The indentation, a dash, a key and the rest. */
const LINE = /( *)(-(?: +|$))?(?:([A-Za-z][\w./-]{0,400}):(?: +|$))?(.*)\n/my

/** Keeps the nesting below the parser's limit. */
const MAX_INDENT = 200

const QUOTED = /^(?:"([^"\\]*)"|'([^']*)')(?: *$| +#)/
const PLAIN_START = /^(?:[\w/.$(]|-\S)/

/** The value that ends a line, or undefined if it is not simple. */
function inlineValue(text: string): JsonValue | undefined {
  if (text === '{}') return {}
  if (text === '[]') return []
  if (!PLAIN_START.test(text)) {
    const quoted = QUOTED.exec(text)
    return quoted?.[1] ?? quoted?.[2]
  }
  const comment = text.indexOf(' #')
  const plain = (comment < 0 ? text : text.slice(0, comment)).trimEnd()
  if (plain.includes(': ') || plain.endsWith(':')) return undefined
  const value = inferScalar(plain, false)
  return typeof value === 'number' && !Number.isFinite(value) ? undefined : value
}

/** Adds the entries of a line, and returns whether it is simple. */
function addEntries(entries: Entry[], match: RegExpExecArray, line: number): boolean {
  const { 1: spaces = '', 2: dash = '', 3: key, 4: rest = '' } = match
  const hasValue = rest !== '' && rest[0] !== '#'
  if (dash === '' && key === undefined) return !hasValue
  const value = hasValue ? inlineValue(rest) : undefined
  const indent = spaces.length + dash.length
  if (dash !== '') entries.push({ indent: spaces.length, key: undefined, value: key ? undefined : value, line })
  if (key) entries.push({ indent, key, value, line })
  return hasValue === (value !== undefined) && indent <= MAX_INDENT && (!key || inferScalar(key, false) === key)
}

function entriesOf(text: string): readonly Entry[] | undefined {
  const entries: Entry[] = []
  LINE.lastIndex = 0
  for (let line = 1; LINE.lastIndex < text.length; line++) {
    const match = LINE.exec(text)
    if (!match || !addEntries(entries, match, line)) return undefined
  }
  return entries
}

interface Reader {
  readonly entries: readonly Entry[]
  at: number
}

/** Consumes an entry with the entries that belong to it. A sequence may have the indentation of its key. */
function readEntry(reader: Reader): JsonValue {
  const { indent, key, value } = reader.entries[reader.at++]!
  const next = reader.entries[reader.at]
  if (value !== undefined || !next) return value ?? null
  if (next.key !== undefined) return next.indent > indent ? readMapping(reader, next.indent) : null
  return next.indent > indent || (next.indent === indent && key !== undefined)
    ? readSequence(reader, next.indent)
    : null
}

function readSequence(reader: Reader, indent: number): JsonValue {
  const items: JsonValue[] = []
  for (let next = reader.entries[reader.at]; next?.indent === indent && !next.key; next = reader.entries[reader.at])
    items.push(readEntry(reader))
  return items
}

/** Stops at a duplicate key, which is then never consumed. */
function readMapping(reader: Reader, indent: number): JsonObject {
  const map: Record<string, JsonValue> = {}
  for (let next = reader.entries[reader.at]; next?.indent === indent && next.key; next = reader.entries[reader.at]) {
    if (Object.hasOwn(map, next.key)) break
    map[next.key] = readEntry(reader)
  }
  return map
}

export interface SimpleDocument {
  readonly value: JsonObject
  /** The line of the first key, which is in the first column. */
  readonly line: number
}

export function readSimpleDocument(text: string): SimpleDocument | undefined {
  const entries = OTHER_CHARACTER.test(text) ? undefined : entriesOf(text)
  if (!entries?.[0]) return undefined
  const reader: Reader = { entries, at: 0 }
  const value = readMapping(reader, 0)
  return reader.at === entries.length ? { value, line: entries[0].line } : undefined
}
