/**
 * `diff` and `cmp`: compare two files or directories.
 *
 * Upstream: GNU diffutils 3
 * Left out: options that ignore whitespace or case, side-by-side output.
 */
import { EPOCH, unixTimestamp } from '../../std/time.ts'
import { fileDiff } from '../../std/unified-diff.ts'
import { absolutePath, type CommandHost, type Finished, isFileFailure } from '../command.ts'
import { type Arguments, type NamedText, usage } from './arguments.ts'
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
  const [[from, less], [to, more]] = rangesOf(hunk) as [[number, number], [number, number]]
  const verb = less === 0 ? 'a' : more === 0 ? 'd' : 'c'
  return `${rangeText(from, less)}${verb}${rangeText(to, more)}`
}

/** The default format: removed lines, then added lines. */
function normalDiff(before: string, after: string): string {
  const lines = fileDiff(before, after, 0).split('\n').slice(0, -1)
  return lines
    .map((line, at) => {
      if (HUNK.test(line)) return `${editHeader(line)}\n`
      const isTurn = line.startsWith('+') && lines[at - 1]?.startsWith('-')
      return `${isTurn ? '---\n' : ''}${line.startsWith('-') ? '<' : '>'} ${line.slice(1)}\n`
    })
    .join('')
}

/** One side of a hunk for -c. It is empty if that side has only context lines. */
function contextSide(lines: readonly string[], own: '-' | '+'): string {
  if (!lines.some((line) => line.startsWith(own))) return ''
  const changed = lines.map((line, at) => {
    const near = (step: number): string => {
      let place = at
      while (lines[place]?.startsWith(own)) place += step
      return lines[place] ?? ''
    }
    const other = own === '-' ? near(1).startsWith('+') : near(-1).startsWith('-')
    return `${line.startsWith(' ') ? ' ' : other ? '!' : own} ${line.slice(1)}\n`
  })
  return changed.filter((_, at) => lines[at]!.startsWith(' ') || lines[at]!.startsWith(own)).join('')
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
interface Asked {
  readonly args: Arguments
  readonly host: CommandHost
  readonly input: string
}

function textDiff({ args: { flags, values }, host }: Asked, one: NamedText, other: NamedText): Finished {
  if (one.text === other.text) return {}
  if (flags.has('q')) return { out: `Files ${one.name} and ${other.name} differ\n`, code: 1 }
  const heading = (from: string, to: string): string =>
    fileHeader(host, from, one.name) + fileHeader(host, to, other.name)
  if (flags.has('c') || values.C !== undefined)
    return { out: heading('***', '---') + contextDiff(one.text, other.text, Number(values.C ?? 3)), code: 1 }
  if (flags.has('u') || values.U !== undefined)
    return { out: heading('---', '+++') + fileDiff(one.text, other.text, Number(values.U ?? 3)), code: 1 }
  return { out: normalDiff(one.text, other.text), code: 1 }
}

const isDirectory = ({ host }: Asked, name: string): boolean =>
  name !== '-' && host.files.stat(absolutePath(host.directory, name))?.kind === 'directory'

const textOf = ({ host, input }: Asked, name: string) =>
  name === '-' ? input : host.files.read(absolutePath(host.directory, name))

/** Compares two files. With -N, a missing file counts as empty. */
function fileDifference(asked: Asked, names: readonly string[]): Finished {
  const { args, host } = asked
  const read = names.map((name) => textOf(asked, name))
  const isEmpty = args.flags.has('N') && !read.every(isFileFailure)
  const texts = read.map((text) => (isEmpty && isFileFailure(text) ? '' : text))
  const err = texts
    .map((text, at) => (isFileFailure(text) ? `${host.argv[0]}: ${names[at]}: ${text.failure}\n` : ''))
    .join('')
  if (err) return { err, code: 2 }
  const [one, other] = texts.map((text, at) => ({ name: names[at]!, text: String(text) }))
  return textDiff(asked, one!, other!)
}

const namesIn = ({ host }: Asked, directory: string): readonly string[] => {
  const names = host.files.list(absolutePath(host.directory, directory))
  return isFileFailure(names) ? [] : names
}

/** Compares the entries of the same name in two directories. */
function entryDifference(asked: Asked, [one, other]: readonly [string, string], name: string): Finished {
  const { args, host } = asked
  const [here, there] = [one, other].map((directory) => namesIn(asked, directory).includes(name))
  if (!(here && there) && !args.flags.has('N')) return { out: `Only in ${here ? one : other}: ${name}\n`, code: 1 }
  const pair = [`${one}/${name}`, `${other}/${name}`] as const
  const areDirectories = pair.some((path) => isDirectory(asked, path))
  if (areDirectories && !args.flags.has('r')) return { out: `Common subdirectories: ${pair.join(' and ')}\n` }
  const found = areDirectories ? directoryDifference(asked, pair) : fileDifference(asked, pair)
  if (!found.out || areDirectories || args.flags.has('q')) return found
  const options = host.argv.slice(1).filter((word) => !args.operands.includes(word))
  return { ...found, out: `${['diff', ...options, ...pair].join(' ')}\n${found.out}` }
}

function directoryDifference(asked: Asked, pair: readonly [string, string]): Finished {
  const names = [...new Set(pair.flatMap((directory) => namesIn(asked, directory)))].sort()
  const found = names.map((name) => entryDifference(asked, pair, name))
  const said = (stream: 'out' | 'err'): string => found.map((one) => one[stream] ?? '').join('')
  return { out: said('out'), err: said('err'), code: Math.max(0, ...found.map(({ code = 0 }) => code)) }
}

/** When a file is compared with a directory, diff uses the file of the same name in it. */
const namesake = (file: string, directory: string): string => `${directory}/${file.slice(file.lastIndexOf('/') + 1)}`

function difference(asked: Asked): Finished {
  const { args, host } = asked
  const [one, other, ...more] = args.operands
  const about = `\n${host.argv[0]}: Try '${host.argv[0]} --help' for more information.`
  if (one === undefined || other === undefined)
    return usage(`${host.argv[0]}: missing operand after '${one ?? host.argv.at(-1)}'${about}`)
  if (more.length > 0) return usage(`${host.argv[0]}: extra operand '${more[0]}'${about}`)
  const [left, right] = [isDirectory(asked, one), isDirectory(asked, other)]
  if (left && right) return directoryDifference(asked, [one, other])
  if ((left || right) && isFileFailure(textOf(asked, left ? other : one)))
    return fileDifference(asked, [left ? other : one])
  return fileDifference(asked, [left ? namesake(other, one) : one, right ? namesake(one, other) : other])
}

export const diff = filter({
  about: 'Compare two files or directories; -u unified format, -q brief, -r recursive.',
  grammar: {
    flags: 'uqNrbwBc',
    values: 'UC',
    long: { unified: 'u', context: 'c', brief: 'q', 'new-file': 'N', recursive: 'r' },
  },
  leading: ({ operands }) => operands.length,
  findsFiles: ({ operands }) => !operands.includes('-'),
  run: ([typed], args, host) => difference({ args, host, input: typed?.text ?? '' }),
})

export const cmp = filter({
  about: 'Report the first byte at which two files differ.',
  grammar: { flags: 's', long: { quiet: 's', silent: 's' } },
  run: ([one, other], { flags }) => {
    if (!one || !other) return { code: 2 }
    if (one.text === other.text) return {}
    const at = [...one.text].findIndex((letter, index) => letter !== other.text[index])
    const place = at < 0 ? one.text.length : at
    const line = one.text.slice(0, place).split('\n').length
    return {
      ...(!flags.has('s') && { out: `${one.name} ${other.name} differ: byte ${place + 1}, line ${line}\n` }),
      code: 1,
    }
  },
})
