/**
 * The small single-purpose servers of agnhost.
 *
 * Upstream:
 * test/images/agnhost/{serve-hostname,test-webserver,liveness,porter,fakegitserver,guestbook,nettest,grpc-health-checking}
 * Left out: UDP, SCTP, TLS; nettest's requests to its peers; named services in gRPC health checks.
 */

import { isProblem } from '../../../images/file-tree.ts'
import { type Health, healthy, isHealthCheck } from '../../../images/grpc-health.ts'
import {
  environmentOf,
  isFetchFailure,
  type Program,
  type ProgramHost,
  type ProgramOutput,
} from '../../../images/program.ts'
import { page, plain, serving, sniffed } from '../../../images/web-server.ts'
import { type HttpRequest, type HttpResponse, pathOf, queryOf } from '../../../std/http.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { flagNumber, flagText } from './flags.ts'

/** The exit codes of a Go program that has no signal handler. */
const GO_EXITS = { SIGTERM: 2, SIGINT: 2 } as const

export const serveHostname = serving({
  ports: (host) => [flagNumber(host, 'port', 9376)],
  banner: () => 'Serving on port 9376.\n',
  answer: (_request, host) => plain(host.hostname),
  ends: GO_EXITS,
})

function fileAt(request: HttpRequest, { files }: ProgramHost): HttpResponse {
  const path = pathOf(request)
  const text = files().read(path)
  if (!isProblem(text)) return plain(text)
  const names = files().list(path === '/' ? '' : path)
  if (isProblem(names)) return plain('404 page not found\n', 404)
  return page(`<pre>\n${names.map((name) => `<a href="${name}">${name}</a>\n`).join('')}</pre>\n`)
}

/** Serves the container's file system. */
export const testWebserver = serving({
  ports: (host) => [flagNumber(host, 'port', 80)],
  answer: fileAt,
  ends: GO_EXITS,
})

const HEALTHY_FOR = seconds(10)

function liveness(startedAt: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const path = pathOf(request)
  if (path === '/redirect') return { code: 302, headers: [['Location', queryOf(request).get('loc') ?? '']], body: '' }
  const age = host.now() - startedAt
  if (path === '/started') return plain(`${age / 1000}s`)
  if (path !== '/healthz') return plain('404 page not found\n', 404)
  return age > HEALTHY_FOR ? plain(`error: ${age / 1000}`, 500) : plain('ok')
}

/** /healthz succeeds for ten seconds and fails afterwards. */
export const sickSoon: Program<number> = {
  run: (state, input, host) => {
    const startedAt = state ?? host.now()
    if (input.type === 'start') return [startedAt, { listens: [8080] }]
    if (input.type === 'signal') return [startedAt, { exit: GO_EXITS.SIGTERM }]
    return [startedAt, input.type === 'http' ? { response: liveness(startedAt, input.request, host) } : {}]
  },
}

interface Speaker {
  readonly startedAt: Millis
  /** The status forced through /make-serving or /make-not-serving. */
  readonly made?: Health
}

const MAKES: Readonly<Record<string, Health>> = { '/make-serving': 'SERVING', '/make-not-serving': 'NOT_SERVING' }

function healthOf({ startedAt, made }: Speaker, host: ProgramHost): Health {
  const healthyFor = flagNumber(host, 'delay-unhealthy-sec', -1)
  const isOver = healthyFor >= 0 && host.now() - startedAt >= seconds(healthyFor)
  return made === 'NOT_SERVING' || isOver ? 'NOT_SERVING' : 'SERVING'
}

/** Serves gRPC health checks, and HTTP endpoints that set the reported status. */
export const grpcHealthChecking: Program<Speaker> = {
  run: (known, input, host) => {
    const state = known ?? { startedAt: host.now() }
    if (input.type === 'start')
      return [state, { listens: [flagNumber(host, 'port', 5000), flagNumber(host, 'http-port', 8080)] }]
    if (input.type === 'signal') return [state, { exit: GO_EXITS.SIGTERM }]
    if (input.type !== 'http') return [state, {}]
    const { request } = input
    if (isHealthCheck(request)) return [state, { response: healthy(healthOf(state, host)) }]
    const made = MAKES[pathOf(request)]
    if (!made) return [state, { response: plain('404 page not found\n', 404) }]
    return [{ ...state, made }, { response: plain(`${(host.now() - state.startedAt) / 1000}s`) }]
  },
}

const PORT_VARIABLE = /^SERVE_(?:TCP_|TLS_)?PORT_(\d+)$/

const portOf = ({ local }: HttpRequest): string => local.slice(local.lastIndexOf(':') + 1)

function ported(request: HttpRequest, host: ProgramHost): HttpResponse {
  const names = ['SERVE_PORT_', 'SERVE_TCP_PORT_', 'SERVE_TLS_PORT_'].map((prefix) => prefix + portOf(request))
  const value = names.map((name) => environmentOf(host, name)).find((text) => text !== undefined) ?? ''
  const isJson = host.argv.some((word) => /^--json-response(=true)?$/.test(word))
  return sniffed(isJson ? JSON.stringify({ Method: request.method, Body: value }) : value)
}

