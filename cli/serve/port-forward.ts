/**
 * `kubectl port-forward`. Each forwarded connection has a data stream and an error stream; the data goes to the HTTP
 * server on that port in the Pod.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/portforward, pkg/kubelet/portforward
 * Left out: non-HTTP servers, which accept connections but send nothing.
 */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { WebSocket } from 'ws'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { ROUTES } from '../../engine/cluster/api-endpoint.ts'
import { uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { callPodServer } from '../../engine/cluster/pod-connections.ts'
import { machineOf } from '../../engine/cluster/world.ts'
import { isFetchFailure } from '../../engine/images/program.ts'
import { isServing } from '../../engine/node/served-request.ts'
import type { HttpRequest } from '../../engine/std/http.ts'
import type { LiveWorld } from '../live-world.ts'
import { readBytes } from './node-http.ts'
import { createSpdySession } from './spdy.ts'

interface Target {
  readonly machine: string
  readonly pod: string
  readonly port: number
}

/** Pairs up raw headers, preserving their case. */
const pairsOf = (rawHeaders: readonly string[]): HttpRequest['headers'] =>
  rawHeaders.flatMap((name, at) => (at % 2 === 0 ? [[name, rawHeaders[at + 1]!] as const] : []))

async function forwardRequest(
  live: LiveWorld,
  to: Target,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const body = await readBytes(incoming).catch(() => undefined)
  if (!body) return void outgoing.destroy()
  const { method = 'GET', url: path = '/', rawHeaders } = incoming
  const [remote, local] = ['127.0.0.1:50000', `127.0.0.1:${to.port}`]
  const request: HttpRequest = { method, path, headers: pairsOf(rawHeaders), body: body.toString(), remote, local }
  const response = live.change((world) => callPodServer(ROUTES, world, to, request))
  if (isFetchFailure(response)) return void outgoing.destroy()
  const text = Buffer.from(response.body)
  outgoing.writeHead(response.code, [...(response.headers ?? []), ['Content-Length', String(text.length)]].flat())
  outgoing.end(text)
}

const connectionRefusedMessage = (port: number, { pod }: KubeletRequest): string =>
  `error forwarding port ${port} to pod ${pod}, uid : failed to execute portforward in network namespace: failed to connect to localhost:${port} inside namespace, IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6: address localhost: no suitable address found `

export function runPortForward(connection: WebSocket, kubeletRequest: KubeletRequest, live: LiveWorld): void {
  const [machine, pod] = [kubeletRequest.node, uidOf(live.now(), kubeletRequest)]
  /** The error streams, by request ID. */
  const errorStreams = new Map<string, Duplex>()

  function connect(bytes: Duplex, port: number, errorStream: Duplex | undefined): void {
    bytes.on('close', () => errorStream?.end())
    if (isServing(machineOf(live.now(), machine), pod, port)) {
      const to: Target = { machine, pod, port }
      createServer((incoming, outgoing) => void forwardRequest(live, to, incoming, outgoing)).emit('connection', bytes)
      return
    }
    errorStream?.end(connectionRefusedMessage(port, kubeletRequest))
    bytes.end()
  }

  const feed = createSpdySession(
    (bytes) => connection.send(bytes),
    ({ headers, duplex }) => {
      const id = headers.get('requestid') ?? ''
      if (headers.get('streamtype') === 'error') errorStreams.set(id, duplex)
      else connect(duplex, Number(headers.get('port')), errorStreams.get(id))
    },
  )
  connection.on('message', (data: Buffer) => feed(data))
  connection.on('error', () => {})
}
