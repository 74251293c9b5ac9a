/** A static file server for the built course. It listens on loopback only and serves nothing outside its root folder. */
import { createReadStream, statSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, relative, sep } from 'node:path'

export const MAX_PORT = 65_535

const PORTS_TO_TRY = 100

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.tgz': 'application/gzip',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml',
}

/** Undefined also for a URL that cannot name a file: a bad escape, a null byte, a name that is too long. */
function fileFor(root: string, url: string): string | undefined {
  try {
    const path = join(root, decodeURIComponent(new URL(url, 'http://localhost').pathname))
    if (path !== root && !path.startsWith(root + sep)) return undefined
    return [path, join(path, 'index.html')].find((each) => statSync(each).isFile())
  } catch {
    return undefined
  }
}

function send(root: string, path: string, status: number, response: ServerResponse): void {
  const type = CONTENT_TYPES[extname(path)] ?? 'application/octet-stream'
  const isHashed = relative(root, path).startsWith(`_astro${sep}`)
  const caching = isHashed ? 'public, max-age=31536000, immutable' : 'no-cache'
  response.writeHead(status, {
    'content-type': type,
    'cache-control': caching,
    'x-content-type-options': 'nosniff',
  })
  if (response.req.method === 'HEAD') response.end()
  else
    createReadStream(path)
      .on('error', () => response.destroy())
      .pipe(response)
}

/** Answers with the requested file if the folder has it, and returns whether it does. */
export function sendFile(root: string, request: IncomingMessage, response: ServerResponse): boolean {
  const path = fileFor(root, request.url ?? '/')
  if (path !== undefined) send(root, path, 200, response)
  return path !== undefined
}

/** May answer a request in place of the site, and resolves to whether it did. */
export type Intercept = (request: IncomingMessage, response: ServerResponse) => Promise<boolean>

const responder =
  (root: string, intercept?: Intercept) =>
  async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { allow: 'GET, HEAD' }).end()
      return
    }
    if (await intercept?.(request, response)) return
    if (!sendFile(root, request, response)) send(root, join(root, '404.html'), 404, response)
  }

/** Resolves to false if the port is in use. */
const tryListen = (server: Server, port: number): Promise<boolean> =>
  new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(false) : reject(error),
    )
    server.listen(port, '127.0.0.1', () => resolve(true))
  })

const close = (server: Server): Promise<void> =>
  new Promise((resolve) => server.close(() => resolve()).closeAllConnections())

export interface Serving {
  readonly address: string
  readonly close: () => Promise<void>
}

/** Listens on the first free port at or above `firstPort`, or on any free port if that is 0. */
export async function serveSite(root: string, firstPort: number, intercept?: Intercept): Promise<Serving> {
  const lastPort = Math.min(firstPort + PORTS_TO_TRY - 1, MAX_PORT)
  for (let port = firstPort; port <= lastPort; port++) {
    const server = createServer(responder(root, intercept))
    if (await tryListen(server, port))
      return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, close: () => close(server) }
  }
  throw new Error(`ports ${firstPort} to ${lastPort} are in use`)
}
