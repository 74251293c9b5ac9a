/** The recursive-descent parser for jq. */
import { enforce, NESTING_DEPTH } from '../../../std/budget.ts'
import { type Json, notModelled, objectOf } from './json.ts'
import { syntaxError, type Token, tokenize, unexpected } from './lex.ts'
import { describeValue } from './stringify.ts'
import type { Definition, Entry, Filter, Pattern, PatternPart } from './syntax.ts'

interface Parser {
  readonly source: string
  readonly tokens: readonly Token[]
  depth: number
  at: number
}

const IDENTITY: Filter = { kind: 'identity' }

const NULL: Filter = { kind: 'value', value: null }

const textValue = (value: string): Filter => ({ kind: 'value', value })

const peek = (parser: Parser, ahead = 0): Token => parser.tokens[Math.min(parser.at + ahead, parser.tokens.length - 1)]!

const advance = (parser: Parser): Token => {
  const token = peek(parser)
  parser.at++
  return token
}

const isToken = (token: Token, text: string): boolean =>
  (token.kind === 'operator' || token.kind === 'keyword') && token.text === text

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
  if (token.kind !== kind) throw unexpected(token, expecting)
  return token.text
}

/** Every recursive rule goes through this function, which bounds the use of the JavaScript stack. */
function nested<Result>(parser: Parser, parse: (parser: Parser) => Result): Result {
  enforce(NESTING_DEPTH, ++parser.depth)
  const result = parse(parser)
  parser.depth--
  return result
}

const parsePipe = (parser: Parser): Filter => nested(parser, parseStages)

/** The lowest precedence level: `f | g` and `def f: …; g`. */
function parseStages(parser: Parser): Filter {
  const stages: (Filter | Definition)[] = []
  do {
    while (accept(parser, 'def')) stages.push(parseDefinition(parser))
    stages.push(parseComma(parser))
  } while (accept(parser, '|'))
  const last = stages.pop() as Filter
  return stages.reduceRight<Filter>(
    (rest, stage) =>
      'kind' in stage ? { kind: 'pipe', left: stage, right: rest } : { kind: 'define', definition: stage, rest },
    last,
  )
}

const parseLabelName = (parser: Parser): string => `$*label-${parseName(parser, 'variable', 'BINDING')}`

function parseDefinition(parser: Parser): Definition {
  const name = parseName(parser, 'name')
  const parameters: string[] = []
  if (accept(parser, '('))
    do {
      const token = advance(parser)
      if (token.kind === 'variable') parameters.push(`$${token.text}`)
      else if (token.kind === 'name') parameters.push(token.text)
      else throw unexpected(token)
    } while (accept(parser, ';'))
  if (parameters.length > 0) expect(parser, ')')
  expect(parser, ':')
  const body = parsePipe(parser)
  expect(parser, ';')
  return { name: `${name}/${parameters.length}`, parameters, body }
}

function parseComma(parser: Parser): Filter {
  let left = parseOperators(parser, 0)
  while (accept(parser, ',')) left = { kind: 'comma', left, right: parseOperators(parser, 0) }
  return left
}

interface Level {
  readonly operators: readonly string[]
  readonly joins: 'left' | 'right' | 'never'
  readonly make: (operator: string, left: Filter, right: Filter) => Filter
}

/** Binary operators, from the lowest to the highest precedence. */
const PRECEDENCE_LEVELS: readonly Level[] = [
  { operators: ['//'], joins: 'right', make: (_, left, right) => ({ kind: 'alternative', left, right }) },
  {
    operators: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='],
    joins: 'never',
    make: (operator, left, right) => ({ kind: 'assign', operator, left, right }),
  },
  { operators: ['or'], joins: 'left', make: (_, left, right) => ({ kind: 'or', left, right }) },
  { operators: ['and'], joins: 'left', make: (_, left, right) => ({ kind: 'and', left, right }) },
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
      make: (operator, left, right) => ({ kind: 'binary', operator, left, right }),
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
    const right =
      level.joins === 'right' ? nested(parser, () => parseOperators(parser, depth)) : parseOperators(parser, depth + 1)
    left = level.make(operator, left, right)
  }
}

