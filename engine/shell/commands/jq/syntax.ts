/** The AST and recursive-descent parser for jq. */
import type { Json } from './json.ts'
import { type Token, tokenize, unexpected } from './lex.ts'

export type Filter =
  | { readonly is: 'identity' | 'everything' }
  | { readonly is: 'value'; readonly value: Json }
  | { readonly is: 'text'; readonly parts: readonly (string | Filter)[]; readonly format: string }
  | { readonly is: 'format'; readonly name: string }
  | { readonly is: 'index'; readonly of: Filter; readonly key: Filter }
  | { readonly is: 'slice'; readonly of: Filter; readonly from?: Filter; readonly to?: Filter }
  | { readonly is: 'iterate' | 'negative'; readonly of: Filter }
  | { readonly is: 'list'; readonly of?: Filter }
  | { readonly is: 'object'; readonly entries: readonly Entry[] }
  | { readonly is: 'pipe' | 'comma' | 'alternative' | 'and' | 'or'; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'binary'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'assign'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'if'; readonly condition: Filter; readonly then: Filter; readonly otherwise: Filter }
  | { readonly is: 'try'; readonly body: Filter; readonly handler?: Filter }
  | { readonly is: 'bind'; readonly source: Filter; readonly pattern: Pattern; readonly body: Filter }
  | {
      readonly is: 'reduce' | 'foreach'
      readonly source: Filter
      readonly pattern: Pattern
      readonly start: Filter
      readonly update: Filter
      readonly extract?: Filter
    }
  | { readonly is: 'define'; readonly definition: Definition; readonly rest: Filter }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Filter[]; readonly at: number }
  | { readonly is: 'variable'; readonly name: string; readonly at: number }
  | { readonly is: 'label'; readonly name: string; readonly body: Filter }
  | { readonly is: 'break'; readonly name: string }

export interface Entry {
  readonly key: Filter
  readonly value: Filter
}

export type Pattern =
  | { readonly is: 'variable'; readonly name: string }
  | { readonly is: 'list'; readonly items: readonly Pattern[] }
  | { readonly is: 'object'; readonly fields: readonly { readonly key: Filter; readonly value: Pattern }[] }

export interface Definition {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: Filter
}

interface Parser {
  readonly tokens: readonly Token[]
  at: number
}

const IDENTITY: Filter = { is: 'identity' }

const textValue = (value: string): Filter => ({ is: 'value', value })

const peek = (parser: Parser, ahead = 0): Token => parser.tokens[Math.min(parser.at + ahead, parser.tokens.length - 1)]!

const advance = (parser: Parser): Token => {
  const token = peek(parser)
  parser.at++
  return token
}

const isToken = (token: Token, text: string): boolean =>
  (token.is === 'operator' || token.is === 'keyword') && token.text === text

function accept(parser: Parser, text: string): boolean {
  if (!isToken(peek(parser), text)) return false
  parser.at++
  return true
}

function expect(parser: Parser, text: string, expecting?: string): void {
  if (!accept(parser, text)) throw unexpected(peek(parser), expecting)
}

function parseName(parser: Parser, kind: 'name' | 'variable', expecting?: string): string {
  const token = advance(parser)
  if (token.is !== kind) throw unexpected(token, expecting)
  return token.text
}

/** The lowest precedence level: `f | g`, `f as $x | g`, `def f: …; g`. */
function parsePipe(parser: Parser): Filter {
  if (accept(parser, 'def')) return { is: 'define', definition: parseDefinition(parser), rest: parsePipe(parser) }
  if (accept(parser, 'label')) {
    const name = parseName(parser, 'variable')
    expect(parser, '|')
    return { is: 'label', name, body: parsePipe(parser) }
  }
  const left = parseComma(parser)
  return accept(parser, '|') ? { is: 'pipe', left, right: parsePipe(parser) } : left
}

