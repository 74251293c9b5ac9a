/**
 * Redis commands, each a pure function from the server state to a new state and a reply.
 *
 * Upstream: src/commands of redis 7.4, src/t_list.c
 * Left out: hashes, sets, streams, transactions, scripts, the conditions of EXPIRE, most of INFO.
 * Blocking commands return immediately.
 */

import { subcommandError } from '../../shell/options/not-modelled.ts'
import { matchesPattern } from '../../shell/pattern.ts'
import { limitMessage, TEXT_LENGTH } from '../../std/budget.ts'
import { isInt64 } from '../../std/int64.ts'
import { raiseIgnored, raiseRefusal } from '../../std/notice.ts'
import { getOwn, hasOwn } from '../../std/own.ts'
import { EPOCH, type Millis } from '../../std/time.ts'
import { isRealSetting, matchSettings, type Settings, settingValue, valueProblem, withSetting } from './settings.ts'
import { inQuotes, splitWords } from './words.ts'

export interface RedisState {
  readonly values: Readonly<Record<string, string | readonly string[]>>
  readonly settings: Settings
  /** When each key that has a time to live expires. */
  readonly expiries?: Readonly<Record<string, Millis>>
  /** Whether a replica reached its master at the last attempt. Absent on a master. */
  readonly isLinkUp?: boolean
  /** That of the image. Absent in a server that an earlier version of kubefold started. */
  readonly version?: string
  /** When the server last wrote a snapshot, or started. Absent in a server that an earlier version of kubefold started. */
  readonly savedAt?: Millis
  /** The number of writes since then. */
  readonly changes?: number
  /** When a background save last failed. Absent once a save has succeeded. */
  readonly saveFailedAt?: Millis
  /** Why the last write to the append-only file failed. */
  readonly appendError?: string
}

export type Reply =
  | { readonly kind: 'status' | 'text' | 'error'; readonly text: string }
  | { readonly kind: 'number'; readonly number: number | bigint }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'nothing' }

type CommandResult = readonly [RedisState, Reply]

interface Command {
  /** The minimum and maximum number of arguments. */
  readonly minArguments: number
  readonly maxArguments?: number
  readonly run: (state: RedisState, args: readonly string[], now: Millis) => CommandResult
}

const OK: Reply = { kind: 'status', text: 'OK' }
const NIL: Reply = { kind: 'nothing' }
const text = (message: string): Reply => ({ kind: 'text', text: message })
const number = (count: number | bigint): Reply => ({ kind: 'number', number: count })
const error = (message: string): Reply => ({ kind: 'error', text: message })

const WRONG_TYPE = error('WRONGTYPE Operation against a key holding the wrong kind of value')

const withValue = (state: RedisState, key: string, value: string | readonly string[]): RedisState => ({
  ...state,
  values: { ...state.values, [key]: value },
})

function withExpiry(state: RedisState, key: string, at: Millis | undefined): RedisState {
  if (at !== undefined) return { ...state, expiries: { ...state.expiries, [key]: at } }
  if (!state.expiries) return state
  const { [key]: _gone, ...expiries } = state.expiries
  return { ...state, expiries }
}

const withoutExpired = (state: RedisState, now: Millis): RedisState =>
  Object.entries(state.expiries ?? {}).reduce((rest, [key, at]) => (at <= now ? without(rest, key) : rest), state)

function without(state: RedisState, key: string): RedisState {
  const { [key]: _gone, ...values } = state.values
  return withExpiry({ ...state, values }, key, undefined)
}

const textAt = ({ values }: RedisState, key: string): string | undefined =>
  typeof getOwn(values, key) === 'string' ? (values[key] as string) : undefined

const isList = (value: RedisState['values'][string] | undefined): value is readonly string[] => Array.isArray(value)

/** Wraps a command on a string key. A missing key reads as an empty string. */
const stringCommand =
  (run: (state: RedisState, key: string, value: string, args: readonly string[]) => CommandResult): Command['run'] =>
  (state, [key = '', ...args]) =>
    isList(getOwn(state.values, key)) ? [state, WRONG_TYPE] : run(state, key, textAt(state, key) ?? '', args)

/** Wraps a command on a list key. A list that becomes empty is deleted. */
const listCommand =
  (run: (items: readonly string[], args: readonly string[]) => readonly [readonly string[], Reply]): Command['run'] =>
  (state, [key = '', ...args]) => {
    const current = getOwn(state.values, key) ?? []
    if (!isList(current)) return [state, WRONG_TYPE]
    const [items, reply] = run(current, args)
    if (items === current) return [state, reply]
    return [items.length > 0 ? withValue(state, key, items) : without(state, key), reply]
  }

