/**
 * A Redis server with string and list keys, and followers that proxy to the leader. Clients use a simplified protocol
 * on top of HTTP.
 *
 * Left out: persistence, the RESP protocol, authentication.
 */

import { queryOf } from '../../std/http.ts'
import type { Program, ProgramHost, ProgramInput, ProgramOutput } from '../program.ts'
import { httpServer, textResponse } from '../web-server.ts'
import { executeCommand, formatRawReply, formatTtyReply, type RedisState } from './commands.ts'
import { DEFAULT_SETTINGS, parseSettings, type Settings } from './settings.ts'

type Step = readonly [RedisState, ProgramOutput]

export const PORT = 6379

const banner = (port: number, role = ''): string =>
  [
    '1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '1:C * Redis version=7.4.5, bits=64, commit=00000000, modified=0, pid=1, just started',
    `1:M * Running mode=standalone, port=${port}.`,
    '1:M * Server initialized',
    `1:M * Ready to accept connections tcp${role}`,
    '',
  ].join('\n')

/** Parses `redis-server /etc/redis.conf --maxmemory 2mb`. Returns the path if the file cannot be read. */
function loadSettings({ argv, files }: ProgramHost): Settings | { readonly missing: string } {
  const args = argv.slice(argv.findIndex((arg) => arg.endsWith('redis-server')) + 1 || 1)
  const [path] = args[0]?.startsWith('-') ? [] : args
  const text = path === undefined ? '' : files().read(path)
  if (typeof text !== 'string') return { missing: path! }
  const options = args.slice(path === undefined ? 0 : 1).join(' ')
  return parseSettings(options.replaceAll(/(?:^| )--/g, '\n'), parseSettings(text))
}

function start(host: ProgramHost): Step {
  const settings = loadSettings(host)
  const emptyState = { values: {}, settings: DEFAULT_SETTINGS }
  if ('missing' in settings) {
    const stderr = `1:C # Fatal error, can't open config file '${settings.missing}': No such file or directory\n`
    return [emptyState, { stderr, exit: 1 }]
  }
  const port = Number(settings.port)
  if (host.isListening(port)) {
    const stderr = `Could not create server TCP listening socket *:${port}: bind: Address already in use\n`
    return [emptyState, { stderr, exit: 1 }]
  }
  return [
    { values: {}, settings },
    { listens: [port], stdout: banner(port) },
  ]
}

/** Commands arrive as `/?c=SET%20key%20value`. The parameter `t` requests the TTY format. */
function step(state: RedisState | undefined, input: ProgramInput, host: ProgramHost): Step {
  if (!state) return start(host)
  if (input.type === 'signal')
    return [state, { stdout: '1:signal-handler Received SIGTERM scheduling shutdown...\n', exit: 0 }]
  if (input.type !== 'http') return [state, {}]
  const query = queryOf(input.request)
  const [next, reply] = executeCommand(state, query.get('c') ?? 'PING', host.now())
  return [next, { response: textResponse(`${(query.has('t') ? formatTtyReply : formatRawReply)(reply)}\n`) }]
}

export const redis: Program<RedisState> = { ignoresEnvironment: true, run: step }

/** A follower stores no data and forwards every command to the leader. */
export const redisFollower: Program<string> = httpServer({
  ports: () => [PORT],
  banner: () => banner(PORT, ' (follower of redis-leader:6379)'),
  handle: (request, host) => {
    const answer = host.fetch('redis-leader', PORT, request)
    return 'error' in answer ? textResponse('ERR MASTERDOWN Link with MASTER is down\n', 502) : answer
  },
})
