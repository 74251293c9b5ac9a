/**
 * Exec and attach over SPDY, where the client opens one stream for each channel.
 *
 * Upstream: staging/src/k8s.io/cri-streaming/pkg/streaming/remotecommand/httpstream.go
 */
import type { Duplex } from 'node:stream'
import type { Draft } from '../../engine/api/object.ts'
import { own } from '../../engine/std/own.ts'
import { CHANNEL, type Channels, isOn } from './channels.ts'
import { serveSpdy } from './spdy.ts'

function expectedStreams(protocol: string, { stdin, stdout, stderr, tty }: Draft): number {
  const hasResize = isOn(tty) && /^v[3-5]\./.test(protocol)
  return 1 + [isOn(stdin), isOn(stdout), isOn(stderr) && !isOn(tty), hasResize].filter(Boolean).length
}

function channelsOf(socket: Duplex, protocol: string, streams: ReadonlyMap<number, Duplex>): Channels {
  return {
    protocol,
    send: (channel, bytes) => streams.get(channel)?.write(bytes),
    onData: (listener) =>
      streams
        .get(CHANNEL.stdin)
        ?.on('data', (bytes: Buffer) => listener(CHANNEL.stdin, bytes))
        .on('end', () => listener(CHANNEL.close, Buffer.from([CHANNEL.stdin]))),
    onClose: (listener) => socket.on('close', listener),
    close: () => {
      const ended = [...streams.values()].map((stream) => new Promise((resolve) => stream.end(resolve)))
      void Promise.all(ended).then(() => socket.end())
    },
  }
}

/** Calls `run` once the client has opened all the streams that its request names. */
export function acceptSpdyChannels(
  socket: Duplex,
  protocol: string,
  parameters: Draft,
  run: (channels: Channels) => void,
): void {
  const streams = new Map<number, Duplex>()
  serveSpdy(socket, ({ headers, duplex }) => {
    const channel = own<number>(CHANNEL, headers.get('streamtype') ?? '')
    if (channel === undefined || streams.has(channel)) return
    streams.set(channel, duplex)
    if (channel !== CHANNEL.stdin) duplex.resume()
    if (streams.size === expectedStreams(protocol, parameters)) run(channelsOf(socket, protocol, streams))
  })
}
