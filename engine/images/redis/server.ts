/**
 * A Redis server with string and list keys, and followers that proxy to the leader. Clients use a simplified protocol
 * on top of HTTP; `kubefold serve` translates the Redis protocol to it.
 *
 * Left out: replication lag. A replica copies its master's keys whenever it gets a command.
 */

import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import { tryObject } from '../../std/foreign-data.ts'
import { type HttpRequest, type HttpResponse, queryOf } from '../../std/http.ts'
import { ALL_ADDRESSES, type BoundAddresses, bindAll, listenAt } from '../bind-address.ts'
import { daemonize } from '../daemon.ts'
import { switchUser } from '../entrypoint.ts'
import { REDIS } from '../products/redis.ts'
import type { Program, ProgramHost, ProgramInput, ProgramOutput } from '../program.ts'
import { runningVersion } from '../registry/running-version.ts'
import { asksForVersionOrHelp, httpServer, isProbe, textResponse, unmodelledInvocation } from '../web-server.ts'
import { accessError, authenticationError, passwordHeaders } from './authentication.ts'
import {
  executeWords,
  formatRawReply,
  formatTtyReply,
  isWriteCommand,
  REDIS_VERSION,
  type RedisState,
  type Reply,
} from './commands.ts'
import { loadSettings } from './configuration.ts'
import {
  decodeKeyspace,
  encodeKeyspace,
  isAppendOnly,
  loadKeyspace,
  SNAPSHOT_SAVED,
  writeAppendOnlyFile,
  writeSnapshot,
} from './persistence.ts'
import { diskError, hasSavePoints, save, saveIfDue, syncAppendOnlyFile } from './saving.ts'
import { ignoredSettingsWarning, type Settings, settingValue } from './settings.ts'
import { splitWords } from './words.ts'

type Step = readonly [RedisState, ProgramOutput]

export const PORT: number = REDIS.port

const banner = (version: string, port: number, role = ''): string =>
  [
    '1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    `1:C * Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started`,
    `1:M * Running mode=standalone, port=${port}.`,
    '1:M * Server initialized',
    `1:M * Ready to accept connections tcp${role}`,
    '',
  ].join('\n')

/** From Redis 8 on, the entrypoint goes on if it cannot change owners or switch the user. */
function runEntrypoint(host: ProgramHost): string {
  const errors = switchUser(host, 'redis', host.workingDirectory)
  return /:[1-7](?:\D|$)/.test(host.container.image ?? '') && errors.includes('not permitted') ? errors : ''
}

