/**
 * `diff` and `cmp`: compare two files or directories.
 *
 * Upstream: GNU diffutils 3
 * Left out: options that ignore whitespace or case, side-by-side output.
 */
import { EPOCH, unixTimestamp } from '../../std/time.ts'
import { fileDiff } from '../../std/unified-diff.ts'
import { absolutePath, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { type Arguments, type NamedText, usageError } from './arguments.ts'
import { filter } from './filter.ts'

const HUNK = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@$/

const rangeText = (start: number, size: number): string => (size > 1 ? `${start},${start + size - 1}` : String(start))

/** The line ranges of a hunk in both files. */
function rangesOf(hunk: string): readonly (readonly [start: number, size: number])[] {
  const [, from, removed = '1', to, added = '1'] = HUNK.exec(hunk)!
  return [
    [Number(from), Number(removed)],
    [Number(to), Number(added)],
  ]
}

/** The change command of the normal format: `2c2`, `3a4`, `5d4`. */
function editHeader(hunk: string): string {
  const [[from, removedCount], [to, rest]] = rangesOf(hunk) as [[number, number], [number, number]]
  const verb = removedCount === 0 ? 'a' : rest === 0 ? 'd' : 'c'
  return `${rangeText(from, removedCount)}${verb}${rangeText(to, rest)}`
}

/** The default format: removed lines, then added lines. */
function normalDiff(before: string, after: string): string {
  const lines = fileDiff(before, after, 0).split('\n').slice(0, -1)
  return lines
    .map((line, at) => {
      if (HUNK.test(line)) return `${editHeader(line)}\n`
      const startsAdditions = line.startsWith('+') && lines[at - 1]?.startsWith('-')
      return `${startsAdditions ? '---\n' : ''}${line.startsWith('-') ? '<' : '>'} ${line.slice(1)}\n`
    })
    .join('')
}

/** One side of a hunk for -c. It is empty if that side has only context lines. */
function contextSide(lines: readonly string[], side: '-' | '+'): string {
  if (!lines.some((line) => line.startsWith(side))) return ''
  const changed = lines.map((line, at) => {
    const near = (step: number): string => {
      let position = at
      while (lines[position]?.startsWith(side)) position += step
      return lines[position] ?? ''
    }
    const other = side === '-' ? near(1).startsWith('+') : near(-1).startsWith('-')
    return `${line.startsWith(' ') ? ' ' : other ? '!' : side} ${line.slice(1)}\n`
  })
  return changed.filter((_, at) => lines[at]!.startsWith(' ') || lines[at]!.startsWith(side)).join('')
}

/** The context format (-c). */
function contextDiff(before: string, after: string, context: number): string {
  const hunks = fileDiff(before, after, context).split(/^(?=@@ )/m)
  return hunks
    .map((hunk) => {
      const [title = '', ...lines] = hunk.split('\n').slice(0, -1)
      const [from, to] = rangesOf(title).map(([start, size]) => rangeText(start, size))
      return `***************\n*** ${from} ****\n${contextSide(lines, '-')}--- ${to} ----\n${contextSide(lines, '+')}`
    })
    .join('')
}

function fileHeader(host: CommandHost, mark: string, name: string): string {
  const modified = name === '-' ? host.now() : (host.files.stat(absolutePath(host.directory, name))?.modified ?? 0)
  const time = unixTimestamp(EPOCH + modified)
    .replace('T', ' ')
    .replace('Z', '')
  return `${mark} ${name}\t${time}.000000000 +0000\n`
}

/** The arguments and stdin of one diff invocation. */
interface DiffContext {
  readonly args: Arguments
  readonly host: CommandHost
  readonly input: string
}

function textDiff({ args: { flags, values }, host }: DiffContext, first: NamedText, other: NamedText): CommandResult {
  if (first.text === other.text) return {}
  if (flags.has('q')) return { out: `Files ${first.name} and ${other.name} differ\n`, code: 1 }
  const heading = (from: string, to: string): string =>
    fileHeader(host, from, first.name) + fileHeader(host, to, other.name)
  if (flags.has('c') || values.C !== undefined)
    return { out: heading('***', '---') + contextDiff(first.text, other.text, Number(values.C ?? 3)), code: 1 }
  if (flags.has('u') || values.U !== undefined)
    return { out: heading('---', '+++') + fileDiff(first.text, other.text, Number(values.U ?? 3)), code: 1 }
  return { out: normalDiff(first.text, other.text), code: 1 }
}

const isDirectory = ({ host }: DiffContext, name: string): boolean =>
  name !== '-' && host.files.stat(absolutePath(host.directory, name))?.kind === 'directory'

const textOf = ({ host, input }: DiffContext, name: string) =>
  name === '-' ? input : host.files.read(absolutePath(host.directory, name))

/** Compares two files. With -N, a missing file counts as empty. */
function diffFiles(ctx: DiffContext, names: readonly string[]): CommandResult {
  const { args, host } = ctx
  const read = names.map((name) => textOf(ctx, name))
  const isEmpty = args.flags.has('N') && !read.every(isFileFailure)
  const texts = read.map((text) => (isEmpty && isFileFailure(text) ? '' : text))
  const err = texts
    .map((text, at) => (isFileFailure(text) ? `${host.argv[0]}: ${names[at]}: ${text.failure}\n` : ''))
    .join('')
  if (err) return { err, code: 2 }
  const [first, other] = texts.map((text, at) => ({ name: names[at]!, text: String(text) }))
  return textDiff(ctx, first!, other!)
}

const namesIn = ({ host }: DiffContext, directory: string): readonly string[] => {
  const names = host.files.list(absolutePath(host.directory, directory))
  return isFileFailure(names) ? [] : names
}

/** Compares the entries of the same name in two directories. */
function diffEntry(ctx: DiffContext, [first, other]: readonly [string, string], name: string): CommandResult {
  const { args, host } = ctx
  const [here, there] = [first, other].map((directory) => namesIn(ctx, directory).includes(name))
  if (!(here && there) && !args.flags.has('N')) return { out: `Only in ${here ? first : other}: ${name}\n`, code: 1 }
  const pair = [`${first}/${name}`, `${other}/${name}`] as const
  const areDirectories = pair.some((path) => isDirectory(ctx, path))
  if (areDirectories && !args.flags.has('r')) return { out: `Common subdirectories: ${pair.join(' and ')}\n` }
  const found = areDirectories ? diffDirectories(ctx, pair) : diffFiles(ctx, pair)
  if (!found.out || areDirectories || args.flags.has('q')) return found
  const options = host.argv.slice(1).filter((word) => !args.operands.includes(word))
  return { ...found, out: `${['diff', ...options, ...pair].join(' ')}\n${found.out}` }
}

function diffDirectories(ctx: DiffContext, pair: readonly [string, string]): CommandResult {
  const names = [...new Set(pair.flatMap((directory) => namesIn(ctx, directory)))].sort()
  const found = names.map((name) => diffEntry(ctx, pair, name))
  const joinStream = (stream: 'out' | 'err'): string => found.map((first) => first[stream] ?? '').join('')
  return { out: joinStream('out'), err: joinStream('err'), code: Math.max(0, ...found.map(({ code = 0 }) => code)) }
}

/** When a file is compared with a directory, diff uses the file of the same name in it. */
const sameNameIn = (file: string, directory: string): string => `${directory}/${file.slice(file.lastIndexOf('/') + 1)}`

function diffOperands(ctx: DiffContext): CommandResult {
  const { args, host } = ctx
  const [first, other, ...rest] = args.operands
  const helpHint = `\n${host.argv[0]}: Try '${host.argv[0]} --help' for more information.`
  if (first === undefined || other === undefined)
    return usageError(`${host.argv[0]}: missing operand after '${first ?? host.argv.at(-1)}'${helpHint}`)
  if (rest.length > 0) return usageError(`${host.argv[0]}: extra operand '${rest[0]}'${helpHint}`)
  const [left, right] = [isDirectory(ctx, first), isDirectory(ctx, other)]
  if (left && right) return diffDirectories(ctx, [first, other])
  if ((left || right) && isFileFailure(textOf(ctx, left ? other : first))) return diffFiles(ctx, [left ? other : first])
  return diffFiles(ctx, [left ? sameNameIn(other, first) : first, right ? sameNameIn(first, other) : other])
}

export const diff = filter({
  description: 'Compare two files or directories; -u unified format, -q brief, -r recursive.',
  grammar: {
    flags: 'uqNrbwBc',
    values: 'UC',
    long: { unified: 'u', context: 'c', brief: 'q', 'new-file': 'N', recursive: 'r' },
  },
  leadingOperands: ({ operands }) => operands.length,
  findsFiles: ({ operands }) => !operands.includes('-'),
  run: ([stdin], args, host) => diffOperands({ args, host, input: stdin?.text ?? '' }),
})

export const cmp = filter({
  description: 'Report the first byte at which two files differ.',
  grammar: { flags: 's', long: { quiet: 's', silent: 's' } },
  run: ([first, other], { flags }) => {
    if (!first || !other) return { code: 2 }
    if (first.text === other.text) return {}
    const at = [...first.text].findIndex((char, index) => char !== other.text[index])
    const position = at < 0 ? first.text.length : at
    const line = first.text.slice(0, position).split('\n').length
    return {
      ...(!flags.has('s') && { out: `${first.name} ${other.name} differ: byte ${position + 1}, line ${line}\n` }),
      code: 1,
    }
  },
})
