/**
 * getopt-style option parsing for the shell's utilities: short options, combined or with values, and long options.
 * An option that the real tool lacks produces the GNU error message.
 */

import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'
import { joinBytes, textOfByte } from '../../std/raw-bytes.ts'
import { absolutePath, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { optionError } from '../options/not-modelled.ts'

/** A parsed command line: its options and operands. */
export interface Arguments {
  readonly flags: ReadonlySet<string>
  readonly values: Readonly<Record<string, string>>
  /** Every value of each option, in order. */
  readonly lists: Readonly<Record<string, readonly string[]>>
  readonly operands: readonly string[]
}

interface ParsedValues {
  readonly values: Record<string, string>
  readonly lists: Record<string, string[]>
}

export interface OptionSpec {
  /** Short options without a value. */
  readonly flags?: string
  /** Short options that take a value. */
  readonly values?: string
  /** Repeatable options, whose values are joined with newlines. */
  readonly lines?: string
  /** Whether everything after the first operand is an operand. */
  readonly stopsAtOperand?: boolean
  /** Long options, mapped to their short forms. */
  readonly long?: Readonly<Record<string, string>>
}

/**
 * Parses the arguments after the command name, or returns getopt's message. After `maxOperands` operands, option
 * parsing stops, because the rest belongs to another command.
 */
export function readArguments(
  argv: readonly string[],
  spec: OptionSpec,
  maxOperands = spec.stopsAtOperand ? 1 : Number.POSITIVE_INFINITY,
): Arguments | string {
  const flags = new Set<string>()
  const values: ParsedValues = { values: {}, lists: {} }
  const operands: string[] = []
  const rest = argv.slice(1).values()
  for (const arg of rest) {
    if (arg === '--' && operands.length < maxOperands) {
      for (const operand of rest) operands.push(operand)
      break
    }
    if (!arg.startsWith('-') || arg === '-' || operands.length >= maxOperands) operands.push(arg)
    else {
      const error = arg.startsWith('--')
        ? parseLongOption(arg, rest, spec, flags, values)
        : parseShortOptions(arg, rest, spec, flags, values)
      if (error !== undefined) return error
    }
  }
  return { flags, ...values, operands }
}

/** Like `readArguments`, for a command that runs. The error is what it prints, or says that kubefold does not model the option. */
export function parseArguments(argv: readonly string[], spec: OptionSpec, maxOperands?: number): Arguments | string {
  const parsed = readArguments(argv, spec, maxOperands)
  if (typeof parsed !== 'string') return parsed
  const [, letter, name] = /^(?:invalid option -- '(.)|unrecognized option '(--[^=']*))/s.exec(parsed) ?? []
  const unknown = name ?? (letter && `-${letter}`)
  const message = `${argv[0]}: ${parsed}\nTry '${argv[0]} --help' for more information.`
  return unknown ? optionError(argv[0]!.replace(/^.*\//, ''), unknown, message) : message
}

function storeValue({ lines }: OptionSpec, { values, lists }: ParsedValues, option: string, value: string): void {
  lists[option] ??= []
  lists[option].push(value)
  const before = lines?.includes(option) ? values[option] : undefined
  values[option] = before === undefined ? value : `${before}\n${value}`
}

function parseLongOption(
  arg: string,
  rest: Iterator<string, undefined>,
  spec: OptionSpec,
  flags: Set<string>,
  values: ParsedValues,
): string | undefined {
  const [name = '', value] = arg.slice(2).split(/=(.*)/s)
  const option = spec.long && Object.hasOwn(spec.long, name) ? spec.long[name] : undefined
  if (option === undefined) return `unrecognized option '${arg}'`
  if (!spec.values?.includes(option)) {
    flags.add(option)
    if (value !== undefined) storeValue(spec, values, option, value)
    return undefined
  }
  const given = value ?? rest.next().value
  if (given === undefined) return `option '${arg}' requires an argument`
  storeValue(spec, values, option, given)
  return undefined
}

function parseShortOptions(
  arg: string,
  rest: Iterator<string, undefined>,
  spec: OptionSpec,
  flags: Set<string>,
  values: ParsedValues,
): string | undefined {
  for (let i = 1; i < arg.length; i++) {
    const option = arg.charAt(i)
    if (spec.values?.includes(option)) {
      const value = arg.slice(i + 1) || rest.next().value
      if (value === undefined) return `option requires an argument -- '${option}'`
      storeValue(spec, values, option, value)
      return undefined
    }
    if (!spec.flags?.includes(option)) return `invalid option -- '${option}'`
    flags.add(option)
  }
  return undefined
}

export interface NamedText {
  readonly name: string
  readonly text: string
}

/** Program-specific error prefixes for an unreadable file. The default is the file name. */
const UNREADABLE: Readonly<Record<string, (name: string) => string>> = {
  head: (name) => `cannot open '${name}' for reading`,
  tail: (name) => `cannot open '${name}' for reading`,
  tac: (name) => `failed to open '${name}' for reading`,
  sort: (name) => `cannot read: ${name}`,
}

const unreadable = (program: string, name: string): string => UNREADABLE[program]?.(name) ?? name

/** Reads the files named by the operands and collects errors. `-`, or no operand, means stdin. */
export function readFiles(
  host: CommandHost,
  operands: readonly string[],
  input: string,
): { readonly texts: readonly NamedText[]; readonly err: string } {
  const texts: NamedText[] = []
  let err = ''
  let length = 0
  for (const name of operands.length > 0 ? operands : ['-']) {
    const text = name === '-' || name === '/dev/stdin' ? input : host.files.read(absolutePath(host.directory, name))
    if (isFileFailure(text)) err += `${host.argv[0]}: ${unreadable(host.argv[0]!, name)}: ${text.failure}\n`
    else {
      length += text.length
      enforce(TEXT_LENGTH, length)
      texts.push({ name, text })
    }
  }
  return { texts, err }
}

export const usageError = (error: string, code = 2): CommandResult => ({ err: `${error}\n`, code })

/** Names the first of the given options whose value is not a natural number. */
export function numberProblem({ values }: Arguments, options: string): string | undefined {
  const option = [...options].find((letter) => !/^\d+$/.test(values[letter] ?? '0'))
  return option && `invalid number for -${option}: ‘${values[option]}’`
}

/** Writes a result to a file, or to stdout if no file is named. */
export function writeOutput(host: CommandHost, name: string | undefined, out: string): CommandResult {
  if (name === undefined || name === '-') return { out }
  const failed = host.files.write(absolutePath(host.directory, name), out)
  return failed ? usageError(`${host.argv[0]}: ${name}: ${failed.failure}`) : {}
}

/** Decodes `\n`, `\t` and octal escapes in the value of an option. Any other escaped character stands for itself. */
export const decodeEscapes = (text: string): string =>
  joinBytes(
    text.replace(/\\(?:([0-7]{1,3})|(.))/gs, (_whole, octal, char) =>
      octal ? textOfByte(Number.parseInt(octal, 8)) : ('\n\t\r\f\v\b\x07'['ntrfvba'.indexOf(char)] ?? char),
    ),
  )

const LINES: Limit = { what: 'lines that a text tool holds at once', max: 4_000_000 }

/** Splits text at a terminator. The final one is optional. */
export function recordsOf(text: string, terminator: string): string[] {
  const records = text.split(terminator, LINES.max + 2)
  if (records.at(-1) === '') records.pop()
  enforce(LINES, records.length)
  return records
}

export const linesOf = (text: string): string[] => recordsOf(text, '\n')

export const allText = (texts: readonly NamedText[]): string => texts.map(({ text }) => text).join('')

export const allLines = (texts: readonly NamedText[]): string[] => texts.flatMap(({ text }) => linesOf(text))

export const joinLines = (lines: readonly string[]): string => (lines.length === 0 ? '' : `${lines.join('\n')}\n`)
