/** "Did you mean" messages for commands, flags and their values. */
import { similarName } from '../../engine/std/similar-name.ts'

const withoutDashes = (name: string): string => name.replace(/^-+/, '').toLowerCase()

/** Returns the name that `typed` misspells or abbreviates. */
export function closestName(typed: string, names: readonly string[]): string | undefined {
  const word = withoutDashes(typed)
  const candidates = names.map(withoutDashes)
  const closest =
    candidates.find((name) => name === word) ??
    similarName(word, candidates) ??
    candidates.find((name) => word.length > 1 && name.startsWith(word))
  return closest === undefined ? undefined : names[candidates.indexOf(closest)]
}

/** Returns a message such as `unknown preset "one-nod". Did you mean "one-node"?` If no name is close, the message lists them all. */
export function unknownName(noun: string, typed: string, names: readonly string[], { shouldList = true } = {}): string {
  const closest = closestName(typed, names)
  if (closest !== undefined) return `unknown ${noun} "${typed}". Did you mean "${closest}"?`
  return `unknown ${noun} "${typed}"${shouldList ? `. Use one of: ${names.join(', ')}` : ''}`
}
