/**
 * kubectl's JSONPath dialect: a template with `{…}` expressions, ranges, filters and slices. The leading `$` is
 * optional, dots in keys are escaped, and missing keys can print nothing.
 *
 * Upstream: staging/src/k8s.io/client-go/util/jsonpath (parser.go, jsonpath.go)
 */

import { goJsonOf, goType, goValue, isGoInteger } from '../../std/go-value.ts'
import { isJsonString, unpackInteger } from '../../std/int64.ts'
import { isList, isMap, type JsonValue, sortedKeysOf } from '../../std/json-value.ts'
import { own } from '../../std/own.ts'

/** One of the three numbers of `[from:to:step]`. */
interface Bound {
  readonly value: number
  readonly known: boolean
  /** Marks the implied end of a single index such as `[3]`. */
  readonly derived?: true
}

type Node =
  | { readonly is: 'text'; readonly text: string }
  | { readonly is: 'field'; readonly name: string }
  | { readonly is: 'identifier'; readonly name: string }
  | { readonly is: 'literal'; readonly value: number | boolean }
  | { readonly is: 'slice'; readonly bounds: readonly [Bound, Bound, Bound] }
  | {
      readonly is: 'filter'
      readonly left: readonly Node[]
      readonly right: readonly Node[]
      readonly operator: string
    }
  | { readonly is: 'union'; readonly members: readonly (readonly Node[])[] }
  | { readonly is: 'wildcard' }
  | { readonly is: 'recursive' }
  | { readonly is: 'list'; readonly nodes: readonly Node[] }

export interface JsonPath {
  readonly template: string
  readonly nodes: readonly Node[]
}

export interface JsonPathError {
  readonly problem: string
}

export const isJsonPathError = (value: unknown): value is JsonPathError =>
  typeof value === 'object' && value !== null && 'problem' in value

const jsonPathError = (text: string): JsonPathError => ({ problem: text })

const isTerminator = (char: string | undefined): boolean => char === undefined || /[\s.,[\]$@{}]/.test(char)

const SLICE = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/
const KEY = /^'([^']*)'$/
const COMPARISON = /^([^!<>=]+)([!<>=]+)(.+?)$/

/** The parser's mutable cursor. */
interface Reader {
  readonly input: string
  at: number
}

type Parsed = Node[] | JsonPathError

export function parseJsonPath(template: string): JsonPath | JsonPathError {
  const nodes = parseTemplate({ input: template, at: 0 })
  return isJsonPathError(nodes) ? nodes : { template, nodes }
}

function parseTemplate(reader: Reader): Parsed {
  const nodes: Node[] = []
  while (reader.at < reader.input.length) {
    const open = reader.input.indexOf('{', reader.at)
    const end = open < 0 ? reader.input.length : open
    if (end > reader.at) nodes.push({ is: 'text', text: reader.input.slice(reader.at, end) })
    reader.at = end
    if (open < 0) break
    reader.at++
    const inner = parseAction(reader)
    if (isJsonPathError(inner)) return inner
    nodes.push({ is: 'list', nodes: inner })
  }
  return nodes
}

const parsePart = (text: string): Parsed => parseAction({ input: `${text}}`, at: 0 })

function parseAction(reader: Reader): Parsed {
  const nodes: Node[] = []
  for (;;) {
    const found = parseStep(reader)
    if (found === 'end') return nodes
    if (isJsonPathError(found)) return found
    nodes.push(...found)
  }
}

function parseStep(reader: Reader): Parsed | 'end' {
  const { input } = reader
  if (input.startsWith('[?(', reader.at)) return parseFilter(reader)
  if (input.startsWith('..', reader.at)) return parseRecursive(reader)
  const char = input[reader.at]
  reader.at++
  if (char === '}') return 'end'
  if (char === undefined || char === '\n' || char === '\r') return jsonPathError('unclosed action')
  if (char === ' ' || char === '@' || char === '$') return []
  if (char === '[') return parseBrackets(reader)
  if (char === '"' || char === "'") return parseQuoted(reader, char)
  if (char === '.') return parseField(reader)
  reader.at--
  if (/[+\-\d]/.test(char)) return parseNumber(reader)
  if (/[\p{L}\p{Nd}_]/u.test(char)) return parseIdentifier(reader)
  const code = char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  return jsonPathError(`unrecognized character in action: U+${code} '${char}'`)
}

function readWord(reader: Reader): string {
  const begin = reader.at
  while (!isTerminator(reader.input[reader.at])) reader.at += reader.input[reader.at] === '\\' ? 2 : 1
  reader.at = Math.min(reader.at, reader.input.length)
  return reader.input.slice(begin, reader.at)
}

