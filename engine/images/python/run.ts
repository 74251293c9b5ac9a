/**
 * Interprets a Python program until it sleeps or exits. To resume, it replays the program from the start up to the next
 * sleep, which is safe because the program's inputs cannot change.
 */
import { type Millis, seconds } from '../../std/time.ts'
import type { Block, Expression, Statement } from './parse.ts'

export type Value = string | number | boolean | null | readonly Value[]

export interface Surroundings {
  readonly environment: ReadonlyMap<string, string>
  readonly hostname: string
  readonly argv: readonly string[]
}

interface Run extends Surroundings {
  readonly names: Map<string, Value>
  printed: string
  /** The number of sleeps still to skip during replay. */
  sleeps: number
  steps: number
}

/** Why execution stopped. */
export type Rest = { readonly exit: number; readonly error?: string } | { readonly sleep: Millis }

type Leap = Rest | { readonly leaves: 'break' | 'continue' }

const MOST_STEPS = 100_000

const fail = (error: string): never => {
  throw { exit: 1, error } satisfies Rest
}

const isTrue = (value: Value): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value))

export function shown(value: Value, inside = false): string {
  if (value === null) return 'None'
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (typeof value === 'string') return inside ? `'${value}'` : value
  return typeof value === 'number' ? String(value) : `[${value.map((one) => shown(one, true)).join(', ')}]`
}

const truth = (value: Value): string => JSON.stringify(value)

const contains = (all: Value, one: Value): boolean =>
  typeof all === 'string' ? all.includes(String(one)) : (all as readonly Value[]).some((it) => truth(it) === truth(one))

const remainder = (left: number, right: number): number => ((left % right) + right) % right

const OPERATIONS: Readonly<Record<string, (left: never, right: never) => Value>> = {
  '+': (left: number, right: number) => left + right,
  '-': (left: number, right: number) => left - right,
  '*': (left: number | string, right: number) =>
    typeof left === 'string' ? left.repeat(Math.max(0, right)) : left * right,
  '/': (left: number, right: number) => left / right,
  '//': (left: number, right: number) => Math.floor(left / right),
  '%': remainder,
  '==': (left: Value, right: Value) => truth(left) === truth(right),
  '!=': (left: Value, right: Value) => truth(left) !== truth(right),
  '<': (left: number, right: number) => left < right,
  '>': (left: number, right: number) => left > right,
  '<=': (left: number, right: number) => left <= right,
  '>=': (left: number, right: number) => left >= right,
  in: (left: Value, right: Value) => contains(right, left),
  'not in': (left: Value, right: Value) => !contains(right, left),
  not: (_left: Value, right: Value) => !isTrue(right),
}

type Named = Readonly<Record<string, Value>>

type Function = (run: Run, words: readonly Value[], named: Named) => Value

const end: Function = (_run, [code = 0]) => {
  throw (typeof code === 'string' ? { exit: 1, error: code } : { exit: Number(code) & 255 }) satisfies Rest
}

const getVariable: Function = ({ environment }, [name, otherwise = null]) => environment.get(String(name)) ?? otherwise

function toNumber(_run: Run, [value = 0]: readonly Value[]): Value {
  if (value === null)
    return fail("TypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'")
  const number = Math.trunc(Number(value))
  return Number.isNaN(number)
    ? fail(`ValueError: invalid literal for int() with base 10: ${shown(value, true)}`)
    : number
}

const FUNCTIONS: Readonly<Record<string, Function>> = {
  print: (run, words, { sep = ' ', end = '\n' }) => {
    run.printed += words.map((word) => shown(word)).join(String(sep)) + String(end)
    return null
  },
  int: toNumber,
  float: (_run, [value = 0]) => Number(value),
  str: (_run, [value = '']) => shown(value),
  len: (_run, [value = '']) => (value as string).length,
  range: (_run, words) => {
    const [from, to, step = 1] = (words.length === 1 ? [0, words[0]] : words) as number[]
    return Array.from({ length: Math.max(0, Math.ceil((to! - from!) / step)) }, (_, at) => from! + at * step)
  },
  exit: end,
  quit: end,
  'sys.exit': end,
  'os._exit': end,
  'os.getenv': getVariable,
  'os.environ.get': getVariable,
  'socket.gethostname': ({ hostname }) => hostname,
  'sys.stdout.flush': () => null,
  'time.sleep': (run, [time = 0]) => {
    if (run.sleeps === 0) throw { sleep: seconds(Number(time)) } satisfies Rest
    run.sleeps--
    run.printed = ''
    return null
  },
}

const METHODS: Readonly<Record<string, (text: string, words: readonly Value[]) => Value>> = {
  upper: (text) => text.toUpperCase(),
  lower: (text) => text.toLowerCase(),
  strip: (text) => text.trim(),
  split: (text, [by]) => (by === undefined ? text.trim().split(/\s+/) : text.split(String(by))),
  join: (text, [all]) => (all as readonly Value[]).join(text),
  startswith: (text, [start]) => text.startsWith(String(start)),
  endswith: (text, [last]) => text.endsWith(String(last)),
}

