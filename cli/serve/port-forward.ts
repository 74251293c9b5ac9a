/**
 * The two port-forward protocols. Over SPDY, the client opens a data stream and an error stream for each connection. Over WebSocket
 * channels, each port in the request has one connection, with a data channel and an error channel.
 *
 * Upstream: staging/src/k8s.io/cri-streaming/pkg/streaming/portforward
 */
import { Duplex } from 'node:stream'
import { portsIn } from '../../engine/apiserver/admission/policies/connect-options.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { type Channels, sendBytes, sendOn } from './channels.ts'
import { connectToPod } from './pod-port.ts'
import { serveSpdy } from './spdy.ts'

export function forwardOverSpdy(socket: Duplex, request: KubeletRequest, live: LiveWorld): void {
  /** The error streams that wait for their data stream, by request ID. */
  const errorStreams = new Map<string, Duplex>()
  serveSpdy(socket, ({ headers, duplex: stream }) => {
    const id = headers.get('requestid') ?? ''
    if (headers.get('streamtype') === 'error') return void errorStreams.set(id, stream.resume())
    const errors = errorStreams.get(id)
    errorStreams.delete(id)
    for (const event of ['finish', 'close']) stream.on(event, () => errors?.end())
    const reportError = (message: string) => errors?.write(message)
    connectToPod(live, request, { port: Number(headers.get('port')), stream, reportError })
  })
}

export function forwardOverChannels(channels: Channels, request: KubeletRequest, live: LiveWorld): void {
  const ports = portsIn(request.parameters).map(Number)
  // Port number `index` has the data channel 2 * index and the error channel after it. Each starts with the port as two
  // bytes, the low one first.
  for (const [index, port] of ports.entries())
    for (const channel of [2 * index, 2 * index + 1]) channels.send(channel, Buffer.from([port & 255, port >> 8]))
  const streams = ports.map((port, index) => {
    const stream = new Duplex({
      read: () => {},
      write: (bytes: Buffer, _encoding, done) => done(void sendBytes(channels, 2 * index, bytes)),
    })
    stream.on('error', () => {}).on('finish', () => stream.destroy())
    stream.on('close', () => streams.every(({ destroyed }) => destroyed) && channels.close())
    connectToPod(live, request, { port, stream, reportError: (message) => sendOn(channels, 2 * index + 1, message) })
    return stream
  })
  channels.onData((channel, bytes) => streams[channel / 2]?.push(bytes))
  channels.onClose(() => {
    for (const stream of streams) stream.destroy()
  })
}
