/**
 * The awk interpreter: patterns and actions, fields, variables, arrays, control flow, printf and the common built-in
 * functions.
 *
 * Upstream: POSIX.1-2024, awk
 * Left out: user-defined functions, getline, output to pipes, locales, `$++i`.
 */
import { absolutePath, bufferedCommand, type Command, type CommandHost, type CommandResult } from '../../command.ts'
import { sprintf } from '../../format.ts'
import { type Arguments, linesOf, type NamedText, parseArguments, readFiles, usageError } from '../arguments.ts'
import { toRegExpSource } from '../grep.ts'
import { streaming } from '../streaming.ts'
import { type AwkError, type Expression, parseProgram, type Rule, type Statement } from './syntax.ts'

type Value = string | number

interface Interpreter {
  readonly variables: Map<string, Value>
  readonly arrays: Map<string, Map<string, Value>>
  fields: string[]
  out: string
  /** Pending file output by path. For `>>` it starts with the file's existing content. */
  readonly files: Map<string, string>
  readonly host: CommandHost
  /** The indexes of the rules whose range pattern is active. */
  readonly open: Set<number>
  steps: number
}

/** A non-local exit from a statement. */
type Jump = { readonly to: 'next' | 'exit' | 'break' | 'continue'; readonly code: number } | undefined

const awkError = (awk: string): AwkError => ({ awk })

const MAX_STEPS = 2_000_000

const toText = (value: Value): string =>
  typeof value === 'string' ? value : Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(6)))

const toNumber = (value: Value): number => (typeof value === 'number' ? value : Number.parseFloat(value.trim()) || 0)

const LOOKS_NUMERIC = /^\s*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?\s*$/

const isNumeric = (value: Value): boolean => typeof value === 'number' || LOOKS_NUMERIC.test(value)

const isTruthy = (value: Value): boolean => (isNumeric(value) ? toNumber(value) !== 0 : value !== '')

const get = (interpreter: Interpreter, name: string): Value => {
  if (name === 'NF') return interpreter.fields.length
  return interpreter.variables.get(name) ?? ''
}

function splitFields(interpreter: Interpreter, line: string): void {
  const separator = toText(get(interpreter, 'FS'))
  interpreter.variables.set('$0', line)
  interpreter.fields = fieldsOf(line, separator)
}

function fieldsOf(line: string, separator: string): string[] {
  if (line === '') return []
  if (separator === ' ')
    return line
      .trim()
      .split(/\s+/)
      .filter((field) => field !== '')
  if (separator.length === 1) return line.split(separator === '|' ? '|' : separator)
  return line.split(new RegExp(toRegExpSource(separator, true)))
}

function setField(interpreter: Interpreter, index: number, value: Value): void {
  if (index === 0) return splitFields(interpreter, toText(value))
  while (interpreter.fields.length < index) interpreter.fields.push('')
  interpreter.fields[index - 1] = toText(value)
  interpreter.variables.set('$0', interpreter.fields.join(toText(get(interpreter, 'OFS'))))
}

const arrayOf = (interpreter: Interpreter, name: string): Map<string, Value> => {
  const existing = interpreter.arrays.get(name) ?? new Map<string, Value>()
  interpreter.arrays.set(name, existing)
  return existing
}

const keyOf = (interpreter: Interpreter, index: readonly Expression[]): string =>
  index.map((part) => toText(evaluate(interpreter, part))).join('\x1c')

function assign(interpreter: Interpreter, target: Expression, value: Value): Value {
  if (target.is === 'variable') {
    interpreter.variables.set(target.name, value)
    if (target.name === '$0') splitFields(interpreter, toText(value))
  } else if (target.is === 'field') setField(interpreter, toNumber(evaluate(interpreter, target.index)), value)
  else if (target.is === 'element') arrayOf(interpreter, target.name).set(keyOf(interpreter, target.index), value)
  else throw awkError('syntax error at source line 1: invalid assignment target')
  return value
}

