/** Parses jq's input, a stream of concatenated JSON values, with jq's error messages. It does not recurse. */
import { type Budget, spend } from '../../../std/budget.ts'
import { byteLength } from '../../../std/byte-length.ts'
import { isJqError, type Json, jqError } from './json.ts'
import { parseNumber } from './numbers.ts'

interface Container {
  readonly members: Json[] | Map<string, Json>
  /** The key whose value is being read. */
  key?: string | undefined
}

export interface JsonReader {
  readonly text: string
  readonly budget: Budget
  at: number
}

/** A value in progress. `pending` is complete, but not yet added to its container. */
interface Parse {
  readonly reader: JsonReader
  readonly open: Container[]
  pending: Json | undefined
}

/** jq's own limit. An object takes two levels: one for itself and one for the key. */
const MAX_DEPTH = 256

function syntaxError({ text, at }: JsonReader, message: string): unknown {
  const lines = text.slice(0, at).split('\n')
  const position = `line ${lines.length}, column ${byteLength(lines.at(-1)!)}`
  return jqError(`${message}${at > text.length ? ' at EOF' : ''} at ${position}`)
}

function stringProblem(quoted: string): string {
  for (const [, escaped] of quoted.matchAll(/\\(u[\da-fA-F]{4}|.)/gs))
    if (escaped === 'u') return 'Invalid characters in \\uXXXX escape'
    else if (!/^["\\/bfnrtu]/.test(escaped!)) return 'Invalid escape'
  return 'Invalid string: control characters from U+0000 through U+001F must be escaped'
}

function readString(reader: JsonReader): string {
  const { text } = reader
  const start = reader.at - 1
  while (reader.at < text.length && text[reader.at] !== '"') reader.at += text[reader.at] === '\\' ? 2 : 1
  if (++reader.at > text.length) throw syntaxError(reader, 'Unfinished string')
  const quoted = text.slice(start, reader.at)
  let value: string
  try {
    value = JSON.parse(quoted) as string
  } catch {
    throw syntaxError(reader, stringProblem(quoted))
  }
  if (!quoted.includes('\\u')) return value
  if (/[\ud800-\udbff]/u.test(value)) throw syntaxError(reader, 'Invalid \\uXXXX\\uXXXX surrogate pair escape')
  return value.replace(/\p{Cs}/gu, '\ufffd')
}

const SCALAR = /[^ \t\r\n"[\]{},:]+/y

function readScalar(reader: JsonReader): Json {
  SCALAR.lastIndex = reader.at - 1
  const word = SCALAR.exec(reader.text)![0]
  reader.at += word.length - 1
  if (word === 'null') return null
  if (word === 'true' || word === 'false') return word === 'true'
  const number = parseNumber(word)
  if (number !== undefined) return number
  reader.at++
  throw syntaxError(reader, /^(t|f|nu)/.test(word) ? 'Invalid literal' : 'Invalid numeric literal')
}

function fail({ reader }: Parse, message: string): never {
  throw syntaxError(reader, message)
}

function addPending(parse: Parse, container: Container, value: Json, problem: string): void {
  if (Array.isArray(container.members)) container.members.push(value)
  else container.members.set(container.key ?? fail(parse, problem), value)
  container.key = undefined
  parse.pending = undefined
}

function close(parse: Parse, char: string): void {
  const container = parse.open.pop()
  const isArray = char === ']'
  const problem = isArray || !container ? `Unmatched '${char}'` : 'Objects must consist of key:value pairs'
  if (!container || Array.isArray(container.members) !== isArray)
    fail(parse, parse.pending === undefined ? `Unmatched '${char}'` : problem)
  const { members } = container
  if (parse.pending !== undefined) addPending(parse, container, parse.pending, problem)
  else if (container.key !== undefined) fail(parse, "Unmatched '}'")
  else if ((Array.isArray(members) ? members.length : members.size) > 0)
    fail(parse, isArray ? 'Expected another array element' : 'Expected another key-value pair')
  parse.pending = members
}

function separate(parse: Parse, char: string): void {
  const container = parse.open.at(-1)
  const { pending } = parse
  if (pending === undefined) fail(parse, char === ',' ? "Expected value before ','" : "Expected string key before ':'")
  if (char === ',') return void addPending(parse, container!, pending, 'Objects must consist of key:value pairs')
  if (Array.isArray(container!.members) || container!.key !== undefined) fail(parse, "':' not as part of an object")
  if (typeof pending !== 'string') fail(parse, 'Object keys must be strings')
  container!.key = pending
  parse.pending = undefined
}

const depthOf = ({ open }: Parse): number =>
  open.length < MAX_DEPTH / 2 ? open.length : open.length + open.filter(({ key }) => key !== undefined).length

function readToken(parse: Parse, char: string): void {
  if (char === ',' || char === ':') return void separate(parse, char)
  if (char === ']' || char === '}') return void close(parse, char)
  const opens = char === '[' || char === '{'
  const value = opens ? undefined : char === '"' ? readString(parse.reader) : readScalar(parse.reader)
  spend(parse.reader.budget, opens ? 5 : 1)
  if (parse.pending !== undefined) {
    if (!opens && char !== '"') parse.reader.at++
    fail(parse, 'Expected separator between values')
  }
  parse.pending = value
  if (!opens) return
  if (depthOf(parse) >= MAX_DEPTH) fail(parse, 'Exceeds depth limit for parsing')
  parse.open.push({ members: char === '[' ? [] : new Map() })
}

/** Reads the next value; undefined at the end of the text. Throws a JqError for invalid JSON. */
export function readValue(reader: JsonReader): Json | undefined {
  const parse: Parse = { reader, open: [], pending: undefined }
  if (reader.at === 0 && reader.text.startsWith('\ufeff')) reader.at++
  while (reader.at < reader.text.length) {
    const char = reader.text[reader.at++]!
    if (char === ' ' || char === '\n' || char === '\t' || char === '\r') continue
    readToken(parse, char)
    if (parse.open.length === 0) return parse.pending
  }
  reader.at++
  return parse.open.length > 0 ? fail(parse, 'Unfinished JSON term') : undefined
}

export function parseAll(text: string, budget: Budget): readonly Json[] {
  const reader: JsonReader = { text, budget, at: 0 }
  const values: Json[] = []
  for (let value = readValue(reader); value !== undefined; value = readValue(reader)) values.push(value)
  return values
}

/** Parses a text that holds exactly one value, as `fromjson` does. */
export function parseOne(text: string, budget: Budget): Json {
  try {
    const values = parseAll(text, budget)
    if (values.length === 1) return values[0]!
    throw jqError(values.length === 0 ? 'Expected JSON value' : 'Unexpected extra JSON values')
  } catch (thrown) {
    throw isJqError(thrown) ? jqError(`${thrown.jq} (while parsing '${text}')`) : thrown
  }
}
