/**
 * The CEL parser. Its error messages, and its recovery from one extraneous token, match upstream's ANTLR parser.
 *
 * Upstream: github.com/google/cel-go/parser/{parser,macro}.go
 * Left out: syntax errors after the first one that needs more than single-token recovery.
 */
import type { Limit } from '../../std/budget.ts'
import { bytesValue, NO_POSITION, type SourceError, stringValue, type Token, tokenize } from './lexer.ts'
import { depthError, RECURSION } from './tree.ts'
import { bytesOf, codePointCount, uintOf, type Value } from './values.ts'

const EXPRESSION_SIZE: Limit = { what: 'characters in a CEL expression', max: 100_000 }

interface Positioned {
  /** The source offset at which errors are reported. */
  readonly at: number
}

export interface Entry {
  readonly key: Node
  readonly value: Node
  readonly isOptional: boolean
}

export interface NamedField extends Positioned {
  readonly name: string
  readonly value: Node
  readonly isOptional: boolean
}

export interface Call extends Positioned {
  readonly kind: 'call'
  readonly name: string
  readonly target: Node | undefined
  readonly args: readonly Node[]
  /** An analysis that knows more about the arguments than their types may set this. The API server never does. */
  convertArguments?: (args: readonly Value[]) => readonly Value[]
}

/** A comprehension: `list.all(x, x > 1)`. */
export interface Comprehension extends Positioned {
  readonly kind: 'walk'
  readonly name: string
  readonly range: Node
  readonly names: readonly string[]
  readonly steps: readonly Node[]
}

/** A node of the syntax tree of a CEL expression. */
export type Node =
  | (Positioned & { readonly kind: 'literal'; readonly value: Value })
  | (Positioned & { readonly kind: 'name'; readonly name: string })
  | (Positioned & {
      readonly kind: 'field'
      readonly operand: Node
      readonly name: string
      readonly isOptional: boolean
    })
  | (Positioned & { readonly kind: 'has'; readonly operand: Node; readonly name: string })
  | (Positioned & { readonly kind: 'list'; readonly items: readonly Node[]; readonly optional: ReadonlySet<number> })
  | (Positioned & { readonly kind: 'map'; readonly entries: readonly Entry[] })
  | (Positioned & { readonly kind: 'object'; readonly type: string; readonly fields: readonly NamedField[] })
  | Call
  | Comprehension

interface Parser {
  readonly text: string
  readonly tokens: readonly Token[]
  readonly errors: SourceError[]
  next: number
  depth: number
}

/** Aborts parsing. Never escapes this file. */
const ABORT = { lost: true }

const peek = ({ tokens, next }: Parser, ahead = 0): Token => tokens[Math.min(next + ahead, tokens.length - 1)]!

const isPunctuation = (token: Token, ...marks: readonly string[]): boolean =>
  (token.kind === 'mark' || token.text === 'in') && marks.includes(token.text)

function take(parser: Parser): Token {
  const token = peek(parser)
  parser.next++
  return token
}

const accept = (parser: Parser, ...marks: readonly string[]): Token | undefined =>
  isPunctuation(peek(parser), ...marks) ? take(parser) : undefined

const reportError = (parser: Parser, text: string, at = peek(parser).at): void => void parser.errors.push({ at, text })

function abort(parser: Parser, text: string, at?: number): never {
  reportError(parser, `Syntax error: ${text}`, at)
  throw ABORT
}

const formatExpected = (marks: readonly string[]): string => (marks.length === 1 ? marks[0]! : `{${marks.join(', ')}}`)

/** Consumes one of `marks`. Recovers by skipping one extraneous token or by inserting a missing one. */
function expectToken(parser: Parser, ...marks: readonly string[]): Token {
  const found = accept(parser, ...marks)
  if (found) return found
  const { text, kind, at } = peek(parser)
  const expected = formatExpected(marks.map((mark) => `'${mark}'`))
  if (isPunctuation(peek(parser, 1), ...marks)) {
    reportError(parser, `Syntax error: extraneous input '${text}' expecting ${expected}`)
    parser.next++
    return take(parser)
  }
  const canRecover = marks[0] === ':' ? startsExpression(peek(parser)) : kind === 'end'
  if (marks.length > 1 || !canRecover) abort(parser, `mismatched input '${text}' expecting ${expected}`)
  reportError(parser, `Syntax error: missing ${expected} at '${text}'`)
  return { kind: 'mark', text: marks[0]!, at }
}

const EXPRESSION_STARTS = `{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}`

const startsExpression = (token: Token): boolean =>
  token.kind === 'mark'
    ? ['[', '{', '(', '.', '-', '!'].includes(token.text)
    : token.kind !== 'end' && token.text !== 'in'