function parseDefinition(parser: Parser): Definition {
  const name = parseName(parser, 'name')
  const parameters: string[] = []
  if (accept(parser, '('))
    do {
      const token = advance(parser)
      if (token.is === 'variable') parameters.push(`$${token.text}`)
      else if (token.is === 'name') parameters.push(token.text)
      else throw unexpected(token)
    } while (accept(parser, ';'))
  if (parameters.length > 0) expect(parser, ')')
  expect(parser, ':')
  const body = parsePipe(parser)
  expect(parser, ';')
  return { name, parameters, body }
}

function parseComma(parser: Parser): Filter {
  let left = parseOperators(parser, 0)
  while (accept(parser, ',')) left = { is: 'comma', left, right: parseOperators(parser, 0) }
  return left
}

interface Level {
  readonly operators: readonly string[]
  readonly joins: 'left' | 'right' | 'never'
  readonly make: (operator: string, left: Filter, right: Filter) => Filter
}

/** Binary operators, from the lowest to the highest precedence. */
const PRECEDENCE_LEVELS: readonly Level[] = [
  { operators: ['//'], joins: 'right', make: (_, left, right) => ({ is: 'alternative', left, right }) },
  {
    operators: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='],
    joins: 'never',
    make: (operator, left, right) => ({ is: 'assign', operator, left, right }),
  },
  { operators: ['or'], joins: 'left', make: (_, left, right) => ({ is: 'or', left, right }) },
  { operators: ['and'], joins: 'left', make: (_, left, right) => ({ is: 'and', left, right }) },
  ...(
    [
      [['==', '!=', '<', '<=', '>', '>='], 'never'],
      [['+', '-'], 'left'],
      [['*', '/', '%'], 'left'],
    ] as const
  ).map(
    ([operators, joins]): Level => ({
      operators,
      joins,
      make: (operator, left, right) => ({ is: 'binary', operator, left, right }),
    }),
  ),
]

function parseOperators(parser: Parser, depth: number): Filter {
  const level = PRECEDENCE_LEVELS[depth]
  if (!level) return parseUnary(parser)
  let left = parseOperators(parser, depth + 1)
  for (let joined = false; ; joined = true) {
    const operator = level.operators.find((text) => isToken(peek(parser), text))
    if (operator === undefined) return left
    if (joined && level.joins === 'never') throw unexpected(peek(parser))
    parser.at++
    const right = parseOperators(parser, level.joins === 'right' ? depth : depth + 1)
    left = level.make(operator, left, right)
  }
}

function parseUnary(parser: Parser): Filter {
  if (accept(parser, '-')) return { is: 'negative', of: parseUnary(parser) }
  const term = parsePostfix(parser)
  if (!accept(parser, 'as')) return term
  const pattern = parsePattern(parser)
  expect(parser, '|')
  return { is: 'bind', source: term, pattern, body: parsePipe(parser) }
}

function parsePattern(parser: Parser): Pattern {
  const token = advance(parser)
  if (token.is === 'variable') return { is: 'variable', name: token.text }
  if (isToken(token, '[')) {
    const items: Pattern[] = []
    do items.push(parsePattern(parser))
    while (accept(parser, ','))
    expect(parser, ']')
    return { is: 'list', items }
  }
  if (!isToken(token, '{')) throw unexpected(token, "'$' or '[' or '{'")
  const fields: { key: Filter; value: Pattern }[] = []
  do fields.push(parsePatternField(parser))
  while (accept(parser, ','))
  expect(parser, '}')
  return { is: 'object', fields }
}

function parsePatternField(parser: Parser): { key: Filter; value: Pattern } {
  const token = peek(parser)
  if (token.is !== 'variable') {
    const key = parseKey(parser)
    expect(parser, ':')
    return { key, value: parsePattern(parser) }
  }
  parser.at++
  const value: Pattern = accept(parser, ':') ? parsePattern(parser) : { is: 'variable', name: token.text }
  return { key: textValue(token.text), value }
}

