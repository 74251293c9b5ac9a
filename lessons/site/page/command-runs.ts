/** Recognises the commands of a lesson in what the reader has typed. */

/** Ignores spacing, quotes, a trailing comment and the alias `k`. */
const normalise = (line: string): string =>
  line
    .replace(/\s#.*$/, '')
    .replace(/['"]/g, '')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^k /, 'kubectl ')

const linesOf = (commands: readonly string[]): string[] =>
  commands
    .flatMap((command) => command.split('\n'))
    .map(normalise)
    .filter((line) => line !== '')

/** How often `history` contains all of `commands` in order, with any others in between. */
export function countRuns(commands: readonly string[], history: readonly string[]): number {
  const expectedLines = linesOf(commands)
  if (expectedLines.length === 0) return 0
  let matched = 0
  for (const line of linesOf(history)) if (line === expectedLines[matched % expectedLines.length]) matched++
  return Math.floor(matched / expectedLines.length)
}
