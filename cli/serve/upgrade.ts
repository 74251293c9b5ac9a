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
import { badRequest } from '../../engine/apiserver/refusals.ts'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { LiveWorld } from '../live-world.ts'
import { runAttach } from './attach.ts'
import { OLDEST_PROTOCOL } from './channels.ts'
import { runExec } from './exec.ts'
import { ask, broke, type Gate, reportBug, userOf } from './gate.ts'
import { type Reader, tellLog } from './logs.ts'
import { runPortForward } from './port-forward.ts'
import { httpRequestFrom, statusResponse } from './wire.ts'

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
const OF_DOORS: Readonly<Record<string, readonly string[]>> = { portforward: [TUNNEL], log: [BYTES, ''] }

const protocolsFor = ({ door }: KubeletQuestion): readonly string[] => OF_DOORS[door] ?? PROTOCOLS

const isWebSocket = ({ headers }: IncomingMessage): boolean => headers.upgrade?.toLowerCase() === 'websocket'

const notModelled = (what: string): Status => badRequest(`${what} is not modelled by kubefold`)

/** Returns the error if the stream cannot be opened. */
function refusal(incoming: IncomingMessage, question: KubeletQuestion): Status | undefined {
  if (!isWebSocket(incoming)) return notModelled('SPDY, which kubectl before 1.31 speaks,')
  const known = protocolsFor(question)
  if (!offeredBy(incoming).some((offered) => known.includes(offered)))
    return badRequest(`a sub-protocol must be one of ${known.join(', ')}`)
  if (question.door !== 'exec') return undefined
  const { command } = question.parameters
  if (!Array.isArray(command) || command.length === 0)
    return badRequest('you must specify at least 1 command for the container')
  return undefined
}

function runLog(connection: WebSocket, question: KubeletQuestion, live: LiveWorld, seen: World): void {
  const reader: Reader = {
    write: (text) => connection.send(Buffer.from(text)),
    end: () => connection.close(1000),
    whenGone: (then) => connection.on('close', then),
  }
  tellLog(reader, question, seen, live)
}

type Run = (connection: WebSocket, question: KubeletQuestion, live: LiveWorld, seen: World) => void

const RUNS: Readonly<Record<string, Run>> = {
  log: runLog,
  exec: runExec,
  attach: runAttach,
  portforward: runPortForward,
}

function upgrade(gate: Gate, incoming: IncomingMessage, socket: Socket, head: Buffer): void {
  const { response, question, seen } = ask(
    gate,
    httpRequestFrom(incoming, Buffer.alloc(0)),
    userOf(incoming, gate.tokens),
  )
  if (response.code !== 200 || !question) return writeResponse(socket, response)
  const refused = refusal(incoming, question)
  if (refused) return writeResponse(socket, statusResponse(refused))
  incoming.headers['sec-websocket-protocol'] = offeredBy(incoming).join(',').replace(TUNNEL, TUNNEL_ALIAS)
  sockets.handleUpgrade(incoming, socket, head, (connection) =>
    RUNS[question.door]!(connection, question, gate.live, seen!),
  )
}

export function handleUpgrade(gate: Gate, incoming: IncomingMessage, socket: Socket, head: Buffer): void {
  socket.on('error', () => {})
  try {
    upgrade(gate, incoming, socket, head)
  } catch (problem) {
    reportBug(incoming, problem)
    writeResponse(socket, statusResponse(broke(problem)))
  }
}
