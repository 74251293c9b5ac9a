/**
 * WebSocket upgrades for exec, attach, port-forward and logs. Exec and attach use the channel protocol; port-forward
 * tunnels SPDY.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/remotecommand, staging/src/k8s.io/apiserver/pkg/util/wsstream
 * Left out: SPDY without WebSocket, which clients before 1.31 use; base64 subprotocols.
 */

import type { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'
import type { Status } from '../../engine/api/status.ts'
import type { HttpResponse } from '../../engine/apiserver/http/message.ts'
import { badRequest } from '../../engine/apiserver/status-errors.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import type { World } from '../../engine/cluster/world.ts'
import { own } from '../../engine/std/own.ts'
import type { LiveWorld } from '../live-world.ts'
import { runAttach } from './attach.ts'
import { OLDEST_PROTOCOL } from './channels.ts'
import { runExec } from './exec.ts'
import { authenticate, dispatchRequest, internalError, reportBug, type ServerContext } from './handler.ts'
import { type LogSink, streamLog } from './logs.ts'
import { httpRequestFrom, statusResponse } from './node-http.ts'
import { runPortForward } from './port-forward.ts'

const BYTES = 'binary.k8s.io'

const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io', OLDEST_PROTOCOL]

/** The slash is invalid in a WebSocket subprotocol name, so an alias is used until the response. */
const TUNNEL = 'SPDY/3.1+portforward.k8s.io'
const TUNNEL_ALIAS = 'spdy-tunnel'

const sockets = new WebSocketServer({
  noServer: true,
  handleProtocols: (offered) =>
    offered.has(TUNNEL_ALIAS) ? TUNNEL : ([...PROTOCOLS, BYTES].find((protocol) => offered.has(protocol)) ?? false),
})

/** Writes an HTTP response to a raw socket. */
function writeResponse(socket: Socket, { code, body }: HttpResponse): void {
  const text = typeof body === 'string' ? body : `${JSON.stringify(body)}\n`
  socket.end(
    `HTTP/1.1 ${code} Refused\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(text)}\r\nConnection: close\r\n\r\n${text}`,
  )
}

const offeredBy = ({ headers }: IncomingMessage): readonly string[] =>
  String(headers['sec-websocket-protocol'] ?? '')
    .split(',')
    .map((offered) => offered.trim())

/** Logs are sent unframed, also to clients that offer no subprotocol. */
const SUBRESOURCE_PROTOCOLS: Readonly<Record<string, readonly string[]>> = { portforward: [TUNNEL], log: [BYTES, ''] }

const protocolsFor = ({ subresource }: KubeletRequest): readonly string[] =>
  own(SUBRESOURCE_PROTOCOLS, subresource) ?? PROTOCOLS

const isWebSocket = ({ headers }: IncomingMessage): boolean => headers.upgrade?.toLowerCase() === 'websocket'

const notModelled = (what: string): Status => badRequest(`${what} is not modelled by kubefold`)

/** Returns the error if the stream cannot be opened. */
function validateUpgrade(incoming: IncomingMessage, question: KubeletRequest): Status | undefined {
  if (!isWebSocket(incoming)) return notModelled('SPDY, which kubectl before 1.31 speaks,')
  const supported = protocolsFor(question)
  if (!offeredBy(incoming).some((offered) => supported.includes(offered)))
    return badRequest(`a sub-protocol must be one of ${supported.join(', ')}`)
  if (question.subresource !== 'exec') return undefined
  const { command } = question.parameters
  if (!Array.isArray(command) || command.length === 0)
    return badRequest('you must specify at least 1 command for the container')
  return undefined
}

function runLog(connection: WebSocket, question: KubeletRequest, live: LiveWorld, seen: World): void {
  const sink: LogSink = {
    write: (text) => connection.send(Buffer.from(text)),
    end: () => connection.close(1000),
    onClose: (callback) => connection.on('close', callback),
  }
  streamLog(sink, question, seen, live)
}

type StreamHandler = (connection: WebSocket, question: KubeletRequest, live: LiveWorld, seen: World) => void

const STREAM_HANDLERS: Readonly<Record<string, StreamHandler>> = {
  log: runLog,
  exec: runExec,
  attach: runAttach,
  portforward: runPortForward,
}

async function upgrade(ctx: ServerContext, incoming: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
  const { response, question, seen } = await dispatchRequest(
    ctx,
    httpRequestFrom(incoming, Buffer.alloc(0)),
    authenticate(incoming, ctx.tokens),
  )
  if (response.code !== 200 || !question) return writeResponse(socket, response)
  const rejection = validateUpgrade(incoming, question)
  if (rejection) return writeResponse(socket, statusResponse(rejection))
  incoming.headers['sec-websocket-protocol'] = offeredBy(incoming).join(',').replace(TUNNEL, TUNNEL_ALIAS)
  sockets.handleUpgrade(incoming, socket, head, (connection) =>
    STREAM_HANDLERS[question.subresource]!(connection, question, ctx.live, seen!),
  )
}

export function handleUpgrade(ctx: ServerContext, incoming: IncomingMessage, socket: Socket, head: Buffer): void {
  socket.on('error', () => {})
  upgrade(ctx, incoming, socket, head).catch((error) => {
    reportBug(incoming, error)
    writeResponse(socket, statusResponse(internalError(error)))
  })
}
