/** A space is missing between two words of a command, or has split one. */

import { BUILT_IN_COMMAND_NAMES } from '../../kubectl/commands/names.ts'
import { hasOwn } from '../../std/own.ts'
import type { Chain } from '../model/chain.ts'
import { servedKindNamed } from '../refusals/sender.ts'
import { type Attempt, misuseChain } from './attempt.ts'
import type { Failure } from './messages.ts'

/** `NAME = value`, as it was meant. A value that came from a variable is left out, because it may be a password. */
function splitAssignment({ words, subject }: Attempt): string | undefined {
  const [name, sign, value = ''] = words
  return sign === '=' && words.length === 3 ? `${name}=${subject.line.includes(value) ? value : '…'}` : undefined
}

/** `- o`, `-- image=nginx` and `--image = nginx`, as they were meant. */
function splitWord({ kubectl }: Attempt): string | undefined {
  if (!kubectl) return undefined
  const { words, declaredFlags } = kubectl
  for (const [index, word] of words.entries()) {
    const before = words[index - 1] ?? ''
    const after = words[index + 1] ?? ''
    if (word === '--')
      return after.includes('=') && hasOwn(declaredFlags, after.split('=')[0]!) ? word + after : undefined
    if (word === '=') return before + word + after
    if (word === '-' && Object.values(declaredFlags).some(({ short }) => short === after)) return word + after
  }
  return undefined
}

const MAX_WORD_LENGTH = 64

/** `kubectlget`, `getpods` and `pods-A`, as they were meant. */
function joinedWords({ store, words }: Attempt, { type, values: [word = ''] }: Failure): string | undefined {
  if (!['no-program', 'no-subcommand', 'no-type'].includes(type) || !words.includes(word)) return undefined
  const isVerb = (text: string): boolean => BUILT_IN_COMMAND_NAMES.includes(text)
  const isType = (text: string): boolean => servedKindNamed(store, text) !== undefined
  for (let at = 1; at < Math.min(word.length, MAX_WORD_LENGTH); at++) {
    const first = word.slice(0, at)
    const second = word.slice(at)
    const isFlag = /^-(?:[A-Za-z]$|-\w)/.test(second)
    const isAfterVerb = isVerb(first) && (isFlag || isType(second))
    if (isAfterVerb || (first === 'kubectl' && isVerb(second)) || (isFlag && isType(first))) return `${first} ${second}`
  }
  return undefined
}

export function spacingChain(attempt: Attempt, failures: readonly Failure[]): Chain | undefined {
  const split = splitWord(attempt) ?? splitAssignment(attempt)
  if (split) return misuseChain(attempt.name, 'extra-space', split)
  const [joined] = failures.flatMap((failure) => joinedWords(attempt, failure) ?? [])
  return joined ? misuseChain(attempt.name, 'missing-space', joined) : undefined
}
