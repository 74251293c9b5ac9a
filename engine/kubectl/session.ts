/**
 * The state of one kubectl invocation, and its REST client. Every request goes through `send`, which adds credentials
 * and headers and prints the server's warnings.
 */

import { isFailure, type Status } from '../api/status.ts'
import { memoize } from '../std/cache.ts'
import { formatDuration, parseDuration } from '../std/duration.ts'
import { goQuote } from '../std/go-text.ts'
import { stringifyJson, unpackInteger } from '../std/int64.ts'
import type { JsonObject, JsonValue } from '../std/json-value.ts'
import { jsonAtPath, toPlainJson } from '../std/json-value.ts'
import { KUBERNETES_VERSION } from '../std/kubernetes-version.ts'
import { wasRaised } from '../std/notice.ts'
import type { Client, HttpRequest, HttpResponse, RequestHeaders } from './client.ts'
import type { Resource } from './discovery.ts'
import { isKubectlError, type KubectlError, kubectlError, messageOf, serverError } from './errors.ts'
import type { FlagValues } from './flags.ts'
import { type Connection, connectionOf } from './kubeconfig.ts'
import { encodeQuery } from './query.ts'
import { formatRequestLog } from './request-log.ts'

/** What an invocation has already done, so that it does it only once. */
export interface SessionState {
  /** The result of --match-server-version. */
  versionCheck?: KubectlError | 'same'
  hasLoggedStartup?: true
  /** Whether a selector or a file has yielded an object. Absent if the command has used neither. */
  hasSelected?: boolean
  /** The API resources, as read from the discovery cache or the server. */
  resources?: readonly Resource[]
  /** Whether discovery was fetched from the server. If so, an unknown resource does not fetch it again. */
  hasFetchedDiscovery?: true
}

/** What a command needs to send requests and to print. */
export interface Session {
  readonly client: Client
  /** The command path, such as `kubectl create configmap`, sent in the kubectl-command header. */
  readonly commandPath: string
  readonly flags: FlagValues
  /** The output buffers, which the command appends to. */
  readonly output: { out: string; err: string; errorsFirst?: boolean; warned: readonly string[] }
  readonly state: SessionState
  /** Set for a resumed command, which has already connected. */
  readonly isConnected?: true
  /** The User-Agent of a program other than kubectl. */
  readonly agent?: string
}

/**
 * A session lasts for one instant, in which no other program can change the kubeconfig, so its requests share a connection. A command that
 * is resumed later has a new session, and reads the kubeconfig again.
 */
export const connectionOfSession = memoize(({ client, flags }: Session) => connectionOf(client, flags))

export const emptyOutput = (): Session['output'] => ({ out: '', err: '', warned: [] })

export const writeStdout = (session: Session, text: string): void => {
  session.output.out += text
}

export const writeStderr = ({ output }: Session, text: string): void => {
  output.err += text
  output.errorsFirst ??= output.out === ''
}

export const warn = (session: Session, text: string): void => writeStderr(session, `Warning: ${text}\n`)

export interface RestRequest {
  readonly method: HttpRequest['method']
  readonly path: string
  readonly query?: Readonly<Record<string, string | undefined>>
  readonly accept?: string
  readonly contentType?: string
  readonly body?: JsonValue
  /** Request a connection upgrade to a stream. */
  readonly streams?: true
  readonly isCached?: true
}

export const ACCEPT_TABLE =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json'
/** The Accept header of typed clients. Upstream uses protobuf, which carries the same data. */
export const ACCEPT_TYPED = 'application/json'

export const clientVersionOf = ({ client }: Session): string => client.version ?? KUBERNETES_VERSION

function headersOf(session: Session, options: RestRequest, connection: Connection): RequestHeaders {
  return {
    accept: options.accept ?? 'application/json',
    ...(options.contentType && { 'content-type': options.contentType }),
    ...(!session.agent && { 'kubectl-command': session.commandPath }),
    'user-agent': session.agent ?? `kubectl/${clientVersionOf(session)} (linux/amd64) kubernetes/0000000`,
    ...(options.streams && { connection: 'Upgrade', upgrade: 'websocket' }),
    ...connection.impersonation,
  }
}

/** --request-timeout is also sent to the server, as the `timeout` parameter. */
export function timeoutQuery({ flags }: Session): Record<string, string> {
  const text = flags.text('request-timeout')
  const limit = parseDuration(/^\d+$/.test(text) ? `${text}s` : text)
  return typeof limit === 'number' && limit > 0 ? { timeout: formatDuration(limit) } : {}
}

const queryOf = (query: RestRequest['query']): Record<string, string> =>
  Object.fromEntries(
    Object.entries(query ?? {}).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(unpackInteger(value))]],
    ),
  )

