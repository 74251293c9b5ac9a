/**
 * Redis commands, each a pure function from the server state to a new state and a reply.
 *
 * Upstream: src/commands of redis 7.4, src/t_list.c
 * Left out: hashes, sets, streams, transactions, scripts, key expiry. Blocking commands return immediately.
 */
import { matchesPattern } from '../../shell/pattern.ts'
import { changedSetting, type Settings, settingsLike } from './settings.ts'

export interface Holdings {
  readonly values: Readonly<Record<string, string | readonly string[]>>
  readonly settings: Settings
}

export type Reply =
  | { readonly is: 'status' | 'text' | 'error'; readonly text: string }
  | { readonly is: 'number'; readonly number: number }
  | { readonly is: 'list'; readonly items: readonly string[] }
  | { readonly is: 'nothing' }

type Done = readonly [Holdings, Reply]

interface Command {
  /** The minimum and maximum number of arguments. */
  readonly least: number
  readonly most?: number
  readonly run: (holdings: Holdings, args: readonly string[]) => Done
}

const OK: Reply = { is: 'status', text: 'OK' }
const NOTHING: Reply = { is: 'nothing' }
const text = (said: string): Reply => ({ is: 'text', text: said })
const number = (count: number): Reply => ({ is: 'number', number: count })
const error = (said: string): Reply => ({ is: 'error', text: said })

const WRONG_TYPE = error('WRONGTYPE Operation against a key holding the wrong kind of value')

const withValue = (holdings: Holdings, key: string, value: string | readonly string[]): Holdings => ({
  ...holdings,
  values: { ...holdings.values, [key]: value },
})

function without(holdings: Holdings, key: string): Holdings {
  const { [key]: _gone, ...values } = holdings.values
  return { ...holdings, values }
}

const textAt = ({ values }: Holdings, key: string): string | undefined =>
  typeof values[key] === 'string' ? values[key] : undefined

const isList = (value: Holdings['values'][string] | undefined): value is readonly string[] => Array.isArray(value)

/** Wraps a command on a string key. A missing key reads as an empty string. */
const onText =
  (run: (holdings: Holdings, key: string, value: string, args: readonly string[]) => Done): Command['run'] =>
  (holdings, [key = '', ...args]) =>
    isList(holdings.values[key]) ? [holdings, WRONG_TYPE] : run(holdings, key, textAt(holdings, key) ?? '', args)

/** Wraps a command on a list key. A list that becomes empty is deleted. */
const onList =
  (run: (items: readonly string[], args: readonly string[]) => readonly [readonly string[], Reply]): Command['run'] =>
  (holdings, [key = '', ...args]) => {
    const known = holdings.values[key] ?? []
    if (!isList(known)) return [holdings, WRONG_TYPE]
    const [items, reply] = run(known, args)
    if (items === known) return [holdings, reply]
    return [items.length > 0 ? withValue(holdings, key, items) : without(holdings, key), reply]
  }

const pushed = (items: readonly string[]): readonly [readonly string[], Reply] => [items, number(items.length)]

const taken = (items: readonly string[], at: 0 | -1): readonly [readonly string[], Reply] =>
  items.length === 0 ? [items, NOTHING] : [at === 0 ? items.slice(1) : items.slice(0, -1), text(items.at(at)!)]

/** Converts an inclusive stop index to a `slice` end; `-1` is the last element. */
const endOf = (last: number): number | undefined => (last === -1 ? undefined : last + 1)

function added(holdings: Holdings, key: string, by: number): Done {
  const value = textAt(holdings, key) ?? '0'
  if (!/^-?\d+$/.test(value)) return [holdings, error('ERR value is not an integer or out of range')]
  const sum = Number(value) + by
  return [withValue(holdings, key, String(sum)), number(sum)]
}

