/** The AST, tokenizer and parser for awk. */

export type Expression =
  | { readonly is: 'number'; readonly value: number }
  | { readonly is: 'text'; readonly value: string }
  | { readonly is: 'match'; readonly source: string }
  | { readonly is: 'variable'; readonly name: string }
  | { readonly is: 'field'; readonly index: Expression }
  | { readonly is: 'element'; readonly name: string; readonly index: readonly Expression[] }
  | { readonly is: 'assign'; readonly target: Expression; readonly operator: string; readonly value: Expression }
  | { readonly is: 'step'; readonly target: Expression; readonly by: 1 | -1; readonly before: boolean }
  | { readonly is: 'unary'; readonly operator: string; readonly of: Expression }
  | { readonly is: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | {
      readonly is: 'choice'
      readonly condition: Expression
      readonly whenTrue: Expression
      readonly whenFalse: Expression
    }
  | { readonly is: 'in'; readonly index: readonly Expression[]; readonly name: string }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Expression[] }

export type Statement =
  | { readonly is: 'expression'; readonly value: Expression }
  | {
      readonly is: 'print'
      readonly args: readonly Expression[]
      readonly formatted: boolean
      /** The redirection target of `>` or `>>`. */
      readonly into?: Expression
      readonly isAdded?: true
    }
  | { readonly is: 'block'; readonly body: readonly Statement[] }
  | { readonly is: 'if'; readonly condition: Expression; readonly then: Statement; readonly otherwise?: Statement }
  | { readonly is: 'while'; readonly condition: Expression; readonly body: Statement; readonly atLeastOnce: boolean }
  | {
      readonly is: 'for'
      readonly first?: Statement
      readonly condition?: Expression
      readonly next?: Statement
      readonly body: Statement
    }
  | { readonly is: 'each'; readonly variable: string; readonly name: string; readonly body: Statement }
  | { readonly is: 'delete'; readonly name: string; readonly index?: readonly Expression[] }
  | { readonly is: 'jump'; readonly to: 'next' | 'exit' | 'break' | 'continue'; readonly value?: Expression }

export interface Rule {
  readonly when: 'BEGIN' | 'END' | 'line'
  readonly pattern?: Expression
  /** The end of a range `/a/,/b/`. */
  readonly until?: Expression
  /** Undefined prints the line. */
  readonly action?: Statement
}

export interface AwkError {
  readonly awk: string
}

const awkError = (awk: string): AwkError => ({ awk })

interface Token {
  readonly is: 'number' | 'text' | 'match' | 'name' | 'call' | 'operator' | 'newline' | 'end'
  readonly text: string
}

const OPERATORS = [
  '&&',
  '||',
  '==',
  '!=',
  '<=',
  '>=',
  '++',
  '--',
  '+=',
  '-=',
  '*=',
  '/=',
  '%=',
  '^=',
  '!~',
  '{',
  '}',
  '(',
  ')',
  '[',
  ']',
  ';',
  ',',
  '+',
  '-',
  '*',
  '/',
  '%',
  '^',
  '!',
  '<',
  '>',
  '~',
  '?',
  ':',
  '=',
  '$',
  '|',
]

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\', '"': '"', '/': '/' }

/** A slash starts a regular expression unless the previous token is an operand. */
const mayDivide = (last: Token | undefined): boolean =>
  last !== undefined &&
  (last.is === 'number' ||
    last.is === 'name' ||
    last.is === 'text' ||
    last.text === ')' ||
    last.text === ']' ||
    last.text === '$')

function readQuoted(text: string, from: number, quote: string): readonly [string, number] {
  let value = ''
  for (let at = from + 1; at < text.length; at++) {
    const char = text.charAt(at)
    if (char === quote) return [value, at + 1]
    if (char === '\\' && quote === '"') value += ESCAPES[text.charAt(++at)] ?? `\\${text.charAt(at)}`
    else if (char === '\\' && text.charAt(at + 1) === '/') value += text.charAt(++at)
    else value += char
  }
  throw awkError(`unterminated ${quote === '"' ? 'string' : 'regular expression'}`)
}

