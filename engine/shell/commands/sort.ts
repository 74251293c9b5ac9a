/**
 * `sort`.
 *
 * Upstream: GNU coreutils 9, in the C locale
 * Left out: other locales.
 */
import { enforce, type Limit } from '../../std/budget.ts'
import { MONTHS } from '../../std/months.ts'
import type { CommandHost, CommandResult } from '../command.ts'
import { type Arguments, type NamedText, recordsOf, usageError, writeOutput } from './arguments.ts'
import { filter } from './filter.ts'
import { SORT } from './filter-options.ts'

const SORTED_KEYS: Limit = { what: 'lines times keys in sort', max: 1_000_000 }

/** A key such as `-k 2.3,4nr`. Positions count from 1; a last character of 0 is the end of the field. */
interface Key {
  readonly from: readonly [field: number, char: number, skipsBlanks: boolean]
  readonly to: Key['from'] | undefined
  readonly flags: string
}

const KEY = /^(0*[1-9]\d*)(?:\.(0*[1-9]\d*))?([bdfghMnrV]*)(?:,(0*[1-9]\d*)(?:\.(\d+))?([bdfghMnrV]*))?$/

/** A key without flags of its own inherits the global ones. */
function parseKey(text: string, global: string): Key {
  const [, field, char = '1', fromFlags = '', lastField, lastChar = '0', toFlags = ''] = KEY.exec(text)!
  const inherited = fromFlags + toFlags === '' ? global : ''
  return {
    from: [Number(field), Number(char), (fromFlags + inherited).includes('b')],
    to:
      lastField === undefined ? undefined : [Number(lastField), Number(lastChar), (toFlags + inherited).includes('b')],
    flags: fromFlags + toFlags + inherited,
  }
}

function skipWhile(line: string, from: number, isBlank: boolean): number {
  let at = from
  while (at < line.length && (line[at] === ' ' || line[at] === '\t') === isBlank) at++
  return at
}

/** Without -t, a field includes the blanks before it. */
function fieldEnd(line: string, start: number, separator: string | undefined): number {
  if (separator === undefined) return skipWhile(line, skipWhile(line, start, true), false)
  const end = line.indexOf(separator, start)
  return end < 0 ? line.length : end
}

function fieldStart(line: string, [field, , skipsBlanks]: Key['from'], separator: string | undefined): number {
  let at = 0
  for (let count = 1; count < field && at < line.length; count++)
    at = fieldEnd(line, at, separator) + (separator?.length ?? 0)
  return skipsBlanks ? skipWhile(line, at, true) : at
}

function keyText(line: string, { from, to }: Key, separator: string | undefined): string {
  const start = fieldStart(line, from, separator) + from[1] - 1
  if (!to) return line.slice(start)
  const last = fieldStart(line, to, separator)
  return line.slice(start, to[1] === 0 ? fieldEnd(line, last, separator) : last + to[1])
}

type Sortable = string | number | bigint

function numberOf(text: string): number | bigint {
  const digits = /^[ \t]*(-?(?:\d+\.?\d*|\.\d+))/.exec(text)?.[1] ?? '0'
  return /^-?\d{16,99}$/.test(digits) ? BigInt(digits) : Number(digits)
}

/** The suffix decides before the number does, so 2000K comes before 1M. */
function humanSizeOf(text: string): number {
  const suffix = /^[ \t]*-?[\d.]+([kKMGTPE])/.exec(text)?.[1] ?? ' '
  return Number(numberOf(text)) * 1e30 ** ' KMGTPE'.indexOf(suffix.toUpperCase())
}

/** Encodes a version so that texts order as versions do: `~`, the end, numbers by value, letters, other characters. */
const versionOf = (text: string): string =>
  `${text.replace(/\d+|[^A-Za-z]/g, (part) => {
    if (!/\d/.test(part)) return part === '~' ? '\x01' : `\x7f${part}`
    const digits = part.replace(/^0+/, '')
    return `\x03${String.fromCharCode(digits.length)}${digits}`
  })}\x02`

function sortableOf(text: string, flags: string): Sortable {
  if (flags.includes('n')) return numberOf(text)
  if (flags.includes('h')) return humanSizeOf(text)
  if (flags.includes('g'))
    return Number.isNaN(Number.parseFloat(text)) ? Number.NEGATIVE_INFINITY : Number.parseFloat(text)
  if (flags.includes('M'))
    return MONTHS.findIndex((month) => text.trimStart().toUpperCase().startsWith(month.toUpperCase()))
  const kept = flags.includes('d') ? text.replace(/[^A-Za-z0-9 \t]/g, '') : text
  const folded = flags.includes('f') ? kept.toUpperCase() : kept
  return flags.includes('V') ? versionOf(folded) : folded
}

const order = (left: Sortable, right: Sortable): number => (left < right ? -1 : left > right ? 1 : 0)

/** Compares two lines by their positions. Lines with equal keys compare as a whole, except with -s and -u. */
function comparator(lines: readonly string[], { flags, values, lists }: Arguments): (a: number, b: number) => number {
  const global = [...flags].join('')
  const keys = (lists.k ?? ['1']).map((text) => parseKey(text, global))
  enforce(SORTED_KEYS, lines.length * keys.length)
  const columns = keys.map((key) => ({
    sign: key.flags.includes('r') ? -1 : 1,
    column: lines.map((line): Sortable => sortableOf(keyText(line, key, values.t), key.flags)),
  }))
  if (!flags.has('s') && !flags.has('u')) columns.push({ sign: flags.has('r') ? -1 : 1, column: [...lines] })
  return (a, b) => {
    for (const { sign, column } of columns) {
      const result = order(column[a]!, column[b]!)
      if (result !== 0) return sign * result
    }
    return 0
  }
}

function runSort(texts: readonly NamedText[], args: Arguments, host: CommandHost): CommandResult {
  const { flags, values, lists } = args
  const invalid = lists.k?.find((key) => !KEY.test(key))
  if (invalid !== undefined) return usageError(`sort: invalid field specification ‘${invalid}’`)
  if (values.t !== undefined && values.t.length !== 1)
    return usageError(values.t ? `sort: multi-character tab ‘${values.t}’` : 'sort: empty tab')
  const end = flags.has('z') ? '\0' : '\n'
  const lines = texts.flatMap(({ text }) => recordsOf(text, end))
  const compare = comparator(lines, args)
  if (flags.has('c') || flags.has('C')) {
    const at = lines.findIndex((_line, index) => index > 0 && compare(index - 1, index) > (flags.has('u') ? -1 : 0))
    return at < 0
      ? {}
      : { err: flags.has('c') ? `sort: ${texts[0]!.name}:${at + 1}: disorder: ${lines[at]}\n` : '', code: 1 }
  }
  const sorted = [...lines.keys()].sort(compare)
  const kept = flags.has('u') ? sorted.filter((line, at) => at === 0 || compare(sorted[at - 1]!, line) !== 0) : sorted
  return writeOutput(host, values.o, kept.map((at) => lines[at] + end).join(''))
}

export const sort = filter({
  description: 'Sort lines.',
  unreadable: 2,
  grammar: SORT,
  run: runSort,
})
