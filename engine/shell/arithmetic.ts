/**
 * Arithmetic expansion, `$(( … ))`: integers with C operators, variables and assignments.
 *
 * Left out: numbers beyond 2^53, bases other than 8, 10 and 16.
 */

export interface VariableAccess {
  readonly get: (name: string) => string
  readonly set: (name: string, value: string) => void
}

const TOKEN =
  /\s*(0[xX][0-9a-fA-F]+|\d+|[A-Za-z_]\w*|\+\+|--|\*\*|<<=?|>>=?|<=|>=|==|!=|&&|\|\||[-+*/%&|^]=|[-+*/%<>=!~&|^?:(),])/y

interface Cursor {
  readonly tokens: readonly string[]
  at: number
  readonly names: VariableAccess
}

export interface ArithmeticError {
  readonly arithmetic: string
}

const arithmeticError = (arithmetic: string): ArithmeticError => ({ arithmetic })

function tokenize(text: string): string[] {
  const tokens: string[] = []
  TOKEN.lastIndex = 0
  while (TOKEN.lastIndex < text.trimEnd().length) {
    const rest = text.slice(TOKEN.lastIndex).trim()
    const match = TOKEN.exec(text)
    if (!match) throw arithmeticError(`${text.trim()}: syntax error: operand expected (error token is "${rest}")`)
    tokens.push(match[1]!)
  }
  return tokens
}

/** Binary operators, from the lowest to the highest precedence. */
const PRECEDENCE_LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
  ['**'],
]

function divide(left: number, right: number, operation: (left: number, right: number) => number): number {
  if (right === 0) throw arithmeticError('division by 0')
  return operation(left, right)
}

const OPERATORS: Readonly<Record<string, (left: number, right: number) => number>> = {
  '||': (left, right) => Number(left !== 0 || right !== 0),
  '&&': (left, right) => Number(left !== 0 && right !== 0),
  '|': (left, right) => left | right,
  '^': (left, right) => left ^ right,
  '&': (left, right) => left & right,
  '==': (left, right) => Number(left === right),
  '!=': (left, right) => Number(left !== right),
  '<': (left, right) => Number(left < right),
  '<=': (left, right) => Number(left <= right),
  '>': (left, right) => Number(left > right),
  '>=': (left, right) => Number(left >= right),
  '<<': (left, right) => left * 2 ** right,
  '>>': (left, right) => Math.floor(left / 2 ** right),
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => divide(left, right, (a, b) => Math.trunc(a / b)),
  '%': (left, right) => divide(left, right, (a, b) => a % b),
  '**': (left, right) => left ** right,
}

const parseInteger = (text: string): number => {
  const value = /^-?0[0-7]+$/.test(text) ? Number.parseInt(text, 8) : Number(text === '' ? 0 : text)
  return Number.isInteger(value) ? value : 0
}

function evaluateBinary(cursor: Cursor, level: number): number {
  const operators = PRECEDENCE_LEVELS[level]
  if (!operators) return evaluateUnary(cursor)
  let left = evaluateBinary(cursor, level + 1)
  while (operators.includes(cursor.tokens[cursor.at] ?? '')) {
    const operator = cursor.tokens[cursor.at++]!
    left = OPERATORS[operator]!(left, evaluateBinary(cursor, level + 1))
  }
  return left
}

function evaluateUnary(cursor: Cursor): number {
  const token = cursor.tokens[cursor.at]
  if (token === '-' || token === '+' || token === '!' || token === '~') {
    cursor.at++
    const value = evaluateUnary(cursor)
    return token === '-' ? -value : token === '!' ? Number(value === 0) : token === '~' ? ~value : value
  }
  if (token === '++' || token === '--') {
    cursor.at++
    const name = cursor.tokens[cursor.at++] ?? ''
    return assign(cursor, name, parseInteger(cursor.names.get(name)) + (token === '++' ? 1 : -1))
  }
  return evaluateOperand(cursor)
}

function assign(cursor: Cursor, name: string, value: number): number {
  cursor.names.set(name, String(value))
  return value
}

function evaluateOperand(cursor: Cursor): number {
  const token = cursor.tokens[cursor.at++]
  if (token === undefined) throw arithmeticError('syntax error: operand expected')
  if (token === '(') {
    const value = evaluateExpression(cursor)
    if (cursor.tokens[cursor.at++] !== ')') throw arithmeticError("missing `)'")
    return value
  }
  if (!/^[A-Za-z_]/.test(token)) return parseInteger(token)
  const value = parseInteger(cursor.names.get(token))
  const next = cursor.tokens[cursor.at]
  if (next !== '++' && next !== '--') return value
  cursor.at++
  assign(cursor, token, value + (next === '++' ? 1 : -1))
  return value
}

function evaluateExpression(cursor: Cursor): number {
  const [name, operator] = [cursor.tokens[cursor.at] ?? '', cursor.tokens[cursor.at + 1] ?? '']
  if (/^[A-Za-z_]/.test(name) && /^([-+*/%&|^]|<<|>>)?=$/.test(operator)) {
    cursor.at += 2
    const right = evaluateExpression(cursor)
    const compute = OPERATORS[operator.slice(0, -1)]
    return assign(cursor, name, compute ? compute(parseInteger(cursor.names.get(name)), right) : right)
  }
  const value = evaluateBinary(cursor, 0)
  if (cursor.tokens[cursor.at] !== '?') return value
  cursor.at++
  const yes = evaluateExpression(cursor)
  cursor.at++
  const no = evaluateExpression(cursor)
  return value !== 0 ? yes : no
}

/** Returns the value or an error. */
export function evaluate(text: string, names: VariableAccess): number | ArithmeticError {
  try {
    const cursor: Cursor = { tokens: tokenize(text), at: 0, names }
    if (cursor.tokens.length === 0) return 0
    let value = evaluateExpression(cursor)
    while (cursor.tokens[cursor.at] === ',') {
      cursor.at++
      value = evaluateExpression(cursor)
    }
    return value
  } catch (thrown) {
    if (typeof thrown === 'object' && thrown !== null && 'arithmetic' in thrown) return thrown as ArithmeticError
    throw thrown
  }
}