/** An address with a leading `-` is skipped if it is not available. */
function bindSockets(host: ProgramHost, settings: Settings): BoundAddresses {
  const names = settingValue(settings, 'bind')
    .replace('::*', '::')
    .match(/[^\s'"]+/g) ?? [ALL_ADDRESSES]
  const required = names.filter((name) => !name.startsWith('-') || host.bindAddress(name.slice(1)))
  return bindAll(
    required.map((name) => name.replace(/^-/, '')),
    host.bindAddress,
  )
}

function start(host: ProgramHost): Step {
  const emptyState = { values: {}, settings: {} }
  const version = runningVersion(host.container, 'redis')
  if (['-v', '--version'].includes(host.argv.at(-1)!))
    return [emptyState, { stdout: `Redis server v=${version} sha=00000000:0 bits=64\n`, exit: 0 }]
  if (asksForVersionOrHelp(host)) return [emptyState, unmodelledInvocation(host)]
  const notSwitched = runEntrypoint(host)
  const settings = notSwitched || loadSettings(host)
  if (typeof settings === 'string') return [emptyState, { stderr: settings, exit: 1 }]
  const state = { values: {}, ...loadKeyspace(host, settings), settings, version, savedAt: host.now() }
  const unwritable = isAppendOnly(settings) && writeAppendOnlyFile(host, state)
  if (unwritable) return [emptyState, { stderr: unwritable, exit: 1 }]
  const port = Number(settingValue(settings, 'port'))
  if (host.isListening(port)) {
    const stderr = `Could not create server TCP listening socket *:${port}: bind: Address already in use\n`
    return [emptyState, { stderr, exit: 1 }]
  }
  const { addresses, unavailable } = bindSockets(host, settings)
  if (unavailable) {
    const stdout = `1:M # Warning: Could not create server TCP listening socket ${unavailable}:${port}: bind: Cannot assign requested address\n`
    return [emptyState, { stdout, exit: 1 }]
  }
  const started = { ...listenAt([port], addresses), stdout: ignoredSettingsWarning(settings) + banner(version, port) }
  return [state, settings.daemonize === 'yes' ? daemonize('redis-server', started, host) : started]
}

const encodeReply = (reply: Reply): string =>
  JSON.stringify(reply.kind === 'number' ? { ...reply, number: String(reply.number) } : reply)

/** The body of `POST /command`. */
export const encodeCommand = (words: readonly string[]): string => words.map(base64OfText).join(' ')

/** Reads the response to `POST /command`. */
export function decodeReply({ code, body }: HttpResponse): Reply {
  if (code !== 200) return { kind: 'error', text: body.trim() }
  const reply = tryObject<Reply>(body, 'kind')
  if (!reply) return { kind: 'error', text: 'Protocol error: the server is not a Redis server' }
  return reply.kind === 'number' ? { ...reply, number: BigInt(reply.number) } : reply
}

/**
 * Commands arrive as `/?c=SET%20key%20value`, where the parameter `t` requests the TTY format, or in the body of
 * `POST /command`, which can hold any bytes.
 */
function commandOf(request: HttpRequest): readonly [readonly string[], (reply: Reply) => string] {
  if (request.path === '/command') return [request.body.split(' ').map(textOfBase64), encodeReply]
  const query = queryOf(request)
  const format = query.has('t') ? formatTtyReply : formatRawReply
  return [
    splitWords(query.get('c') ?? 'PING'),
    (reply) => format(reply) + (reply.kind === 'error' && !query.has('t') ? '\n\n' : '\n'),
  ]
}

const SYNC_PATH = '/sync'

/** A replica that cannot reach its master keeps the keys that it has. */
function syncWithMaster(state: RedisState, host: ProgramHost): RedisState {
  const [master, port] = settingValue(state.settings, 'replicaof').split(' ')
  if (!master || master.toLowerCase() === 'no' || host.isReplayingWith('lenient-redis')) return state
  const headers = passwordHeaders(state.settings.masterauth)
  const request = {
    method: 'GET',
    path: SYNC_PATH,
    headers,
    body: '',
    remote: '127.0.0.1:50000',
    local: `${master}:${port}`,
  }
  const response = host.fetch(master, Number(port), request)
  const keyspace = 'error' in response ? undefined : decodeKeyspace(response.body)
  return { ...state, ...keyspace, isLinkUp: keyspace !== undefined }
}

const replyTo = (error: string | undefined): Reply =>
  error ? { kind: 'error', text: error } : { kind: 'status', text: 'OK' }

const AOF_REFUSED =
  "ERR CONFIG SET failed (possibly related to argument 'appendonly') - Unable to turn on AOF. Check server logs."

function execute(state: RedisState, words: readonly string[], host: ProgramHost): readonly [RedisState, Reply, string] {
  const name = words[0]?.toUpperCase() ?? ''
  const isWrite = isWriteCommand(name)
  const refusal =
    (isWrite || name === 'PING') && !host.isReplayingWith('redis-ignores-failed-saves') && diskError(state)
  if (refusal) return [state, replyTo(refusal), '']
  if (state.isLinkUp !== undefined && isWrite)
    return [state, replyTo("READONLY You can't write against a read only replica."), '']
  if (name === 'BGSAVE' || name === 'SAVE') {
    // Clients get no reason for a failure; the log has it.
    const [saved, log] = save(state, host, name === 'BGSAVE')
    if (name === 'BGSAVE') return [saved, { kind: 'status', text: 'Background saving started' }, log]
    return [saved, replyTo(log === SNAPSHOT_SAVED ? undefined : 'ERR'), log]
  }
  const [next, reply] = executeWords(state, words, host.now())
  if (next === state) return [state, reply, '']
  const [synced, failure] = syncAppendOnlyFile(isWrite ? { ...next, changes: (next.changes ?? 0) + 1 } : next, host)
  if (failure && !isAppendOnly(state.settings)) return [state, replyTo(AOF_REFUSED), failure]
  return [synced, reply, failure || ignoredSettingsWarning(next.settings, state.settings)]
}

function serve(before: RedisState, request: HttpRequest, host: ProgramHost): Step {
  const [words, format] = commandOf(request)
  const name = words[0]?.toUpperCase() ?? ''
  const respond = (reply: Reply, stdout = ''): ProgramOutput => ({
    response: textResponse(format(reply)),
    ...(stdout && { stdout }),
  })
  if (name === 'AUTH') return [before, respond(replyTo(authenticationError(before.settings, words.slice(1))))]
  const denied = accessError(before.settings, request, host)
  if (denied) return [before, respond(replyTo(denied))]
  if (request.path === SYNC_PATH) return [before, { response: textResponse(encodeKeyspace(before)) }]
  const [saved, savingLog] = saveIfDue(syncWithMaster(before, host), host)
  const [state] = saved.appendError || saved.isLinkUp ? syncAppendOnlyFile(saved, host) : [saved]
  const [next, reply, log] = execute(state, words, host)
  return [next, respond(reply, savingLog + log)]
}

/** A server that cannot write its last snapshot keeps running, until it is killed. */
function shutDown(state: RedisState, host: ProgramHost): ProgramOutput {
  const log = hasSavePoints(state) && !host.isReplayingWith('lenient-redis') ? writeSnapshot(host, state) : ''
  const stdout = `1:signal-handler Received SIGTERM scheduling shutdown...\n${log}`
  return log === '' || log === SNAPSHOT_SAVED || host.isReplayingWith('redis-ignores-failed-saves')
    ? { stdout, exit: 0 }
    : { stdout: `${stdout}1:M # Error trying to save the DB, can't exit.\n` }
}

function step(saved: RedisState | undefined, input: ProgramInput, host: ProgramHost): Step {
  if (!saved) return start(host)
  // The state in an older saved world may lack the settings.
  const state = saved.settings ? saved : { ...saved, settings: {} }
  if (input.type === 'signal') return [state, shutDown(state, host)]
  return input.type === 'http' && !isProbe(input.request) ? serve(state, input.request, host) : [state, {}]
}

export const redis: Program<RedisState> = { ignoresEnvironment: true, run: step }

/** A follower stores no data and forwards every command to the leader. */
export const redisFollower: Program<string> = httpServer({
  ports: () => [PORT],
  banner: () => banner(REDIS_VERSION, PORT, ' (follower of redis-leader:6379)'),
  handle: (request, host) => {
    const answer = host.fetch('redis-leader', PORT, request)
    return 'error' in answer ? textResponse('ERR MASTERDOWN Link with MASTER is down\n', 502) : answer
  },
})