const pushed = (items: readonly string[]): readonly [readonly string[], Reply] => [items, number(items.length)]

const pop = (items: readonly string[], at: 0 | -1): readonly [readonly string[], Reply] =>
  items.length === 0 ? [items, NIL] : [at === 0 ? items.slice(1) : items.slice(0, -1), text(items.at(at)!)]

/** Converts an inclusive stop index to a `slice` end; `-1` is the last element. */
const sliceEnd = (last: number): number | undefined => (last === -1 ? undefined : last + 1)

function increment(state: RedisState, key: string, by: bigint): CommandResult {
  if (isList(getOwn(state.values, key))) return [state, WRONG_TYPE]
  const value = textAt(state, key) ?? '0'
  if (!/^(0|-?[1-9]\d{0,18})$/.test(value) || !isInt64(BigInt(value)))
    return [state, error('ERR value is not an integer or out of range')]
  const sum = BigInt(value) + by
  if (!isInt64(sum)) return [state, error('ERR increment or decrement would overflow')]
  return [withValue(state, key, String(sum)), number(sum)]
}

/** SET with the options NX, XX, GET, KEEPTTL, EX, PX, EXAT and PXAT. */
function set(state: RedisState, [key = '', value = '', ...rest]: readonly string[], now: Millis): CommandResult {
  const options = rest.map((option) => option.toUpperCase())
  if (!options.join(' ').match(SET_OPTIONS)) return [state, error('ERR syntax error')]
  const [, unit, isAbsolute, amount] = /(EX|PX)(AT)? (\d+)/.exec(options.join(' ')) ?? []
  const time = Number(amount) * (unit === 'EX' ? 1000 : 1)
  if (unit && !(time > 0 && time < 2 ** 63)) return [state, error("ERR invalid expire time in 'set' command")]
  const expiry = unit ? time + (isAbsolute ? -EPOCH : now) : undefined
  const old = getOwn(state.values, key)
  if (options.includes('GET') && isList(old)) return [state, WRONG_TYPE]
  const isSkipped = options.includes(old === undefined ? 'XX' : 'NX')
  const reply = options.includes('GET') ? (typeof old === 'string' ? text(old) : NIL) : isSkipped ? NIL : OK
  if (isSkipped) return [state, reply]
  const stored = withValue(state, key, value)
  return [options.includes('KEEPTTL') ? stored : withExpiry(stored, key, expiry), reply]
}

function expire(state: RedisState, [key = '', time = '', condition]: readonly string[], now: Millis): CommandResult {
  if (condition) return [state, error(raiseRefusal('ERR kubefold does not model the conditions of EXPIRE'))]
  if (!/^-?\d{1,15}$/.test(time)) return [state, error('ERR value is not an integer or out of range')]
  return hasOwn(state.values, key) ? [withExpiry(state, key, now + Number(time) * 1000), number(1)] : [state, number(0)]
}

function timeToLive(state: RedisState, [key = '']: readonly string[], now: Millis): CommandResult {
  const at = getOwn(state.expiries ?? {}, key)
  if (at === undefined) return [state, number(hasOwn(state.values, key) ? -1 : -2)]
  return [state, number(Math.round((at - now) / 1000))]
}

const SET_OPTIONS = /^((NX|XX|GET|KEEPTTL|(EX|PX)(AT)? \d+)( |$))*$/

/** From Redis 7 on, a client cannot move the files, unless the server was started with permission for that. */
const isProtected = ({ settings, version = REDIS_VERSION }: RedisState, name: string): boolean =>
  /^(?:dir|dbfilename)$/i.test(name) &&
  Number.parseInt(version, 10) >= 7 &&
  settingValue(settings, 'enable-protected-configs') === 'no'