const TOKEN_PATTERNS: readonly (readonly [Token['is'], RegExp])[] = [
  ['number', /\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+/y],
  ['call', /[A-Za-z_]\w*(?=\()/y],
  ['name', /[A-Za-z_]\w*/y],
]

function tokenAt(text: string, at: number): Token | undefined {
  for (const [is, pattern] of TOKEN_PATTERNS) {
    pattern.lastIndex = at
    const found = pattern.exec(text)?.[0]
    if (found !== undefined) return { is, text: found }
  }
  const operator = OPERATORS.find((candidate) => text.startsWith(candidate, at))
  return operator === undefined ? undefined : { is: 'operator', text: operator }
}

function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = []
  for (let at = 0; at < text.length; ) {
    const char = text.charAt(at)
    const quoted = char === '"' || (char === '/' && !mayDivide(tokens.at(-1)))
    if (char === '\n') tokens.push({ is: 'newline', text: '\n' })
    if (/\s/.test(char)) at++
    else if (text.startsWith('\\\n', at)) at += 2
    else if (char === '#') at = text.indexOf('\n', at) < 0 ? text.length : text.indexOf('\n', at)
    else if (quoted) {
      const [value, end] = readQuoted(text, at, char)
      tokens.push({ is: char === '"' ? 'text' : 'match', text: value })
      at = end
    } else {
      const token = tokenAt(text, at)
      if (!token) throw awkError(`syntax error at source line 1: unexpected ${char}`)
      tokens.push(token)
      at += token.text.length
    }
  }
  return [...tokens, { is: 'end', text: 'end of program' }]
}

interface Cursor {
  readonly tokens: readonly Token[]
  at: number
  /**
   * The parenthesis depth. In a `print` statement, `>` is a comparison inside parentheses and a redirection outside.
   */
  depth: number
  /** Set while parsing the arguments of `print`. */
  isPrinted: boolean
}

const peek = (cursor: Cursor): Token => cursor.tokens[cursor.at]!

const isNext = (cursor: Cursor, text: string): boolean =>
  peek(cursor).is !== 'text' && peek(cursor).is !== 'match' && peek(cursor).text === text

function accept(cursor: Cursor, text: string): boolean {
  if (!isNext(cursor, text)) return false
  cursor.at++
  return true
}

function expect(cursor: Cursor, text: string): void {
  if (!accept(cursor, text))
    throw awkError(`syntax error at source line 1: expected ${text} and found ${peek(cursor).text}`)
}

function skipTerminators(cursor: Cursor): void {
  while (peek(cursor).is === 'newline' || isNext(cursor, ';')) cursor.at++
}

const skipNewlines = (cursor: Cursor): void => {
  while (peek(cursor).is === 'newline') cursor.at++
}

/** Binary operators, from the lowest to the highest precedence. */
const PRECEDENCE_LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['~', '!~'],
  ['<', '<=', '==', '!=', '>', '>='],
  ['concatenation'],
  ['+', '-'],
  ['*', '/', '%'],
]

const ASSIGNMENTS = ['=', '+=', '-=', '*=', '/=', '%=', '^=']

export function parseExpression(cursor: Cursor): Expression {
  const left = parseTernary(cursor)
  const operator = peek(cursor).text
  if (peek(cursor).is !== 'operator' || !ASSIGNMENTS.includes(operator)) return left
  cursor.at++
  return { is: 'assign', target: left, operator: operator.slice(0, -1), value: parseExpression(cursor) }
}

function parseTernary(cursor: Cursor): Expression {
  const condition = parseIn(cursor)
  if (!accept(cursor, '?')) return condition
  const whenTrue = parseExpression(cursor)
  expect(cursor, ':')
  return { is: 'choice', condition, whenTrue, whenFalse: parseExpression(cursor) }
}

function parseIn(cursor: Cursor): Expression {
  const left = parseBinary(cursor, 0)
  if (!accept(cursor, 'in')) return left
  return { is: 'in', index: [left], name: cursor.tokens[cursor.at++]!.text }
}

const BEGINS_OPERAND = new Set(['$', '!', '(', '-', '+', '++', '--'])

/** Adjacent operands are concatenated: `$1 " " $2`. A leading sign is parsed as a binary operator instead. */
function beginsOperand({ is, text }: Token): boolean {
  if (is === 'number' || is === 'text' || is === 'call') return true
  if (is === 'name') return text !== 'in'
  return is === 'operator' && BEGINS_OPERAND.has(text) && text !== '-' && text !== '+'
}

function parseBinary(cursor: Cursor, level: number): Expression {
  const operators = PRECEDENCE_LEVELS[level]
  if (!operators) return parseUnary(cursor)
  let left = parseBinary(cursor, level + 1)
  for (;;) {
    const token = peek(cursor)
    if (operators[0] === 'concatenation') {
      if (!beginsOperand(token)) return left
      left = { is: 'binary', operator: 'concatenation', left, right: parseBinary(cursor, level + 1) }
    } else if (token.text === '>' && cursor.isPrinted && cursor.depth === 0) return left
    else if (token.is === 'operator' && operators.includes(token.text)) {
      cursor.at++
      skipNewlines(cursor)
      left = { is: 'binary', operator: token.text, left, right: parseBinary(cursor, level + 1) }
    } else return left
  }
}

