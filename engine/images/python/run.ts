/**
 * Interprets a Python program until it sleeps or exits. To resume, it replays the program from the start up to the next
 * sleep, which is safe because the program's inputs cannot change.
 */
import { own } from '../../std/own.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { Block, Expression, Statement } from './parse.ts'

export type Value = string | number | boolean | null | readonly Value[]

export interface ProcessContext {
  readonly environment: ReadonlyMap<string, string>
  readonly hostname: string
  readonly argv: readonly string[]
}

interface Interpreter extends ProcessContext {
  readonly names: Map<string, Value>
  printed: string
  /** The number of sleeps still to skip during replay. */
  sleeps: number
  steps: number
}

/** Why execution stopped. */
export type Outcome = { readonly exit: number; readonly error?: string } | { readonly sleep: Millis }

type ControlFlow = Outcome | { readonly leaves: 'break' | 'continue' }

const MAX_STEPS = 100_000

const fail = (error: string): never => {
  throw { exit: 1, error } satisfies Outcome
}

const isTruthy = (value: Value): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value))

export function formatValue(value: Value, isRepr = false): string {
  if (value === null) return 'None'
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (typeof value === 'string') return isRepr ? `'${value}'` : value
  return typeof value === 'number'
    ? String(value)
    : `[${value.map((element) => formatValue(element, true)).join(', ')}]`
}

const equalityKey = (value: Value): string => JSON.stringify(value)

const contains = (all: Value, element: Value): boolean =>
  typeof all === 'string'
    ? all.includes(String(element))
    : (all as readonly Value[]).some((it) => equalityKey(it) === equalityKey(element))

const remainder = (left: number, right: number): number => ((left % right) + right) % right

const OPERATIONS: Readonly<Record<string, (left: never, right: never) => Value>> = {
  '+': (left: number, right: number) => left + right,
  '-': (left: number, right: number) => left - right,
  '*': (left: number | string, right: number) =>
    typeof left === 'string' ? left.repeat(Math.max(0, right)) : left * right,
  '/': (left: number, right: number) => left / right,
  '//': (left: number, right: number) => Math.floor(left / right),
  '%': remainder,
  '==': (left: Value, right: Value) => equalityKey(left) === equalityKey(right),
  '!=': (left: Value, right: Value) => equalityKey(left) !== equalityKey(right),
  '<': (left: number, right: number) => left < right,
  '>': (left: number, right: number) => left > right,
  '<=': (left: number, right: number) => left <= right,
  '>=': (left: number, right: number) => left >= right,
  in: (left: Value, right: Value) => contains(right, left),
  'not in': (left: Value, right: Value) => !contains(right, left),
  not: (_left: Value, right: Value) => !isTruthy(right),
}

type KeywordArgs = Readonly<Record<string, Value>>

type Builtin = (run: Interpreter, args: readonly Value[], named: KeywordArgs) => Value

const end: Builtin = (_run, [code = 0]) => {
  throw (typeof code === 'string' ? { exit: 1, error: code } : { exit: Number(code) & 255 }) satisfies Outcome
}

const getVariable: Builtin = ({ environment }, [name, otherwise = null]) => environment.get(String(name)) ?? otherwise

function toNumber(_run: Interpreter, [value = 0]: readonly Value[]): Value {
  if (value === null)
    return fail("TypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'")
  const number = Math.trunc(Number(value))
  return Number.isNaN(number)
    ? fail(`ValueError: invalid literal for int() with base 10: ${formatValue(value, true)}`)
    : number
}

const FUNCTIONS: Readonly<Record<string, Builtin>> = {
  print: (run, args, { sep = ' ', end = '\n' }) => {
    run.printed += args.map((arg) => formatValue(arg)).join(String(sep)) + String(end)
    return null
  },
  int: toNumber,
  float: (_run, [value = 0]) => Number(value),
  str: (_run, [value = '']) => formatValue(value),
  len: (_run, [value = '']) => (value as string).length,
  range: (_run, args) => {
    const [from, to, step = 1] = (args.length === 1 ? [0, args[0]] : args) as number[]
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
    if (run.sleeps === 0) throw { sleep: seconds(Number(time)) } satisfies Outcome
    run.sleeps--
    run.printed = ''
    return null
  },
}

const METHODS: Readonly<Record<string, (text: string, args: readonly Value[]) => Value>> = {
  upper: (text) => text.toUpperCase(),
  lower: (text) => text.toLowerCase(),
  strip: (text) => text.trim(),
  split: (text, [by]) => (by === undefined ? text.trim().split(/\s+/) : text.split(String(by))),
  join: (text, [all]) => (all as readonly Value[]).join(text),
  startswith: (text, [start]) => text.startsWith(String(start)),
  endswith: (text, [last]) => text.endsWith(String(last)),
}

/** The dotted name of an attribute chain, such as `os.environ.get`. */
function dottedName(expression: Expression): string {
  if (expression.is === 'name') return expression.name
  return expression.is === 'attribute' ? `${dottedName(expression.of)}.${expression.name}` : ''
}

