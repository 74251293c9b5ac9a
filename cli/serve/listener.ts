/** The loopback listener. It serves TLS with the cluster's certificates, and answers plain HTTP with an error. */
import { createServer as createHttps } from 'node:https'
import { type AddressInfo, createServer as createPlain, type Socket } from 'node:net'
import type { Writable } from 'node:stream'
import { controlEndpoints, isControlRequest } from '../ctl/endpoints.ts'
import type { Certificates } from './certificates.ts'
import { handleRequest, type ServerContext } from './handler.ts'
import { handleUpgrade } from './upgrade.ts'

export interface Listener {
  readonly url: string
  readonly port: number
  readonly close: () => Promise<void>
}

const HOST = '127.0.0.1'

/** The first byte of every TLS handshake. */
const HANDSHAKE = 22

const PLAIN_HTTP = 'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n'

const FOLLOWS_LOG = /\/log\?(.*&)?follow=/

function secureServer(ctx: ServerContext, { authority, server, clientAuthority }: Certificates) {
  const secure = createHttps({
    key: server.key,
    cert: server.cert,
    ca: clientAuthority ?? authority.cert,
    requestCert: true,
    rejectUnauthorized: false,
    // A watch is one response that may last for hours.
    requestTimeout: 0,
    headersTimeout: 60_000,
    keepAliveTimeout: 120_000,
  })
  // The streams to containers, which do not outlive a restore.
  const streams = new Set<Writable>()
  const track = (stream: Writable): void => void streams.add(stream.once('close', () => streams.delete(stream)))
  const handleControl = controlEndpoints(ctx, () => {
    for (const stream of streams) stream.destroy()
  })
  secure.on('request', (incoming, outgoing) => {
    if (isControlRequest(incoming)) return void handleControl(incoming, outgoing)
    if (FOLLOWS_LOG.test(incoming.url ?? '')) track(outgoing)
    void handleRequest(ctx, incoming, outgoing)
  })
  secure.on('upgrade', (incoming, socket, head) => {
    track(socket)
    void handleUpgrade(ctx, incoming, socket as Socket, head)
  })
  secure.on('clientError', (_error, socket) => {
    if (socket.writable) socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n')
  })
  secure.on('tlsClientError', () => {})
  return secure
}

/** Peeks at the first byte, and hands TLS connections to the HTTPS server. */
function routeConnection(socket: Socket, secure: ReturnType<typeof secureServer>): void {
  socket.on('error', () => {})
  socket.once('data', (first: Buffer) => {
    if (first[0] !== HANDSHAKE) return void socket.end(PLAIN_HTTP)
    socket.pause()
    socket.unshift(first)
    secure.emit('connection', socket)
    process.nextTick(() => socket.resume())
  })
}

export function listen(ctx: ServerContext, certificates: Certificates, port: number): Promise<Listener> {
  const secure = secureServer(ctx, certificates)
  const sockets = new Set<Socket>()
  const front = createPlain({ noDelay: true }, (socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    routeConnection(socket, secure)
  })
  const close = () =>
    new Promise<void>((resolve) => {
      front.close(() => resolve())
      for (const socket of sockets) socket.destroy()
    })
  return new Promise((resolve, reject) => {
    front.on('error', reject)
    front.listen(port, HOST, () => {
      const { port: boundPort } = front.address() as AddressInfo
      resolve({ url: `https://${HOST}:${boundPort}`, port: boundPort, close })
    })
  })
}