function parseField(reader: Reader): Parsed {
  const name = readWord(reader)
  return [name === '*' ? { is: 'wildcard' } : { is: 'field', name: name.replaceAll('\\', '') }]
}

function parseRecursive(reader: Reader): Parsed {
  reader.at += 2
  const next = reader.input[reader.at]
  if (next === undefined || !/[\p{L}\p{Nd}_]/u.test(next)) return [{ is: 'recursive' }]
  const field = parseField(reader)
  return isJsonPathError(field) ? field : [{ is: 'recursive' }, ...field]
}

function parseIdentifier(reader: Reader): Parsed {
  const begin = reader.at
  while (!isTerminator(reader.input[reader.at])) reader.at++
  const name = reader.input.slice(begin, reader.at)
  if (name === 'true' || name === 'false') return [{ is: 'literal', value: name === 'true' }]
  return [{ is: 'identifier', name }]
}

function parseNumber(reader: Reader): Parsed {
  const [text] = /^[+-]?[\d.]*/.exec(reader.input.slice(reader.at))!
  reader.at += text.length
  const value = Number(text)
  return text === '' || Number.isNaN(value) ? jsonPathError(`cannot parse number ${text}`) : [{ is: 'literal', value }]
}

function parseQuoted(reader: Reader, quote: string): Parsed {
  const begin = reader.at
  for (; reader.input[reader.at] !== quote || reader.input[reader.at - 1] === '\\'; reader.at++) {
    const char = reader.input[reader.at]
    if (char === undefined || char === '\n') return jsonPathError('unterminated quoted string')
  }
  const text = reader.input.slice(begin, reader.at++)
  return [{ is: 'text', text: unquote(text) }]
}

const UNQUOTED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\u0007', b: '\b', f: '\f', v: '\v' }

const unquote = (text: string): string =>
  text.replace(/\\(u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2}|.)/g, (_all, code: string) =>
    code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (UNQUOTED[code] ?? code),
  )

function parseBrackets(reader: Reader): Parsed {
  const begin = reader.at
  const end = reader.input.slice(begin).search(/[\]\n]/)
  if (end < 0 || reader.input[begin + end] === '\n') return jsonPathError('unterminated array')
  reader.at = begin + end + 1
  const text = reader.input.slice(begin, begin + end)
  const members = text.split(',')
  if (members.length > 1) return parseUnion(members)
  const key = KEY.exec(text)
  return key ? parsePart(`.${key[1]}`) : parseSlice(text === '*' ? ':' : text)
}

function parseUnion(texts: readonly string[]): Parsed {
  const members: (readonly Node[])[] = []
  for (const text of texts) {
    const member = parsePart(`[${text.replace(/^ +| +$/g, '')}]`)
    if (isJsonPathError(member)) return member
    members.push(member)
  }
  return [{ is: 'union', members }]
}

function parseSlice(text: string): Parsed {
  const match = SLICE.exec(text)
  if (!match) return jsonPathError(`invalid array index ${text}`)
  const [, from, to, step] = match
  const first = boundOf(from)
  const second: Bound = to ? boundOf(to.slice(1)) : { value: first.value + 1, known: true, derived: true }
  if (from === '' && !to) return [{ is: 'slice', bounds: [first, { value: 1, known: true, derived: true }, UNKNOWN] }]
  return [{ is: 'slice', bounds: [first, second, step ? boundOf(step.slice(1)) : UNKNOWN] }]
}

const UNKNOWN: Bound = { value: 0, known: false }

const boundOf = (text: string | undefined): Bound => (text ? { value: Number(text), known: true } : UNKNOWN)

/** The end of a filter: a closing parenthesis outside of quotes. */
function filterEnd(reader: Reader): number | JsonPathError {
  let quote: string | undefined
  let closed = false
  for (let at = reader.at; at < reader.input.length; at++) {
    const char = reader.input[at]!
    if (char === '\n') break
    if ((char === '"' || char === "'") && quote === undefined) quote = char
    else if (char === quote && reader.input[at - 1] !== '\\') closed = true
    else if (char === ')' && (quote !== undefined) === closed) return at
  }
  return jsonPathError('unterminated filter')
}

function parseFilter(reader: Reader): Parsed {
  reader.at += 3
  const end = filterEnd(reader)
  if (typeof end !== 'number') return end
  const text = reader.input.slice(reader.at, end)
  if (reader.input[end + 1] !== ']') return jsonPathError('unclosed array expect ]')
  reader.at = end + 2
  const match = COMPARISON.exec(text)
  const left = parsePart(match ? match[1]! : text)
  if (isJsonPathError(left)) return left
  const right = match ? parsePart(match[3]!) : []
  return isJsonPathError(right) ? right : [{ is: 'filter', left, right, operator: match ? match[2]! : 'exists' }]
}

