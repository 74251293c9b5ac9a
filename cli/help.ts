/** `kubefold help` prints the list of commands, or the help of one command. */
import { columns, EXIT, helpText, type Subcommand, UsageError } from './command.ts'
import { unknownName } from './suggest.ts'

/** The commands by name. Each is loaded on demand, because loading takes most of the startup time. */
export type CommandTable = Readonly<Record<string, readonly [summary: string, load: () => Promise<Subcommand>]>>

export async function loadCommand(table: CommandTable, name: string): Promise<Subcommand> {
  if (Object.hasOwn(table, name)) return table[name]![1]()
  if (name.startsWith('-')) throw new UsageError(unknownName('flag', name, ['--help', '--version']))
  throw new UsageError(unknownName('command', name, Object.keys(table)))
}

export const overview = (table: CommandTable): string =>
  [
    'Usage: kubefold COMMAND [flags]',
    'kubefold simulates a Kubernetes cluster in one process.',
    `Commands:\n${columns(Object.entries(table).map(([name, [summary]]) => [name, summary] as const))}`,
    'Run `kubefold help COMMAND` for the flags of a command.',
  ].join('\n\n')

export const helpCommand = (table: CommandTable): Subcommand => ({
  name: 'help',
  usage: '[COMMAND]',
  summary: 'Lists the commands, or shows the help of one.',
  flags: {},
  maxPositionals: 1,
  completion: Object.keys(table),
  run: async ({ positionals: [name] }) => {
    console.log(name === undefined ? overview(table) : helpText(await loadCommand(table, name)))
    return EXIT.ok
  },
})
