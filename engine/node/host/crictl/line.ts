/**
 * What is typed behind `crictl`: flags of its own, a command, that command's flags, and then its operands. A flag that is not modelled is
 * refused, for a filter that does nothing would tell a wrong story.
 *
 * Upstream: cmd/crictl of kubernetes-sigs/cri-tools 1.36
 */

/** By their long names; one that takes no value has an empty one for each time it was given. */
export type Flags = ReadonlyMap<string, readonly string[]>

export interface Line {
  readonly flags: Flags
  readonly operands: readonly string[]
}

interface Flag {
  readonly name: string
  readonly letter: string | undefined
  readonly takesValue: boolean
}

/** `state,s=` is --state or -s with a value. */
function flagOf(text: string): Flag {
  const [name = '', letter] = text.replace('=', '').split(',')
  return { name, letter, takesValue: text.endsWith('=') }
}

/** One flag, or several letters that stand together; undefined where one of them is not known. */
function flagsIn(word: string, known: readonly Flag[]): readonly Flag[] | undefined {
  const named = (text: string) => known.find(({ name, letter }) => name === text || letter === text)
  const bare = word.replace(/^--?/, '')
  const found = named(bare) || word.startsWith('--') ? [named(bare)] : [...bare].map(named)
  return found.length > 0 && found.every((flag) => flag !== undefined) ? found : undefined
}

const listOf = (known: readonly Flag[]): string => known.map(({ name }) => `--${name}`).join(', ') || 'no flag'

/** Flags end at the first word that is none. `grammar` names those that are modelled; a text says what is wrong. */
export function readLine(words: readonly string[], grammar: string): Line | string {
  const known = grammar.split(' ').filter(Boolean).map(flagOf)
  const flags = new Map<string, readonly string[]>()
  const operands = [...words]
  while (operands[0]?.startsWith('-')) {
    const [word = '', attached] = operands.shift()!.split(/=(.*)/s)
    const meant = flagsIn(word, known)
    if (!meant) return `kubefold does not model ${word} here, only ${listOf(known)}`
    for (const { name, takesValue } of meant) {
      const value = takesValue ? (attached ?? operands.shift()) : ''
      if (value === undefined) return `flag needs an argument: ${word}`
      if (takesValue || attached !== 'false') flags.set(name, [...(flags.get(name) ?? []), value])
    }
  }
  return { flags, operands }
}

/** Of a flag that was given several times the last counts. */
export const valueOf = (flags: Flags, name: string): string | undefined => flags.get(name)?.at(-1)
