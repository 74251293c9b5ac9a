/**
 * `kubefold help` prints the list of commands, or the help of one command.
 *
 * A terminal gets help that fits on one screen, unless `--all` is given. A pipe always gets everything, with each flag
 * on one line, because programs search that text.
 */
import { EXIT, type Flag, type ParsedArgs, parseFlags, type Subcommand, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { helpText, overviewText, screenText } from '../help/text.ts'

/** The commands by name. Each is loaded on demand, because loading takes most of the startup time. */
export type CommandTable = Readonly<Record<string, readonly [summary: string, load: () => Promise<Subcommand>]>>

/** The commands by what the user wants to do. */
export type CommandGroups = Readonly<Record<string, CommandTable>>

export const tableOf = (groups: CommandGroups): CommandTable => Object.assign({}, ...Object.values(groups))

export async function loadCommand(table: CommandTable, name: string): Promise<Subcommand> {
  if (Object.hasOwn(table, name)) return table[name]![1]()
  if (name.startsWith('-')) throw new UsageError(unknownName('flag', name, ['--help', '--version']))
  throw new UsageError(unknownName('command', name, Object.keys(table)))
}

const ALL_FLAG: Flag = { help: 'Show all the help of COMMAND, even if it does not fit on one screen.' }

/** Beside `--help`, every command accepts `--all`. */
export function parseCommandLine(command: Subcommand, argv: readonly string[]): ParsedArgs {
  const flagWords = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv
  const asksForHelp = flagWords.includes('--help') || flagWords.includes('-h')
  return parseFlags(asksForHelp ? { ...command, flags: { ...command.flags, all: ALL_FLAG } } : command, argv)
}

/** Undefined in a pipe. A terminal that does not know its size reports 0 columns. */
const terminalWidth = (): number | undefined => (process.stdout.isTTY ? process.stdout.columns || 80 : undefined)

export function printHelp(command: Subcommand, args: ParsedArgs): number {
  const width = terminalWidth()
  console.log(width === undefined || args.isSet('all') ? helpText(command, width) : screenText(command, width))
  return EXIT.ok
}

export function printOverview(groups: CommandGroups): number {
  const tables = Object.entries(groups).map(([title, table]) => ({
    title,
    rows: Object.entries(table).map(([name, [summary]]) => [name, summary] as const),
  }))
  console.log(overviewText(tables, terminalWidth()))
  return EXIT.ok
}

export const helpCommand = (groups: CommandGroups): Subcommand => ({
  name: 'help',
  usage: '[COMMAND] [flags]',
  summary: 'Lists the commands, or shows the help of one.',
  details: [
    'In a terminal, long help is shortened to one screen. In a pipe, it is always complete, so you can search it. `kubefold COMMAND --help` does the same.',
  ],
  examples: [
    ['Show every flag of check, grouped by task.', 'kubefold help check --all'],
    ['Find the flags that concern charts.', 'kubefold help check | grep chart'],
  ],
  flags: { all: ALL_FLAG },
  maxPositionals: 1,
  completion: Object.keys(tableOf(groups)),
  run: async (args) => {
    const [name] = args.positionals
    return name === undefined ? printOverview(groups) : printHelp(await loadCommand(tableOf(groups), name), args)
  },
})
