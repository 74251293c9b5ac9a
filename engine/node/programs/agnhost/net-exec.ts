/**
 * `agnhost netexec`: an HTTP and UDP server that reports its hostname and the client's IP address, dials other servers,
 * runs shell commands and exits on request.
 *
 * Upstream: test/images/agnhost/netexec
 * Left out: SCTP, uploads, TLS. `/shell` returns only immediate output and does not wait for long-running commands.
 */

import { isFetchFailure, type ProgramOutput } from '../../../images/program.ts'
import { plain } from '../../../images/web-server.ts'
import { parseDuration } from '../../../std/duration.ts'
import { type HttpRequest, type HttpResponse, pathOf, queryOf } from '../../../std/http.ts'
import { microTimestamp, slashedTime } from '../../../std/time.ts'
import type { NodeHost, NodeProgram } from '../node-host.ts'
import { shell } from '../shell.ts'
import { flagNumber, flagText } from './flags.ts'

/** A pending exit requested through /exit or /shutdown. */
export interface Leaving {
  readonly code: number
}

type Query = ReadonlyMap<string, string>

const json = (value: unknown): HttpResponse => plain(JSON.stringify(value))

const PROBLEMS = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  unreachable: 'connect: no route to host',
  'no-such-host': 'no such host',
} as const

interface Dialled {
  readonly responses?: readonly string[]
  readonly errors?: readonly string[]
}

const requestFor = (name: string, port: string, request: string, protocol: string): HttpRequest => {
  const ends = { remote: '127.0.0.1:50000', local: `${name}:${port}` }
  if (protocol === 'udp') return { method: '', path: '', headers: [], body: request, isDatagram: true, ...ends }
  return { method: 'GET', path: `/${request}`, headers: [['Host', ends.local]], body: '', ...ends }
}

const dialProblem = (
  name: string,
  port: string,
  request: string,
  protocol: string,
  error: keyof typeof PROBLEMS,
): string =>
  protocol === 'udp'
    ? `reading from udp connection failed. err:'read udp ${name}:${port}: ${PROBLEMS[error]}'`
    : `Get "http://${name}:${port}/${request}": dial tcp ${name}:${port}: ${PROBLEMS[error]}`

function dial(query: Query, host: NodeHost): HttpResponse {
  const [name = '', port = '', request = ''] = ['host', 'port', 'request'].map((key) => query.get(key) ?? '')
  const protocol = (query.get('protocol') || 'http').toLowerCase()
  if (request === '') return plain('request parameter not specified. <nil>\n', 400)
  if (!['http', 'udp', 'sctp'].includes(protocol)) return plain(`unsupported protocol. ${protocol}\n`, 400)
  const [responses, errors]: [string[], string[]] = [[], []]
  for (let tries = Number(query.get('tries') || 1); tries > 0; tries--) {
    const answer = host.fetch(name, Number(port), requestFor(name, port, request, protocol))
    if (isFetchFailure(answer)) errors.push(dialProblem(name, port, request, protocol, answer.error))
    else responses.push(answer.body)
  }
  const said: Dialled = { ...(errors.length > 0 && { errors }), ...(responses.length > 0 && { responses }) }
  return json(said)
}

function runCommand(query: Query, host: NodeHost): HttpResponse {
  const command = query.get('shellCommand') || query.get('cmd') || ''
  const own = { ...host, argv: ['sh', '-c', command], isFirst: false, hasInput: false }
  const [, { printed = [], stderr = '', exit }] = shell.run(undefined, { type: 'start' }, own)
  const output = printed.map(({ text }) => text).join('') + stderr
  const error = exit === undefined ? 'kubefold does not wait for this command' : exit > 0 ? `exit status ${exit}` : ''
  return json({ ...(error && { error }), ...(output && { output }) })
}

function redirect(query: Query): HttpResponse {
  const [location = '', code = 302] = [query.get('location'), Number(query.get('code') || 302)]
  return { code, headers: [['Location', location]], body: '' }
}

