/** Commands that deal with time or run other commands: sleep, watch, timeout, time, env. */
import { raiseIgnored, raiseRefusal } from '../../std/notice.ts'
import { getOwn, setOwn } from '../../std/own.ts'
import type { Millis } from '../../std/time.ts'
import { type Command, type CommandHost, type CommandOutput, simpleCommand, wrapperCommand } from '../command.ts'
import { parseInterval } from '../interval.ts'
import { type Arguments, joinLines, parseArguments } from './arguments.ts'

export const sleep: Command<null> = {
  description: 'Wait: sleep 5, sleep 0.5, sleep 2m.',
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'timer') return [null, { exit: 0 }]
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

interface WatchState {
  readonly interval: Millis
}

/** Clears the screen and reruns a command at an interval, two seconds by default. */
export const watch: Command<WatchState> = {
  description: 'Rerun a command every 2 seconds; -n SECONDS.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [state ?? { interval: 2000 }, { exit: 130 }]
    if (input.type === 'start') return startWatch(host)
    if (input.type === 'timer') return [state!, runWatched(host)]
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

export const timeCommand: Command<Millis> = {
  description: 'Measure how long a command takes.',
  run: (started, input, host) => {
    if (input.type === 'signal') return [started ?? 0, { exit: 130 }]
    if (input.type !== 'ended') return [host.now(), { runs: { argv: host.argv.slice(host.argv[1] === '-p' ? 2 : 1) } }]
    const elapsedSeconds = (host.now() - started!) / 1000
    return [
      started!,
      { stderr: `\nreal\t${Math.floor(elapsedSeconds / 60)}m${(elapsedSeconds % 60).toFixed(3)}s\n`, exit: input.code },
    ]
  },
}

const TIMED_OUT_CODE = 124
const KILLED_CODE = 137

const TIMEOUT = { values: 'sk', flags: 'v', long: { signal: 's', 'kill-after': 'k', verbose: 'v' } }

/** The signals that end a process by default. */
const SIGNALS = Object.entries({ HUP: 1, INT: 2, QUIT: 3, ABRT: 6, KILL: 9, USR1: 10, USR2: 12, ALRM: 14, TERM: 15 })

const signalOf = ({ values: { s = 'TERM' } }: Arguments): string | undefined =>
  SIGNALS.find(([name, number]) => s === String(number) || s.toUpperCase().replace(/^SIG/, '') === name)?.[0]

/** Only Helm outlives the first signal, and -k does not cut its rollback short. A trap that could catch it is reported. */
function timedOut(args: Arguments, traps: readonly string[]): CommandOutput {
  const signal = signalOf(args)
  const trap = signal === 'KILL' ? undefined : traps.find((name) => name === signal || name === 'EXIT')
  const stderr = joinLines([
    ...(args.flags.has('v') ? [`timeout: sending signal ${signal} to command ‘${args.operands[1]}’`] : []),
    ...(trap
      ? [raiseIgnored(`timeout: kubefold does not model the command's ${trap} trap; the command was killed`)]
      : []),
  ])
  return { ...(stderr && { stderr }), exit: signal === 'KILL' ? KILLED_CODE : TIMED_OUT_CODE }
}

function timeoutProblem(args: Arguments): string | undefined {
  const { s, k = '0' } = args.values
  if (parseInterval(k) === undefined) return `invalid time interval '${k}'`
  if (signalOf(args)) return undefined
  return raiseRefusal(
    `kubefold does not model the signal '${s}': use one of ${SIGNALS.map(([name]) => name).join(', ')}`,
  )
}

export const timeout: Command<null> = {
  description: 'Run a command with a time limit: timeout 10 COMMAND.',
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'ended') return [null, { exit: input.code }]
    const args = parseArguments(host.argv, TIMEOUT, 2)
    const [time = '', ...argv] = typeof args === 'string' ? [] : args.operands
    const interval = parseInterval(time)
    if (typeof args === 'string') return [null, { stderr: `${args}\n`, exit: 125 }]
    if (input.type === 'timer') return [null, timedOut(args, input.traps ?? [])]
    const problem = timeoutProblem(args)
    if (problem) return [null, { stderr: `timeout: ${problem}\n`, exit: 125 }]
    if (interval === undefined) return [null, { stderr: `timeout: invalid time interval '${time}'\n`, exit: 125 }]
    if (argv.length === 0) return [null, { stderr: 'timeout: missing operand\n', exit: 125 }]
    return [null, { runs: { argv, signal: signalOf(args)! }, ...(interval > 0 && { wakeAt: host.now() + interval }) }]
  },
}

/** Prints the named variables and fails if any of them is unset. */
export const printenv = simpleCommand(({ argv, environment }) => {
  const names = argv.length > 1 ? argv.slice(1) : Object.keys(environment)
  const set = names.filter((name) => getOwn(environment, name) !== undefined)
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
    setOwn(changed, name!, value!)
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