const ARITHMETIC: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => {
    if (right === 0) throw awkError('division by zero')
    return left / right
  },
  '%': (left, right) => left % right,
  '^': (left, right) => left ** right,
}

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}

function compare(left: Value, right: Value): number {
  if (isNumeric(left) && isNumeric(right)) return toNumber(left) - toNumber(right)
  const [a, b] = [toText(left), toText(right)]
  return a < b ? -1 : a > b ? 1 : 0
}

const patternOf = (interpreter: Interpreter, expression: Expression): RegExp =>
  new RegExp(
    toRegExpSource(expression.is === 'match' ? expression.source : toText(evaluate(interpreter, expression)), true),
    'g',
  )

function evaluateBinary(
  interpreter: Interpreter,
  { operator, left, right }: Extract<Expression, { is: 'binary' }>,
): Value {
  if (operator === '&&') return Number(isTruthy(evaluate(interpreter, left)) && isTruthy(evaluate(interpreter, right)))
  if (operator === '||') return Number(isTruthy(evaluate(interpreter, left)) || isTruthy(evaluate(interpreter, right)))
  const value = evaluate(interpreter, left)
  if (operator === '~' || operator === '!~')
    return Number(toText(value).search(patternOf(interpreter, right)) >= 0 === (operator === '~'))
  const other = evaluate(interpreter, right)
  if (operator === 'concatenation') return toText(value) + toText(other)
  const comparison = COMPARISONS[operator]
  return comparison
    ? Number(comparison(compare(value, other)))
    : ARITHMETIC[operator]!(toNumber(value), toNumber(other))
}

function evaluate(interpreter: Interpreter, expression: Expression): Value {
  if (++interpreter.steps > MAX_STEPS) throw awkError('program stopped: step limit exceeded')
  switch (expression.is) {
    case 'number':
    case 'text':
      return expression.value
    case 'match':
      return Number(toText(get(interpreter, '$0')).search(patternOf(interpreter, expression)) >= 0)
    case 'variable':
      return get(interpreter, expression.name)
    case 'field':
      return fieldAt(interpreter, toNumber(evaluate(interpreter, expression.index)))
    case 'element':
      return arrayOf(interpreter, expression.name).get(keyOf(interpreter, expression.index)) ?? ''
    case 'in':
      return Number(arrayOf(interpreter, expression.name).has(keyOf(interpreter, expression.index)))
    case 'binary':
      return evaluateBinary(interpreter, expression)
    case 'choice':
      return evaluate(
        interpreter,
        isTruthy(evaluate(interpreter, expression.condition)) ? expression.whenTrue : expression.whenFalse,
      )
    case 'call':
      return call(interpreter, expression.name, expression.args)
    default:
      return evaluateUnaryOrAssignment(interpreter, expression)
  }
}

const fieldAt = (interpreter: Interpreter, index: number): Value =>
  index === 0 ? get(interpreter, '$0') : (interpreter.fields[index - 1] ?? '')

function evaluateUnaryOrAssignment(
  interpreter: Interpreter,
  expression: Extract<Expression, { is: 'assign' | 'step' | 'unary' }>,
): Value {
  if (expression.is === 'unary') {
    const value = evaluate(interpreter, expression.of)
    return expression.operator === '!'
      ? Number(!isTruthy(value))
      : expression.operator === '-'
        ? -toNumber(value)
        : toNumber(value)
  }
  if (expression.is === 'step') {
    const old = toNumber(evaluate(interpreter, expression.target))
    assign(interpreter, expression.target, old + expression.by)
    return expression.before ? old + expression.by : old
  }
  const { target, operator, value } = expression
  const right = evaluate(interpreter, value)
  if (operator === '') return assign(interpreter, target, right)
  return assign(interpreter, target, ARITHMETIC[operator]!(toNumber(evaluate(interpreter, target)), toNumber(right)))
}

type Call = (interpreter: Interpreter, args: readonly Expression[]) => Value

