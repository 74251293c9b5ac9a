/**
 * WebSocket and SPDY upgrades for exec, attach, port-forward and logs.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/{httpstream,remotecommand}, apiserver/pkg/util/wsstream
 */

import type { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws'
import { failure, type Status } from '../../engine/api/status.ts'
import type { HttpResponse } from '../../engine/apiserver/http/message.ts'
import { badRequest } from '../../engine/apiserver/status-errors.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import type { World } from '../../engine/cluster/world.ts'
import { own } from '../../engine/std/own.ts'
import type { LiveWorld } from '../live-world.ts'
import { runAttach } from './attach.ts'
import { type Channels, webSocketChannels } from './channels.ts'
import { runExec } from './exec.ts'
import { authenticate, dispatchRequest, internalError, reportBug, type ServerContext } from './handler.ts'
import { type LogSink, streamLog } from './logs.ts'
import { httpRequestFrom, statusResponse } from './node-http.ts'
import { forwardOverChannels, forwardOverSpdy, requestedPorts } from './port-forward.ts'
import { acceptSpdyChannels } from './spdy-channels.ts'

/** SPDY inside a WebSocket. The slash is invalid in a subprotocol name, so an alias is used until the response. */
const TUNNEL = 'SPDY/3.1+portforward.k8s.io'
const TUNNEL_ALIAS = 'spdy-tunnel'

/** The empty name stands for a client that offers no subprotocol. */
const V4_PROTOCOLS = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io', '']
const COMMAND_PROTOCOLS = ['v5.channel.k8s.io', ...V4_PROTOCOLS, 'channel.k8s.io', 'base64.channel.k8s.io']
const WEBSOCKET_PROTOCOLS: Readonly<Record<string, readonly string[]>> = {
  exec: COMMAND_PROTOCOLS,
  attach: COMMAND_PROTOCOLS,
  portforward: [TUNNEL, ...V4_PROTOCOLS],
  log: ['binary.k8s.io', ''],
}

const SPDY_COMMAND_PROTOCOLS = ['v4.channel.k8s.io', 'v3.channel.k8s.io', 'v2.channel.k8s.io', 'channel.k8s.io']
const SPDY_PROTOCOLS: Readonly<Record<string, readonly string[]>> = {
  exec: SPDY_COMMAND_PROTOCOLS,
  attach: SPDY_COMMAND_PROTOCOLS,
  portforward: ['portforward.k8s.io'],
}

/** It is offered only the protocol that was negotiated. */
const sockets = new WebSocketServer({
  noServer: true,
  handleProtocols: ([protocol]) => (protocol === TUNNEL_ALIAS ? TUNNEL : (protocol ?? false)),
})

/** Writes an HTTP response to a raw socket. */
function writeResponse(socket: Socket, { code, body }: HttpResponse): void {
  const text = typeof body === 'string' ? body : `${JSON.stringify(body)}\n`
  socket.end(
    `HTTP/1.1 ${code} Refused\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(text)}\r\nConnection: close\r\n\r\n${text}`,
  )
}

const isWebSocket = ({ headers }: IncomingMessage): boolean => headers.upgrade?.toLowerCase() === 'websocket'

/** Picks the client's first protocol that the subresource supports. */
function negotiate(incoming: IncomingMessage, { subresource }: KubeletRequest): string | Status {
  const [header, protocols] = isWebSocket(incoming)
    ? ['sec-websocket-protocol', WEBSOCKET_PROTOCOLS]
    : ['x-stream-protocol-version', SPDY_PROTOCOLS]
  const supported = own(protocols, subresource)
  if (!supported || !/^(websocket|spdy\/3\.1)$/i.test(incoming.headers.upgrade ?? ''))
    return badRequest('Upgrade request required')
  const offered = String(incoming.headers[header] ?? '').split(/\s*,\s*/)
  const accepted = supported.filter(Boolean).join(' ')
  const message = `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${accepted}]`
  return offered.find((protocol) => supported.includes(protocol)) ?? failure(403, 'Forbidden', message)
}

/** Each port takes two of the 255 channels. */
const MAX_PORTS = 127

function validatePorts(ports: readonly string[]): Status | undefined {
  if (ports.length === 0) return badRequest('query parameter "ports" is required')
  if (ports.length > MAX_PORTS) return badRequest(`query parameter "ports" may have at most ${MAX_PORTS} ports`)
  const invalid = ports.find((port) => !/^\d+$/.test(port) || Number(port) < 1 || Number(port) > 65535)
  return invalid === undefined ? undefined : badRequest(`unable to parse "${invalid}" as a port: use 1 to 65535`)
}

function validateParameters(question: KubeletRequest, protocol: string): Status | undefined {
  if (question.subresource === 'portforward' && V4_PROTOCOLS.includes(protocol))
    return validatePorts(requestedPorts(question))
  if (question.subresource === 'exec' && !question.parameters.command)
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

type ChannelHandler = (channels: Channels, question: KubeletRequest, live: LiveWorld) => void

const CHANNEL_HANDLERS: Readonly<Record<string, ChannelHandler>> = {
  exec: runExec,
  attach: runAttach,
  portforward: forwardOverChannels,
}

function runWebSocket(connection: WebSocket, question: KubeletRequest, live: LiveWorld, seen: World): void {
  if (question.subresource === 'log') runLog(connection, question, live, seen)
  else if (connection.protocol === TUNNEL) forwardOverSpdy(createWebSocketStream(connection), question, live)
  else CHANNEL_HANDLERS[question.subresource]!(webSocketChannels(connection), question, live)
}

function runSpdy(socket: Socket, protocol: string, question: KubeletRequest, live: LiveWorld): void {
  socket.setNoDelay()
  socket.write(
    `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
  )
  if (question.subresource === 'portforward') return forwardOverSpdy(socket, question, live)
  acceptSpdyChannels(socket, protocol, question.parameters, (channels) =>
    CHANNEL_HANDLERS[question.subresource]!(channels, question, live),
  )
}

async function upgrade(ctx: ServerContext, incoming: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
  const { response, question, seen } = await dispatchRequest(
    ctx,
    httpRequestFrom(incoming, Buffer.alloc(0)),
    authenticate(incoming, ctx.tokens),
  )
  if (response.code !== 200 || !question) return writeResponse(socket, response)
  const protocol = negotiate(incoming, question)
  if (typeof protocol !== 'string') return writeResponse(socket, statusResponse(protocol))
  const rejection = validateParameters(question, protocol)
  if (rejection) return writeResponse(socket, statusResponse(rejection))
  if (!isWebSocket(incoming)) {
    socket.unshift(head)
    return runSpdy(socket, protocol, question, ctx.live)
  }
  incoming.headers['sec-websocket-protocol'] = protocol.replace(TUNNEL, TUNNEL_ALIAS) || undefined
  sockets.handleUpgrade(incoming, socket, head, (connection) => runWebSocket(connection, question, ctx.live, seen!))
}

export function handleUpgrade(ctx: ServerContext, incoming: IncomingMessage, socket: Socket, head: Buffer): void {
  socket.on('error', () => {})
  upgrade(ctx, incoming, socket, head).catch((error) => {
    reportBug(incoming, error)
    writeResponse(socket, statusResponse(internalError(error)))
  })
}