function parseUnary(parser: Parser): Filter {
  if (isToken(peek(parser), 'def')) return parsePipe(parser)
  if (accept(parser, 'label')) {
    const name = parseLabelName(parser)
    expect(parser, '|', "'|'")
    return { kind: 'label', name, body: parsePipe(parser) }
  }
  // Negation has the precedence of subtraction, so its operand is a product.
  if (accept(parser, '-'))
    return { kind: 'negative', operand: nested(parser, () => parseOperators(parser, PRECEDENCE_LEVELS.length - 1)) }
  const term = parsePostfix(parser)
  if (!accept(parser, 'as')) return term
  const patterns = parsePatterns(parser)
  expect(parser, '|', "'|'")
  return { kind: 'bind', source: term, patterns, body: parsePipe(parser) }
}

function parsePatterns(parser: Parser): readonly Pattern[] {
  const patterns: Pattern[] = []
  do patterns.push(parsePattern(parser))
  while (accept(parser, '?//'))
  return patterns
}

function parsePattern(parser: Parser): Pattern {
  const token = advance(parser)
  if (token.kind === 'variable') return { kind: 'variable', name: `$${token.text}` }
  const isArray = isToken(token, '[')
  if (!isArray && !isToken(token, '{')) throw unexpected(token, "BINDING or '[' or '{'")
  const parts: PatternPart[] = []
  do
    if (isArray) parts.push({ key: { kind: 'value', value: parts.length }, value: nested(parser, parsePattern) })
    else parts.push(...nested(parser, parsePatternField))
  while (accept(parser, ','))
  expect(parser, isArray ? ']' : '}')
  return { kind: 'container', parts }
}

/** `$name: pattern` binds the variable and also destructures the same field. */
function parsePatternField(parser: Parser): readonly PatternPart[] {
  const token = peek(parser)
  if (token.kind !== 'variable') {
    const key = parseKey(parser)
    expect(parser, ':')
    return [{ key, value: parsePattern(parser) }]
  }
  const variable = { key: textValue(token.text), value: parsePattern(parser) }
  return accept(parser, ':') ? [variable, { key: variable.key, value: parsePattern(parser) }] : [variable]
}

/** `?` after an access makes only that access optional. After any other term it is `try`. */
function optional(term: Filter, previous: Token): Filter {
  const isAccess = term.kind === 'index' || term.kind === 'slice' || term.kind === 'iterate'
  return isAccess && !term.isOptional && !isToken(previous, ')')
    ? { ...term, isOptional: true }
    : { kind: 'try', body: term }
}

function parsePostfix(parser: Parser): Filter {
  let term = parseTerm(parser)
  for (;;) {
    const token = peek(parser)
    if (token.kind === 'field') {
      parser.at++
      term = { kind: 'index', operand: term, key: textValue(token.text) }
    } else if (isToken(token, '.') && peek(parser, 1).kind === 'text') {
      parser.at++
      term = { kind: 'index', operand: term, key: parseTerm(parser) }
    } else if (isToken(token, '[') || (isToken(token, '.') && isToken(peek(parser, 1), '['))) {
      parser.at += isToken(token, '.') ? 2 : 1
      term = parseBrackets(parser, term)
    } else if (isToken(token, '?')) {
      term = optional(term, peek(parser, -1))
      parser.at++
    } else return term
  }
}