/** Responds on each port with the value of its SERVE_PORT_<port> environment variable. */
export const porter = serving({
  ports: (host) => host.environment.flatMap(([name]) => Number(PORT_VARIABLE.exec(name)?.[1] ?? []) || []),
  answer: ported,
  ends: GO_EXITS,
})

export const fakeGitServer = serving({
  ports: () => [8000],
  answer: () => plain('I am a fake git server'),
  ends: GO_EXITS,
})

interface Book {
  readonly entries: Readonly<Record<string, string>>
  readonly replicas: readonly string[]
}

const EMPTY_BOOK: Book = { entries: {}, replicas: [] }

type Turned = readonly [Book, ProgramOutput]

/** Calls another guestbook server. Returns undefined on failure. */
function askBook(host: ProgramHost, name: string, path: string): string | undefined {
  const port = flagNumber(host, 'backend-port', 6379)
  const request = { method: 'GET', path, headers: [], body: '', remote: '127.0.0.1:50000', local: `${name}:${port}` }
  const answer = host.fetch(name, port, request)
  return isFetchFailure(answer) || answer.code >= 400 ? undefined : answer.body
}

const NO_ANSWER = plain('encountered error: connect: connection refused\n', 417)

function inBook(book: Book, request: HttpRequest, host: ProgramHost): readonly [Book, HttpResponse] {
  const query = queryOf(request)
  const [key, value] = [query.get('key') ?? '', query.get('value') ?? '']
  switch (pathOf(request)) {
    case '/register': {
      const replicas = [...book.replicas, query.get('host') ?? '']
      return [{ ...book, replicas }, plain(JSON.stringify({ data: book.entries }))]
    }
    case '/get':
      return [book, plain(JSON.stringify({ data: key ? (book.entries[key] ?? '') : book.entries }))]
    case '/set': {
      for (const replica of book.replicas) askBook(host, replica, `/set?key=${key}&value=${value}`)
      return [{ ...book, entries: { ...book.entries, [key]: value } }, plain('{"message":"Updated"}')]
    }
    case '/guestbook': {
      const isSet = query.get('cmd') === 'set'
      const path = `/${isSet ? 'set' : 'get'}?key=${key}&value=${value}`
      const said = askBook(host, isSet ? 'agnhost-primary' : 'agnhost-replica', path)
      return [book, said === undefined ? NO_ANSWER : plain(said)]
    }
    default:
      return [book, plain('404 page not found\n', 404)]
  }
}

const TRY_AGAIN = seconds(1)

/** Registers a replica with its primary and copies the entries, retrying until the primary responds. */
function register(book: Book, host: ProgramHost): Turned {
  const primary = flagText(host, 'replicaof')
  if (!primary) return [book, {}]
  const own = host.files().read('/etc/hosts')
  const line = isProblem(own) ? undefined : own.split('\n').find((text) => text.split(/\s+/).includes(host.hostname))
  const said = askBook(host, primary, `/register?host=${line?.split(/\s+/)[0] ?? host.hostname}`)
  if (said === undefined) return [book, { wakeAt: host.now() + TRY_AGAIN }]
  return [{ ...book, entries: JSON.parse(said).data }, { stderr: `Registered to node: ${primary}\n` }]
}

/** A key-value store that writes to a primary and reads from replicas. */
export const guestbook: Program<Book> = {
  run: (state, input, host) => {
    const book = state ?? EMPTY_BOOK
    if (input.type === 'start')
      return [EMPTY_BOOK, { listens: [flagNumber(host, 'http-port', 80)], wakeAt: host.now() + 1 }]
    if (input.type === 'signal') return [book, { exit: GO_EXITS.SIGTERM }]
    if (input.type === 'woke') return register(book, host)
    if (input.type !== 'http') return [book, {}]
    const [next, response] = inBook(book, input.request, host)
    return [next, { response }]
  },
}

type Heard = Readonly<Record<string, number>>

const sourceIn = ({ body }: HttpRequest): string => /"Source"\s*:\s*"([^"]*)"/.exec(body)?.[1] ?? ''

/** Counts the /write requests of each peer. */
export const netTest: Program<Heard> = {
  run: (state, input, host) => {
    const heard = state ?? {}
    if (input.type === 'start') return [{}, { listens: [flagNumber(host, 'port', 8080)] }]
    if (input.type === 'signal') return [heard, { exit: GO_EXITS.SIGTERM }]
    if (input.type !== 'http') return [heard, {}]
    const { request } = input
    switch (pathOf(request)) {
      case '/read': {
        const told = { Hostname: host.hostname, Sent: {}, Received: heard, Errors: null, Log: null }
        return [heard, { response: plain(JSON.stringify({ ...told, StillContactingPeers: true })) }]
      }
      case '/write': {
        const source = sourceIn(request)
        const response = plain(JSON.stringify({ Hostname: host.hostname }))
        return [{ ...heard, [source]: (heard[source] ?? 0) + 1 }, { response }]
      }
      default:
        return [heard, { response: plain('404 page not found\n', 404) }]
    }
  },
}
