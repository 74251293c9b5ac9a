/** Recognises the commands of a lesson in what the reader has typed. */

const SHORT_NAMES = new Map([
  ['k', 'kubectl'],
  ['po', 'pod'],
  ['svc', 'service'],
  ['deploy', 'deployment'],
  ['ns', 'namespace'],
  ['cm', 'configmap'],
  ['--namespace', '-n'],
])

/** Equal for two spellings of a command. It ignores spacing, line breaks, quotes, comments, the `=` of a flag and common short names. */
export const commandKey = (command: string): string =>
  command
    .replace(/\s#.*$|\\$|['"]/gm, '')
    .replace(/[|;]/g, ' $& ')
    .replace(/(?<=^|[\s(])[\w-]+(?=$|[\s/=])/g, (word) => SHORT_NAMES.get(word) ?? word)
    .replace(/(?<=^|\s)(?:(-[\w-]+)=|(-o)(?=\w)|(pod|service|deployment|node)s?(?:\/|(?!\S)))/g, '$1$2$3 ')
    .replace(/(?<=-[fk]\s+)(?:\.\/)?(\S+?)\/?(?!\S)/g, '$1')
    .trim()
    .replace(/\s+/g, ' ')

const linesOf = (commands: readonly string[]): string[] =>
  commands
    .flatMap((command) => command.split('\n'))
    .map(commandKey)
    .filter((line) => line !== '')

/** How often `history` contains all of `commands` in order, with any others in between. */
export function countRuns(commands: readonly string[], history: readonly string[]): number {
  const expectedLines = linesOf(commands)
  if (expectedLines.length === 0) return 0
  let matched = 0
  for (const line of linesOf(history)) if (line === expectedLines[matched % expectedLines.length]) matched++
  return Math.floor(matched / expectedLines.length)
}
