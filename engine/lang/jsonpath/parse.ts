/**
 * Parses a JSONPath template.
 *
 * Upstream: staging/src/k8s.io/client-go/util/jsonpath/parser.go
 */
import { enforce, type Limit, NESTING_DEPTH } from '../../std/budget.ts'
import {
  type Bound,
  isJsonPathError,
  type JsonPath,
  type JsonPathError,
  jsonPathError,
  type Node,
  withinLimits,
} from './syntax.ts'

const JSONPATH_LENGTH: Limit = { what: 'characters in a JSONPath template', max: 100_000 }

const isTerminator = (char: string | undefined): boolean => char === undefined || /[\s.,[\]$@{}]/.test(char)

const SLICE = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/
const KEY = /^'([^']*)'$/
const COMPARISON = /^([^!<>=]+)([!<>=]+)(.+?)$/s

/** The parser's mutable cursor. */
interface Reader {
  readonly input: string
  readonly depth: number
  at: number
}

type Parsed = Node[] | JsonPathError

export function parseJsonPath(template: string): JsonPath | JsonPathError {
  const nodes = withinLimits(() => {
    enforce(JSONPATH_LENGTH, template.length)
    return parseTemplate({ input: template, depth: 0, at: 0 })
  })
  return isJsonPathError(nodes) ? nodes : { template, nodes }
}

function parseTemplate(reader: Reader): Parsed {
  const nodes: Node[] = []
  while (reader.at < reader.input.length) {
    const open = reader.input.indexOf('{', reader.at)
    const end = open < 0 ? reader.input.length : open
    if (end > reader.at) nodes.push({ kind: 'text', text: reader.input.slice(reader.at, end) })
    reader.at = end
    if (open < 0) break
    reader.at++
    const inner = parseAction(reader)
    if (isJsonPathError(inner)) return inner
    nodes.push({ kind: 'list', nodes: inner })
  }
  return nodes
}

function parsePart({ depth }: Reader, text: string): Parsed {
  enforce(NESTING_DEPTH, depth + 1)
  return parseAction({ input: `${text}}`, depth: depth + 1, at: 0 })
}

function parseAction(reader: Reader): Parsed {
  const nodes: Node[] = []
  for (;;) {
    const found = parseStep(reader)
    if (found === 'end') return nodes
    if (isJsonPathError(found)) return found
    if (found[0]?.kind === 'recursive' && nodes.at(-1)?.kind === 'recursive')
      return jsonPathError('invalid multiple recursive descent')
    for (const node of found) nodes.push(node)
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
  return [name === '*' ? { kind: 'wildcard' } : { kind: 'field', name: name.replaceAll('\\', '') }]
}

function parseRecursive(reader: Reader): Parsed {
  reader.at += 2
  const next = reader.input[reader.at]
  if (next === undefined || !/[\p{L}\p{Nd}_]/u.test(next)) return [{ kind: 'recursive' }]
  const field = parseField(reader)
  return isJsonPathError(field) ? field : [{ kind: 'recursive' }, ...field]
}

function parseIdentifier(reader: Reader): Parsed {
  const begin = reader.at
  while (!isTerminator(reader.input[reader.at])) reader.at++
  const name = reader.input.slice(begin, reader.at)
  if (name === 'true' || name === 'false') return [{ kind: 'literal', value: name === 'true' }]
  return [{ kind: 'identifier', name }]
}

function parseNumber(reader: Reader): Parsed {
  const [text] = /^[+-]?[\d.]*/.exec(reader.input.slice(reader.at))!
  reader.at += text.length
  const value = Number(text)
  return text === '' || Number.isNaN(value)
    ? jsonPathError(`cannot parse number ${text}`)
    : [{ kind: 'literal', value }]
}

function parseQuoted(reader: Reader, quote: string): Parsed {
  const begin = reader.at
  for (; reader.input[reader.at] !== quote || reader.input[reader.at - 1] === '\\'; reader.at++) {
    const char = reader.input[reader.at]
    if (char === undefined || char === '\n') return jsonPathError('unterminated quoted string')
  }
  const text = reader.input.slice(begin, reader.at++)
  return [{ kind: 'text', text: unquote(text) }]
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
  if (members.length > 1) return parseUnion(reader, members)
  const key = KEY.exec(text)
  return key ? parsePart(reader, `.${key[1]}`) : parseSlice(text === '*' ? ':' : text)
}

function parseUnion(reader: Reader, texts: readonly string[]): Parsed {
  const members: (readonly Node[])[] = []
  for (const text of texts) {
    const member = parsePart(reader, `[${text.replace(/^ +|(?<! ) +$/g, '')}]`)
    if (isJsonPathError(member)) return member
    members.push(member)
  }
  return [{ kind: 'union', members }]
}

function parseSlice(text: string): Parsed {
  const match = SLICE.exec(text)
  if (!match) return jsonPathError(`invalid array index ${text}`)
  const [, from, to, step] = match
  const first = boundOf(from)
  const second: Bound = to ? boundOf(to.slice(1)) : { value: first.value + 1, known: true, derived: true }
  if (from === '' && !to) return [{ kind: 'slice', bounds: [first, { value: 1, known: true, derived: true }, UNKNOWN] }]
  return [{ kind: 'slice', bounds: [first, second, step ? boundOf(step.slice(1)) : UNKNOWN] }]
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
  const left = parsePart(reader, match ? match[1]! : text)
  if (isJsonPathError(left)) return left
  const right = match ? parsePart(reader, match[3]!) : []
  return isJsonPathError(right) ? right : [{ kind: 'filter', left, right, operator: match ? match[2]! : 'exists' }]
}