function parseUnary(cursor: Cursor): Expression {
  for (const operator of ['!', '-', '+'])
    if (accept(cursor, operator)) return { is: 'unary', operator, of: parseUnary(cursor) }
  const base = parsePostfix(cursor)
  return accept(cursor, '^') ? { is: 'binary', operator: '^', left: base, right: parseUnary(cursor) } : base
}

function parsePostfix(cursor: Cursor): Expression {
  if (accept(cursor, '++')) return { is: 'step', target: parseOperand(cursor), by: 1, before: true }
  if (accept(cursor, '--')) return { is: 'step', target: parseOperand(cursor), by: -1, before: true }
  const target = parseOperand(cursor)
  if (accept(cursor, '++')) return { is: 'step', target, by: 1, before: false }
  return accept(cursor, '--') ? { is: 'step', target, by: -1, before: false } : target
}

function parseArguments(cursor: Cursor, end: string): readonly Expression[] {
  const args: Expression[] = []
  cursor.depth++
  while (!accept(cursor, end)) {
    args.push(parseExpression(cursor))
    if (!isNext(cursor, end)) expect(cursor, ',')
  }
  cursor.depth--
  return args
}

function parseGrouped(cursor: Cursor): Expression {
  const inside = parseArguments(cursor, ')')
  if (accept(cursor, 'in')) return { is: 'in', index: inside, name: cursor.tokens[cursor.at++]!.text }
  if (inside.length !== 1) throw awkError('syntax error at source line 1: unexpected list in parentheses')
  return inside[0]!
}

function parseOperand(cursor: Cursor): Expression {
  const token = cursor.tokens[cursor.at++]!
  if (token.is === 'number') return { is: 'number', value: Number(token.text) }
  if (token.is === 'text') return { is: 'text', value: token.text }
  if (token.is === 'match') return { is: 'match', source: token.text }
  if (token.is === 'call') {
    expect(cursor, '(')
    return { is: 'call', name: token.text, args: parseArguments(cursor, ')') }
  }
  if (token.is === 'name')
    return accept(cursor, '[')
      ? { is: 'element', name: token.text, index: parseArguments(cursor, ']') }
      : nameOrCall(token.text)
  if (token.text === '$')
    return { is: 'field', index: accept(cursor, '++') ? unsupported('$++') : parseOperand(cursor) }
  if (token.text === '(') return parseGrouped(cursor)
  throw awkError(`syntax error at source line 1: unexpected ${token.text}`)
}

const unsupported = (feature: string): never => {
  throw awkError(`${feature} is not modelled`)
}

/** `length` may be called without parentheses. */
const nameOrCall = (name: string): Expression =>
  name === 'length' ? { is: 'call', name, args: [] } : { is: 'variable', name }

/** The precedence level of a redirection target, which may be a concatenation: `> $1 ".txt"`. */
const CONCATENATION_LEVEL = PRECEDENCE_LEVELS.findIndex(([first]) => first === 'concatenation')

function parsePrint(cursor: Cursor, formatted: boolean): Statement {
  const args: Expression[] = []
  const ends = () =>
    ['>', ';', '}'].some((end) => isNext(cursor, end)) || peek(cursor).is === 'newline' || peek(cursor).is === 'end'
  cursor.isPrinted = true
  while (!ends()) {
    args.push(...parsePrintArguments(cursor))
    if (isNext(cursor, '|')) unsupported('print into a command')
    if (!ends()) expect(cursor, ',')
  }
  cursor.isPrinted = false
  if (!accept(cursor, '>')) return { is: 'print', args, formatted }
  const isAdded = accept(cursor, '>')
  return { is: 'print', args, formatted, into: parseBinary(cursor, CONCATENATION_LEVEL), ...(isAdded && { isAdded }) }
}

/** `print (a, b)` and `print a, b` are the same. */
function parsePrintArguments(cursor: Cursor): readonly Expression[] {
  const start = cursor.at
  if (accept(cursor, '(')) {
    const inside = parseArguments(cursor, ')')
    if (inside.length > 1) return inside
    cursor.at = start
  }
  return [parseExpression(cursor)]
}

function parseBlock(cursor: Cursor): Statement {
  const body: Statement[] = []
  for (skipTerminators(cursor); !accept(cursor, '}'); skipTerminators(cursor)) {
    if (peek(cursor).is === 'end') throw awkError('syntax error at source line 1: missing }')
    body.push(parseStatement(cursor))
  }
  return { is: 'block', body }
}

