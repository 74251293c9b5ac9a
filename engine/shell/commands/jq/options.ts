/** Parses jq's command line. */

import type { CommandResult } from '../../command.ts'
import { optionError as errorForOption } from '../../options/not-modelled.ts'

export interface NamedArgument {
  readonly option: 'arg' | 'argjson' | 'rawfile' | 'slurpfile'
  readonly name: string
  readonly text: string
}

export interface Options {
  /** Long names, without dashes. */
  readonly flags: Set<string>
  /** Undefined for compact output. */
  indent: string | undefined
  /** The filter, or with `--from-file` the path of its file. */
  program: string | undefined
  readonly files: string[]
  readonly named: NamedArgument[]
  readonly positional: { readonly text: string; readonly isJson: boolean }[]
  operandKind: 'file' | 'args' | 'jsonargs'
}

const SHORT_FLAGS: ReadonlyMap<string, string> = new Map([
  ['r', 'raw-output'],
  ['c', 'compact-output'],
  ['e', 'exit-status'],
  ['s', 'slurp'],
  ['n', 'null-input'],
  ['R', 'raw-input'],
  ['S', 'sort-keys'],
  ['j', 'join-output'],
  ['a', 'ascii-output'],
  ['M', 'monochrome-output'],
  ['C', 'color-output'],
  ['f', 'from-file'],
  ['b', 'binary'],
  ['h', 'help'],
  ['V', 'version'],
])

const FLAGS: ReadonlySet<string> = new Set([...SHORT_FLAGS.values(), 'tab', 'raw-output0', 'unbuffered', 'stream'])

const HINT =
  'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://jqlang.github.io/jq\n'

export const optionError = (message: string): CommandResult => ({ err: `jq: ${message}\n${HINT}`, code: 2 })

const unknownOption = (option: string, arg: string): string =>
  errorForOption('jq', option, `Unknown option ${arg}`).replace(/^jq: /, '')

const OPERAND_NAMES: ReadonlyMap<string, string> = new Map([
  ['arg', 'value'],
  ['argjson', 'text'],
  ['rawfile', 'filename'],
  ['slurpfile', 'filename'],
])

/** These functions return an error message, or undefined if the option is valid. */
function parseNamed(options: Options, option: NamedArgument['option'], rest: string[]): string | undefined {
  const [name, text] = rest.splice(0, 2)
  if (name === undefined || text === undefined)
    return `--${option} takes two parameters (e.g. --${option} varname ${OPERAND_NAMES.get(option)})`
  options.named.push({ option, name, text })
  return undefined
}

function parseIndent(options: Options, text: string | undefined): string | undefined {
  if (text === undefined) return '--indent takes one parameter'
  const count = Number.parseInt(text, 10) || 0
  if (count < -1 || count > 7) return '--indent takes a number between -1 and 7'
  options.indent = count < 0 ? '\t' : ' '.repeat(count) || undefined
  return undefined
}

function parseLong(options: Options, name: string, rest: string[]): string | undefined {
  if (OPERAND_NAMES.has(name)) return parseNamed(options, name as NamedArgument['option'], rest)
  if (name === 'indent') return parseIndent(options, rest.shift())
  if (name === 'args' || name === 'jsonargs') options.operandKind = name
  else if (!FLAGS.has(name)) return unknownOption(`--${name}`, `--${name}`)
  if (name === 'tab') options.indent = '\t'
  if (name === 'compact-output') options.indent = undefined
  options.flags.add(name)
  return undefined
}

function parseShort(options: Options, arg: string): string | undefined {
  for (const letter of arg.slice(1)) {
    const name = SHORT_FLAGS.get(letter)
    const problem = name === undefined ? unknownOption(`-${letter}`, arg) : parseLong(options, name, [])
    if (problem !== undefined) return problem
  }
  return undefined
}

function addOperand(options: Options, text: string): undefined {
  if (options.program === undefined) options.program = text
  else if (options.operandKind === 'file') options.files.push(text)
  else options.positional.push({ text, isJson: options.operandKind === 'jsonargs' })
}

export function parseOptions(args: readonly string[]): Options | CommandResult {
  const options: Options = {
    flags: new Set(),
    indent: '  ',
    program: undefined,
    files: [],
    named: [],
    positional: [],
    operandKind: 'file',
  }
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') for (const operand of rest.splice(0)) addOperand(options, operand)
    else if (!/^-[-a-zA-Z]/.test(arg)) addOperand(options, arg)
    else {
      const problem = arg.startsWith('--') ? parseLong(options, arg.slice(2), rest) : parseShort(options, arg)
      if (problem !== undefined) return optionError(problem)
    }
  }
  return options
}

export const HELP =
  'Usage:\tjq [options] <jq filter> [file...]\n\tjq [options] -n <jq filter>\n\n' +
  'Options: -c compact output, -r raw strings, -n null input, -s all inputs as one array, -R lines as strings,\n' +
  '-S sort keys, -j no newlines, -e exit status from the last output, --arg NAME TEXT, --argjson NAME JSON,\n' +
  '--rawfile NAME FILE, --slurpfile NAME FILE, --args, --jsonargs, -f FILE, --stream, --raw-output0, --tab, --indent N.\n'
