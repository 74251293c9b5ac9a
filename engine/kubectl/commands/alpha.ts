/** `kubectl alpha`, which has no subcommands in this version. */
import type { Command } from '../command.ts'
import { writeStderr } from '../session.ts'

export const alphaCommand: Command = {
  name: 'alpha',
  usage: '',
  short: 'Commands for features in alpha',
  hidden: true,
  hasNoHelp: true,
  flags: {},
  run: ({ session }) => {
    writeStderr(session, 'No alpha commands are available in this version of kubectl\n')
    return undefined
  },
}
