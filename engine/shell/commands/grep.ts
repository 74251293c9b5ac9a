/**
 * The `grep` command.
 *
 * Upstream: GNU grep 3
 * Left out: back-references and `-P` features that JavaScript lacks, `-r` through symlinks, colors, `-z`.
 */
import { absolutePath, type Command, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { type Arguments, joinLines, linesOf, type NamedText, type OptionSpec, parseArguments } from './arguments.ts'
import { filter } from './filter.ts'
import { streaming } from './streaming.ts'

const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
}

/**
 * In a basic regular expression, `^` is an anchor only at the start of a subexpression, and `$` only at the end of one.
 */
const ANCHORS = /\\[(|]\^|\[\^?|\\.|\^|\$(?!$|\\[)|])/g

/** Translates a POSIX regular expression to JavaScript. In basic syntax, `\+ \? \| \( \) \{ \}` are the operators. */
export function toRegExpSource(pattern: string, extended: boolean): string {
  const classes = pattern.replace(/\[:(\w+):\]/g, (whole, name) => CLASSES[name] ?? whole)
  const words = classes.replace(/\\[<>]/g, '\\b')
  if (extended) return words
  return words
    .replace(ANCHORS, (found, at) => ((found === '^' && at > 0) || found === '$' ? `\\${found}` : found))
    .replace(/\\([+?|(){}])|([+?|(){}])/g, (_whole, operator, literal) => operator ?? `\\${literal}`)
    .replace(/^\*/, '\\*')
}

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

function patternOf({ flags, values, operands }: Arguments): RegExp | string {
  const lines = (values.e ?? operands[0] ?? '').split('\n')
  const source = lines
    .map((line) => (flags.has('P') ? line.replace(/^(.*)\\K/s, '(?<=$1)') : line))
    .map((line) => (flags.has('F') ? escapeRegExp(line) : toRegExpSource(line, flags.has('E') || flags.has('P'))))
    .map((line) => (flags.has('w') ? `\\b(?:${line})\\b` : flags.has('x') ? `^(?:${line})$` : line))
    .join('|')
  try {
    return new RegExp(source, flags.has('i') ? 'gi' : 'g')
  } catch {
    return `grep: Invalid regular expression: ${lines.join('|')}`
  }
}

interface Hit {
  readonly line: string
  readonly number: number
  readonly hit: boolean
}

/** Matching lines with their `-A`, `-B` and `-C` context; undefined marks a gap. */
function withContext(lines: readonly Hit[], before: number, after: number): (Hit | undefined)[] {
  const shown: (Hit | undefined)[] = []
  let last = -1
  for (const [index, { hit }] of lines.entries()) {
    if (!hit) continue
    const from = Math.max(last + 1, index - before)
    if (shown.length > 0 && from > last + 1 && before + after > 0) shown.push(undefined)
    const to = Math.min(lines.length - 1, index + after)
    shown.push(...lines.slice(Math.max(from, last + 1), to + 1))
    last = Math.max(last, to)
  }
  return shown
}

function showLines(hits: readonly Hit[], name: string, pattern: RegExp, args: Arguments): string[] {
  const { flags, values } = args
  const prefix = (hit: Hit, mark: string) =>
    (name ? `${name}${mark}` : '') + (flags.has('n') ? `${hit.number}${mark}` : '')
  if (flags.has('o'))
    return hits
      .filter(({ hit }) => hit)
      .flatMap((hit) => (hit.line.match(pattern) ?? []).map((found) => prefix(hit, ':') + found))
  const lines = withContext(hits, Number(values.B ?? values.C ?? 0), Number(values.A ?? values.C ?? 0))
  return lines.map((hit) => (hit ? prefix(hit, hit.hit ? ':' : '-') + hit.line : '--'))
}

function searchText(
  text: NamedText,
  name: string,
  pattern: RegExp,
  args: Arguments,
): { lines: string[]; found: boolean } {
  const { flags, values } = args
  const matches = (line: string) => line.search(pattern) >= 0
  const all = linesOf(text.text).map((line, at) => ({ line, number: at + 1, hit: matches(line) !== flags.has('v') }))
  const maxCount = Number(values.m ?? Number.POSITIVE_INFINITY)
  let seen = 0
  const hits = all.map((hit) => (hit.hit && ++seen > maxCount ? { ...hit, hit: false } : hit))
  const count = Math.min(seen, maxCount)
  const found = count > 0
  if (flags.has('q')) return { lines: [], found }
  if (flags.has('c')) return { lines: [`${name ? `${name}:` : ''}${count}`], found }
  if (flags.has('l')) return { lines: found ? [text.name] : [], found }
  if (flags.has('L')) return { lines: found ? [] : [text.name], found }
  return { lines: showLines(hits, name, pattern, args), found }
}

const isRecursive = ({ flags }: Arguments): boolean => flags.has('r') || flags.has('R')

/** Reads all files under a path, for `-r`. */
function readRecursively(host: CommandHost, path: string): NamedText[] {
  const absolute = absolutePath(host.directory, path)
  const names = host.files.list(absolute)
  if (!isFileFailure(names))
    return names.flatMap((name) => readRecursively(host, path === '' ? name : `${path}/${name}`))
  const text = host.files.read(absolute)
  return isFileFailure(text) ? [] : [{ name: path, text }]
}

function search(texts: readonly NamedText[], args: Arguments, host: CommandHost): CommandResult {
  const pattern = patternOf(args)
  if (typeof pattern === 'string') return { err: `${pattern}\n`, code: 2 }
  const recursive = isRecursive(args)
  const paths = args.operands.slice(args.values.e === undefined ? 1 : 0)
  const all = recursive ? (paths.length > 0 ? paths : ['']).flatMap((path) => readRecursively(host, path)) : texts
  const showsNames = (args.flags.has('H') || all.length > 1 || recursive) && !args.flags.has('h')
  const results = all.map((text) => searchText(text, showsNames ? text.name : '', pattern, args))
  return { out: joinLines(results.flatMap(({ lines }) => lines)), code: results.some(({ found }) => found) ? 0 : 1 }
}

const GRAMMAR: OptionSpec = {
  flags: 'ivnclLoqwxEFPrRhHs',
  values: 'eABCm',
  lines: 'e',
  long: {
    regexp: 'e',
    'ignore-case': 'i',
    'invert-match': 'v',
    'line-number': 'n',
    count: 'c',
    'files-with-matches': 'l',
    'only-matching': 'o',
    quiet: 'q',
    'word-regexp': 'w',
    'extended-regexp': 'E',
    'fixed-strings': 'F',
    'after-context': 'A',
    'before-context': 'B',
    context: 'C',
    'max-count': 'm',
    recursive: 'r',
    color: 's',
  },
}

const GREP = filter({
  description: 'Print lines that match PATTERN.',
  grammar: GRAMMAR,
  leadingOperands: (args) => (isRecursive(args) ? args.operands.length : args.values.e === undefined ? 1 : 0),
  findsFiles: isRecursive,
  unreadable: 2,
  isSilent: ({ flags }) => flags.has('s'),
  run: search,
})

const parsedArgs = ({ argv }: CommandHost): Arguments => {
  const args = parseArguments(argv, GRAMMAR)
  return typeof args === 'string' ? { flags: new Set(), values: {}, operands: [] } : args
}

export const grep = streaming(GREP, {
  /** Line numbers, counts and context need the whole input. */
  isLineByLine: (host) => {
    const { flags, values } = parsedArgs(host)
    return !/[nclLq]/.test([...flags].join('')) && !/[ABCm]/.test(Object.keys(values).join(''))
  },
  hasEnough: (host, _text, end) => {
    const { flags, values } = parsedArgs(host)
    const stopsAtFirstMatch = flags.has('q') || flags.has('l')
    if (!stopsAtFirstMatch && values.m === undefined) return false
    const { exit, stdout = '' } = end()
    return exit === 0 && (stopsAtFirstMatch || stdout.split('\n').length > Number(values.m))
  },
})

/** A variant of grep with an implied option. */
const withOption = (option: string): Command => ({
  ...grep,
  run: (state, input, host) => {
    const [name = '', ...rest] = host.argv
    return grep.run(state, input, { ...host, argv: [name, option, ...rest] })
  },
})

export const egrep = withOption('-E')
export const fgrep = withOption('-F')
