/**
 * Parses a crictl command line. Unsupported flags are rejected, because an ignored filter would give misleading output.
 *
 * Upstream: cmd/crictl of kubernetes-sigs/cri-tools 1.36
 */

/** Values by long flag name. A boolean flag has an empty value for each occurrence. */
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

/** Resolves one flag or a group of shorthands. Returns undefined if any is unknown. */
function flagsIn(word: string, known: readonly Flag[]): readonly Flag[] | undefined {
  const named = (text: string) => known.find(({ name, letter }) => name === text || letter === text)
  const bare = word.replace(/^--?/, '')
  const found = named(bare) || word.startsWith('--') ? [named(bare)] : [...bare].map(named)
  return found.length > 0 && found.every((flag) => flag !== undefined) ? found : undefined
}

const listOf = (known: readonly Flag[]): string => known.map(({ name }) => `--${name}`).join(', ') || 'no flag'

/** Parses flags up to the first operand. `grammar` lists the supported flags. Returns a string on error. */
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

/** The last value of a repeated flag wins. */
export const valueOf = (flags: Flags, name: string): string | undefined => flags.get(name)?.at(-1)