function expectExpressionStart(parser: Parser): void {
  const token = peek(parser)
  if (startsExpression(token)) return
  if (token.kind === 'end' || !startsExpression(peek(parser, 1)))
    abort(parser, `mismatched input '${token.text}' expecting ${EXPRESSION_STARTS}`)
  reportError(parser, `Syntax error: extraneous input '${token.text}' expecting ${EXPRESSION_STARTS}`)
  parser.next++
}

const call = (name: string, at: number, args: readonly Node[], target?: Node): Call => ({
  kind: 'call',
  name,
  target,
  args,
  at,
})

const PRECEDENCE: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['<', '<=', '>=', '>', '==', '!=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
]

const operatorName = (mark: string): string => (mark === 'in' ? '@in' : `_${mark}_`)

const levelOf = (token: Token): number => PRECEDENCE.findIndex((marks) => isPunctuation(token, ...marks))

const MAX_CHAIN = 8

/** Joins operands from left to right. A long chain of `&&` or `||` is halved, which keeps the tree shallow. */
function chain(operands: readonly Node[], marks: readonly Token[]): Node {
  const join = (left: Node, { text, at }: Token, right: Node) => call(operatorName(text), at, [left, right])
  if (marks.length <= MAX_CHAIN || !isPunctuation(marks[0]!, '&&', '||'))
    return marks.reduce<Node>((left, mark, index) => join(left, mark, operands[index + 1]!), operands[0]!)
  const half = marks.length >> 1
  const left = chain(operands.slice(0, half + 1), marks.slice(0, half))
  return join(left, marks[half]!, chain(operands.slice(half + 1), marks.slice(half + 1)))
}

function parseBinary(parser: Parser, minLevel = 0): Node {
  let left = parseUnary(parser)
  for (let level = levelOf(peek(parser)); level >= minLevel; level = levelOf(peek(parser))) {
    const operands: Node[] = [left]
    const marks: Token[] = []
    while (levelOf(peek(parser)) === level) {
      marks.push(take(parser))
      operands.push(parseBinary(parser, level + 1))
    }
    left = chain(operands, marks)
  }
  return left
}

function nested(parser: Parser, parseInner: (parser: Parser) => Node): Node {
  if (++parser.depth > RECURSION.max) {
    reportError(parser, `expression recursion limit exceeded: ${RECURSION.max}`, NO_POSITION)
    throw ABORT
  }
  const node = parseInner(parser)
  parser.depth--
  return node
}

const parseExpression = (parser: Parser): Node => nested(parser, parseConditional)

function parseConditional(parser: Parser): Node {
  const condition = parseBinary(parser)
  const mark = accept(parser, '?')
  if (!mark) return condition
  const first = parseBinary(parser)
  expectToken(parser, ':')
  return call('_?_:_', mark.at, [condition, first, parseExpression(parser)])
}

function parseUnary(parser: Parser): Node {
  expectExpressionStart(parser)
  const mark = accept(parser, '!', '-')
  if (!mark) return parsePostfix(parser, parsePrimary(parser))
  const { kind } = peek(parser)
  if (mark.text === '-' && (kind === 'int' || kind === 'double'))
    return parsePostfix(parser, parseNumber(parser, { ...take(parser), at: mark.at }, '-'))
  let count = 1
  while (accept(parser, mark.text)) count++
  const operand = isPunctuation(peek(parser), '!', '-') ? nested(parser, parseUnary) : parseUnary(parser)
  return count % 2 === 0 ? operand : call(`${mark.text}_`, mark.at, [operand])
}

function parsePostfix(parser: Parser, operand: Node): Node {
  let node = operand
  for (let mark = accept(parser, '.', '['); mark; mark = accept(parser, '.', '['))
    node = mark.text === '.' ? parseSelectOrCall(parser, node, mark) : parseIndex(parser, node, mark)
  return node
}

function parseIndex(parser: Parser, operand: Node, { at }: Token): Node {
  const isOptional = accept(parser, '?') !== undefined
  const index = parseExpression(parser)
  expectToken(parser, ']')
  return call(isOptional ? '_[?_]' : '_[_]', at, [operand, index])
}