function configure(holdings: Holdings, [what = '', name = '', value]: readonly string[]): Done {
  if (/^get$/i.test(what)) return [holdings, { is: 'list', items: settingsLike(holdings.settings, name) }]
  if (!/^set$/i.test(what) || value === undefined)
    return [holdings, error(`ERR unknown subcommand '${what}'. Try CONFIG HELP.`)]
  const settings = changedSetting(holdings.settings, name, value)
  return settings
    ? [{ ...holdings, settings }, OK]
    : [holdings, error(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`)]
}

function leave(holdings: Holdings, keys: readonly string[]): Done {
  const gone = keys.filter((key) => key in holdings.values)
  return [gone.reduce(without, holdings), number(gone.length)]
}

const popping = (at: 0 | -1): Command => ({ least: 1, most: 1, run: onList((items) => taken(items, at)) })

/** BLPOP and BRPOP, whose reply also names the list. */
const waiting = (at: 0 | -1): Command => ({
  least: 2,
  run: (holdings, args) => {
    const key = args.slice(0, -1).find((name) => isList(holdings.values[name])) ?? ''
    const [after, reply] = popping(at).run(holdings, [key])
    return [after, reply.is === 'text' ? { is: 'list', items: [key, reply.text] } : reply]
  },
})

const COMMANDS: Readonly<Record<string, Command>> = {
  APPEND: {
    least: 2,
    most: 2,
    run: onText((holdings, key, value, [more = '']) => {
      const whole = value + more
      return [withValue(holdings, key, whole), number(whole.length)]
    }),
  },
  BLPOP: waiting(0),
  BRPOP: waiting(-1),
  CONFIG: { least: 1, run: configure },
  DBSIZE: { least: 0, most: 0, run: (holdings) => [holdings, number(Object.keys(holdings.values).length)] },
  DECR: { least: 1, most: 1, run: (holdings, [key = '']) => added(holdings, key, -1) },
  DEL: { least: 1, run: leave },
  EXISTS: {
    least: 1,
    run: (holdings, keys) => [holdings, number(keys.filter((key) => key in holdings.values).length)],
  },
  FLUSHALL: { least: 0, run: (holdings) => [{ ...holdings, values: {} }, OK] },
  GET: {
    least: 1,
    most: 1,
    run: onText((holdings, key, value) => [holdings, key in holdings.values ? text(value) : NOTHING]),
  },
  INCR: { least: 1, most: 1, run: (holdings, [key = '']) => added(holdings, key, 1) },
  KEYS: {
    least: 1,
    most: 1,
    run: (holdings, [pattern = '']) => [
      holdings,
      { is: 'list', items: Object.keys(holdings.values).filter((key) => matchesPattern(key, pattern)) },
    ],
  },
  LLEN: { least: 1, most: 1, run: onList((items) => [items, number(items.length)]) },
  LPOP: popping(0),
  LPUSH: { least: 2, run: onList((items, more) => pushed([...more.toReversed(), ...items])) },
  LRANGE: {
    least: 3,
    most: 3,
    run: onList((items, [from, last]) => [
      items,
      { is: 'list', items: items.slice(Number(from), endOf(Number(last))) },
    ]),
  },
  PING: {
    least: 0,
    most: 1,
    run: (holdings, [said]) => [holdings, said ? text(said) : { is: 'status', text: 'PONG' }],
  },
  RPOP: popping(-1),
  RPUSH: { least: 2, run: onList((items, more) => pushed([...items, ...more])) },
  SET: { least: 2, run: (holdings, [key = '', value = '']) => [withValue(holdings, key, value), OK] },
}

const WORDS = /"([^"]*)"|'([^']*)'|(\S+)/g

const quoted = (args: readonly string[]): string => args.map((word) => `'${word}' `).join('')

/** Parses and executes one command line. */
export function obey(holdings: Holdings, line: string): Done {
  const [name = '', ...args] = [...line.matchAll(WORDS)].map(([, double, single, plain]) => double ?? single ?? plain!)
  const command = COMMANDS[name.toUpperCase()]
  if (!command) return [holdings, error(`ERR unknown command '${name}', with args beginning with: ${quoted(args)}`)]
  const { least, most = Number.POSITIVE_INFINITY, run } = command
  return args.length < least || args.length > most
    ? [holdings, error(`ERR wrong number of arguments for '${name.toLowerCase()}' command`)]
    : run(holdings, args)
}

/** The raw reply format, used when stdout is not a TTY. */
export function plainText(reply: Reply): string {
  if (reply.is === 'nothing') return ''
  if (reply.is === 'number') return String(reply.number)
  return 'items' in reply ? reply.items.join('\n') : reply.text
}

const inQuotes = (said: string): string => `"${said.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`

const SHOWN = { status: (said: string) => said, text: inQuotes, error: (said: string) => `(error) ${said}` } as const

/** The reply format on a TTY, with type annotations and quotes. */
export function markedText(reply: Reply): string {
  if (reply.is === 'nothing') return '(nil)'
  if (reply.is === 'number') return `(integer) ${reply.number}`
  if ('text' in reply) return SHOWN[reply.is](reply.text)
  if (reply.items.length === 0) return '(empty array)'
  const width = String(reply.items.length).length
  return reply.items.map((item, at) => `${String(at + 1).padStart(width)}) ${inQuotes(item)}`).join('\n')
}
