/**
 * The substitute for etcd. It answers envtest's health check, and keeps the cluster in its data directory while the API
 * server is stopped.
 *
 * Left out: the etcd API.
 */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { commandFlags } from '../../engine/std/command-flags.ts'
import { UsageError } from '../arguments/command.ts'
import { writeFiles } from '../disk/write-files.ts'

/** Stops a program that has started. */
export type Stop = () => Promise<void>

/** What envtest passes by default. The others are named in a warning. */
const EXPECTED_FLAGS = ['listen-client-urls', 'advertise-client-urls', 'listen-peer-urls', 'data-dir']

const HEALTH: ReadonlyMap<string, string> = new Map([
  ['/health', '{"health":"true","reason":""}'],
  ['/livez', 'ok\n'],
  ['/readyz', 'ok\n'],
])

/** PUT stores a saved world, and GET returns it. */
export const WORLD_PATH = '/kubefold/world'

const NO_API = "kubefold's stand-in for etcd has no etcd API. Read and write objects through the API server.\n"

/** The port of the first URL in a list, if that is plain HTTP on this machine. */
export function localPortOf(urls: string): number | undefined {
  const port = /^http:\/\/(?:127\.0\.0\.1|localhost|0\.0\.0\.0):(\d+)\/?(?:,|$)/.exec(urls)?.[1]
  return port === undefined ? undefined : Number(port)
}

async function answer(request: IncomingMessage, file: string): Promise<readonly [code: number, body: string]> {
  const path = request.url!.replace(/\?.*/s, '')
  if (path !== WORLD_PATH) return HEALTH.has(path) ? [200, HEALTH.get(path)!] : [501, NO_API]
  if (request.method !== 'PUT') return existsSync(file) ? [200, readFileSync(file, 'utf8')] : [204, '']
  const saved = await text(request)
  writeFiles([
    { path: file, contents: saved, isPrivate: true, folderMode: 0o777, mustBeAtomic: true, hasSingleWriter: true },
  ])
  return [204, '']
}

export async function startEtcd(argv: readonly string[]): Promise<Stop> {
  const flags = commandFlags(argv)
  const flag = (wanted: string): string | undefined => flags.findLast(({ name }) => name === wanted)?.value
  const urls = flag('listen-client-urls') ?? 'http://localhost:2379'
  const port = localPortOf(urls)
  if (port === undefined) throw new UsageError(`--listen-client-urls must be http://127.0.0.1:PORT, not "${urls}"`)
  const file = resolve(flag('data-dir') ?? 'default.etcd', 'kubefold-world.json')
  const ignored = flags.filter(({ name }) => !EXPECTED_FLAGS.includes(name)).map(({ name }) => `--${name}`)
  if (ignored.length > 0)
    console.error(`kubefold does not model these flags of etcd and ignores them: ${ignored.join(', ')}`)
  const server = createServer(async (request, response) => {
    const [code, body] = await answer(request, file).catch((error: Error) => [500, error.message] as const)
    response.writeHead(code).end(body)
  })
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening')
  } catch (error) {
    throw new UsageError(`cannot listen on --listen-client-urls ${urls}: ${(error as Error).message}`)
  }
  return async () => void server.close()
}
