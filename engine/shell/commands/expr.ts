/**
 * The `expr` command, which evaluates its arguments as an expression: `expr 1 + 2`.
 *
 * Upstream: POSIX expr, GNU coreutils 9
 */
import { type CommandResult, simpleCommand } from '../command.ts'

type Value = string | number

interface Cursor {
  readonly all: readonly string[]
  at: number
}

interface ExprError {
  readonly expr: string
}

const exprError = (expr: string): ExprError => ({ expr })

const numberOf = (value: Value): number => {
  if (!/^-?\d+$/.test(String(value))) throw exprError('non-integer argument')
  return Number(value)
}

const isNullOrZero = (value: Value): boolean => value === '' || /^-?0+$/.test(String(value))

const areNumbers = (...values: readonly Value[]): boolean => values.every((value) => /^-?\d+$/.test(String(value)))

/** Compares numerically if both values are integers, and as strings otherwise. */
const compare = (left: Value, right: Value): number =>
  areNumbers(left, right) ? Number(left) - Number(right) : String(left) < String(right) ? -1 : Number(left !== right)

/** The length of the anchored match, or the first capture group if the pattern has one. */
function matchPattern(text: Value, pattern: Value): Value {
  const source = String(pattern).replaceAll(/\\([(){}])|([(){}|+?])/g, (_all, open, plain) => open ?? `\\${plain}`)
  const found = new RegExp(`^(?:${source.replace(/^\^/, '')})`).exec(String(text))
  return /\\\(/.test(String(pattern)) ? (found?.[1] ?? '') : (found?.[0].length ?? 0)
}

const divide = (left: Value, right: Value, by: (a: number, b: number) => number): number => {
  if (numberOf(right) === 0) throw exprError('division by zero')
  return by(numberOf(left), numberOf(right))
}

type Operator = (left: Value, right: Value) => Value

/** Binary operators, from the lowest to the highest precedence. */
const PRECEDENCE_LEVELS: readonly Readonly<Record<string, Operator>>[] = [
  { '|': (left, right) => (isNullOrZero(left) ? (isNullOrZero(right) ? 0 : right) : left) },
  { '&': (left, right) => (isNullOrZero(left) || isNullOrZero(right) ? 0 : left) },
  {
    '<': (left, right) => Number(compare(left, right) < 0),
    '<=': (left, right) => Number(compare(left, right) <= 0),
    '=': (left, right) => Number(compare(left, right) === 0),
    '==': (left, right) => Number(compare(left, right) === 0),
    '!=': (left, right) => Number(compare(left, right) !== 0),
    '>=': (left, right) => Number(compare(left, right) >= 0),
    '>': (left, right) => Number(compare(left, right) > 0),
  },
  { '+': (left, right) => numberOf(left) + numberOf(right), '-': (left, right) => numberOf(left) - numberOf(right) },
  {
    '*': (left, right) => numberOf(left) * numberOf(right),
    '/': (left, right) => divide(left, right, (a, b) => Math.trunc(a / b)),
    '%': (left, right) => divide(left, right, (a, b) => a % b),
  },
  { ':': matchPattern },
]

function next(cursor: Cursor): string {
  const token = cursor.all[cursor.at++]
  if (token === undefined) throw exprError(`syntax error: missing argument after ‘${cursor.all.at(-1)}’`)
  return token
}

/** Prefix keywords. */
const FUNCTIONS: Readonly<Record<string, (cursor: Cursor) => Value>> = {
  length: (cursor) => String(evaluatePrimary(cursor)).length,
  match: (cursor) => matchPattern(evaluatePrimary(cursor), evaluatePrimary(cursor)),
  index: (cursor) => {
    const [text, letters] = [String(evaluatePrimary(cursor)), String(evaluatePrimary(cursor))]
    return 1 + [...text].findIndex((letter) => letters.includes(letter))
  },
  substr: (cursor) => {
    const [text, from, length] = [
      String(evaluatePrimary(cursor)),
      numberOf(evaluatePrimary(cursor)),
      numberOf(evaluatePrimary(cursor)),
    ]
    return from < 1 || length < 1 ? '' : text.slice(from - 1, from - 1 + length)
  },
}

function evaluatePrimary(cursor: Cursor): Value {
  const token = next(cursor)
  if (Object.hasOwn(FUNCTIONS, token)) return FUNCTIONS[token]!(cursor)
  if (token !== '(') return token
  const value = evaluateLevel(cursor, 0)
  if (next(cursor) !== ')') throw exprError('syntax error: expecting ‘)’')
  return value
}

function evaluateLevel(cursor: Cursor, level: number): Value {
  const operators = PRECEDENCE_LEVELS[level]
  if (!operators) return evaluatePrimary(cursor)
  let value = evaluateLevel(cursor, level + 1)
  for (
    let token = cursor.all[cursor.at];
    token !== undefined && Object.hasOwn(operators, token);
    token = cursor.all[cursor.at]
  ) {
    cursor.at++
    value = operators[token]!(value, evaluateLevel(cursor, level + 1))
  }
  return value
}

function evaluate(all: readonly string[]): CommandResult {
  const cursor: Cursor = { all, at: 0 }
  const value = evaluateLevel(cursor, 0)
  if (cursor.at < all.length) throw exprError(`syntax error: unexpected argument ‘${all[cursor.at]}’`)
  return { out: `${value}\n`, code: isNullOrZero(value) ? 1 : 0 }
}

export const expr = simpleCommand(({ argv }) => {
  if (argv.length === 1) return { err: "expr: missing operand\nTry 'expr --help' for more information.\n", code: 2 }
  try {
    return evaluate(argv.slice(1))
  } catch (thrown) {
    if (typeof (thrown as Partial<ExprError>).expr !== 'string') throw thrown
    return { err: `expr: ${(thrown as ExprError).expr}\n`, code: 2 }
  }
}, 'Evaluate an expression: expr 1 + 2.')