/** Parses the rest of an index, slice or iteration after `[`: `]`, `2]`, `1:]`, `:2]`. */
function parseBrackets(parser: Parser, operand: Filter): Filter {
  if (accept(parser, ']')) return { kind: 'iterate', operand }
  if (accept(parser, ':')) {
    const to = parsePipe(parser)
    expect(parser, ']')
    return { kind: 'slice', operand, from: NULL, to }
  }
  const key = parsePipe(parser)
  if (!accept(parser, ':')) {
    expect(parser, ']')
    return { kind: 'index', operand, key }
  }
  if (accept(parser, ']')) return { kind: 'slice', operand, from: key, to: NULL }
  const to = parsePipe(parser)
  expect(parser, ']')
  return { kind: 'slice', operand, from: key, to }
}

function parseTerm(parser: Parser): Filter {
  const token = advance(parser)
  switch (token.kind) {
    case 'number':
      return { kind: 'value', value: token.value }
    case 'text':
      return textFilter(parser, token.parts, 'text')
    case 'format':
      return parseFormat(parser, token.text)
    case 'field':
      return { kind: 'index', operand: IDENTITY, key: textValue(token.text) }
    case 'variable':
      return variableFilter(parser, token)
    case 'name':
      return parseCall(parser, token.text, token.at)
    case 'keyword':
      return parseKeyword(parser, token)
    case 'operator':
      return parseBracketed(parser, token)
    default:
      throw unexpected(token, parser.at === 1 && token.kind === 'wrong' ? 'end of file' : undefined)
  }
}

function parseFormat(parser: Parser, name: string): Filter {
  const next = peek(parser)
  if (next.kind !== 'text') return { kind: 'format', name }
  parser.at++
  return textFilter(parser, next.parts, name)
}

function textFilter(parser: Parser, parts: Extract<Token, { kind: 'text' }>['parts'], format: string): Filter {
  if (parts.length === 1) return textValue(parts[0] as string)
  const parsePart = (tokens: readonly Token[]): Filter => parseToEnd({ ...parser, tokens, at: 0 })
  return { kind: 'text', format, parts: parts.map((part) => (typeof part === 'string' ? part : parsePart(part))) }
}

function variableFilter({ source }: Parser, { text, at }: Extract<Token, { text: string }>): Filter {
  if (text !== '__loc__') return { kind: 'variable', name: `$${text}`, at }
  return { kind: 'value', value: objectOf({ file: '<top-level>', line: source.slice(0, at).split('\n').length }) }
}

const CONSTANTS: Readonly<Record<string, Json>> = { null: null, true: true, false: false }

function parseCall(parser: Parser, name: string, at: number): Filter {
  if (Object.hasOwn(CONSTANTS, name)) return { kind: 'value', value: CONSTANTS[name]! }
  const args: Filter[] = []
  if (accept(parser, '(')) {
    do args.push(parsePipe(parser))
    while (accept(parser, ';'))
    expect(parser, ')', "';' or ')'")
  }
  return { kind: 'call', name: `${name}/${args.length}`, args, at }
}

function parseKeyword(parser: Parser, token: Extract<Token, { text: string }>): Filter {
  if (token.text === 'if') return parseIf(parser)
  if (token.text === 'break') return { kind: 'break', name: parseLabelName(parser), at: token.at }
  if (['import', 'include', 'module'].includes(token.text)) throw notModelled(`the module directive "${token.text}"`)
  if (token.text === 'reduce' || token.text === 'foreach') return parseFold(parser, token.text)
  if (token.text !== 'try') throw unexpected(token, parser.at === 1 ? 'end of file' : undefined)
  const body = nested(parser, parseUnary)
  return accept(parser, 'catch') ? { kind: 'try', body, handler: nested(parser, parseUnary) } : { kind: 'try', body }
}

function parseIf(parser: Parser): Filter {
  const condition = parsePipe(parser)
  expect(parser, 'then')
  const then = parsePipe(parser)
  if (accept(parser, 'elif')) return { kind: 'if', condition, then, otherwise: nested(parser, parseIf) }
  const otherwise = accept(parser, 'else') ? parsePipe(parser) : IDENTITY
  expect(parser, 'end')
  return { kind: 'if', condition, then, otherwise }
}