const textArgument = (interpreter: Interpreter, args: readonly Expression[], at: number): string =>
  args[at] ? toText(evaluate(interpreter, args[at])) : toText(get(interpreter, '$0'))

const numeric =
  (compute: (value: number) => number): Call =>
  (interpreter, args) =>
    compute(toNumber(evaluate(interpreter, args[0]!)))

function substitute(all: boolean): Call {
  return (interpreter, args) => {
    const [pattern, text, target = { is: 'field', index: { is: 'number', value: 0 } } as const] = args
    const replacement = toText(evaluate(interpreter, text!))
    let count = 0
    const found = patternOf(interpreter, pattern!)
    const changed = toText(evaluate(interpreter, target)).replace(found, (whole) => {
      if (!all && count > 0) return whole
      count++
      return replacement.replace(/\\?&/g, (mark) => (mark === '&' ? whole : '&'))
    })
    if (count > 0) assign(interpreter, target, changed)
    return count
  }
}

const split: Call = (interpreter, [text, name, separator]) => {
  if (name?.is !== 'variable') throw awkError('split needs the name of an array')
  const parts = fieldsOf(
    toText(evaluate(interpreter, text!)),
    separator
      ? toText(separator.is === 'match' ? separator.source : evaluate(interpreter, separator))
      : toText(get(interpreter, 'FS')),
  )
  interpreter.arrays.set(name.name, new Map(parts.map((part, at) => [String(at + 1), part])))
  return parts.length
}

const length: Call = (interpreter, args) => {
  const [first] = args
  if (first?.is === 'variable' && interpreter.arrays.has(first.name)) return interpreter.arrays.get(first.name)!.size
  return textArgument(interpreter, args, 0).length
}

const substring: Call = (interpreter, args) => {
  const text = textArgument(interpreter, args, 0)
  const start = Math.round(toNumber(evaluate(interpreter, args[1]!)))
  const end = args[2] ? start + Math.round(toNumber(evaluate(interpreter, args[2]))) : Number.POSITIVE_INFINITY
  return text.slice(Math.max(start, 1) - 1, Math.max(end - 1, 0))
}

const match: Call = (interpreter, args) => {
  const found = patternOf(interpreter, args[1]!).exec(textArgument(interpreter, args, 0))
  interpreter.variables.set('RSTART', found ? found.index + 1 : 0)
  interpreter.variables.set('RLENGTH', found ? found[0].length : -1)
  return found ? found.index + 1 : 0
}

const BUILTINS: Readonly<Record<string, Call>> = {
  length,
  substr: substring,
  index: (interpreter, args) => textArgument(interpreter, args, 0).indexOf(textArgument(interpreter, args, 1)) + 1,
  split,
  sub: substitute(false),
  gsub: substitute(true),
  match,
  toupper: (interpreter, args) => textArgument(interpreter, args, 0).toUpperCase(),
  tolower: (interpreter, args) => textArgument(interpreter, args, 0).toLowerCase(),
  sprintf: (interpreter, args) => format(interpreter, args),
  int: numeric(Math.trunc),
  sqrt: numeric(Math.sqrt),
  exp: numeric(Math.exp),
  log: numeric(Math.log),
  sin: numeric(Math.sin),
  cos: numeric(Math.cos),
}

function call(interpreter: Interpreter, name: string, args: readonly Expression[]): Value {
  const existing = BUILTINS[name]
  if (!existing) throw awkError(`calling undefined function ${name}`)
  return existing(interpreter, args)
}

const format = (interpreter: Interpreter, args: readonly Expression[]): string => {
  const [pattern = '', ...values] = args.map((arg) => toText(evaluate(interpreter, arg)))
  return sprintf(pattern, values.length > 0 ? values : ['']).text
}

type Print = Extract<Statement, { is: 'print' }>