function parseSelectOrCall(parser: Parser, operand: Node, dot: Token): Node {
  const isOptional = accept(parser, '?') !== undefined
  const name = take(parser)
  if (Object.hasOwn(KEYWORDS, name.text)) abort(parser, `mismatched input '${name.text}' expecting IDENTIFIER`, name.at)
  if (name.kind !== 'name' || name.text === 'in') {
    const end = name.kind === 'end' ? parser.text.length : name.at + name.text.length
    abort(parser, `no viable alternative at input '${parser.text.slice(dot.at, end)}'`, name.at)
  }
  const open = isOptional ? undefined : accept(parser, '(')
  if (!open) return { kind: 'field', operand, name: name.text, isOptional, at: dot.at }
  return expandMacro(parser, call(name.text, open.at, args(parser), operand))
}

function args(parser: Parser): readonly Node[] {
  if (accept(parser, ')')) return []
  const found = [parseExpression(parser)]
  while (accept(parser, ',')) found.push(parseExpression(parser))
  expectToken(parser, ')')
  return found
}

/** The forms of each macro, as [variables, expressions]. */
const MACROS: Readonly<Record<string, readonly (readonly [number, number])[]>> = {
  all: [
    [1, 1],
    [2, 1],
  ],
  exists: [
    [1, 1],
    [2, 1],
  ],
  exists_one: [
    [1, 1],
    [2, 1],
  ],
  existsOne: [[2, 1]],
  filter: [[1, 1]],
  map: [
    [1, 1],
    [1, 2],
  ],
  transformList: [
    [2, 1],
    [2, 2],
  ],
  transformMap: [
    [2, 1],
    [2, 2],
  ],
  transformMapEntry: [
    [2, 1],
    [2, 2],
  ],
  sortBy: [[1, 1]],
  optMap: [[1, 1]],
  optFlatMap: [[1, 1]],
}

function simpleName(parser: Parser, node: Node, macro: string): string {
  if (node.kind === 'name' && node.name === '__result__')
    reportError(parser, 'iteration variable overwrites accumulator variable', node.at)
  if (node.kind === 'name') return node.name
  const isListMacro = macro === 'map' || macro === 'filter'
  reportError(parser, isListMacro ? 'argument is not an identifier' : 'argument must be a simple name', node.at)
  return ''
}

/** Expands a macro call; other calls are returned unchanged. */
function expandMacro(parser: Parser, callNode: Call): Node {
  const { name, target, args: callArgs, at } = callNode
  if (!target) return name === 'has' && callArgs.length === 1 ? expandHas(parser, callArgs[0]!, at) : callNode
  const form = (Object.hasOwn(MACROS, name) ? MACROS[name]! : []).find(
    ([names, steps]) => names + steps === callArgs.length,
  )
  if (!form) return callNode
  const names = callArgs.slice(0, form[0]).map((node) => simpleName(parser, node, name))
  if (names[0] && names[0] === names[1]) reportError(parser, `duplicate variable name: ${names[0]}`, callArgs[1]!.at)
  return { kind: 'walk', name, range: target, names, steps: callArgs.slice(form[0]), at }
}

function expandHas(parser: Parser, node: Node, at: number): Node {
  if (node.kind === 'field') return { kind: 'has', operand: node.operand, name: node.name, at }
  reportError(parser, 'invalid argument to has() macro', node.at)
  return node
}