export interface FindOptions {
  readonly allowMissingKeys: boolean
}

/** The state of one evaluation: the open ranges and the last `end` node. */
interface EvalState extends FindOptions {
  openRanges: number
  beginning: number
  ending: number
  lastEnd: Node | undefined
}

type EvalResult = JsonValue[] | JsonPathError

export function findResults(path: JsonPath, data: JsonValue, options: FindOptions): JsonValue[][] | JsonPathError {
  return findIn(path.nodes, data, { ...options, openRanges: 0, beginning: 0, ending: 0, lastEnd: undefined })
}

function findIn(nodes: readonly Node[], data: JsonValue | undefined, state: EvalState): JsonValue[][] | JsonPathError {
  const all: JsonValue[][] = []
  const start = data === undefined ? [] : [data]
  for (let at = 0; at < nodes.length; at++) {
    const results = walkNode(start, nodes[at]!, state)
    if (isJsonPathError(results)) return results
    if (state.ending > 0 && state.ending <= state.openRanges) {
      state.ending--
      state.lastEnd = nodes[at]!
      break
    }
    if (state.beginning === 0) {
      all.push(results)
      continue
    }
    const ranged = findInRange(nodes.slice(at + 1), results, state)
    if (isJsonPathError(ranged)) return ranged
    all.push(...ranged)
    const end = state.lastEnd ? nodes.indexOf(state.lastEnd, at + 1) : -1
    if (end >= 0) at = end
  }
  return all
}

function findInRange(
  nodes: readonly Node[],
  items: readonly JsonValue[],
  state: EvalState,
): JsonValue[][] | JsonPathError {
  state.beginning--
  state.openRanges++
  const all: JsonValue[][] = []
  for (const item of items.length > 0 ? items : [undefined]) {
    const results = findIn(nodes, item, state)
    if (isJsonPathError(results)) return results
    if (items.length > 0) all.push(...results)
  }
  state.openRanges--
  return all
}

function walkNodes(input: readonly JsonValue[], nodes: readonly Node[], state: EvalState): EvalResult {
  let current: JsonValue[] = [...input]
  for (const node of nodes) {
    const next = walkNode(current, node, state)
    if (isJsonPathError(next)) return next
    current = next
  }
  return current
}

function walkNode(input: readonly JsonValue[], node: Node, state: EvalState): EvalResult {
  switch (node.is) {
    case 'list':
      return walkNodes(input, node.nodes, state)
    case 'text':
      return [node.text]
    case 'literal':
      return input.map(() => node.value)
    case 'identifier':
      return walkIdentifier(input, node.name, state)
    case 'field':
      return walkField(input, node.name, state)
    case 'slice':
      return walkEach(input, (value) => walkSlice(value, node.bounds))
    case 'filter':
      return walkEach(input, (value) => walkFilter(value, node, state))
    case 'union':
      return walkEach(node.members, (member) => walkNodes(input, member, state))
    case 'wildcard':
      return input.flatMap(childrenOf)
    case 'recursive':
      return walkRecursive(input)
  }
}

function walkEach<T>(input: readonly T[], step: (value: T) => EvalResult): EvalResult {
  const all: JsonValue[] = []
  for (const value of input) {
    if (value === null) continue
    const found = step(value)
    if (isJsonPathError(found)) return found
    all.push(...found)
  }
  return all
}

function walkIdentifier(input: readonly JsonValue[], name: string, state: EvalState): EvalResult {
  if (name === 'range') {
    state.beginning++
    return [...input]
  }
  if (name !== 'end') return jsonPathError(`unrecognized identifier ${name}`)
  if (state.openRanges === 0) return jsonPathError('not in range, nothing to end')
  state.ending++
  return []
}

function walkField(input: readonly JsonValue[], name: string, state: EvalState): EvalResult {
  const found = input.flatMap((value) => (isMap(value) && Object.hasOwn(value, name) ? [value[name]!] : []))
  return found.length === 0 && input.length > 0 && !state.allowMissingKeys
    ? jsonPathError(`${name} is not found`)
    : found
}

const outOfBounds = (index: number, length: number): JsonPathError =>
  jsonPathError(`array index out of bounds: index ${index}, length ${length}`)