function checkServerVersion(session: Session): KubectlError | 'same' {
  // The request below must not trigger the check again.
  session.state.versionCheck = 'same'
  const response = send(session, { method: 'GET', path: '/version', query: { timeout: '32s' } })
  if (isKubectlError(response)) return kubectlError(`couldn't read version from server: ${messageOf(response)}`)
  const served = String(jsonAtPath(response.body, 'gitVersion'))
  const own = clientVersionOf(session)
  return served === own
    ? 'same'
    : kubectlError(`server version (${goQuote(served)}) differs from client version (${goQuote(own)})`)
}

/** With --match-server-version, checks the server's version before the first request. */
function validateServerVersion(session: Session): KubectlError | undefined {
  if (!session.flags.isSet('match-server-version')) return undefined
  const result = session.state.versionCheck ?? checkServerVersion(session)
  session.state.versionCheck = result
  return result === 'same' ? undefined : result
}

/** Sends a request. Returns the raw response, or a configuration or network error. */
export function send(session: Session, options: RestRequest): HttpResponse | KubectlError {
  const versionError = validateServerVersion(session)
  if (versionError) return versionError
  const connection = connectionOfSession(session)
  if (isKubectlError(connection)) return connection
  const request: HttpRequest = {
    method: options.method,
    path: options.path,
    query: { ...timeoutQuery(session), ...queryOf(options.query) },
    headers: headersOf(session, options, connection),
    server: connection.server,
    credentials: connection.credentials,
    ...(options.isCached && { isCached: true }),
    ...(options.body !== undefined && { body: toPlainJson(options.body) }),
  }
  const scheme = connection.server.slice(0, connection.server.indexOf(':'))
  if (!/^https?$/.test(scheme)) return networkError(connection, options, `unsupported protocol scheme "${scheme}"`)
  const response = session.client.send(request)
  if (session.flags.isSet('v') && !options.isCached) writeStderr(session, formatRequestLog(session, request, response))
  if (response.code === 0)
    return networkError(
      connection,
      { ...options, query: { ...timeoutQuery(session), ...options.query } },
      String(response.body),
    )
  for (const text of new Set(response.warnings)) {
    // A notice is no warning of the server, so --warnings-as-errors does not count it.
    const isNotice = wasRaised(text)
    if (isNotice ? session.output.err.includes(text) : session.output.warned.includes(text)) continue
    if (!isNotice) session.output.warned = [...session.output.warned, text]
    warn(session, text)
  }
  return response
}

/** A string body is sent unchanged, even if it is not JSON. */
export function bodyText(body: unknown): string {
  if (body === undefined) return ''
  return typeof body === 'string' ? body : stringifyJson(body)
}

export function networkError(
  { server }: Pick<Connection, 'server'>,
  { method, path, query }: RestRequest,
  reason: string,
): KubectlError {
  const host = server.replace(/^https?:\/\//, '').replace(/\/.*$/, '')
  const verb = method[0] + method.slice(1).toLowerCase()
  const message = `${verb} "${server}${path}${encodeQuery(queryOf(query))}": ${reason}`
  return {
    isKubectlError: true,
    origin: 'network',
    server: host,
    message,
    isRefused: reason.includes('connection refused'),
  }
}

/** Sends a request and returns the response object. An HTTP error status becomes a KubectlError. */
export function requestObject(session: Session, options: RestRequest): JsonObject | KubectlError {
  const response = send(session, options)
  if (isKubectlError(response)) return response
  if (response.code < 400 && typeof response.body === 'object') return response.body as JsonObject
  if (response.code < 400) return {} as JsonObject
  const status = statusOf(response)
  if (isFailure(response.body) || !GENERIC_STATUSES[response.code]) return serverError(status)
  return serverError({ ...status, message: `${status.message}${describeRequest(options)}` })
}

const PATH = /^\/apis?(?:\/([^/]+))?\/v[^/]+(?:\/namespaces\/[^/]+(?=\/))?\/([^/]+)(?:\/([^/]+))?/

/** Describes the request for an error without a Status body: ` (get trees.example.com)`. */
function describeRequest({ method, path }: RestRequest): string {
  const [, group, resource, name] = PATH.exec(path) ?? []
  const kind = group ? `${resource}.${group}` : resource
  return resource ? ` (${method.toLowerCase()} ${kind}${name ? ` ${name}` : ''})` : ''
}

/** The reasons and messages of error responses that have no Status body. */
const GENERIC_STATUSES: Readonly<Record<number, readonly [reason: Status['reason'], message: string]>> = {
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
  503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  504: [
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be processing the request',
  ],
}

export function statusOf(response: HttpResponse): Status {
  if (isFailure(response.body)) return response.body
  const { code } = response
  const [reason, genericMessage] = GENERIC_STATUSES[code] ?? []
  const message =
    genericMessage ?? (typeof response.body === 'string' && response.body !== '' ? response.body.trim() : 'unknown')
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, ...(reason && { reason }), code }
}
