/**
 * The `jq` command, typically used on the output of `kubectl … -o json`: option parsing, compilation and output.
 *
 * Upstream: jq 1.6
 * Left out: modules, `input_line_number`, `$__loc__`, most SQL-style and streaming functions, date formats other than
 * ISO 8601, colors, `--stream`, `--seq`. Integer-like object keys are ordered first.
 */
import { EPOCH } from '../../../std/time.ts'
import { bufferedCommand, type Command, type CommandHost, type CommandResult } from '../../command.ts'
import { type NamedText, readFiles } from '../arguments.ts'
import { evaluate, isSpecial, type Scope, type Session } from './evaluate.ts'
import { nativeFunction, preludeFunction } from './functions.ts'
import { type Input, type InputError, parseInputs } from './inputs.ts'
import { type FormatOptions, isJqError, isTruthy, type Json, stringify } from './json.ts'
import type { JqSyntaxError } from './lex.ts'
import { type Filter, parseProgram } from './syntax.ts'
import { undefinedNames } from './undefined-names.ts'

interface Options {
  readonly flags: ReadonlySet<string>
  readonly indent: string
  readonly variables: Readonly<Record<string, Json>>
  readonly operands: readonly string[]
}

const LONG: Readonly<Record<string, string>> = {
  'raw-output': 'r',
  'compact-output': 'c',
  'exit-status': 'e',
  slurp: 's',
  'null-input': 'n',
  'raw-input': 'R',
  'sort-keys': 'S',
  'join-output': 'j',
  'ascii-output': 'a',
  'monochrome-output': 'M',
  'color-output': 'C',
  help: 'h',
  tab: 't',
}

const SHORT = 'rcesnRSjaMCh'

const HINT =
  'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n'

const optionError = (message: string): CommandResult => ({ err: `jq: ${message}\n${HINT}`, code: 2 })

type VariableLoader = (host: CommandHost, text: string) => Json | CommandResult

function jsonArgument(_host: CommandHost, text: string): Json | CommandResult {
  try {
    return JSON.parse(text) as Json
  } catch {
    return optionError('invalid JSON text passed to --argjson')
  }
}

function fileArgument(host: CommandHost, path: string): string | CommandResult {
  const { texts, err } = readFiles(host, [path], '')
  return texts[0]?.text ?? { err, code: 2 }
}

/** Options that define a variable. */
const VARIABLE_OPTIONS: Readonly<Record<string, VariableLoader>> = {
  arg: (_host, text) => text,
  argjson: jsonArgument,
  rawfile: (host, path) => fileArgument(host, path) as Json,
  slurpfile: (host, path) => {
    const text = fileArgument(host, path)
    return typeof text === 'string'
      ? parseInputs(text).flatMap((input) => ('value' in input ? [input.value] : []))
      : text
  },
}

const isCommandResult = (value: Json | CommandResult): value is CommandResult =>
  typeof value === 'object' && value !== null && 'code' in value && 'err' in value

interface OptionParser {
  readonly host: CommandHost
  readonly rest: string[]
  readonly flags: Set<string>
  readonly variables: Record<string, Json>
  indent: string
}

function parseVariable(parser: OptionParser, option: string): CommandResult | undefined {
  const [name, text] = [parser.rest.shift(), parser.rest.shift()]
  if (name === undefined || text === undefined)
    return optionError(
      `--${option} takes two parameters (e.g. --${option} ${option === 'arg' ? 'varname value' : 'varname text'})`,
    )
  const value = VARIABLE_OPTIONS[option]!(parser.host, text)
  if (isCommandResult(value)) return value
  parser.variables[name] = value
  return undefined
}

function parseLongOption(parser: OptionParser, option: string): CommandResult | undefined {
  if (Object.hasOwn(VARIABLE_OPTIONS, option)) return parseVariable(parser, option)
  if (option === 'indent') {
    const count = Number(parser.rest.shift())
    if (!(count >= 0 && count <= 7)) return optionError('--indent takes a number between -1 and 7')
    parser.indent = ' '.repeat(count)
    return undefined
  }
  const letter = Object.hasOwn(LONG, option) ? LONG[option] : undefined
  if (letter === undefined) return optionError(`Unknown option --${option}`)
  if (letter === 't') parser.indent = '\t'
  parser.flags.add(letter)
  return undefined
}

