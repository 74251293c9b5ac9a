/**
 * The `expr` command, which evaluates its arguments as an expression: `expr 1 + 2`.
 *
 * Upstream: POSIX expr, GNU coreutils 9
 */
import { atOnce, type Finished } from '../command.ts'

type Value = string | number

interface Words {
  readonly all: readonly string[]
  at: number
}

interface Wrong {
  readonly expr: string
}

const wrong = (expr: string): Wrong => ({ expr })

const numberOf = (value: Value): number => {
  if (!/^-?\d+$/.test(String(value))) throw wrong('non-integer argument')
  return Number(value)
}

const isNothing = (value: Value): boolean => value === '' || /^-?0+$/.test(String(value))

const areNumbers = (...values: readonly Value[]): boolean => values.every((value) => /^-?\d+$/.test(String(value)))

/** Compares numerically if both values are integers, and as strings otherwise. */
const order = (one: Value, other: Value): number =>
  areNumbers(one, other) ? Number(one) - Number(other) : String(one) < String(other) ? -1 : Number(one !== other)

/** The length of the anchored match, or the first capture group if the pattern has one. */
function matched(text: Value, pattern: Value): Value {
  const source = String(pattern).replaceAll(/\\([(){}])|([(){}|+?])/g, (_all, open, plain) => open ?? `\\${plain}`)
  const found = new RegExp(`^(?:${source.replace(/^\^/, '')})`).exec(String(text))
  return /\\\(/.test(String(pattern)) ? (found?.[1] ?? '') : (found?.[0].length ?? 0)
}

const divided = (one: Value, other: Value, by: (a: number, b: number) => number): number => {
  if (numberOf(other) === 0) throw wrong('division by zero')
  return by(numberOf(one), numberOf(other))
}

type Operator = (one: Value, other: Value) => Value

/** Binary operators, from the lowest to the highest precedence. */
const LEVELS: readonly Readonly<Record<string, Operator>>[] = [
  { '|': (one, other) => (isNothing(one) ? (isNothing(other) ? 0 : other) : one) },
  { '&': (one, other) => (isNothing(one) || isNothing(other) ? 0 : one) },
  {
    '<': (one, other) => Number(order(one, other) < 0),
    '<=': (one, other) => Number(order(one, other) <= 0),
    '=': (one, other) => Number(order(one, other) === 0),
    '==': (one, other) => Number(order(one, other) === 0),
    '!=': (one, other) => Number(order(one, other) !== 0),
    '>=': (one, other) => Number(order(one, other) >= 0),
    '>': (one, other) => Number(order(one, other) > 0),
  },
  { '+': (one, other) => numberOf(one) + numberOf(other), '-': (one, other) => numberOf(one) - numberOf(other) },
  {
    '*': (one, other) => numberOf(one) * numberOf(other),
    '/': (one, other) => divided(one, other, (a, b) => Math.trunc(a / b)),
    '%': (one, other) => divided(one, other, (a, b) => a % b),
  },
  { ':': matched },
]

function next(words: Words): string {
  const word = words.all[words.at++]
  if (word === undefined) throw wrong(`syntax error: missing argument after ‘${words.all.at(-1)}’`)
  return word
}

/** Prefix keywords. */
const FUNCTIONS: Readonly<Record<string, (words: Words) => Value>> = {
  length: (words) => String(single(words)).length,
  match: (words) => matched(single(words), single(words)),
  index: (words) => {
    const [text, letters] = [String(single(words)), String(single(words))]
    return 1 + [...text].findIndex((letter) => letters.includes(letter))
  },
  substr: (words) => {
    const [text, from, length] = [String(single(words)), numberOf(single(words)), numberOf(single(words))]
    return from < 1 || length < 1 ? '' : text.slice(from - 1, from - 1 + length)
  },
}

function single(words: Words): Value {
  const word = next(words)
  if (Object.hasOwn(FUNCTIONS, word)) return FUNCTIONS[word]!(words)
  if (word !== '(') return word
  const value = valueAt(words, 0)
  if (next(words) !== ')') throw wrong('syntax error: expecting ‘)’')
  return value
}

function valueAt(words: Words, level: number): Value {
  const operators = LEVELS[level]
  if (!operators) return single(words)
  let value = valueAt(words, level + 1)
  for (
    let word = words.all[words.at];
    word !== undefined && Object.hasOwn(operators, word);
    word = words.all[words.at]
  ) {
    words.at++
    value = operators[word]!(value, valueAt(words, level + 1))
  }
  return value
}

function computed(all: readonly string[]): Finished {
  const words: Words = { all, at: 0 }
  const value = valueAt(words, 0)
  if (words.at < all.length) throw wrong(`syntax error: unexpected argument ‘${all[words.at]}’`)
  return { out: `${value}\n`, code: isNothing(value) ? 1 : 0 }
}

export const expr = atOnce(({ argv }) => {
  if (argv.length === 1) return { err: "expr: missing operand\nTry 'expr --help' for more information.\n", code: 2 }
  try {
    return computed(argv.slice(1))
  } catch (thrown) {
    if (typeof (thrown as Partial<Wrong>).expr !== 'string') throw thrown
    return { err: `expr: ${(thrown as Wrong).expr}\n`, code: 2 }
  }
}, 'Evaluate an expression: expr 1 + 2.')
