/**
 * `sudo`. It runs the command with any leading variable assignments and changes no privileges.
 *
 * Left out: `-u` has no effect; root shells (`-i`, `-s`).
 */
import { handingOver } from '../command.ts'

/** Options that take a value. */
const TAKING_VALUES = /^(-[ugCDhpRTU]|--(user|group|host|prompt))$/

function givenTo(argv: readonly string[]): readonly string[] {
  const words = argv.slice(1)
  while (words[0]?.startsWith('-')) if (TAKING_VALUES.test(words.shift()!)) words.shift()
  return words
}

export const sudo = handingOver(({ argv }) => {
  const words = givenTo(argv)
  if (words.length === 0) return { exit: 0 }
  return { runs: { argv: words[0]!.includes('=') ? ['env', ...words] : words } }
}, 'Run a command; privileges do not change.')
