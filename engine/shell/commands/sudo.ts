/**
 * `sudo`. It runs the command with any leading variable assignments and changes no privileges.
 *
 * Left out: `-u` has no effect; root shells (`-i`, `-s`).
 */
import { wrapperCommand } from '../command.ts'

/** Options that take a value. */
const VALUE_OPTIONS = /^(-[ugCDhpRTU]|--(user|group|host|prompt))$/

function commandOf(argv: readonly string[]): readonly string[] {
  const args = argv.slice(1)
  while (args[0]?.startsWith('-')) if (VALUE_OPTIONS.test(args.shift()!)) args.shift()
  return args
}

export const sudo = wrapperCommand(({ argv }) => {
  const args = commandOf(argv)
  if (args.length === 0) return { exit: 0 }
  return { runs: { argv: args[0]!.includes('=') ? ['env', ...args] : args } }
}, 'Run a command; privileges do not change.')
