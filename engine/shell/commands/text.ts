/**
 * Text filters: cat, less, tac, rev, wc, uniq, cut.
 *
 * Upstream: GNU coreutils 9
 * Left out: the narrower columns of `wc` when standard input is a file.
 */
import { textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import type { CommandResult } from '../command.ts'
import {
  type Arguments,
  allLines,
  allText,
  joinLines,
  linesOf,
  type NamedText,
  numberProblem,
  parseArguments,
  recordsOf,
  usageError,
  writeOutput,
} from './arguments.ts'
import { bytesOf, sizeInBytes } from './bytes.ts'
import { filter } from './filter.ts'
import { CAT, CUT, UNIQ, WC } from './filter-options.ts'
import { streaming } from './streaming.ts'

const EACH_LINE = { isLineByLine: () => true }

const numbered = (number: number, width: number, separator: string): string =>
  String(number).padStart(width) + separator

/** `less` does not page, because the terminal has its own scrollback. */
export const less = filter({
  description: 'Show a file; the terminal itself scrolls.',
  grammar: { flags: 'RSNFXeiMr' },
  run: (texts, { flags }, { isTerminal }) => ({
    out:
      flags.has('N') && isTerminal.output
        ? joinLines(allLines(texts).map((line, at) => numbered(at + 1, 7, ' ') + line))
        : allText(texts),
  }),
})

/** Applies `change` to the lines of a text, and keeps a missing final newline missing. */
function mapLines(text: string, change: (lines: readonly string[]) => readonly string[]): string {
  const changed = joinLines(change(linesOf(text)))
  return text.endsWith('\n') ? changed : changed.slice(0, -1)
}

function reverseLines({ text }: NamedText): string {
  const end = text.lastIndexOf('\n') + 1
  return text.slice(end) + joinLines(linesOf(text.slice(0, end)).reverse())
}

export const tac = filter({
  description: 'Print lines in reverse order.',
  grammar: {},
  run: (texts) => ({ out: texts.map(reverseLines).join('') }),
})

export const rev = streaming(
  filter({
    description: 'Reverse each line.',
    grammar: {},
    run: (texts) => ({ out: mapLines(allText(texts), (lines) => lines.map((line) => [...line].reverse().join(''))) }),
  }),
  EACH_LINE,
)

function countMatches(text: string, pattern: RegExp): number {
  let count = 0
  while (pattern.test(text)) count++
  return count
}

const displayWidth = (line: string): number =>
  line.split('\t').reduce((width, part, at) => (at === 0 ? 0 : width + 8 - (width % 8)) + part.length, 0)

const COUNTS = {
  l: (text: string) => countMatches(text, /\n/g),
  w: (text: string) => countMatches(text, /\S+/g),
  m: (text: string) => text.length - countMatches(text, /[\ud800-\udbff]/g),
  c: sizeInBytes,
  L: (text: string) => linesOf(text).reduce((max, line) => Math.max(max, displayWidth(line)), 0),
} as const

export const wc = filter({
  description: 'Count lines, words and bytes.',
  grammar: WC,
  run: (texts, { flags, operands }) => {
    const selected = flags.size === 0 ? new Set(['l', 'w', 'c']) : flags
    const kinds = (['l', 'w', 'm', 'c', 'L'] as const).filter((kind) => selected.has(kind))
    const rows = texts.map(({ name, text }) => ({ name, counts: kinds.map((kind) => COUNTS[kind](text)) }))
    const totals = kinds.map((kind, at) =>
      rows.reduce((sum, { counts }) => (kind === 'L' ? Math.max(sum, counts[at]!) : sum + counts[at]!), 0),
    )
    const all = operands.length > 1 ? [...rows, { name: 'total', counts: totals }] : rows
    const hasStdin = texts.some(({ name }) => name === '-')
    const width = kinds.length === 1 && all.length === 1 ? 0 : hasStdin ? 7 : String(sizeInBytes(allText(texts))).length
    const line = (counts: readonly number[], name: string) =>
      counts.map((count) => String(count).padStart(width)).join(' ') + (operands.length > 0 ? ` ${name}` : '')
    return { out: joinLines(all.map(({ name, counts }) => line(counts, name))) }
  },
})

/** The part of a line that `uniq` compares. */
function uniqKey(line: string, { flags, values: { f = '0', s = '0', w } }: Arguments): string {
  let rest = line
  for (let field = 0; field < Number(f) && rest !== ''; field++) rest = rest.replace(/^[ \t]*[^ \t]*/, '')
  const key = rest.slice(Number(s), w === undefined ? undefined : Number(s) + Number(w))
  return flags.has('i') ? key.toLowerCase() : key
}

function uniqueLines(lines: readonly string[], args: Arguments): string[] {
  const { flags } = args
  const keys = lines.map((line) => uniqKey(line, args))
  const result: string[] = []
  for (let start = 0, end = 1; start < lines.length; start = end++) {
    while (keys[end] === keys[start]) end++
    const count = end - start
    if (count > 1 ? flags.has('u') : flags.has('d') || flags.has('D')) continue
    const line = flags.has('D') ? lines.slice(start, end).join('\n') : lines[start]!
    result.push(flags.has('c') ? numbered(count, 7, ' ') + line : line)
  }
  return result
}

/** The second operand of `uniq` is its output file. */
export const uniq = filter({
  description: 'Print each run of equal lines once.',
  grammar: UNIQ,
  maxFiles: 1,
  run: (texts, args, host) => {
    const [, output, extra] = args.operands
    const problem = extra === undefined ? numberProblem(args, 'fsw') : `extra operand ‘${extra}’`
    return problem
      ? usageError(`uniq: ${problem}`, 1)
      : writeOutput(host, output, joinLines(uniqueLines(allLines(texts), args)))
  },
})

type Range = readonly [from: number, to: number]

/** Parses one element of a list such as `1,3-5,7-`. Positions count from 1. */
function parseRange(text: string): Range | undefined {
  const [, from, dash, to] = /^(\d*)(?:(-)(\d*))?$/.exec(text) ?? []
  const range = [Number(from || 1), dash ? Number(to || Number.POSITIVE_INFINITY) : Number(from)] as const
  return (from || to) && range[0] >= 1 && range[0] <= range[1] ? range : undefined
}

function cutProblem({ values, flags }: Arguments): string | undefined {
  const lists = [values.f, values.c, values.b].filter((list) => list !== undefined)
  if (lists.length !== 1)
    return lists.length > 1
      ? 'only one list may be specified'
      : 'you must specify a list of bytes, characters, or fields'
  if (values.f === undefined && (values.d !== undefined || flags.has('s')))
    return 'an input delimiter may be specified only when operating on fields'
  if ((values.d?.length ?? 1) > 1) return 'the delimiter must be a single character'
  const invalid = lists[0]!.split(/[, ]/).find((range) => !parseRange(range))
  return invalid === undefined ? undefined : `invalid range ‘${invalid}’: fields and positions are numbered from 1`
}

function runCut(texts: readonly NamedText[], args: Arguments): CommandResult {
  const { values, flags } = args
  const problem = cutProblem(args)
  if (problem) return usageError(`cut: ${problem}\nTry 'cut --help' for more information.`, 1)
  const ranges = (values.f ?? values.c ?? values.b)!.split(/[, ]/).map((range) => parseRange(range)!)
  const isSelected = (_part: unknown, at: number) =>
    ranges.some(([from, to]) => at + 1 >= from && at < to) !== flags.has('C')
  const delimiter = values.d === '' ? '\0' : (values.d ?? '\t')
  const pick = (line: string): string => {
    if (values.f !== undefined)
      return line.includes(delimiter)
        ? line
            .split(delimiter)
            .filter(isSelected)
            .join(values.o ?? delimiter)
        : line
    const units =
      values.c === undefined
        ? bytesOf(line).map((byte) => String.fromCharCode(byte < 128 ? byte : 0xdc00 + byte))
        : [...line]
    const startsRange = (at: number) => ranges.some(([from]) => from === at + 1)
    const parts = units.flatMap((unit, at) =>
      isSelected(unit, at) ? [startsRange(at) ? (values.o ?? '') : '', unit] : [],
    )
    const text = parts.slice(1).join('')
    return values.c === undefined ? textOfUtf8(utf8Bytes(text)) : text
  }
  const end = flags.has('z') ? '\0' : '\n'
  const lines = texts
    .flatMap(({ text }) => recordsOf(text, end))
    .filter((line) => !flags.has('s') || line.includes(delimiter))
  return { out: lines.map((line) => pick(line) + end).join('') }
}

export const cut = streaming(
  filter({
    description: 'Print parts of lines: fields (-f, with -d DELIMITER) or characters (-c).',
    grammar: CUT,
    run: runCut,
  }),
  {
    isLineByLine: ({ argv }) => {
      const args = parseArguments(argv, CUT)
      return typeof args !== 'string' && !args.flags.has('z') && !cutProblem(args)
    },
  },
)

/** The notation of `cat -v`: `^M` for a control character, and `M-` for the high bit. */
function visibleByte(byte: number): string {
  if (byte >= 128) return `M-${visibleByte(byte - 128)}`
  return byte < 32 || byte === 127 ? `^${String.fromCharCode(byte ^ 64)}` : String.fromCharCode(byte)
}

function decorate(text: string, flags: ReadonlySet<string>): string {
  const has = (letters: string) => [...letters].some((letter) => flags.has(letter))
  let shown = has('Aetv') ? text.replace(/[^\t\n -~]+/g, (run) => bytesOf(run).map(visibleByte).join('')) : text
  if (has('AtT')) shown = shown.replaceAll('\t', '^I')
  if (has('s')) shown = shown.replace(/^\n+/, '\n').replace(/\n{3,}/g, '\n\n')
  let number = 0
  const withNumber = (line: string) => (has('b') && line === '' ? line : numbered(++number, 6, '\t') + line)
  if (has('bn')) shown = mapLines(shown, (lines) => lines.map(withNumber))
  return has('AeE') ? shown.replaceAll('\n', '$\n') : shown
}

const bufferedCat = filter({
  description: 'Print files, or standard input.',
  grammar: CAT,
  run: (texts, { flags }) => ({ out: flags.size === 0 ? allText(texts) : decorate(allText(texts), flags) }),
})

export const cat = streaming(bufferedCat, {
  readyLength: ({ argv }, text) => (/^-?$/.test(argv.slice(1).join(' ')) ? text.length : 0),
})