function configure(state: RedisState, [subcommand = '', name = '', value, ...more]: readonly string[]): CommandResult {
  if (more.length > 0) return [state, error(raiseRefusal('ERR kubefold does not model CONFIG with several settings'))]
  if (/^get$/i.test(subcommand)) return [state, { kind: 'list', items: matchSettings(state.settings, name) }]
  const unknown = `unknown subcommand '${subcommand}'. Try CONFIG HELP.`
  if (!/^set$/i.test(subcommand))
    return [state, error(`ERR ${subcommandError('redis config', subcommand.toLowerCase(), unknown)}`)]
  if (value === undefined) return [state, error("ERR wrong number of arguments for 'config|set' command")]
  if (!isRealSetting(name.toLowerCase()))
    return [state, error(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`)]
  if (/^(?:bind|daemonize|port|replicaof|slaveof)$/i.test(name))
    return [state, error(raiseRefusal(`ERR kubefold does not model changing ${name} while the server runs`))]
  const problem = isProtected(state, name) ? "can't set protected config" : valueProblem(name.toLowerCase(), value)
  if (problem) return [state, error(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`)]
  return [{ ...state, settings: withSetting(state.settings, name, value) }, OK]
}

function deleteKeys(state: RedisState, keys: readonly string[]): CommandResult {
  const deleted = keys.filter((key) => hasOwn(state.values, key))
  return [deleted.reduce(without, state), number(deleted.length)]
}

const popCommand = (at: 0 | -1): Command => ({
  minArguments: 1,
  maxArguments: 2,
  run: listCommand((items, [count]) =>
    count ? [items, error(raiseRefusal('ERR kubefold does not model the count of LPOP and RPOP'))] : pop(items, at),
  ),
})

/** BLPOP and BRPOP, whose reply also names the list. */
const blockingPopCommand = (at: 0 | -1): Command => ({
  minArguments: 2,
  run: (state, args, now) => {
    const key = args.slice(0, -1).find((name) => isList(getOwn(state.values, name))) ?? ''
    const [after, reply] = popCommand(at).run(state, [key], now)
    return [after, reply.kind === 'text' ? { kind: 'list', items: [key, reply.text] } : reply]
  },
})

const incrementByCommand = (sign: bigint): Command => ({
  minArguments: 2,
  maxArguments: 2,
  run: (state, [key = '', by = '']) =>
    /^-?\d{1,19}$/.test(by)
      ? increment(state, key, sign * BigInt(by))
      : [state, error('ERR value is not an integer or out of range')],
})

export const REDIS_VERSION = '7.4.5'

/** The fields that client libraries and probes check. */
function info(state: RedisState, [wanted = 'default']: readonly string[]): CommandResult {
  const replica = ['role:slave', `master_link_status:${state.isLinkUp ? 'up' : 'down'}`]
  const sections = [
    ['Server', `redis_version:${state.version ?? REDIS_VERSION}`, 'redis_mode:standalone'],
    [
      'Persistence',
      'loading:0',
      `rdb_last_bgsave_status:${state.saveFailedAt === undefined ? 'ok' : 'err'}`,
      `aof_last_write_status:${state.appendError === undefined ? 'ok' : 'err'}`,
    ],
    ['Replication', ...(state.isLinkUp === undefined ? ['role:master'] : replica)],
  ].filter(([title]) => ['default', 'all', 'everything', title!.toLowerCase()].includes(wanted.toLowerCase()))
  if (sections.length === 0)
    return [state, error(raiseRefusal(`ERR kubefold does not model the section "${wanted}" of INFO`))]
  const lines = sections.map((fields) => `# ${fields.join('\r\n')}\r\n\r\n`)
  return [state, text(`${lines.join('')}# ${raiseIgnored('kubefold does not model the other fields')}\r\n`)]
}

export const isWriteCommand = (name: string): boolean =>
  /^(?:append|b?[lr]pop|[lr]push|(?:de|in)cr(?:by)?|del|expire|flushall|set)$/i.test(name)

