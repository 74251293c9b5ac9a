/** `kubectl options`: lists the global flags. */
import type { Command } from '../command.ts'
import { globalOptionsText } from '../help.ts'
import { writeStdout } from '../session.ts'

export const optionsCommand: Command = {
  name: 'options',
  usage: '',
  hasNoHelp: true,
  short: 'Print the list of flags inherited by all commands',
  flags: {},
  run: ({ session }) => {
    writeStdout(session, globalOptionsText())
    return undefined
  },
}