const isReady = (host: NodeHost): boolean => flagNumber(host, 'udp-port', 8081) !== -1

const PATHS: Readonly<Record<string, (query: Query, host: NodeHost, request: HttpRequest) => HttpResponse>> = {
  '/clientip': (_query, _host, { remote }) => plain(remote),
  '/dial': dial,
  '/echo': (query) => plain(query.get('msg') ?? '', Number(query.get('code') || 200)),
  '/exit': () => plain(''),
  '/healthz': (_query, host) => plain('', isReady(host) ? 200 : 412),
  '/hostName': (_query, host) => plain(host.hostname),
  '/hostname': (_query, host) => plain(host.hostname),
  '/redirect': redirect,
  '/serverport': (_query, host) => plain(String(flagNumber(host, 'http-port', 8080))),
  '/shell': runCommand,
  '/shutdown': () => plain(''),
}

const now = (host: NodeHost): string => microTimestamp(host.now()).replace('T', ' ').replace('Z', ' +0000 UTC')

function answer(request: HttpRequest, host: NodeHost): HttpResponse {
  const path = PATHS[pathOf(request)]
  return path ? path(queryOf(request), host, request) : plain(`NOW: ${now(host)}`)
}

/** Applies `--http-override`, which routes every request to one path. */
function meant(request: HttpRequest, host: NodeHost): HttpRequest {
  const instead = flagText(host, 'http-override')
  return instead ? { ...request, method: 'GET', path: instead } : request
}

/** Kubelet probes are not logged, because they would flood the log. */
function logLine({ method, path, headers }: HttpRequest, host: NodeHost): ProgramOutput {
  if (headers.some(([name, value]) => name === 'User-Agent' && value.startsWith('kube-probe/'))) return {}
  return { stderr: `${slashedTime(host.now())} ${method} ${path}\n` }
}

const LEAVES = ['/exit', '/shutdown']

/** Handles a UDP command. Unknown commands get an empty reply. */
function answerDatagram({ body, remote }: HttpRequest, host: NodeHost): HttpResponse {
  const said = body.trim().toLowerCase()
  if (said === 'hostname') return plain(host.hostname)
  if (said === 'clientip') return plain(remote)
  if (said === 'serverport') return plain(String(flagNumber(host, 'udp-port', 8081)))
  return plain(said.startsWith('echo ') ? said.slice('echo '.length) : '')
}

function serve(state: Leaving | null, request: HttpRequest, host: NodeHost): readonly [Leaving | null, ProgramOutput] {
  if (request.isDatagram) return [state, { response: answerDatagram(request, host) }]
  const asked = meant(request, host)
  const response = answer(asked, host)
  const stderr = logLine(asked, host)
  if (!LEAVES.includes(pathOf(asked))) return [state, { response, ...stderr }]
  const query = queryOf(asked)
  const wait = parseDuration(query.get('wait') || '0s')
  const wakeAt = host.now() + (typeof wait === 'number' ? Math.max(1, wait) : 1)
  return [{ code: Number(query.get('code') || 0) }, { response, ...stderr, wakeAt }]
}

/** The exit code of a Go program that has no signal handler. */
const GO_EXIT = 2

export const netExec: NodeProgram<Leaving | null> = {
  run: (state, input, host) => {
    if (input.type === 'start') {
      const port = flagNumber(host, 'http-port', 8080)
      const datagrams = flagNumber(host, 'udp-port', 8081)
      return [
        null,
        { listens: datagrams < 0 ? [port] : [port, datagrams], stderr: `Started HTTP server on port ${port}\n` },
      ]
    }
    if (input.type === 'http') return serve(state ?? null, input.request, host)
    if (input.type === 'signal') return [state ?? null, { exit: GO_EXIT }]
    return [state ?? null, state ? { exit: state.code } : {}]
  },
}