function walkSlice(value: JsonValue, [from, to, step]: readonly [Bound, Bound, Bound]): EvalResult {
  if (!isList(value)) return jsonPathError(`${goType(value)} is not array or slice`)
  const length = value.length
  const begin = from.value < 0 ? from.value + length : from.value
  let end = to.known ? to.value : length
  if (end < 0 || (end === 0 && to.derived)) end += length
  if (begin === end) return []
  if (begin >= length || begin < 0) return outOfBounds(begin, length)
  if (end > length || end < 0) return outOfBounds(end - 1, length)
  if (begin > end) return jsonPathError(`starting index ${begin} is greater than ending index ${end}`)
  if (!step.known) return value.slice(begin, end)
  if (step.value <= 0) return jsonPathError('step must be > 0')
  return value.slice(begin, end).filter((_item, index) => index % step.value === 0)
}

function walkFilter(value: JsonValue, filter: Node & { is: 'filter' }, state: EvalState): EvalResult {
  if (!isList(value)) return jsonPathError(`${goValue(value)} is not array or slice and cannot be filtered`)
  const matches: JsonValue[] = []
  for (const item of value) {
    const passes = passesFilter(item, filter, state)
    if (isJsonPathError(passes)) return passes
    if (passes) matches.push(item)
  }
  return matches
}

function passesFilter(item: JsonValue, filter: Node & { is: 'filter' }, state: EvalState): boolean | JsonPathError {
  const lefts = walkNodes([item], filter.left, state)
  if (filter.operator === 'exists') return !isJsonPathError(lefts) && lefts.length > 0
  if (isJsonPathError(lefts)) return lefts
  if (lefts.length === 0) return false
  const rights = walkNodes([item], filter.right, state)
  if (isJsonPathError(rights)) return rights
  if (rights.length === 0) return false
  if (lefts.length > 1 || rights.length > 1) return jsonPathError('can only compare one element at a time')
  return compare(lefts[0]!, rights[0]!, filter.operator)
}

const kindOf = (value: JsonValue): string =>
  isJsonString(value) || typeof value === 'boolean'
    ? typeof value
    : isGoInteger(value)
      ? 'int'
      : typeof value === 'number'
        ? 'float'
        : 'other'

const COMPARE: Readonly<Record<string, (a: string | number | bigint, b: string | number | bigint) => boolean>> = {
  '==': (a, b) => a === b || (typeof a !== typeof b && String(a) === String(b)),
  '!=': (a, b) => !(a === b || (typeof a !== typeof b && String(a) === String(b))),
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
}

function compare(left: JsonValue, right: JsonValue, operator: string): boolean | JsonPathError {
  const test = own(COMPARE, operator)
  if (!test) return jsonPathError(`unrecognized filter operator ${operator}`)
  const kind = kindOf(left)
  if (kind === 'other' || kindOf(right) === 'other') return jsonPathError('invalid type for comparison')
  if (kind !== kindOf(right)) return jsonPathError('incompatible types for comparison')
  if (kind === 'boolean' && operator !== '==' && operator !== '!=') return jsonPathError('invalid type for comparison')
  return test(unpackInteger(left as string), unpackInteger(right as string))
}

const childrenOf = (value: JsonValue): readonly JsonValue[] =>
  isList(value) ? value : isMap(value) ? sortedKeysOf(value).map((key) => value[key]!) : []

const walkRecursive = (input: readonly JsonValue[]): JsonValue[] =>
  input.flatMap((value) => {
    const children = childrenOf(value)
    return children.length === 0 ? [] : [value, ...walkRecursive(children)]
  })

export const printOne = (value: JsonValue): string =>
  isList(value) || isMap(value) ? goJsonOf(value) : value === null ? '<nil>' : goValue(value)

const formatResult = (value: JsonValue): string => (value === null ? 'null' : printOne(value))

/** What `-o jsonpath` prints. */
export function printJsonPath(path: JsonPath, data: JsonValue, options: FindOptions): string | JsonPathError {
  const all = findResults(path, data, options)
  return isJsonPathError(all) ? all : all.map((results) => results.map(formatResult).join(' ')).join('')
}

/** What `-o jsonpath-as-json` prints: every expression as a list. */
export function printJsonPathAsJson(path: JsonPath, data: JsonValue, options: FindOptions): string | JsonPathError {
  const all = findResults(path, data, options)
  return isJsonPathError(all) ? all : all.map((results) => `${goJsonOf(results, { indent: '    ' })}\n`).join('')
}

const RELAXED = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/

/** Expands `x.y`, `.x.y` and `{x.y}` to `{.x.y}`, for --sort-by and custom columns. */
export function relaxedJsonPath(text: string): string | JsonPathError {
  if (text === '') return text
  const match = RELAXED.exec(text)
  if (!match)
    return jsonPathError(
      `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
    )
  return `{.${match[1] || match[2]}}`
}