function parsePostfix(parser: Parser): Filter {
  let term = parseTerm(parser)
  for (;;) {
    const token = peek(parser)
    if (token.is === 'field') {
      parser.at++
      term = { is: 'index', of: term, key: textValue(token.text) }
    } else if (isToken(token, '.') && peek(parser, 1).is === 'text') {
      parser.at++
      term = { is: 'index', of: term, key: parseTerm(parser) }
    } else if (isToken(token, '[') || (isToken(token, '.') && isToken(peek(parser, 1), '['))) {
      parser.at += isToken(token, '.') ? 2 : 1
      term = parseBrackets(parser, term)
    } else if (isToken(token, '?')) {
      parser.at++
      term = { is: 'try', body: term }
    } else return term
  }
}

/** Parses the rest of an index, slice or iteration after `[`: `]`, `2]`, `1:]`, `:2]`. */
function parseBrackets(parser: Parser, of: Filter): Filter {
  if (accept(parser, ']')) return { is: 'iterate', of }
  if (accept(parser, ':')) {
    const to = parsePipe(parser)
    expect(parser, ']')
    return { is: 'slice', of, to }
  }
  const key = parsePipe(parser)
  if (!accept(parser, ':')) {
    expect(parser, ']')
    return { is: 'index', of, key }
  }
  if (accept(parser, ']')) return { is: 'slice', of, from: key }
  const to = parsePipe(parser)
  expect(parser, ']')
  return { is: 'slice', of, from: key, to }
}

function parseTerm(parser: Parser): Filter {
  const token = advance(parser)
  switch (token.is) {
    case 'number':
      return { is: 'value', value: token.value }
    case 'text':
      return textFilter(token.parts, 'text')
    case 'format':
      return parseFormat(parser, token.text)
    case 'field':
      return { is: 'index', of: IDENTITY, key: textValue(token.text) }
    case 'variable':
      return { is: 'variable', name: token.text, at: token.at }
    case 'name':
      return parseCall(parser, token.text, token.at)
    case 'keyword':
      return parseKeyword(parser, token)
    case 'operator':
      return parseBracketed(parser, token)
    default:
      throw unexpected(token, parser.at === 1 && token.is === 'wrong' ? '$end' : undefined)
  }
}

function parseFormat(parser: Parser, name: string): Filter {
  const next = peek(parser)
  if (next.is !== 'text') return { is: 'format', name }
  parser.at++
  return textFilter(next.parts, name)
}

const textFilter = (parts: Extract<Token, { is: 'text' }>['parts'], format: string): Filter => ({
  is: 'text',
  format,
  parts: parts.map((part) => (typeof part === 'string' ? part : parseTokens(part))),
})

const CONSTANTS: Readonly<Record<string, Json>> = { null: null, true: true, false: false }

function parseCall(parser: Parser, name: string, at: number): Filter {
  if (Object.hasOwn(CONSTANTS, name)) return { is: 'value', value: CONSTANTS[name]! }
  if (name === 'break') return { is: 'break', name: parseName(parser, 'variable') }
  const args: Filter[] = []
  if (accept(parser, '(')) {
    do args.push(parsePipe(parser))
    while (accept(parser, ';'))
    expect(parser, ')', "';' or ')'")
  }
  return { is: 'call', name, args, at }
}

function parseKeyword(parser: Parser, token: Extract<Token, { text: string }>): Filter {
  if (token.text === 'if') return parseIf(parser)
  if (token.text === 'reduce' || token.text === 'foreach') return parseFold(parser, token.text)
  if (token.text !== 'try') throw unexpected(token, parser.at === 1 ? '$end' : undefined)
  const body = parsePostfix(parser)
  return accept(parser, 'catch') ? { is: 'try', body, handler: parsePostfix(parser) } : { is: 'try', body }
}

function parseIf(parser: Parser): Filter {
  const condition = parsePipe(parser)
  expect(parser, 'then')
  const then = parsePipe(parser)
  if (accept(parser, 'elif')) return { is: 'if', condition, then, otherwise: parseIf(parser) }
  const otherwise = accept(parser, 'else') ? parsePipe(parser) : IDENTITY
  expect(parser, 'end')
  return { is: 'if', condition, then, otherwise }
}