function parseIf(cursor: Cursor): Statement {
  const condition = parseCondition(cursor)
  const then = parseStatement(cursor)
  const mark = cursor.at
  skipTerminators(cursor)
  if (accept(cursor, 'else')) return { is: 'if', condition, then, otherwise: parseStatement(cursor) }
  cursor.at = mark
  return { is: 'if', condition, then }
}

function parseCondition(cursor: Cursor): Expression {
  expect(cursor, '(')
  const condition = parseExpression(cursor)
  expect(cursor, ')')
  return condition
}

function parseFor(cursor: Cursor): Statement {
  expect(cursor, '(')
  const [variable, word, name, close] = cursor.tokens.slice(cursor.at, cursor.at + 4)
  if (word?.text === 'in' && close?.text === ')') {
    cursor.at += 4
    return { is: 'each', variable: variable!.text, name: name!.text, body: parseStatement(cursor) }
  }
  const first = isNext(cursor, ';') ? undefined : parseStatement(cursor)
  expect(cursor, ';')
  const condition = isNext(cursor, ';') ? undefined : parseExpression(cursor)
  expect(cursor, ';')
  const next = isNext(cursor, ')') ? undefined : parseStatement(cursor)
  expect(cursor, ')')
  return {
    is: 'for',
    ...(first && { first }),
    ...(condition && { condition }),
    ...(next && { next }),
    body: parseStatement(cursor),
  }
}

function parseDo(cursor: Cursor): Statement {
  const body = parseStatement(cursor)
  skipTerminators(cursor)
  expect(cursor, 'while')
  return { is: 'while', condition: parseCondition(cursor), body, atLeastOnce: true }
}

function parseDelete(cursor: Cursor): Statement {
  const name = cursor.tokens[cursor.at++]!.text
  return accept(cursor, '[') ? { is: 'delete', name, index: parseArguments(cursor, ']') } : { is: 'delete', name }
}

function parseJump(cursor: Cursor, to: 'next' | 'exit' | 'break' | 'continue'): Statement {
  const valued = to === 'exit' && (peek(cursor).is === 'number' || peek(cursor).is === 'name')
  return { is: 'jump', to, ...(valued && { value: parseExpression(cursor) }) }
}

const STATEMENTS: Readonly<Record<string, (cursor: Cursor) => Statement>> = {
  '{': parseBlock,
  print: (cursor) => parsePrint(cursor, false),
  printf: (cursor) => parsePrint(cursor, true),
  if: parseIf,
  while: (cursor) => ({
    is: 'while',
    condition: parseCondition(cursor),
    body: parseStatement(cursor),
    atLeastOnce: false,
  }),
  do: parseDo,
  for: parseFor,
  delete: parseDelete,
  next: (cursor) => parseJump(cursor, 'next'),
  exit: (cursor) => parseJump(cursor, 'exit'),
  break: (cursor) => parseJump(cursor, 'break'),
  continue: (cursor) => parseJump(cursor, 'continue'),
}

function parseStatement(cursor: Cursor): Statement {
  skipNewlines(cursor)
  const token = peek(cursor)
  const parse = token.is === 'text' || token.is === 'match' ? undefined : STATEMENTS[token.text]
  if (!parse || !Object.hasOwn(STATEMENTS, token.text)) return { is: 'expression', value: parseExpression(cursor) }
  cursor.at++
  return parse(cursor)
}

function parseRule(cursor: Cursor): Rule {
  const when = accept(cursor, 'BEGIN') ? 'BEGIN' : accept(cursor, 'END') ? 'END' : 'line'
  if (isNext(cursor, 'function')) unsupported('function')
  const pattern = when === 'line' && !isNext(cursor, '{') ? parseExpression(cursor) : undefined
  const until = pattern && accept(cursor, ',') ? parseExpression(cursor) : undefined
  const action = accept(cursor, '{') ? parseBlock(cursor) : undefined
  return { when, ...(pattern && { pattern }), ...(until && { until }), ...(action && { action }) }
}

/** Parses a program. Throws an AwkError. */
export function parseProgram(text: string): readonly Rule[] {
  const cursor: Cursor = { tokens: tokenize(text), at: 0, depth: 0, isPrinted: false }
  const rules: Rule[] = []
  for (skipTerminators(cursor); peek(cursor).is !== 'end'; skipTerminators(cursor)) rules.push(parseRule(cursor))
  return rules
}
