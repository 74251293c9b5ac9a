/**
 * Commands that deal with time or run other commands: sleep, date, seq, yes, watch, xargs, timeout, time, env.
 *
 * Left out: uncommon `date` format specifiers; parallelism in `xargs -P`.
 */
import { MONTHS } from '../../std/months.ts'
import { EPOCH, type Millis, parseUnix, timestamp } from '../../std/time.ts'
import { type Command, type CommandHost, type CommandOutput, simpleCommand, wrapperCommand } from '../command.ts'
import { type Arguments, joinLines, parseArguments, usageError } from './arguments.ts'

const UNITS: Readonly<Record<string, Millis>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** `1.5`, `30s`, `2m` in milliseconds. */
function parseInterval(text: string): Millis | undefined {
  const match = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text)
  return match ? Math.round(Number(match[1]) * UNITS[match[2]!]!) : undefined
}

export const sleep: Command<null> = {
  description: 'Wait: sleep 5, sleep 0.5, sleep 2m.',
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'woke') return [null, { exit: 0 }]
    const args = host.argv.slice(1)
    const intervals = args.map((arg) => (/^inf(?:inity)?$/i.test(arg) ? 1e12 : parseInterval(arg)))
    const invalid = args.find((_word, at) => intervals[at] === undefined)
    if (args.length === 0)
      return [null, { stderr: "sleep: missing operand\nTry 'sleep --help' for more information.\n", exit: 1 }]
    if (invalid !== undefined)
      return [
        null,
        { stderr: `sleep: invalid time interval ‘${invalid}’\nTry 'sleep --help' for more information.\n`, exit: 1 },
      ]
    return [null, { wakeAt: host.now() + (intervals as number[]).reduce((sum, interval) => sum + interval, 0) }]
  },
}

const WEEKDAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
function dateParts(now: Millis): Readonly<Record<string, string>> {
  const [date = '', clock = ''] = timestamp(now).slice(0, -1).split('T')
  const [year = '', month = '', day = ''] = date.split('-')
  const [hour = '', minute = '', second = ''] = clock.split(':')
  const unix = Math.floor((EPOCH + now) / 1000)
  const weekday = WEEKDAYS[(Math.floor(unix / 86_400) + 4) % 7]!
  const parts = {
    Y: year,
    m: month,
    d: day,
    H: hour,
    M: minute,
    S: second,
    s: String(unix),
    F: date,
    T: clock,
    Z: 'UTC',
    z: '+0000',
  }
  const more = {
    a: weekday,
    b: MONTHS[Number(month) - 1]!,
    e: day.replace(/^0/, ' '),
    N: String((EPOCH + now) % 1000)
      .padStart(3, '0')
      .padEnd(9, '0'),
    y: year.slice(2),
  }
  return { ...parts, ...more, '%': '%', n: '\n' }
}

/** Formats a time like `date +FORMAT`. */
export function strftime(now: Millis, format: string): string {
  const parts = dateParts(now)
  return format.replace(/%(.)/g, (whole, specifier) => parts[specifier] ?? whole)
}

const SPANS: Readonly<Record<string, Millis>> = {
  second: 1000,
  sec: 1000,
  minute: 60_000,
  min: 60_000,
  hour: 3_600_000,
  day: 86_400_000,
  week: 604_800_000,
}

const DAYS: Readonly<Record<string, string>> = { yesterday: '-1 day', tomorrow: '1 day', now: '', today: '' }

const INSTANT = /^(?:@(\d+)|(\d{4}-\d\d-\d\d)(?:[t ](\d\d:\d\d)(:\d\d)?(?:\.\d+)?(z|[-+]\d\d:\d\d)?)?)/

const SPAN = /^([-+]? *\d+) *([a-z]+?)s?( +ago)?(?: |$)/

/**
 * Parses `2026-01-05 09:00`, `@1767603600`, `tomorrow` or `3 days ago`, followed by any number of offsets. Returns
 * undefined if it is invalid.
 */