function parseFold(parser: Parser, word: 'reduce' | 'foreach'): Filter {
  const source = parsePostfix(parser)
  expect(parser, 'as')
  const pattern = parsePattern(parser)
  expect(parser, '(')
  const start = parsePipe(parser)
  expect(parser, ';')
  const update = parsePipe(parser)
  const extract = word === 'foreach' && accept(parser, ';') ? parsePipe(parser) : undefined
  expect(parser, ')')
  return { is: word, source, pattern, start, update, ...(extract && { extract }) }
}

function parseBracketed(parser: Parser, token: Extract<Token, { text: string }>): Filter {
  switch (token.text) {
    case '..':
      return { is: 'everything' }
    case '.': {
      const next = peek(parser)
      return next.is === 'text' ? { is: 'index', of: IDENTITY, key: parseTerm(parser) } : IDENTITY
    }
    case '(': {
      const inner = parsePipe(parser)
      expect(parser, ')')
      return inner
    }
    case '[': {
      if (accept(parser, ']')) return { is: 'list' }
      const of = parsePipe(parser)
      expect(parser, ']')
      return { is: 'list', of }
    }
    case '{':
      return parseObject(parser)
    default:
      throw unexpected(token, parser.at === 1 ? '$end' : undefined)
  }
}

function parseObject(parser: Parser): Filter {
  const entries: Entry[] = []
  if (!accept(parser, '}')) {
    do entries.push(parseEntry(parser))
    while (accept(parser, ','))
    expect(parser, '}', isToken(peek(parser), '}') ? undefined : "'}'")
  }
  return { is: 'object', entries }
}

/** `a: 1`, `"a b": 1`, `(.key): 1`, `a`, `$a`, `@base64 "x": 1`. */
function parseEntry(parser: Parser): Entry {
  const token = peek(parser)
  if (token.is === 'variable') {
    parser.at++
    return { key: textValue(token.text), value: { is: 'variable', name: token.text, at: token.at } }
  }
  const key = parseKey(parser)
  if (accept(parser, ':')) return { key, value: parseEntryValue(parser) }
  if (isToken(token, '(')) throw unexpected(peek(parser))
  return { key, value: { is: 'index', of: IDENTITY, key } }
}

/** An object value may contain `|`, but a comma ends it unless it is in parentheses. */
function parseEntryValue(parser: Parser): Filter {
  const left = accept(parser, '-') ? ({ is: 'negative', of: parsePostfix(parser) } as const) : parseOperators(parser, 0)
  return accept(parser, '|') ? { is: 'pipe', left, right: parseEntryValue(parser) } : left
}

function parseKey(parser: Parser): Filter {
  const token = advance(parser)
  if (token.is === 'name' || token.is === 'keyword') return textValue(token.text)
  if (token.is === 'text') return textFilter(token.parts, 'text')
  if (token.is === 'format') return parseFormat(parser, token.text)
  if (token.is === 'number') return { is: 'value', value: token.value }
  if (!isToken(token, '(')) throw unexpected(token)
  const key = parsePipe(parser)
  expect(parser, ')')
  return key
}

function parseTokens(tokens: readonly Token[]): Filter {
  const parser: Parser = { tokens, at: 0 }
  if (peek(parser).is === 'end') return IDENTITY
  const filter = parsePipe(parser)
  const next = peek(parser)
  if (next.is !== 'end') throw unexpected(next, '$end')
  return filter
}

/** Throws a JqSyntaxError on invalid input. */
export const parseProgram = (source: string): Filter => parseTokens(tokenize(source).value)

/** Parses a sequence of definitions without a main filter. */
export function parseDefinitions(source: string): readonly Definition[] {
  const parser: Parser = { tokens: tokenize(source).value, at: 0 }
  const definitions: Definition[] = []
  while (accept(parser, 'def')) definitions.push(parseDefinition(parser))
  return definitions
}