function call(run: Interpreter, { of, words: args, named }: Extract<Expression, { is: 'call' }>): Value {
  const values = args.map((arg) => evaluate(run, arg))
  const builtin = own(FUNCTIONS, dottedName(of))
  if (builtin)
    return builtin(
      run,
      values,
      Object.fromEntries(Object.entries(named).map(([name, element]) => [name, evaluate(run, element)])),
    )
  const method = of.is === 'attribute' ? own(METHODS, of.name) : undefined
  if (of.is !== 'attribute' || !method) return fail(`NameError: kubefold does not support '${dottedName(of)}'`)
  return method(String(evaluate(run, of.of)), values)
}

function elementOf(run: Interpreter, of: Expression, key: Value): Value {
  if (dottedName(of) === 'os.environ')
    return run.environment.get(String(key)) ?? fail(`KeyError: ${formatValue(key, true)}`)
  const all = dottedName(of) === 'sys.argv' ? run.argv : (evaluate(run, of) as readonly Value[])
  return all.at(Number(key)) ?? fail('IndexError: list index out of range')
}

function percentFormat(format: string, value: Value): string {
  const values = (Array.isArray(value) ? value : [value]).values()
  return format.replace(/%[sd]/g, () => {
    const { done, value: next } = values.next()
    return done ? fail('TypeError: not enough arguments for format string') : formatValue(next)
  })
}

function operation(run: Interpreter, { operator, left, right }: Extract<Expression, { is: 'operation' }>): Value {
  const first = evaluate(run, left)
  if (operator === 'and') return isTruthy(first) ? evaluate(run, right) : first
  if (operator === 'or') return isTruthy(first) ? first : evaluate(run, right)
  const second = evaluate(run, right)
  if (operator === '+' && (typeof first === 'string') !== (typeof second === 'string'))
    return fail('TypeError: can only concatenate str (not "int") to str')
  if (operator === '%' && typeof first === 'string') return percentFormat(first, second)
  return OPERATIONS[operator]!(first as never, second as never)
}

function evaluate(run: Interpreter, expression: Expression): Value {
  switch (expression.is) {
    case 'value':
      return expression.value
    case 'name':
      return run.names.get(expression.name) ?? fail(`NameError: name '${expression.name}' is not defined`)
    case 'list':
      return expression.items.map((item) => evaluate(run, item))
    case 'text':
      return expression.parts.map((part) => formatValue(evaluate(run, part))).join('')
    case 'index':
      return elementOf(run, expression.of, evaluate(run, expression.at))
    case 'operation':
      return operation(run, expression)
    case 'call':
      return call(run, expression)
    case 'attribute':
      return fail(`AttributeError: kubefold does not support '${dottedName(expression)}'`)
  }
}

/** Runs one iteration and returns whether the loop continues. */
function runIteration(run: Interpreter, body: Block): boolean {
  try {
    executeBlock(run, body)
  } catch (signal) {
    if (!('leaves' in (signal as ControlFlow))) throw signal
    return (signal as { readonly leaves: string }).leaves === 'continue'
  }
  return true
}

function executeStatement(run: Interpreter, statement: Statement): void {
  if (run.steps++ > MAX_STEPS) fail('kubefold stopped the program: step limit exceeded')
  switch (statement.is) {
    case 'do':
      return void evaluate(run, statement.what)
    case 'set':
      return void run.names.set(statement.name, evaluate(run, statement.value))
    case 'if':
      return executeBlock(run, isTruthy(evaluate(run, statement.test)) ? statement.body : statement.otherwise)
    case 'while':
      while (isTruthy(evaluate(run, statement.test)) && runIteration(run, statement.body)) run.steps++
      return
    case 'for':
      for (const value of evaluate(run, statement.over) as readonly Value[]) {
        run.names.set(statement.name, value)
        if (!runIteration(run, statement.body)) return
      }
      return
    case 'pass':
      return
    default:
      throw { leaves: statement.is } satisfies ControlFlow
  }
}

const executeBlock = (run: Interpreter, body: Block): void => {
  for (const statement of body) executeStatement(run, statement)
}

const OUTSIDE_LOOP_ERRORS = { break: "'break' outside loop", continue: "'continue' not properly in loop" } as const

/**
 * Converts a thrown value to an exit. Operands are not type-checked, so a JavaScript error stands in for Python's
 * TypeError.
 */
function toOutcome(thrown: ControlFlow | Error): Outcome {
  if (thrown instanceof Error) return { exit: 1, error: `TypeError: kubefold: ${thrown.message}` }
  return 'leaves' in thrown ? { exit: 1, error: `SyntaxError: ${OUTSIDE_LOOP_ERRORS[thrown.leaves]}` } : thrown
}

/** Returns the output printed after the given number of sleeps, and the outcome. */
export function runProgram(
  program: Block,
  context: ProcessContext,
  sleeps: number,
): readonly [printed: string, Outcome] {
  const run: Interpreter = { ...context, names: new Map([['__name__', '__main__']]), printed: '', sleeps, steps: 0 }
  try {
    executeBlock(run, program)
    return [run.printed, { exit: 0 }]
  } catch (thrown) {
    return [run.printed, toOutcome(thrown as ControlFlow | Error)]
  }
}
