/**
 * Parses the subset of Python that manifests pass to `python3 -c` into a plain-data AST.
 *
 * Left out: functions, classes, exceptions, comprehensions, tuples, dictionaries, slices, format specifiers in
 * f-strings.
 */
export type Expression =
  | { readonly is: 'value'; readonly value: string | number | boolean | null }
  | { readonly is: 'name'; readonly name: string }
  | { readonly is: 'list'; readonly items: readonly Expression[] }
  | { readonly is: 'attribute'; readonly of: Expression; readonly name: string }
  | { readonly is: 'index'; readonly of: Expression; readonly at: Expression }
  | {
      readonly is: 'call'
      readonly of: Expression
      readonly words: readonly Expression[]
      readonly named: Readonly<Record<string, Expression>>
    }
  | { readonly is: 'operation'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  /** The pieces of an f-string. */
  | { readonly is: 'text'; readonly parts: readonly Expression[] }

export type Statement =
  | { readonly is: 'do'; readonly what: Expression }
  | { readonly is: 'set'; readonly name: string; readonly value: Expression }
  | { readonly is: 'if'; readonly test: Expression; readonly body: Block; readonly otherwise: Block }
  | { readonly is: 'while'; readonly test: Expression; readonly body: Block }
  | { readonly is: 'for'; readonly name: string; readonly over: Expression; readonly body: Block }
  | { readonly is: 'break' | 'continue' | 'pass' }

export type Block = readonly Statement[]

/** Thrown for unsupported syntax and caught at the entry point. */
export interface NotUnderstood {
  readonly line: string
}

interface Line {
  readonly indent: number
  readonly text: string
}

const TOKEN =
  /\s*(?:([fr]?)("""[\s\S]*?"""|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")|(\d+\.?\d*)|([A-Za-z_]\w*)|(\/\/|\*\*|[=!<>]=|[-+*/%<>=()[\],.]))/y

interface Token {
  readonly kind: 'text' | 'template' | 'number' | 'word' | 'sign' | 'end'
  readonly text: string
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\', "'": "'", '"': '"' }

function stringOf(prefix: string, quoted: string): string {
  const inside = quoted.startsWith('"""') ? quoted.slice(3, -3) : quoted.slice(1, -1)
  return prefix === 'r' ? inside : inside.replace(/\\(.)/g, (whole, letter) => ESCAPES[letter] ?? whole)
}

function tokensOf(line: string): readonly Token[] {
  const tokens: Token[] = []
  TOKEN.lastIndex = 0
  while (line.slice(TOKEN.lastIndex).trim() !== '') {
    const [, prefix = '', quoted, number, word, sign] = TOKEN.exec(line) ?? []
    if (quoted !== undefined)
      tokens.push({ kind: prefix === 'f' ? 'template' : 'text', text: stringOf(prefix, quoted) })
    else if (number !== undefined) tokens.push({ kind: 'number', text: number })
    else if (word !== undefined) tokens.push({ kind: 'word', text: word })
    else if (sign !== undefined) tokens.push({ kind: 'sign', text: sign })
    else throw { line } satisfies NotUnderstood
  }
  return [...tokens, { kind: 'end', text: '' }]
}

interface Cursor {
  readonly line: string
  readonly tokens: readonly Token[]
  at: number
}

const now = ({ tokens, at }: Cursor): Token => tokens[at]!

function takes(cursor: Cursor, text: string): boolean {
  const { kind, text: found } = now(cursor)
  const isThere = (kind === 'sign' || kind === 'word') && found === text
  if (isThere) cursor.at++
  return isThere
}

function expect(cursor: Cursor, text: string): void {
  if (!takes(cursor, text)) throw { line: cursor.line } satisfies NotUnderstood
}

/** Binary operators, from the lowest to the highest precedence. */
const LEVELS: readonly (readonly string[])[] = [
  ['or'],
  ['and'],
  ['==', '!=', '<=', '>=', '<', '>', 'in', 'not in'],
  ['+', '-'],
  ['*', '//', '/', '%'],
]

const takesOperator = (cursor: Cursor, operator: string): boolean => {
  const [first = '', second] = operator.split(' ')
  if (second === undefined) return takes(cursor, first)
  return cursor.tokens[cursor.at + 1]?.text === second && takes(cursor, first) && takes(cursor, second)
}

function expression(cursor: Cursor, level = 0): Expression {
  const operators = LEVELS[level]
  if (!operators) return unary(cursor)
  let left = expression(cursor, level + 1)
  for (;;) {
    const operator = operators.find((one) => takesOperator(cursor, one))
    if (operator === undefined) return left
    left = { is: 'operation', operator, left, right: expression(cursor, level + 1) }
  }
}

const ZERO: Expression = { is: 'value', value: 0 }
const TRUE: Expression = { is: 'value', value: true }

function unary(cursor: Cursor): Expression {
  if (takes(cursor, '-')) return { is: 'operation', operator: '-', left: ZERO, right: unary(cursor) }
  if (takes(cursor, 'not')) return { is: 'operation', operator: 'not', left: TRUE, right: expression(cursor, 2) }
  return behind(cursor, atom(cursor))
}

function atom(cursor: Cursor): Expression {
  const { kind, text } = now(cursor)
  if (takes(cursor, '[')) return { is: 'list', items: listUntil(cursor, ']').words }
  if (takes(cursor, '(')) {
    const inside = expression(cursor)
    expect(cursor, ')')
    return inside
  }
  cursor.at++
  if (kind === 'text') return { is: 'value', value: text }
  if (kind === 'template') return templateOf(text)
  if (kind === 'number') return { is: 'value', value: Number(text) }
  if (kind === 'word') return text in CONSTANTS ? { is: 'value', value: CONSTANTS[text]! } : { is: 'name', name: text }
  throw { line: cursor.line } satisfies NotUnderstood
}

const CONSTANTS: Readonly<Record<string, boolean | null>> = { True: true, False: false, None: null }

const templateOf = (text: string): Expression => ({
  is: 'text',
  parts: text
    .split(/(\{[^}]*\})/)
    .map((part) => (part.startsWith('{') ? readExpression(part.slice(1, -1)) : { is: 'value', value: part })),
})

function listUntil(cursor: Cursor, end: string) {
  const words: Expression[] = []
  const named: Record<string, Expression> = {}
  while (!takes(cursor, end)) {
    const { kind, text } = now(cursor)
    if (kind === 'word' && cursor.tokens[cursor.at + 1]?.text === '=') {
      cursor.at += 2
      named[text] = expression(cursor)
    } else words.push(expression(cursor))
    if (!takes(cursor, ',') && now(cursor).text !== end) throw { line: cursor.line } satisfies NotUnderstood
  }
  return { words, named }
}

/** Calls, indexes and attributes. */
function behind(cursor: Cursor, of: Expression): Expression {
  if (takes(cursor, '(')) return behind(cursor, { is: 'call', of, ...listUntil(cursor, ')') })
  if (takes(cursor, '.')) return behind(cursor, { is: 'attribute', of, name: cursor.tokens[cursor.at++]!.text })
  if (!takes(cursor, '[')) return of
  const at = expression(cursor)
  expect(cursor, ']')
  return behind(cursor, { is: 'index', of, at })
}

export function readExpression(line: string): Expression {
  const cursor: Cursor = { line, tokens: tokensOf(line), at: 0 }
  const found = expression(cursor)
  if (now(cursor).kind !== 'end') throw { line } satisfies NotUnderstood
  return found
}

const isOpen = (text: string): boolean => {
  const signs = text.replace(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g, '')
  return (signs.match(/[([]/g)?.length ?? 0) > (signs.match(/[)\]]/g)?.length ?? 0)
}

function linesOf(program: string): readonly Line[] {
  const lines: Line[] = []
  let open = ''
  for (const raw of program.split('\n')) {
    const whole = open + (open ? ` ${raw.trim()}` : raw.replace(/(^|\s)#.*$/, '').trimEnd())
    open = isOpen(whole) ? whole : ''
    if (open || whole.trim() === '') continue
    lines.push({ indent: whole.length - whole.trimStart().length, text: whole.trim() })
  }
  return lines
}

const SIMPLE: Readonly<Record<string, Statement>> = {
  break: { is: 'break' },
  continue: { is: 'continue' },
  pass: { is: 'pass' },
}

function simple(text: string): Statement {
  if (/^(?:import|from)\s/.test(text)) return { is: 'pass' }
  if (SIMPLE[text]) return SIMPLE[text]
  const [, name, operator = '', value = ''] = /^([A-Za-z_]\w*)\s*([-+*/]?)=(?!=)\s*(.*)$/s.exec(text) ?? []
  if (name === undefined) return { is: 'do', what: readExpression(text) }
  const right = readExpression(value)
  const left: Expression = { is: 'name', name }
  return { is: 'set', name, value: operator ? { is: 'operation', operator, left, right } : right }
}

const simpleOnes = (text: string): Block =>
  text
    .split(/;\s*(?=(?:[^'"]|'[^']*'|"[^"]*")*$)/)
    .filter(Boolean)
    .map(simple)

interface Reader {
  readonly lines: readonly Line[]
  at: number
}

const COMPOUND = /^(if|elif|else|while|for)\b(.*?):(?!=)\s*((?:[^:'"]|'[^']*'|"[^"]*")*)$/s

/** Parses the body of a compound statement, either after the colon or as an indented block. */
function bodyOf(reader: Reader, { indent }: Line, rest: string): Block {
  return rest ? simpleOnes(rest) : block(reader, indent + 1)
}

function otherwiseOf(reader: Reader, indent: number): Block {
  const next = reader.lines[reader.at]
  if (!next || next.indent !== indent || !/^(?:elif|else)\b/.test(next.text)) return []
  return compound(reader)
}

/** `elif` is parsed as an `if` nested in `else`. */
function compound(reader: Reader): Block {
  const line = reader.lines[reader.at++]!
  const [, word, head = '', rest = ''] = COMPOUND.exec(line.text) ?? []
  if (word === undefined) return simpleOnes(line.text)
  if (word === 'else') return bodyOf(reader, line, rest)
  if (word === 'for') {
    const [, name = '', over = ''] = /^\s*(\w+)\s+in\s+(.*)$/s.exec(head) ?? []
    return [{ is: 'for', name, over: readExpression(over), body: bodyOf(reader, line, rest) }]
  }
  const test = readExpression(head)
  const body = bodyOf(reader, line, rest)
  if (word === 'while') return [{ is: 'while', test, body }]
  return [{ is: 'if', test, body, otherwise: otherwiseOf(reader, line.indent) }]
}

function block(reader: Reader, least: number): Block {
  const found: Statement[] = []
  while ((reader.lines[reader.at]?.indent ?? -1) >= least) found.push(...compound(reader))
  return found
}

export const readProgram = (text: string): Block => block({ lines: linesOf(text), at: 0 }, 0)