function parseDate(args: string, now: Millis): Millis | undefined {
  const text = args.trim().toLowerCase()
  const [whole = '', unix, day, clock = '00:00', second = ':00', zone = 'z'] = INSTANT.exec(text) ?? []
  const absolute = unix
    ? Number(unix) * 1000
    : day === undefined
      ? undefined
      : parseUnix(`${day}T${clock}${second}${zone}`)
  let at = absolute === undefined ? now : absolute - EPOCH
  let rest = text.slice(whole.length).trim()
  rest = rest.replace(/^(yesterday|tomorrow|now|today)/, (arg) => DAYS[arg]!).trim()
  while (rest !== '') {
    const [whole = '', count = '', unit = '', ago] = SPAN.exec(rest) ?? []
    const length = SPANS[unit]
    if (length === undefined) return undefined
    at += Number(count.replace(/ /g, '')) * length * (ago ? -1 : 1)
    rest = rest.slice(whole.length).trim()
  }
  return at
}

export const date = simpleCommand((host) => {
  const argv = host.argv.map((arg) => (/^(-I|--iso-8601)$/.test(arg) ? '-Idate' : arg))
  const args = parseArguments(argv, { flags: 'u', values: 'dI', long: { date: 'd', utc: 'u', 'iso-8601': 'I' } })
  if (typeof args === 'string') return usageError(args, 1)
  const { values, operands } = args
  const at = values.d === undefined ? host.now() : parseDate(values.d, host.now())
  if (at === undefined) return usageError(`date: invalid date ‘${values.d}’`, 1)
  if (values.I !== undefined) return { out: `${strftime(at, values.I.startsWith('s') ? '%FT%T+00:00' : '%F')}\n` }
  return { out: `${strftime(at, operands[0]?.replace(/^\+/, '') ?? '%a %b %e %T %Z %Y')}\n` }
}, 'Print the cluster time in UTC, or the time given with -d; +FORMAT sets the format.')

const decimals = (arg: string): number => arg.split('.')[1]?.length ?? 0

/** Consumes seq's options. They are parsed here because the first operand may be negative. */
function seqOptions(args: string[]): Readonly<Record<string, string>> {
  const options: Record<string, string> = {}
  for (let found = /^-([wsf])(.*)/.exec(args[0] ?? ''); found; found = /^-([wsf])(.*)/.exec(args[0] ?? '')) {
    args.shift()
    options[found[1]!] = found[1] === 'w' ? 'w' : found[2] || (args.shift() ?? '')
  }
  return options
}

export const seq = simpleCommand((host) => {
  const args = host.argv.slice(1)
  const { w, s = '\n', f } = seqOptions(args)
  const numbers = args.map(Number)
  if (args.length === 0) return usageError("seq: missing operand\nTry 'seq --help' for more information.", 1)
  const invalid = args.find((_word, at) => Number.isNaN(numbers[at]))
  if (invalid !== undefined)
    return usageError(`seq: invalid floating point argument: ‘${invalid}’\nTry 'seq --help' for more information.`, 1)
  const last = numbers.at(-1)!
  const [first, step] = [args.length > 1 ? numbers[0]! : 1, args.length > 2 ? numbers[1]! : 1]
  if (step === 0) return usageError(`seq: invalid Zero increment value: ‘${args[1]}’`, 1)
  const count = Math.min(Math.max(0, Math.floor((last - first) / step + 1e-9) + 1), 100_000)
  const digits = Math.max(...args.slice(0, -1).map(decimals), 0)
  const all = Array.from({ length: count }, (_, at) => (first + at * step).toFixed(digits))
  const width = w ? Math.max(...all.map(({ length }) => length)) : 0
  const shown = all.map((number) => (f === undefined ? number.padStart(width, '0') : f.replace(/%\.?\d*[gf]/, number)))
  return { out: shown.length > 0 ? `${shown.join(s)}\n` : '' }
}, 'Count: seq LAST, seq FIRST LAST, seq FIRST STEP LAST.')

/** `yes` never exits, so it is throttled to keep the simulation responsive. */
const YES_INTERVAL: Millis = 100

export const yes: Command<null> = {
  description: 'Print a string repeatedly.',
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    const line = host.argv.slice(1).join(' ') || 'y'
    return [null, { stdout: `${line}\n`.repeat(100), wakeAt: host.now() + YES_INTERVAL }]
  },
}

interface WatchState {
  readonly interval: Millis
}