function parseOption(parser: OptionParser, arg: string): CommandResult | undefined {
  if (arg.startsWith('--')) return parseLongOption(parser, arg.slice(2))
  const unknown = [...arg.slice(1)].some((letter) => !SHORT.includes(letter))
  if (unknown) return optionError(`Unknown option ${arg}`)
  for (const letter of arg.slice(1)) parser.flags.add(letter)
  return undefined
}

function parseOptions(host: CommandHost): Options | CommandResult {
  const rest = host.argv.slice(1)
  const parser: OptionParser = { host, rest, flags: new Set(), variables: {}, indent: '  ' }
  const operands: string[] = []
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') operands.push(...rest.splice(0))
    else if (!arg.startsWith('-') || arg === '-') operands.push(arg)
    else {
      const error = parseOption(parser, arg)
      if (error) return error
    }
  }
  return { flags: parser.flags, indent: parser.indent, variables: parser.variables, operands }
}

/** Formats a compile error as jq does: the source line, padded by the error's column. */
function compileError(source: string, { syntax, at }: JqSyntaxError): string {
  const start = source.lastIndexOf('\n', at - 1) + 1
  const line = source.slice(start).split('\n')[0]!
  const number = source.slice(0, start).split('\n').length
  return `jq: error: ${syntax} at <top-level>, line ${number}:\n${line}${' '.repeat(at - start)}\n`
}

const compileErrors = (source: string, errors: readonly JqSyntaxError[]): CommandResult => ({
  err: `${errors.map((item) => compileError(source, item)).join('')}jq: ${errors.length} compile error${errors.length > 1 ? 's' : ''}\n`,
  code: 3,
})

const isBuiltIn = (name: string): boolean =>
  !name.startsWith('_') &&
  (isSpecial(name) || nativeFunction(name) !== undefined || preludeFunction(name) !== undefined)

function compile(source: string, variables: readonly string[]): Filter | CommandResult {
  let filter: Filter
  try {
    filter = parseProgram(source)
  } catch (thrown) {
    if (typeof thrown !== 'object' || thrown === null || !('syntax' in thrown)) throw thrown
    const { syntax, at } = thrown as JqSyntaxError
    return compileErrors(source, [{ syntax: `${syntax} (Unix shell quoting issues?)`, at }])
  }
  const unknown = undefinedNames(filter, isBuiltIn, variables)
  if (unknown.length === 0) return filter
  return compileErrors(
    source,
    unknown.map(({ name, at }) => ({ syntax: `${name} is not defined`, at })),
  )
}

interface Run {
  readonly filter: Filter
  readonly options: Options
  readonly scope: Scope
  out: string
  err: string
  code: number
  last: Json | undefined
}

function printValue(run: Run, value: Json): void {
  const { flags, indent } = run.options
  const format: FormatOptions = {
    ...(!flags.has('c') && indent !== '' && { indent }),
    sortKeys: flags.has('S'),
    ascii: flags.has('a'),
  }
  const raw = flags.has('r') || flags.has('j')
  run.out += raw && typeof value === 'string' ? value : stringify(value, format)
  if (!flags.has('j')) run.out += '\n'
  run.last = value
}

function runOn(run: Run, value: Json, location: string): void {
  try {
    evaluate(run.filter, run.scope, { value }, (found) => printValue(run, found.value))
  } catch (thrown) {
    if (isJqError(thrown)) {
      const detail = typeof thrown.jq === 'string' ? `: ${thrown.jq}` : ` (not a string): ${stringify(thrown.jq)}`
      run.err += `jq: error (at ${location})${detail}\n`
    } else if (thrown instanceof RangeError) run.err += `jq: error (at ${location}): maximum recursion depth exceeded\n`
    else throw thrown
    run.code = 5
  }
}

