/** The command line of `grep`. */
import { type OptionSpec, parseArguments } from './arguments.ts'

const GRAMMAR: OptionSpec = {
  flags: 'ivnclLoqwxEFGPrRhHsaIbzZU',
  values: 'efABCm',
  lines: 'ef',
  long: {
    regexp: 'e',
    file: 'f',
    'ignore-case': 'i',
    'invert-match': 'v',
    'line-number': 'n',
    count: 'c',
    'files-with-matches': 'l',
    'files-without-match': 'L',
    'only-matching': 'o',
    quiet: 'q',
    silent: 'q',
    'word-regexp': 'w',
    'line-regexp': 'x',
    'extended-regexp': 'E',
    'fixed-strings': 'F',
    'basic-regexp': 'G',
    'perl-regexp': 'P',
    'after-context': 'A',
    'before-context': 'B',
    context: 'C',
    'max-count': 'm',
    recursive: 'r',
    'dereference-recursive': 'R',
    'no-filename': 'h',
    'with-filename': 'H',
    'no-messages': 's',
    text: 'a',
    'byte-offset': 'b',
    'null-data': 'z',
    null: 'Z',
    binary: 'U',
  },
}

/** Options that have no short form. */
const LONG_WITH_VALUE = /^--(include|exclude|exclude-dir|label|group-separator|binary-files)(?:=(.*))?$/s
const LONG_FLAG = /^--(colou?r|line-buffered|no-group-separator|help)(?:=(.*))?$/s

const USAGE = 'Usage: grep [OPTION]... PATTERNS [FILE]...'

export const DESCRIPTION = 'Print lines that match PATTERN.'

export function helpText(): string {
  const rows = Object.entries(GRAMMAR.long ?? {}).map(
    ([name, letter]) => `  -${letter}${GRAMMAR.values?.includes(letter) ? ' VALUE' : ''}, --${name}\n`,
  )
  const longOnly = ['include=GLOB', 'exclude=GLOB', 'exclude-dir=GLOB', 'label=NAME', 'color=WHEN', 'line-buffered']
  return `${USAGE}\n${DESCRIPTION}\n\nOptions:\n${rows.join('')}${longOnly.map((name) => `      --${name}\n`).join('')}`
}

export interface GrepOptions {
  readonly flags: ReadonlySet<string>
  /** All values of each option that has no short form. */
  readonly long: ReadonlyMap<string, readonly string[]>
  readonly patterns: readonly string[]
  readonly patternFiles: readonly string[]
  readonly paths: readonly string[]
  readonly maxCount: number
  /** Undefined if no context was requested. */
  readonly context?: { readonly before: number; readonly after: number }
}

const takesNextWord = (word: string): boolean =>
  /^-[^-efABCm]*[efABCm]$/.test(word) || /^--(?:regexp|file|(?:after-|before-)?context|max-count)$/.test(word)

/** Separates the options that getopt's short forms cannot express, and rewrites `-3` to `-C3`. */
function splitLongOptions(argv: readonly string[]): { words: string[]; long: Map<string, string[]> } {
  const words: string[] = []
  const long = new Map<string, string[]>()
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!
    if (word === '--') return { words: words.concat(argv.slice(at)), long }
    const [, name, attached] = LONG_WITH_VALUE.exec(word) ?? LONG_FLAG.exec(word) ?? []
    if (name) {
      const value = attached ?? (LONG_FLAG.test(word) ? '' : (argv[++at] ?? ''))
      const key = name.replace('colour', 'color')
      long.set(key, [...(long.get(key) ?? []), value])
    } else if (takesNextWord(word)) words.push(...argv.slice(at, ++at + 1))
    else words.push(word.replace(/^-([^-efABCm\d]*)(\d+)([A-Za-z]*)$/, '-$1$3C$2'))
  }
  return { words, long }
}

/** Returns the options or an error message. */
export function parseGrepOptions(argv: readonly string[]): GrepOptions | string {
  const split = splitLongOptions(argv)
  const args = parseArguments(split.words, GRAMMAR)
  if (typeof args === 'string') return args
  const { flags, values, operands } = args
  const { A, B, C, e, f, m } = values
  const isPatternFirst = e === undefined && f === undefined
  if (isPatternFirst && operands.length === 0 && !split.long.has('help'))
    return `${USAGE}\nTry 'grep --help' for more information.`
  const invalidLength = [A, B, C].find((length) => length !== undefined && !/^\d+$/.test(length))
  if (invalidLength !== undefined) return `grep: ${invalidLength}: invalid context length argument`
  if (m !== undefined && !/^-?\d+$/.test(m)) return 'grep: invalid max count'
  if ([...'EFGP'].filter((letter) => flags.has(letter)).length > 1) return 'grep: conflicting matchers specified'
  return {
    flags,
    long: split.long,
    patterns: (isPatternFirst ? operands[0] : e)?.split('\n') ?? [],
    patternFiles: f?.split('\n') ?? [],
    paths: operands.slice(isPatternFirst ? 1 : 0),
    maxCount: Number(m) >= 0 ? Number(m) : Infinity,
    ...((A ?? B ?? C) !== undefined && { context: { before: Number(B ?? C ?? 0), after: Number(A ?? C ?? 0) } }),
  }
}