/** Clears the screen and reruns a command at an interval, two seconds by default. */
export const watch: Command<WatchState> = {
  description: 'Rerun a command every 2 seconds; -n SECONDS.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [state ?? { interval: 2000 }, { exit: 130 }]
    if (input.type === 'start') return startWatch(host)
    if (input.type === 'woke') return [state!, runWatched(host)]
    const title = `Every ${(state!.interval / 1000).toFixed(1)}s: ${watchedCommand(host).join(' ')}`
    const screen = `\x1b[2J\x1b[H${title}\n\n${input.type === 'ended' ? input.output : ''}`
    return [state!, { stdout: screen, wakeAt: host.now() + state!.interval }]
  },
}

/** The command that follows watch's own options. */
function watchedCommand(host: CommandHost): readonly string[] {
  const args = host.argv.slice(1)
  while (args[0]?.startsWith('-')) args.splice(0, /^(-n|--interval)$/.test(args[0]) ? 2 : 1)
  return args
}

const runWatched = (host: CommandHost): CommandOutput => {
  const args = watchedCommand(host)
  return { runs: { argv: args.length === 1 ? ['sh', '-c', args[0]!] : args, capture: true } }
}

function startWatch(host: CommandHost): readonly [WatchState, CommandOutput] {
  const at = host.argv.findIndex((arg) => /^(-n|--interval)/.test(arg))
  const value = at < 0 ? '2' : (/^(?:-n|--interval=)(.+)/.exec(host.argv[at]!)?.[1] ?? host.argv[at + 1] ?? '')
  const interval = parseInterval(value)
  if (interval === undefined)
    return [{ interval: 0 }, { stderr: `watch: failed to parse argument: '${value}'\n`, exit: 1 }]
  if (watchedCommand(host).length === 0)
    return [{ interval }, { stderr: 'Usage:\n watch [-n SECONDS] COMMAND\n', exit: 1 }]
  return [{ interval: Math.max(interval, 100) }, runWatched(host)]
}

interface XargsState {
  readonly text: string
  readonly left: readonly (readonly string[])[]
  readonly code: number
}

/** Runs a command with arguments from stdin. */
export const xargs: Command<XargsState> = {
  description: 'Run a command with arguments read from standard input; -n COUNT, -I NAME.',
  run: (state, input, host) => {
    const { text, left, code } = state ?? { text: '', left: [], code: 0 }
    if (input.type === 'signal') return [{ text, left, code }, { exit: 130 }]
    const read = parseXargsArguments(host)
    if (typeof read === 'string')
      return [
        { text, left, code },
        { stderr: `${read}\n`, exit: 1 },
      ]
    if (input.type === 'start') return [{ text, left, code }, { reads: true }]
    if (input.type === 'input' && !input.end) return [{ text: text + input.text, left, code }, { reads: true }]
    const commands = input.type === 'input' ? commandsFor(text + input.text, read) : left
    const worst = input.type === 'ended' && input.code !== 0 ? 123 : code
    const [next, ...rest] = commands
    return [{ text: '', left: rest, code: worst }, next ? { runs: { argv: next } } : { exit: worst }]
  },
}

/** `-P` is ignored, because running sequentially is one valid interleaving. */
const XARGS_OPTIONS = {
  flags: 'r0i',
  values: 'nLIdP',
  long: { 'no-run-if-empty': 'r', null: '0', 'max-args': 'n', delimiter: 'd', 'max-procs': 'P' },
}

/** `-i{}` is the deprecated form of `-I {}`. */
function parseXargsArguments({ argv }: CommandHost): Arguments | string {
  const read = parseArguments(
    argv.map((arg, at) => (at === 1 ? arg.replace(/^-i(?=.)/, '-I') : arg)),
    XARGS_OPTIONS,
    1,
  )
  const maxItems = typeof read === 'string' ? undefined : (read.values.L ?? read.values.n)
  return maxItems === undefined || /^[1-9]\d*$/.test(maxItems) ? read : `xargs: invalid number "${maxItems}"`
}

/** Splits the input into items: words, lines or delimited fields. */
function itemsIn(text: string, { flags, values }: Arguments, isByLine: boolean): readonly string[] {
  const delimiter = flags.has('0') ? '\0' : values.d?.replace('\\n', '\n')
  if (delimiter) return text.split(delimiter).slice(0, text === '' || text.endsWith(delimiter) ? -1 : undefined)
  return text
    .split(isByLine ? '\n' : /\s+/)
    .map((item) => item.trim())
    .filter(Boolean)
}