function formatPrint(interpreter: Interpreter, { args, formatted: isFormatted }: Print): string {
  if (isFormatted) return format(interpreter, args)
  const values =
    args.length > 0 ? args.map((arg) => toText(evaluate(interpreter, arg))) : [toText(get(interpreter, '$0'))]
  return values.join(toText(get(interpreter, 'OFS'))) + toText(get(interpreter, 'ORS'))
}

function print(interpreter: Interpreter, statement: Print): undefined {
  const text = formatPrint(interpreter, statement)
  if (statement.into) printInto(interpreter, toText(evaluate(interpreter, statement.into)), text, statement.isAdded)
  else interpreter.out += text
  return undefined
}

/** `>` truncates a file only on the first write. */
function printInto({ files, host }: Interpreter, name: string, text: string, isAdded = false): void {
  const path = absolutePath(host.directory, name)
  const old = isAdded && !files.has(path) ? host.files.read(path) : ''
  files.set(path, (files.get(path) ?? (typeof old === 'string' ? old : '')) + text)
}

function loop(interpreter: Interpreter, shouldContinue: () => boolean, body: Statement, next: () => void): Jump {
  while (shouldContinue()) {
    const jump = run(interpreter, body)
    if (jump?.to === 'break') return undefined
    if (jump && jump.to !== 'continue') return jump
    next()
  }
  return undefined
}

function runLoop(interpreter: Interpreter, statement: Extract<Statement, { is: 'while' | 'for' | 'each' }>): Jump {
  if (statement.is === 'each') {
    const keys = [...arrayOf(interpreter, statement.name).keys()]
    const more = () => keys.length > 0 && interpreter.variables.set(statement.variable, keys.shift()!) !== undefined
    return loop(interpreter, more, statement.body, () => {})
  }
  if (statement.is === 'while') {
    let first = statement.atLeastOnce
    const more = () => {
      const shouldContinue = first || isTruthy(evaluate(interpreter, statement.condition))
      first = false
      return shouldContinue
    }
    return loop(interpreter, more, statement.body, () => {})
  }
  if (statement.first) run(interpreter, statement.first)
  const more = () => !statement.condition || isTruthy(evaluate(interpreter, statement.condition))
  return loop(interpreter, more, statement.body, () => void (statement.next && run(interpreter, statement.next)))
}

function run(interpreter: Interpreter, statement: Statement): Jump {
  switch (statement.is) {
    case 'expression':
      evaluate(interpreter, statement.value)
      return undefined
    case 'print':
      return print(interpreter, statement)
    case 'block':
      return runAll(interpreter, statement.body)
    case 'if': {
      const branch = isTruthy(evaluate(interpreter, statement.condition)) ? statement.then : statement.otherwise
      return branch && run(interpreter, branch)
    }
    case 'delete':
      if (statement.index) arrayOf(interpreter, statement.name).delete(keyOf(interpreter, statement.index))
      else interpreter.arrays.set(statement.name, new Map())
      return undefined
    case 'jump':
      return { to: statement.to, code: statement.value ? toNumber(evaluate(interpreter, statement.value)) : 0 }
    default:
      return runLoop(interpreter, statement)
  }
}

function runAll(interpreter: Interpreter, body: readonly Statement[]): Jump {
  for (const statement of body) {
    const jump = run(interpreter, statement)
    if (jump) return jump
  }
  return undefined
}

const PRINT: Statement = { is: 'print', args: [], formatted: false }

function ruleMatches(interpreter: Interpreter, rule: Rule, index: number): boolean {
  if (!rule.pattern) return true
  const begins = interpreter.open.has(index) || isTruthy(evaluate(interpreter, rule.pattern))
  if (!rule.until || !begins) return begins
  if (isTruthy(evaluate(interpreter, rule.until))) interpreter.open.delete(index)
  else interpreter.open.add(index)
  return true
}

