/**
 * Splits the command line of a Go server into flags, without knowing their types. The servers take no operands, so a
 * word after a flag is its value.
 */

export interface CommandFlag {
  readonly name: string
  /** "true" for a flag without a value. */
  readonly value: string
}

export const commandFlags = (args: readonly string[]): readonly CommandFlag[] =>
  args.flatMap((arg, at) => {
    const [, name, value] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(arg) ?? []
    const next = args[at + 1]
    if (name === undefined) return []
    return { name: name.replaceAll('_', '-'), value: value ?? (next === undefined || next[0] === '-' ? 'true' : next) }
  })