function parseFold(parser: Parser, word: 'reduce' | 'foreach'): Filter {
  const source = nested(parser, parsePostfix)
  expect(parser, 'as')
  const patterns = parsePatterns(parser)
  expect(parser, '(')
  const start = parsePipe(parser)
  expect(parser, ';')
  const update = parsePipe(parser)
  const extract = word === 'foreach' && accept(parser, ';') ? parsePipe(parser) : undefined
  expect(parser, ')')
  return { kind: word, source, patterns, start, update, ...(extract && { extract }) }
}

function parseBracketed(parser: Parser, token: Extract<Token, { text: string }>): Filter {
  switch (token.text) {
    case '..':
      return { kind: 'everything' }
    case '.': {
      const next = peek(parser)
      return next.kind === 'text' ? { kind: 'index', operand: IDENTITY, key: parseTerm(parser) } : IDENTITY
    }
    case '(': {
      const inner = parsePipe(parser)
      expect(parser, ')')
      return inner
    }
    case '[': {
      if (accept(parser, ']')) return { kind: 'list' }
      const operand = parsePipe(parser)
      expect(parser, ']')
      return { kind: 'list', operand }
    }
    case '{':
      return parseObject(parser)
    default:
      throw unexpected(token, parser.at === 1 ? 'end of file' : undefined)
  }
}

function parseObject(parser: Parser): Filter {
  const entries: Entry[] = []
  while (!accept(parser, '}')) {
    entries.push(nested(parser, parseEntry))
    if (!isToken(peek(parser), '}')) expect(parser, ',', "'}'")
  }
  return { kind: 'object', entries }
}

/** `a: 1`, `"a b": 1`, `(.key): 1`, `a`, `$a`, `@base64 "x": 1`. */
function parseEntry(parser: Parser): Entry {
  const token = peek(parser)
  if (token.kind === 'variable') {
    parser.at++
    const variable = variableFilter(parser, token)
    if (accept(parser, ':')) return { key: variable, value: parseEntryValue(parser) }
    return { key: textValue(token.text), value: variable }
  }
  const key = parseKey(parser)
  if (accept(parser, ':')) return { key, value: parseEntryValue(parser) }
  if (isToken(token, '(')) throw unexpected(peek(parser))
  return { key, value: { kind: 'index', operand: IDENTITY, key } }
}

/** An object value may contain `|`, but a comma ends it unless it is in parentheses. */
function parseEntryValue(parser: Parser): Filter {
  const left = parseOperators(parser, 0)
  return accept(parser, '|') ? { kind: 'pipe', left, right: nested(parser, parseEntryValue) } : left
}

/** A constant key that is not a string is a compile error. */
function parseKey(parser: Parser): Filter {
  const token = advance(parser)
  if (token.kind === 'name' || token.kind === 'keyword') return textValue(token.text)
  if (token.kind === 'text') return textFilter(parser, token.parts, 'text')
  if (token.kind === 'format') return parseFormat(parser, token.text)
  if (!isToken(token, '(')) throw unexpected(token)
  const key = parsePipe(parser)
  expect(parser, ')')
  if (key.kind === 'value' && typeof key.value !== 'string')
    throw syntaxError(`Cannot use ${describeValue(key.value)} as object key`, token.at)
  return key
}

function parseToEnd(parser: Parser): Filter {
  const filter = parsePipe(parser)
  const next = peek(parser)
  if (next.kind !== 'end') throw unexpected(next, 'end of file')
  return filter
}

const parserFor = (source: string): Parser => ({ source, tokens: tokenize(source).value, depth: 0, at: 0 })

/** Throws a JqSyntaxError on invalid input. */
export const parseProgram = (source: string): Filter => parseToEnd(parserFor(source))

/** Parses a sequence of definitions without a main filter. */
export function parseDefinitions(source: string): readonly Definition[] {
  const parser = parserFor(source)
  const definitions: Definition[] = []
  while (accept(parser, 'def')) definitions.push(parseDefinition(parser))
  return definitions
}
