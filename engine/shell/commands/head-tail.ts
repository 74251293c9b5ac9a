/**
 * `head` and `tail`.
 *
 * Upstream: GNU coreutils 9
 */

import { copySuffix } from '../../std/copy-suffix.ts'
import { withoutNotices } from '../../std/notice.ts'
import { absolutePath, type Command, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { type Arguments, type NamedText, parseArguments, readFiles, usageError } from './arguments.ts'
import { sliceBytes } from './bytes.ts'
import { type Filter, filter } from './filter.ts'
import { HEAD, TAIL } from './filter-options.ts'
import { streaming } from './streaming.ts'

interface Count {
  readonly sign: string
  readonly size: number
  readonly isBytes: boolean
}

/** Parses `10`, `+3`, `-2` or `1K`. Returns the problem if the count is invalid. */
function countOf({ values: { n = '10', c } }: Arguments): Count | string {
  const [, sign = '', digits, unit = '', base] = /^([-+]?)(\d+)(?:([kKmMGT])(B|iB)?)?$/.exec(c ?? n) ?? []
  if (digits === undefined) return `invalid number of ${c === undefined ? 'lines' : 'bytes'}: ‘${c ?? n}’`
  const scale = (base === 'B' ? 1000 : 1024) ** ' KMGT'.indexOf(unit.toUpperCase())
  return { sign, size: Number(digits) * scale, isBytes: c !== undefined }
}

/** The offset after the first `count` lines, or undefined if fewer lines are complete. */
function afterLines(text: string, count: number): number | undefined {
  let offset = 0
  for (let line = 0; line < count; line++) {
    offset = text.indexOf('\n', offset) + 1
    if (offset === 0) return undefined
  }
  return offset
}

/** The offset of the last `count` lines. */
function beforeLastLines(text: string, count: number): number {
  let offset = text.length
  for (let line = 0; line < count && offset > 0; line++)
    offset = offset < 2 ? 0 : text.lastIndexOf('\n', offset - 2) + 1
  return offset
}

function firstPart(text: string, { sign, size, isBytes }: Count): string {
  if (isBytes)
    return sign === '-' ? sliceBytes(text, 0, -size || undefined) : sliceBytes(text.slice(0, size + 1), 0, size)
  return text.slice(0, sign === '-' ? beforeLastLines(text, size) : afterLines(text, size))
}

function lastPart(text: string, { sign, size, isBytes }: Count): string {
  if (isBytes) return sliceBytes(text, sign === '+' ? Math.max(size - 1, 0) : -size || Number.POSITIVE_INFINITY)
  return text.slice(sign === '+' ? (afterLines(text, size - 1) ?? text.length) : beforeLastLines(text, size))
}

const heading = (name: string): string => `==> ${name === '-' ? 'standard input' : name} <==\n`

const hasHeadings = ({ flags, operands }: Arguments): boolean =>
  flags.has('v') || (operands.length > 1 && !flags.has('q'))

const printing =
  (part: (text: string, count: Count) => string) =>
  (texts: readonly NamedText[], args: Arguments, { argv }: CommandHost): CommandResult => {
    const count = countOf(args)
    if (typeof count === 'string') return usageError(`${argv[0]}: ${count}`, 1)
    if (!hasHeadings(args)) return { out: texts.map(({ text }) => part(text, count)).join('') }
    return { out: texts.map(({ name, text }) => heading(name) + part(text, count)).join('\n') }
  }

/** `head -5` is `head -n 5`, `tail +5` is `tail -n +5`, and `tail -5f` is `tail -n 5 -f`. */
const normalizeCount = (argv: readonly string[]): string[] =>
  argv.flatMap((arg, index) => {
    if (index === 0 || /^(-[qvfF]*[nc]|--lines|--bytes)$/.test(argv[index - 1]!)) return [arg]
    const [, count, follows] = /^-(\d+)(f?)$/.exec(arg) ?? []
    if (count) return follows ? ['-n', count, '-f'] : ['-n', count]
    return argv[0] === 'tail' && /^\+\d+$/.test(arg) ? ['-n', arg] : [arg]
  })

const withCountShorthand = (command: Command): Command => ({
  ...command,
  run: (state, input, host) => command.run(state, input, { ...host, argv: normalizeCount(host.argv) }),
})

/** Whether `head` has enough input. A negative count needs all of it. */
function headHasEnough({ argv }: CommandHost, text: string): boolean {
  const args = parseArguments(argv, HEAD)
  const count = typeof args === 'string' ? args : countOf(args)
  if (typeof count === 'string') return true
  return count.sign !== '-' && (count.isBytes ? text.length >= count.size : afterLines(text, count.size) !== undefined)
}

export const head = withCountShorthand(
  streaming(
    filter({
      description: 'Print the first 10 lines of each FILE; -n sets the count.',
      grammar: HEAD,
      run: printing(firstPart),
    }),
    { needsNoMoreInput: headHasEnough },
  ),
)

const tailFilter: Filter = {
  description: 'Print the last 10 lines of each FILE; -n sets the count, -n +N starts at line N, -f follows.',
  grammar: TAIL,
  run: printing(lastPart),
}

const tailOnce = filter(tailFilter)

const POLL_INTERVAL = 1000
const NEVER = 1e12
/** /dev/null never grows, so the common `tail -f /dev/null` is not polled. */
const DEV_NULL = '/dev/null'

/** The simulated file systems lack some devices and descriptors that every real one has. */
const isSpecialFile = (name: string): boolean => /^\/(?:dev|proc)\//.test(name)

/** Reads what was appended to each file. `lengths` holds the offsets already printed. */
function readAppended(
  host: CommandHost,
  lengths: readonly number[],
  names: readonly string[],
): readonly [number[], string] {
  let out = ''
  const now = names.map((name, at) => {
    const text = host.files.read(absolutePath(host.directory, name))
    if (isFileFailure(text)) return 0
    out += copySuffix(text, text.length < lengths[at]! ? 0 : (lengths[at] ?? 0))
    return text.length
  })
  return [now, out]
}

/** With -f, tail keeps running and prints appended data. Only -F waits if none of the files can be read. */
const tailFollow: Command = {
  ...tailOnce,
  run: (state, input, host) => {
    const args = withoutNotices(() => parseArguments(host.argv, TAIL))
    const follows = typeof args !== 'string' && (args.flags.has('f') || args.flags.has('F')) && args.operands.length > 0
    if (!follows || input.type === 'signal') return tailOnce.run(state, input, host)
    const wakeAt = host.now() + (args.operands.every((name) => name === DEV_NULL) ? NEVER : POLL_INTERVAL)
    if (input.type !== 'timer') {
      const [, { stdout, stderr }] = tailOnce.run(undefined, input, host)
      const hasNoFiles =
        stderr && !args.operands.some(isSpecialFile) && readFiles(host, args.operands, '').texts.length === 0
      if (hasNoFiles && !args.flags.has('F') && !host.waitsForMissingFile?.())
        return [null, { stderr: `${stderr}tail: no files remaining\n`, exit: 1 }]
      const [lengths] = readAppended(host, [], args.operands)
      return [lengths, { ...(stdout && { stdout }), ...(stderr && { stderr }), wakeAt }]
    }
    const [lengths, stdout] = readAppended(host, state as readonly number[], args.operands)
    return [lengths, { stdout, wakeAt }]
  },
}

export const tail = withCountShorthand(tailFollow)
