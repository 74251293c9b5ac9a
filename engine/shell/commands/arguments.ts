/**
 * getopt-style option parsing for the shell's utilities: short options, combined or with values, and long options.
 * Unknown options produce the GNU error message.
 */
import { absolutePath, type CommandHost, type Finished, isFileFailure } from '../command.ts'

export interface Arguments {
  readonly flags: ReadonlySet<string>
  readonly values: Readonly<Record<string, string>>
  readonly operands: readonly string[]
}

export interface Grammar {
  /** Short options without a value. */
  readonly flags?: string
  /** Short options that take a value. */
  readonly values?: string
  /** Repeatable options, whose values are joined with newlines. */
  readonly lines?: string
  /** Long options, mapped to their short forms. */
  readonly long?: Readonly<Record<string, string>>
}

/**
 * Parses the arguments after the command name, or returns an error message. After `maxOperands` operands, option
 * parsing stops, because the rest belongs to another command.
 */
export function readArguments(
  argv: readonly string[],
  grammar: Grammar,
  most = Number.POSITIVE_INFINITY,
): Arguments | string {
  const flags = new Set<string>()
  const values: Record<string, string> = {}
  const operands: string[] = []
  const rest = argv.slice(1)
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') {
      operands.push(...rest)
      break
    }
    if (!arg.startsWith('-') || arg === '-' || operands.length >= most) operands.push(arg)
    else {
      const problem = arg.startsWith('--')
        ? readLong(arg, rest, grammar, flags, values)
        : readShort(arg, rest, grammar, flags, values)
      if (problem) return `${argv[0]}: ${problem}\nTry '${argv[0]} --help' for more information.`
    }
  }
  return { flags, values, operands }
}

function keepValue({ lines }: Grammar, values: Record<string, string>, letter: string, value: string): void {
  const before = lines?.includes(letter) ? values[letter] : undefined
  values[letter] = before === undefined ? value : `${before}\n${value}`
}

function readLong(
  arg: string,
  rest: string[],
  grammar: Grammar,
  flags: Set<string>,
  values: Record<string, string>,
): string | undefined {
  const [name = '', value] = arg.slice(2).split(/=(.*)/s)
  const letter = grammar.long?.[name]
  if (letter === undefined) return `unrecognized option '${arg}'`
  if (grammar.values?.includes(letter)) keepValue(grammar, values, letter, value ?? rest.shift() ?? '')
  else flags.add(letter)
  return undefined
}

function readShort(
  arg: string,
  rest: string[],
  grammar: Grammar,
  flags: Set<string>,
  values: Record<string, string>,
): string | undefined {
  for (let i = 1; i < arg.length; i++) {
    const letter = arg.charAt(i)
    if (grammar.values?.includes(letter)) {
      const value = arg.slice(i + 1) || rest.shift()
      if (value === undefined) return `option requires an argument -- '${letter}'`
      keepValue(grammar, values, letter, value)
      return undefined
    }
    if (!grammar.flags?.includes(letter)) return `invalid option -- '${letter}'`
    flags.add(letter)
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
  for (const name of operands.length > 0 ? operands : ['-']) {
    const text = name === '-' ? input : host.files.read(absolutePath(host.directory, name))
    if (isFileFailure(text)) err += `${host.argv[0]}: ${unreadable(host.argv[0]!, name)}: ${text.failure}\n`
    else texts.push({ name, text })
  }
  return { texts, err }
}

export const usage = (problem: string, code = 2): Finished => ({ err: `${problem}\n`, code })

/** Splits text into lines. The final newline is optional. */
export const linesOf = (text: string): string[] => {
  const lines = text.split('\n')
  if (lines.at(-1) === '') lines.pop()
  return lines
}

export const joinLines = (lines: readonly string[]): string => (lines.length === 0 ? '' : `${lines.join('\n')}\n`)
