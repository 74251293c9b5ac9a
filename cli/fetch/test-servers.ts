/** For tests: HTTP servers on loopback, and a network that can reach nothing else. */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { Network } from './connect.ts'
import { mirrorHost, parseAllowedHost } from './guard.ts'
import { parseMirrors } from './mirrors.ts'
import { type Session, startSession } from './session.ts'

export interface TestServer {
  readonly server: Server
  readonly host: string
  readonly url: string
  readonly requests: readonly IncomingMessage[]
}

export async function serve(listener: RequestListener): Promise<TestServer> {
  const requests: IncomingMessage[] = []
  const server = createServer(listener).on('request', (request) => requests.push(request))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return { server, host, url: `http://${host}`, requests }
}

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-fetch-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

interface Options extends Partial<Network> {
  readonly allow?: readonly string[]
  readonly mirror?: readonly string[]
}

export function testSession({ allow = [], mirror = [], env, ...others }: Options = {}): Session {
  const mirrors = parseMirrors(mirror)
  return startSession({
    mirrors,
    allowed: [...allow.map(parseAllowedHost), ...mirrors.map(mirrorHost)],
    tokenHosts: [],
    resolve: async (host) => (host === 'localhost' ? ['127.0.0.1'] : []),
    env: { PATH: process.env.PATH, HOME: temporaryFolder(), GIT_CONFIG_NOSYSTEM: '1', ...env },
    timeoutMillis: 60_000,
    retryMillis: 1,
    ...others,
  })
}
