/**
 * Puts a slow link and Brotli compression in front of a local host. All responses share the link's rate, including those
 * for workers.
 */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { brotliCompressSync } from 'node:zlib'
import type { Serving } from '../../cli/course/site-server.ts'

/** 10 Mbit/s. */
const BYTES_PER_MILLI = 1250
const ROUND_TRIP_MILLIS = 20
/** Responses take turns in pieces of this size. */
const PIECE_BYTES = 12_500

interface Compressed {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
}

async function download(url: URL): Promise<Compressed> {
  const response = await fetch(url)
  const body = brotliCompressSync(await response.arrayBuffer())
  const headers = {
    'content-type': response.headers.get('content-type')!,
    'cache-control': response.headers.get('cache-control')!,
    'content-encoding': 'br',
    'content-length': String(body.length),
  }
  return { status: response.status, headers, body }
}

export interface SlowLink extends Serving {
  /** Compresses files of the site before a timed visit. Any other file is compressed at its first request. */
  readonly prepare: (files: readonly string[]) => Promise<unknown>
}

export async function behindSlowLink(hostAddress: string): Promise<SlowLink> {
  const { origin, pathname } = new URL(hostAddress)
  const files = new Map<string, Promise<Compressed>>()
  let busyUntil = 0

  function compressed(path: string): Promise<Compressed> {
    if (!files.has(path)) files.set(path, download(new URL(origin + path)))
    return files.get(path)!
  }

  async function respond(path: string, response: ServerResponse): Promise<void> {
    const { status, headers, body } = await compressed(path)
    await sleep(ROUND_TRIP_MILLIS)
    response.writeHead(status, headers)
    for (let start = 0; start < body.length; start += PIECE_BYTES) {
      const piece = body.subarray(start, start + PIECE_BYTES)
      busyUntil = Math.max(busyUntil, performance.now()) + piece.length / BYTES_PER_MILLI
      await sleep(Math.max(0, busyUntil - performance.now()))
      response.write(piece)
    }
    response.end()
  }

  const server = createServer((request, response) => void respond(request.url!, response))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${pathname}`,
    prepare: (names) => Promise.all(names.map((name) => compressed(pathname + name))),
    close: () => new Promise((resolve) => server.close(() => resolve()).closeAllConnections()),
  }
}