/** The dotted name of an attribute chain, such as `os.environ.get`. */
function pathOf(expression: Expression): string {
  if (expression.is === 'name') return expression.name
  return expression.is === 'attribute' ? `${pathOf(expression.of)}.${expression.name}` : ''
}

function call(run: Run, { of, words, named }: Extract<Expression, { is: 'call' }>): Value {
  const given = words.map((word) => valueOf(run, word))
  const known = FUNCTIONS[pathOf(of)]
  if (known)
    return known(run, given, Object.fromEntries(Object.entries(named).map(([name, one]) => [name, valueOf(run, one)])))
  const method = of.is === 'attribute' ? METHODS[of.name] : undefined
  if (of.is !== 'attribute' || !method) return fail(`NameError: kubefold does not support '${pathOf(of)}'`)
  return method(String(valueOf(run, of.of)), given)
}

function elementOf(run: Run, of: Expression, key: Value): Value {
  if (pathOf(of) === 'os.environ') return run.environment.get(String(key)) ?? fail(`KeyError: ${shown(key, true)}`)
  const all = pathOf(of) === 'sys.argv' ? run.argv : (valueOf(run, of) as readonly Value[])
  return all.at(Number(key)) ?? fail('IndexError: list index out of range')
}

function formatted(format: string, value: Value): string {
  const given = (Array.isArray(value) ? value : [value]).values()
  return format.replace(/%[sd]/g, () => {
    const { done, value: next } = given.next()
    return done ? fail('TypeError: not enough arguments for format string') : shown(next)
  })
}

function operation(run: Run, { operator, left, right }: Extract<Expression, { is: 'operation' }>): Value {
  const first = valueOf(run, left)
  if (operator === 'and') return isTrue(first) ? valueOf(run, right) : first
  if (operator === 'or') return isTrue(first) ? first : valueOf(run, right)
  const second = valueOf(run, right)
  if (operator === '+' && (typeof first === 'string') !== (typeof second === 'string'))
    return fail('TypeError: can only concatenate str (not "int") to str')
  if (operator === '%' && typeof first === 'string') return formatted(first, second)
  return OPERATIONS[operator]!(first as never, second as never)
}

function valueOf(run: Run, expression: Expression): Value {
  switch (expression.is) {
    case 'value':
      return expression.value
    case 'name':
      return run.names.get(expression.name) ?? fail(`NameError: name '${expression.name}' is not defined`)
    case 'list':
      return expression.items.map((item) => valueOf(run, item))
    case 'text':
      return expression.parts.map((part) => shown(valueOf(run, part))).join('')
    case 'index':
      return elementOf(run, expression.of, valueOf(run, expression.at))
    case 'operation':
      return operation(run, expression)
    case 'call':
      return call(run, expression)
    case 'attribute':
      return fail(`AttributeError: kubefold does not support '${pathOf(expression)}'`)
  }
}

/** Runs one iteration and returns whether the loop continues. */
function round(run: Run, body: Block): boolean {
  try {
    follow(run, body)
  } catch (leap) {
    if (!('leaves' in (leap as Leap))) throw leap
    return (leap as { readonly leaves: string }).leaves === 'continue'
  }
  return true
}

function doOne(run: Run, statement: Statement): void {
  if (run.steps++ > MOST_STEPS) fail('kubefold stopped the program: step limit exceeded')
  switch (statement.is) {
    case 'do':
      return void valueOf(run, statement.what)
    case 'set':
      return void run.names.set(statement.name, valueOf(run, statement.value))
    case 'if':
      return follow(run, isTrue(valueOf(run, statement.test)) ? statement.body : statement.otherwise)
    case 'while':
      while (isTrue(valueOf(run, statement.test)) && round(run, statement.body)) run.steps++
      return
    case 'for':
      for (const value of valueOf(run, statement.over) as readonly Value[]) {
        run.names.set(statement.name, value)
        if (!round(run, statement.body)) return
      }
      return
    case 'pass':
      return
    default:
      throw { leaves: statement.is } satisfies Leap
  }
}

const follow = (run: Run, body: Block): void => {
  for (const statement of body) doOne(run, statement)
}

const OUTSIDE = { break: "'break' outside loop", continue: "'continue' not properly in loop" } as const

/**
 * Converts a thrown value to an exit. Operands are not type-checked, so a JavaScript error stands in for Python's
 * TypeError.
 */
function restFrom(thrown: Leap | Error): Rest {
  if (thrown instanceof Error) return { exit: 1, error: `TypeError: kubefold: ${thrown.message}` }
  return 'leaves' in thrown ? { exit: 1, error: `SyntaxError: ${OUTSIDE[thrown.leaves]}` } : thrown
}

/** Returns the output printed after the given number of sleeps, and the outcome. */
export function runProgram(program: Block, around: Surroundings, sleeps: number): readonly [printed: string, Rest] {
  const run: Run = { ...around, names: new Map([['__name__', '__main__']]), printed: '', sleeps, steps: 0 }
  try {
    follow(run, program)
    return [run.printed, { exit: 0 }]
  } catch (thrown) {
    return [run.printed, restFrom(thrown as Leap | Error)]
  }
}