const inGroupsOf = (maxItems: number, items: readonly string[]): readonly (readonly string[])[] =>
  Array.from({ length: Math.ceil(items.length / maxItems) }, (_, at) => items.slice(at * maxItems, (at + 1) * maxItems))

function commandsFor(text: string, read: Arguments): readonly (readonly string[])[] {
  const { flags, values, operands } = read
  const command = operands.length > 0 ? operands : ['echo']
  const name = values.I ?? (flags.has('i') ? '{}' : undefined)
  const items = itemsIn(text, read, name !== undefined || values.L !== undefined)
  if (name !== undefined) return items.map((item) => command.map((arg) => arg.replaceAll(name, () => item)))
  if (items.length === 0) return flags.has('r') ? [] : [command]
  const groups = inGroupsOf(Number(values.L ?? values.n ?? items.length), items)
  return groups.map((group) => [...command, ...(values.L ? group.flatMap((line) => line.split(/\s+/)) : group)])
}

export const timeCommand: Command<Millis> = {
  description: 'Measure how long a command takes.',
  run: (started, input, host) => {
    if (input.type === 'signal') return [started ?? 0, { exit: 130 }]
    if (input.type !== 'ended') return [host.now(), { runs: { argv: host.argv.slice(1) } }]
    const took = (host.now() - started!) / 1000
    return [started!, { stderr: `\nreal\t${Math.floor(took / 60)}m${(took % 60).toFixed(3)}s\n`, exit: input.code }]
  },
}

const TIMED_OUT_CODE = 124

export const timeout: Command<null> = {
  description: 'Run a command with a time limit: timeout 10 COMMAND.',
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'woke') return [null, { exit: TIMED_OUT_CODE }]
    if (input.type === 'ended') return [null, { exit: input.code }]
    const args = parseArguments(host.argv, { values: 'sk', flags: 'v', long: { signal: 's', 'kill-after': 'k' } }, 2)
    const [time = '', ...argv] = typeof args === 'string' ? [] : args.operands
    const interval = parseInterval(time)
    if (typeof args === 'string') return [null, { stderr: `${args}\n`, exit: 125 }]
    if (interval === undefined) return [null, { stderr: `timeout: invalid time interval '${time}'\n`, exit: 125 }]
    if (argv.length === 0) return [null, { stderr: 'timeout: missing operand\n', exit: 125 }]
    return [null, { runs: { argv }, ...(interval > 0 && { wakeAt: host.now() + interval }) }]
  },
}

/** Prints the named variables and fails if any of them is unset. */
export const printenv = simpleCommand(({ argv, environment }) => {
  const names = argv.length > 1 ? argv.slice(1) : Object.keys(environment)
  const set = names.filter((name) => environment[name] !== undefined)
  const line = (name: string) => (argv.length > 1 ? environment[name]! : `${name}=${environment[name]}`)
  return { out: joinLines(set.map(line)), code: set.length === names.length ? 0 : 1 }
}, 'Print environment variables.')

const ASSIGNMENT = /^(\w+)=(.*)$/s

const ENV = { flags: 'i', values: 'u', lines: 'u', long: { 'ignore-environment': 'i', unset: 'u' } }

/** Applies `env -i -u B A=1 COMMAND`. Returns the new environment and the command. */
function changedEnvironment(
  { environment }: CommandHost,
  { flags, values, operands }: Arguments,
): readonly [Record<string, string>, readonly string[]] {
  const rest = operands[0] === '-' ? operands.slice(1) : [...operands]
  const changed: Record<string, string> = flags.has('i') || operands[0] === '-' ? {} : { ...environment }
  for (const name of values.u?.split('\n') ?? []) delete changed[name]
  while (ASSIGNMENT.test(rest[0] ?? '')) {
    const [, name, value] = ASSIGNMENT.exec(rest.shift()!)!
    changed[name!] = value!
  }
  return [changed, rest]
}

/** Without a command, it prints the environment. */
export const env = wrapperCommand((host) => {
  const read = parseArguments(host.argv, ENV, 1)
  if (typeof read === 'string') return { stderr: `${read}\n`, exit: 125 }
  const [environment, argv] = changedEnvironment(host, read)
  if (argv.length > 0) return { runs: { argv, environment } }
  return { stdout: joinLines(Object.entries(environment).map(([name, value]) => `${name}=${value}`)), exit: 0 }
}, 'Print the environment, or run a command in a changed one: env A=1 COMMAND.')