const COMMANDS: Readonly<Record<string, Command>> = {
  APPEND: {
    minArguments: 2,
    maxArguments: 2,
    run: stringCommand((state, key, value, [more = '']) => {
      const whole = value + more
      if (whole.length > TEXT_LENGTH.max) return [state, error(`ERR ${limitMessage(TEXT_LENGTH)}`)]
      return [withValue(state, key, whole), number(whole.length)]
    }),
  },
  BLPOP: blockingPopCommand(0),
  BRPOP: blockingPopCommand(-1),
  CONFIG: { minArguments: 1, run: configure },
  DBSIZE: { minArguments: 0, maxArguments: 0, run: (state) => [state, number(Object.keys(state.values).length)] },
  DECR: { minArguments: 1, maxArguments: 1, run: (state, [key = '']) => increment(state, key, -1n) },
  DECRBY: incrementByCommand(-1n),
  DEL: { minArguments: 1, run: deleteKeys },
  ECHO: { minArguments: 1, maxArguments: 1, run: (state, [message = '']) => [state, text(message)] },
  EXISTS: {
    minArguments: 1,
    run: (state, keys) => [state, number(keys.filter((key) => hasOwn(state.values, key)).length)],
  },
  EXPIRE: { minArguments: 2, run: expire },
  FLUSHALL: { minArguments: 0, run: ({ settings }) => [{ values: {}, settings }, OK] },
  GET: {
    minArguments: 1,
    maxArguments: 1,
    run: stringCommand((state, key, value) => [state, hasOwn(state.values, key) ? text(value) : NIL]),
  },
  INCR: { minArguments: 1, maxArguments: 1, run: (state, [key = '']) => increment(state, key, 1n) },
  INCRBY: incrementByCommand(1n),
  INFO: { minArguments: 0, run: info },
  KEYS: {
    minArguments: 1,
    maxArguments: 1,
    run: (state, [pattern = '']) => [
      state,
      { kind: 'list', items: Object.keys(state.values).filter((key) => matchesPattern(key, pattern)) },
    ],
  },
  LLEN: { minArguments: 1, maxArguments: 1, run: listCommand((items) => [items, number(items.length)]) },
  LPOP: popCommand(0),
  LPUSH: { minArguments: 2, run: listCommand((items, more) => pushed([...more.toReversed(), ...items])) },
  LRANGE: {
    minArguments: 3,
    maxArguments: 3,
    run: listCommand((items, [from, last]) => [
      items,
      [from, last].map(Number).every(Number.isInteger)
        ? { kind: 'list', items: items.slice(Number(from), sliceEnd(Number(last))) }
        : error('ERR value is not an integer or out of range'),
    ]),
  },
  PING: {
    minArguments: 0,
    maxArguments: 1,
    run: (state, [message]) => [state, message ? text(message) : { kind: 'status', text: 'PONG' }],
  },
  RPOP: popCommand(-1),
  RPUSH: { minArguments: 2, run: listCommand((items, more) => pushed([...items, ...more])) },
  SET: { minArguments: 2, run: set },
  TTL: { minArguments: 1, maxArguments: 1, run: timeToLive },
}

const quoted = (args: readonly string[]): string => args.map((word) => `'${word}' `).join('')

/**
 * Parses and executes one command line.
 * @internal Tests write commands as lines.
 */
export const executeCommand = (state: RedisState, line: string, now: Millis = 0): CommandResult =>
  executeWords(state, splitWords(line), now)

export function executeWords(state: RedisState, [name = '', ...args]: readonly string[], now: Millis): CommandResult {
  const command = getOwn(COMMANDS, name.toUpperCase())
  const unknown = `unknown command '${name}', with args beginning with: ${quoted(args)}`
  if (!command) return [state, error(`ERR ${subcommandError('redis', name.toLowerCase(), unknown)}`)]
  const { minArguments, maxArguments = Number.POSITIVE_INFINITY, run } = command
  return args.length < minArguments || args.length > maxArguments
    ? [state, error(`ERR wrong number of arguments for '${name.toLowerCase()}' command`)]
    : run(withoutExpired(state, now), args, now)
}

/** The raw reply format, used when stdout is not a TTY. */
export function formatRawReply(reply: Reply): string {
  if (reply.kind === 'nothing') return ''
  if (reply.kind === 'number') return String(reply.number)
  return 'items' in reply ? reply.items.join('\n') : reply.text
}

const TTY_FORMATTERS = {
  status: (message: string) => message,
  text: inQuotes,
  error: (message: string) => `(error) ${message}`,
} as const

/** The reply format on a TTY, with type annotations and quotes. */
export function formatTtyReply(reply: Reply): string {
  if (reply.kind === 'nothing') return '(nil)'
  if (reply.kind === 'number') return `(integer) ${reply.number}`
  // The reply of INFO is printed as it is.
  if (reply.kind === 'text' && /^# \w+\r\n/.test(reply.text)) return reply.text
  if ('text' in reply) return TTY_FORMATTERS[reply.kind](reply.text)
  if (reply.items.length === 0) return '(empty array)'
  const width = String(reply.items.length).length
  return reply.items.map((item, at) => `${String(at + 1).padStart(width)}) ${inQuotes(item)}`).join('\n')
}