type Queue = readonly (Input | InputError)[]

const rawInputs = (text: string): Queue =>
  text
    .split('\n')
    .flatMap((line, at, all) => (at === all.length - 1 && line === '' ? [] : [{ value: line, line: at + 1 }]))

/** Builds the input queue. A parse error is queued at its position in the stream. */
function queueOf({ flags }: Options, texts: readonly NamedText[]): Queue {
  const text = texts.map((file) => file.text).join('')
  if (flags.has('R')) return flags.has('s') ? [{ value: text, line: 0 }] : rawInputs(text)
  const inputs = parseInputs(text)
  if (!flags.has('s')) return inputs
  const error = inputs.find((input) => 'parseError' in input)
  const all = inputs.flatMap((input) => ('value' in input ? [input.value] : []))
  return error ? [error] : [{ value: all, line: text.split('\n').length - 1 }]
}

function runAll(run: Run, queue: (Input | InputError)[], from: string): void {
  if (run.options.flags.has('n')) runOn(run, null, '<unknown>')
  else
    for (let next = queue.shift(); next; next = queue.shift()) {
      if ('parseError' in next) {
        run.err += `${next.parseError}\n`
        run.code = 4
        return
      }
      runOn(run, next.value, `${from}:${next.line}`)
    }
}

function sessionFor(host: CommandHost, queue: (Input | InputError)[]): Session {
  const inputs = (): Json | undefined => {
    const next = queue.shift()
    return next && 'value' in next ? next.value : undefined
  }
  return { steps: 0, inputs, environment: host.environment, unixSeconds: () => (EPOCH + host.now()) / 1000 }
}

const exitCode = ({ options, code, last }: Run): number => {
  if (code !== 0 || !options.flags.has('e')) return code
  return last === undefined ? 4 : isTruthy(last) ? 0 : 1
}

const HELP =
  'Usage:\tjq [options] <jq filter> [file...]\n\tjq [options] -n <jq filter>\n\n' +
  'Options: -c compact output, -r raw strings, -n null input, -s all inputs as one array, -R lines as strings,\n' +
  '-S sort keys, -j no newlines, -e exit status from the last output, --arg NAME TEXT, --argjson NAME JSON,\n' +
  '--rawfile NAME FILE, --slurpfile NAME FILE, --tab, --indent N.\n'

function runJq(input: string, host: CommandHost): CommandResult {
  const options = parseOptions(host)
  if (!('operands' in options)) return options
  const [program, ...files] = options.operands
  if (options.flags.has('h')) return { out: HELP }
  if (program === undefined && host.isTerminal.input) return { err: HELP, code: 2 }
  const source = program ?? '.'
  const filter = compile(source, [...Object.keys(options.variables), '__prog_args'])
  if (!('is' in filter)) return filter
  const { texts, err } = readFiles(host, files, input)
  const fileErrors = err.replace(/^jq: (.*): (.*)$/gm, 'jq: error: Could not open file $1: $2')
  const queue = [...queueOf(options, texts)]
  const variables = { ...options.variables, __prog_args: options.variables }
  const scope: Scope = { session: sessionFor(host, queue), variables, functions: {} }
  const run: Run = {
    filter,
    options,
    scope,
    out: '',
    err: fileErrors,
    code: fileErrors === '' ? 0 : 2,
    last: undefined,
  }
  runAll(run, queue, files.at(-1) ?? '<stdin>')
  return { out: run.out, err: run.err, code: exitCode(run) }
}

function needsInput(host: CommandHost): boolean {
  const options = parseOptions(host)
  if (!('operands' in options) || options.flags.has('h')) return false
  const [program = '', ...files] = options.operands
  if (files.length > 0 || (program === '' && host.isTerminal.input)) return false
  return !options.flags.has('n') || /\binputs?\b/.test(program)
}

export const jq = bufferedCommand(needsInput, runJq, 'Filter and transform JSON: jq -r FILTER.') as Command
