/**
 * `sudo`, where nobody needs leave: it runs what it is given, with the variables before it.
 *
 * Left out: `-u` changes nothing; a shell of root would be the same as this one.
 */
import { handingOver } from '../command.ts'

/** Options that come with a word of their own. */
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