function runRules(interpreter: Interpreter, rules: readonly Rule[], when: Rule['when']): Jump {
  for (const [index, rule] of rules.entries()) {
    if (rule.when !== when || (when === 'line' && !ruleMatches(interpreter, rule, index))) continue
    const jump = run(interpreter, rule.action ?? PRINT)
    if (jump?.to === 'next') return undefined
    if (jump) return jump
  }
  return undefined
}

function runLines(interpreter: Interpreter, rules: readonly Rule[], texts: readonly NamedText[]): Jump {
  let count = 0
  for (const { name, text } of texts)
    for (const [index, line] of linesOf(text).entries()) {
      interpreter.variables.set('NR', ++count)
      interpreter.variables.set('FNR', index + 1)
      interpreter.variables.set('FILENAME', name === '-' ? '' : name)
      splitFields(interpreter, line)
      const jump = runRules(interpreter, rules, 'line')
      if (jump) return jump
    }
  return undefined
}

const UNESCAPED: Readonly<Record<string, string>> = { '\\t': '\t', '\\n': '\n' }

function createInterpreter({ values }: Arguments, host: CommandHost): Interpreter {
  const variables = new Map<string, Value>([
    ['FS', UNESCAPED[values.F ?? ''] ?? values.F ?? ' '],
    ['OFS', ' '],
    ['ORS', '\n'],
    ['NR', 0],
  ])
  for (const [at, arg] of host.argv.entries()) {
    if (arg !== '-v') continue
    const [name = '', value = ''] = (host.argv[at + 1] ?? '').split(/=(.*)/s)
    variables.set(name, value)
  }
  const environment = new Map<string, Value>(Object.entries(host.environment))
  return {
    variables,
    arrays: new Map([['ENVIRON', environment]]),
    fields: [],
    out: '',
    files: new Map(),
    host,
    open: new Set(),
    steps: 0,
  }
}

const argumentsOf = (host: CommandHost) => parseArguments(host.argv, { values: 'Fv' })

function runProgram(input: string, host: CommandHost): CommandResult {
  const args = argumentsOf(host)
  if (typeof args === 'string') return usageError(args)
  const [program, ...files] = args.operands
  if (program === undefined) return usageError("Usage: awk [-F SEPARATOR] [-v NAME=VALUE] 'PROGRAM' [FILE]...")
  const interpreter = createInterpreter(args, host)
  try {
    const rules = parseProgram(program)
    const { texts, err } = readFiles(host, files, input)
    const jump = runRules(interpreter, rules, 'BEGIN') ?? runLines(interpreter, rules, texts)
    const end = jump?.to === 'exit' && jump.code !== 0 ? undefined : runRules(interpreter, rules, 'END')
    for (const [path, text] of interpreter.files) host.files.write(path, text)
    return { out: interpreter.out, err, code: err ? 2 : ((end ?? jump)?.code ?? 0) }
  } catch (thrown) {
    const { awk } = thrown as Partial<AwkError>
    if (awk === undefined && !(thrown instanceof SyntaxError)) throw thrown
    return { out: interpreter.out, err: `awk: ${awk ?? 'invalid regular expression'}\n`, code: 2 }
  }
}

/** A program that has only BEGIN rules does not wait for input. */
const needsInput = (host: CommandHost): boolean => {
  const args = argumentsOf(host)
  if (typeof args === 'string' || args.operands.length !== 1) return false
  return !/^\s*BEGIN\s*\{[^}]*\}\s*$/.test(args.operands[0]!)
}

/** Matches programs that may carry state between lines and therefore cannot be streamed line by line. */
const STATEFUL_PROGRAM = /BEGIN|END|NR|\+\+|--|[^=!<>]=[^=]|\[|getline|exit|,\s*\//

export const awk = streaming(
  bufferedCommand(needsInput, runProgram, "Run a program on each input line: awk '{print $1}'.") as Command,
  {
    isLineByLine: (host) => {
      const args = argumentsOf(host)
      return typeof args !== 'string' && !STATEFUL_PROGRAM.test(args.operands[0] ?? '')
    },
  },
)
