/**
 * getopt-style option parsing for the shell's utilities: short options, combined or with values, and long options.
 * Unknown options produce the GNU error message.
 */
import { absolutePath, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'

export interface Arguments {
  readonly flags: ReadonlySet<string>
  readonly values: Readonly<Record<string, string>>
  readonly operands: readonly string[]
}

export interface OptionSpec {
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
export function parseArguments(
  argv: readonly string[],
  spec: OptionSpec,
  maxOperands = Number.POSITIVE_INFINITY,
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
    if (!arg.startsWith('-') || arg === '-' || operands.length >= maxOperands) operands.push(arg)
    else {
      const error = arg.startsWith('--')
        ? parseLongOption(arg, rest, spec, flags, values)
        : parseShortOptions(arg, rest, spec, flags, values)
      if (error) return `${argv[0]}: ${error}\nTry '${argv[0]} --help' for more information.`
    }
  }
  return { flags, values, operands }
}

function storeValue({ lines }: OptionSpec, values: Record<string, string>, option: string, value: string): void {
  const before = lines?.includes(option) ? values[option] : undefined
  values[option] = before === undefined ? value : `${before}\n${value}`
}

function parseLongOption(
  arg: string,
  rest: string[],
  spec: OptionSpec,
  flags: Set<string>,
  values: Record<string, string>,
): string | undefined {
  const [name = '', value] = arg.slice(2).split(/=(.*)/s)
  const option = spec.long?.[name]
  if (option === undefined) return `unrecognized option '${arg}'`
  if (spec.values?.includes(option)) storeValue(spec, values, option, value ?? rest.shift() ?? '')
  else flags.add(option)
  return undefined
}

function parseShortOptions(
  arg: string,
  rest: string[],
  spec: OptionSpec,
  flags: Set<string>,
  values: Record<string, string>,
): string | undefined {
  for (let i = 1; i < arg.length; i++) {
    const option = arg.charAt(i)
    if (spec.values?.includes(option)) {
      const value = arg.slice(i + 1) || rest.shift()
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
  for (const name of operands.length > 0 ? operands : ['-']) {
    const text = name === '-' ? input : host.files.read(absolutePath(host.directory, name))
    if (isFileFailure(text)) err += `${host.argv[0]}: ${unreadable(host.argv[0]!, name)}: ${text.failure}\n`
    else texts.push({ name, text })
  }
  return { texts, err }
}

export const usageError = (error: string, code = 2): CommandResult => ({ err: `${error}\n`, code })

/** Splits text into lines. The final newline is optional. */
export const linesOf = (text: string): string[] => {
  const lines = text.split('\n')
  if (lines.at(-1) === '') lines.pop()
  return lines
}

export const joinLines = (lines: readonly string[]): string => (lines.length === 0 ? '' : `${lines.join('\n')}\n`)
