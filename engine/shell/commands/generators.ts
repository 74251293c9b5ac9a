/**
 * `seq` and `yes`. They write in batches and pause in between, so that a reader such as `head` can end them.
 *
 * Upstream: GNU coreutils 9
 */
import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'
import type { Millis } from '../../std/time.ts'
import type { Command } from '../command.ts'
import { parseArguments } from './arguments.ts'
import { formatNumber } from './c-format.ts'

const SEQ_NUMBERS: Limit = { what: 'numbers printed by seq', max: 2_000_000 }

const BATCH = 100_000

interface Sequence {
  readonly count: number
  readonly separator: string
  readonly textAt: (index: number) => string
}

const NUMBER = /^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i

const decimals = (arg: string): number =>
  Math.max(0, (/\.(\d*)/.exec(arg)?.[1]?.length ?? 0) - Number(/e(.*)/i.exec(arg)?.[1] ?? 0))

const FORMAT = /^((?:[^%]|%%)*)%([-+ #0]{0,9})(\d*)(?:\.(\d*))?([eEfFgG])((?:[^%]|%%)*)$/

function formatter(format: string): ((value: number) => string) | undefined {
  const [, before = '', flags = '', width, precision, type, after = ''] = FORMAT.exec(format) ?? []
  if (type === undefined) return undefined
  const conversion = {
    flags,
    width: Number(width),
    precision: precision === undefined ? undefined : Number(precision),
    type,
  }
  return (value) => before.replaceAll('%%', '%') + formatNumber(conversion, value) + after.replaceAll('%%', '%')
}

/** Integers beyond 2^53 need exact arithmetic. */
function largeIntegers([first, step, last]: readonly bigint[], separator: string): Sequence {
  const isEmpty = step! > 0n ? first! > last! : first! < last!
  return {
    count: isEmpty ? 0 : Number((last! - first!) / step!) + 1,
    separator,
    textAt: (at) => String(first! + BigInt(at) * step!),
  }
}

function sequenceOf(
  operands: readonly string[],
  isPadded: boolean,
  separator: string,
  format?: string,
): Sequence | string {
  const texts = [operands.length > 1 ? operands[0]! : '1', operands.length > 2 ? operands[1]! : '1', operands.at(-1)!]
  const [first, step, last] = texts.map((text) => Number(text.replace(/^inf$/, 'Infinity'))) as [number, number, number]
  if (step === 0) return `invalid Zero increment value: ‘${texts[1]}’`
  const isPlain = format === undefined && !isPadded && texts.every((text) => /^-?\d+$/.test(text))
  if (isPlain && ![first, last].every(Number.isSafeInteger)) return largeIntegers(texts.map(BigInt), separator)
  const precision = Math.max(decimals(texts[0]!), decimals(texts[1]!))
  const widthOf = (value: number) => formatNumber({ flags: '', width: 0, precision, type: 'f' }, value).length
  const width = isPadded
    ? Math.max(widthOf(first), widthOf(last), ...texts.map((text) => /^0\d+$/.exec(text)?.[0].length ?? 0))
    : 0
  const show = isPlain ? String : formatter(format ?? `%0${width || ''}.${precision}f`)
  if (!show) return `format ‘${format}’ must have one %e, %f or %g directive`
  const count = Math.max(0, Math.floor((last - first) / step + 1e-9) + 1) || 0
  return { count, separator, textAt: (at) => show(first + at * step) }
}

const SEQ_OPTIONS = { flags: 'w', values: 'sf', long: { 'equal-width': 'w', separator: 's', format: 'f' } }

/** A negative number is an operand, not an option. */
function parseSeq(argv: readonly string[]): Sequence | string {
  const start = argv.findIndex(
    (arg, at) => at > 0 && (NUMBER.test(arg) || arg === '--') && !/^-w?[sf]$/.test(argv[at - 1]!),
  )
  const args = parseArguments(start < 0 || argv[start] === '--' ? argv : argv.toSpliced(start, 0, '--'), SEQ_OPTIONS)
  if (typeof args === 'string') return args
  const { operands, flags, values } = args
  const invalid = operands.find((arg, at) => !NUMBER.test(arg) && !(arg === 'inf' && at === operands.length - 1))
  const result =
    operands.length === 0
      ? 'missing operand'
      : operands.length > 3
        ? `extra operand ‘${operands[3]}’`
        : invalid !== undefined
          ? `invalid floating point argument: ‘${invalid}’`
          : sequenceOf(operands, flags.has('w'), values.s ?? '\n', values.f)
  return typeof result === 'string' ? `seq: ${result}\nTry 'seq --help' for more information.` : result
}

/** The numbers and the characters that were written so far. */
type Written = readonly [numbers: number, length: number]

export const seq: Command<Written | null> = {
  description: 'Count: seq LAST, seq FIRST LAST, seq FIRST STEP LAST.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    const sequence = parseSeq(host.argv)
    if (typeof sequence === 'string') return [null, { stderr: `${sequence}\n`, exit: 1 }]
    const { count, separator, textAt } = sequence
    let [at, length] = state ?? [0, 0]
    const end = Math.min(count, at + BATCH)
    enforce(SEQ_NUMBERS, end)
    const parts: string[] = []
    for (; at < end; at++) {
      parts.push(textAt(at) + (at + 1 < count ? separator : '\n'))
      length += parts.at(-1)!.length
      enforce(TEXT_LENGTH, length)
    }
    return [[at, length], { stdout: parts.join(''), ...(at < count ? { wakeAt: host.now() + 1 } : { exit: 0 }) }]
  },
}

const YES_INTERVAL: Millis = 100

const YES_OUTPUT: Limit = { what: 'characters that yes writes to a pipe', max: 16_000_000 }

/**
 * The state is the length written to a pipe. Its reader gets twice as much each time, so that it soon has
 * enough or the limit is reached. Any other output is throttled, and never ends.
 */
export const yes: Command<number | null> = {
  description: 'Print a string repeatedly.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    const line = `${host.argv.slice(1).join(' ') || 'y'}\n`
    const written = state ?? 0
    enforce(YES_OUTPUT, written)
    const lines = host.isPiped ? Math.max(100, Math.ceil(written / line.length)) : 100
    enforce(TEXT_LENGTH, lines * line.length)
    const stdout = line.repeat(Math.min(lines, Math.ceil((YES_OUTPUT.max + 1 - written) / line.length)))
    return [host.isPiped ? written + stdout.length : 0, { stdout, wakeAt: host.now() + YES_INTERVAL }]
  },
}