const RESERVED =
  /^(?:as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/

const KEYWORDS: Readonly<Record<string, Value>> = { true: true, false: false, null: null }

const INT_LIMIT = 2n ** 63n

function parseNumber(parser: Parser, { kind, text, at }: Token, sign = ''): Node {
  if (kind === 'double' && !Number.isFinite(Number(text))) reportError(parser, 'invalid double literal', at)
  if (kind === 'double') return { kind: 'literal', value: Number(sign + text), at }
  const amount = BigInt(text.replace(/u$/i, '')) * (sign ? -1n : 1n)
  const fits = kind === 'uint' ? amount < INT_LIMIT * 2n : amount < INT_LIMIT && amount >= -INT_LIMIT
  if (!fits) reportError(parser, `invalid ${kind} literal`, at)
  return { kind: 'literal', value: kind === 'uint' ? uintOf(amount) : amount, at }
}

function parsePrimary(parser: Parser): Node {
  const token = take(parser)
  const { kind, text, at } = token
  if (kind === 'mark') return parseBracketed(parser, token)
  if (kind === 'name')
    return Object.hasOwn(KEYWORDS, text)
      ? { kind: 'literal', value: KEYWORDS[text]!, at }
      : parseIdentifier(parser, token)
  if (kind === 'string') return { kind: 'literal', value: stringValue(text), at }
  if (kind === 'bytes') return { kind: 'literal', value: bytesOf(bytesValue(text.slice(1))), at }
  return parseNumber(parser, token)
}

function parseBracketed(parser: Parser, { text, at }: Token): Node {
  if (text === '[') return parseList(parser, at)
  if (text === '{') return parseMap(parser, at)
  if (text === '.' && peek(parser).kind !== 'name')
    abort(parser, `no viable alternative at input '.${peek(parser).text}'`)
  if (text === '.') return parseIdentifier(parser, take(parser))
  const inside = parseExpression(parser)
  expectToken(parser, ')')
  return inside
}

/** The number of tokens in a qualified type name before a brace (`Object.spec{`); -1 if there is none. */
function typeLength(parser: Parser): number {
  let length = 0
  while (isPunctuation(peek(parser, length), '.') && peek(parser, length + 1).kind === 'name') length += 2
  return isPunctuation(peek(parser, length), '{') ? length : -1
}

const QUALIFIED_TYPES = ['google.protobuf.Timestamp', 'google.protobuf.Duration', 'net.IP', 'net.CIDR'].map((name) =>
  name.split(/(\.)/),
)

/** A type name with dots is one identifier, not a field selection. */
function takeQualifiedTypeName(parser: Parser, first: string): string | undefined {
  const parts = QUALIFIED_TYPES.find((type) =>
    type.every((part, index) => part === (index === 0 ? first : peek(parser, index - 1).text)),
  )
  if (parts) parser.next += parts.length - 1
  return parts?.join('')
}

function parseIdentifier(parser: Parser, { text, at }: Token): Node {
  if (RESERVED.test(text)) reportError(parser, `reserved identifier: ${text}`, at)
  const length = typeLength(parser)
  if (length >= 0) return parseObject(parser, text, length)
  const typeName = takeQualifiedTypeName(parser, text)
  if (typeName) return { kind: 'name', name: typeName, at }
  const open = accept(parser, '(')
  return open ? expandMacro(parser, call(text, open.at, args(parser))) : { kind: 'name', name: text, at }
}

function parseObject(parser: Parser, first: string, length: number): Node {
  const type =
    first +
    parser.tokens
      .slice(parser.next, parser.next + length)
      .map(({ text }) => text)
      .join('')
  parser.next += length
  const { at } = take(parser)
  const fields: NamedField[] = []
  while (!accept(parser, '}')) {
    const isOptional = accept(parser, '?') !== undefined
    const name = take(parser)
    if (name.kind !== 'name')
      abort(parser, `mismatched input '${name.text}' expecting {'}', ',', '?', IDENTIFIER}`, name.at)
    const colon = expectToken(parser, ':')
    fields.push({ name: name.text, value: parseExpression(parser), isOptional, at: colon.at })
    if (!isPunctuation(peek(parser), '}')) expectToken(parser, '}', ',')
  }
  return { kind: 'object', type, fields, at }
}

function parseList(parser: Parser, at: number): Node {
  const items: Node[] = []
  const optional = new Set<number>()
  while (!accept(parser, ']')) {
    if (accept(parser, '?')) optional.add(items.length)
    items.push(parseExpression(parser))
    if (!isPunctuation(peek(parser), ']')) expectToken(parser, ']', ',')
  }
  return { kind: 'list', items, optional, at }
}

function parseMap(parser: Parser, at: number): Node {
  const entries: Entry[] = []
  while (!accept(parser, '}')) {
    const isOptional = accept(parser, '?') !== undefined
    const key = parseExpression(parser)
    expectToken(parser, ':')
    entries.push({ key, value: parseExpression(parser), isOptional })
    if (!isPunctuation(peek(parser), '}')) expectToken(parser, '}', ',')
  }
  return { kind: 'map', entries, at }
}

function parseRoot(parser: Parser): Node {
  const node = parseExpression(parser)
  const { kind, text } = peek(parser)
  const problemKind = peek(parser, 1).kind === 'end' ? 'extraneous' : 'mismatched'
  if (kind !== 'end') abort(parser, `${problemKind} input '${text}' expecting <EOF>`)
  return node
}

/** Returns the syntax tree, or the errors. */
export function parse(text: string): Node | readonly SourceError[] {
  const size = codePointCount(text)
  if (size > EXPRESSION_SIZE.max)
    return [
      {
        at: NO_POSITION,
        text: `expression code point size exceeds limit: size: ${size}, limit ${EXPRESSION_SIZE.max}`,
      },
    ]
  const { tokens, errors } = tokenize(text)
  const parser: Parser = { text, tokens, errors: [...errors], next: 0, depth: 0 }
  try {
    const node = parseRoot(parser)
    if (parser.errors.length > 0) return parser.errors
    const tooDeep = depthError(node)
    return tooDeep ? [{ at: NO_POSITION, text: tooDeep }] : node
  } catch (thrown) {
    if (thrown !== ABORT) throw thrown
    return parser.errors
  }
}
