/**
 * Parses the example of a rule, `findings/GROUP/NAME.example.yaml`. One text describes an input that fails and its fixed twin.
 *
 *     # kubefold check new --base old
 *     ### new/service.yaml
 *     spec:
 *       port: 8080 # old: port: 80 # fix: port: 80
 *     ### new/claim.yaml (old, fix)
 *
 * - The first line is the command. Its words are separated by spaces, without quoting.
 * - `### PATH` starts a file. Text before the first such line is the file `example.yaml`.
 * - `# fix: TEXT` gives the line as it is in the fixed twin, with the same indentation. Without TEXT, the twin lacks the line. Alone on a
 *   line, it adds one. The command can have a fix too.
 * - `# old: TEXT` does the same for the old revision. Each file in `new/` is also in `old/`, with these lines replaced.
 * - A list after PATH limits the file to some of the versions `old`, `new` (the failing input) and `fix`.
 *
 * If no input can cause the finding, the text has two comments instead. Each may continue on further comment lines.
 *
 *     # No example: the reason, for users.
 *     # Tested in: engine/check/rules/lints/lints.long.test.ts
 */

/** One run of the command. */
export interface ExampleRun {
  /** The whole command line, which starts with `kubefold check`. */
  readonly command: string
  /** The words after `kubefold check`. */
  readonly args: readonly string[]
  /**
   * The contents by path, without the comments of this format. A line that a version lacks is left empty, so the lines of a file have
   * the same numbers in all versions.
   */
  readonly files: Readonly<Record<string, string>>
}

export interface RunnableExample {
  readonly failing: ExampleRun
  readonly fixed: ExampleRun
  /** The text after the command, with its comments, for display. */
  readonly listing: string
}

export interface MissingExample {
  /** Why no input can show the rule. */
  readonly reason: string
  /** The path of the test file that covers the rule. */
  readonly testFile: string
}

export type RuleExample = RunnableExample | MissingExample

type Version = 'old' | 'new' | 'fix'

const COMMAND = 'kubefold check'
const DEFAULT_FILE = 'example.yaml'
const NEW_FOLDER = 'new/'
const OLD_FOLDER = 'old/'

const REPLACEMENT = / ?# (old|fix):(?: |$)/
const FILE_HEADER = /^### (\S+)(?: \((.+)\))?$/

function lineIn(version: Version, line: string): string {
  const [original = '', ...comments] = line.split(REPLACEMENT)
  if (comments.length === 0) return line
  // `comments` alternates between a version and its text.
  const position = comments.findIndex((word, index) => index % 2 === 0 && word === version)
  if (position < 0) return original.trimEnd()
  const replacement = comments[position + 1]!
  const indentation = /^ */.exec(line)![0]
  return replacement === '' ? '' : indentation + replacement
}

const textIn = (version: Version, text: string): string =>
  text
    .split('\n')
    .map((line) => lineIn(version, line))
    .join('\n')

/**
 * Replaces each line that has a `# fix:` comment. The examples of lints use only this part of the format.
 * @internal `npm run update:rule-docs` uses it.
 */
export const applyFixes = (text: string): string => textIn('fix', text)

function filesIn(version: Version, listing: string): readonly (readonly [path: string, content: string])[] {
  const sections = textIn(version, listing).split(/^(?=### )/m)
  return sections.flatMap((section) => {
    const [firstLine = '', ...lines] = section.split('\n')
    const header = FILE_HEADER.exec(firstLine)
    if (!header) return section.trim() === '' ? [] : [[DEFAULT_FILE, section] as const]
    const versions = header[2]?.split(', ') ?? [version]
    return versions.includes(version) ? [[header[1]!, lines.join('\n')] as const] : []
  })
}

function exampleRun(version: Version, commandLine: string, listing: string): ExampleRun {
  const command = lineIn(version, commandLine)
  const oldFiles = filesIn('old', listing)
    .filter(([path]) => path.startsWith(NEW_FOLDER))
    .map(([path, content]) => [OLD_FOLDER + path.slice(NEW_FOLDER.length), content] as const)
  return {
    command,
    args: command.slice(COMMAND.length).split(' ').filter(Boolean),
    files: Object.fromEntries([...oldFiles, ...filesIn(version, listing)]),
  }
}

function missingExample(text: string): MissingExample | undefined {
  const prose = text.replaceAll(/\n# /g, ' ').trim()
  const match = /^# No example: (.+) Tested in: (\S+)$/.exec(prose)
  return match ? { reason: match[1]!, testFile: match[2]! } : undefined
}

/** The examples are part of the program, so a text that is not in the format is a bug, and throws. */
export function parseExample(text: string): RuleExample {
  const missing = missingExample(text)
  if (missing) return missing
  const [firstLine = '', ...lines] = text.split('\n')
  if (!firstLine.startsWith(`# ${COMMAND}`))
    throw new Error(`an example must start with "# ${COMMAND}" or "# No example:", not "${firstLine}"`)
  const commandLine = firstLine.slice('# '.length)
  const listing = lines.join('\n')
  return {
    failing: exampleRun('new', commandLine, listing),
    fixed: exampleRun('fix', commandLine, listing),
    listing,
  }
}
