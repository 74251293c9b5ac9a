/**
 * The stand-in for etcd, which only answers envtest's health check.
 *
 * Left out: the etcd API and the data directory. The API server keeps the cluster in memory.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { commandFlags } from '../../engine/std/command-flags.ts'
import { UsageError } from '../command.ts'

/** What envtest passes by default. The others are named in a warning. */
const EXPECTED_FLAGS = ['listen-client-urls', 'advertise-client-urls', 'listen-peer-urls', 'data-dir']

const HEALTH: ReadonlyMap<string, string> = new Map([
  ['/health', '{"health":"true","reason":""}'],
  ['/livez', 'ok\n'],
  ['/readyz', 'ok\n'],
])

const NO_API = "kubefold's stand-in for etcd has no etcd API. Read and write objects through the API server.\n"

function clientPort(urls: string): number {
  const port = /^http:\/\/(?:127\.0\.0\.1|localhost|0\.0\.0\.0):(\d+)\/?(?:,|$)/.exec(urls)?.[1]
  if (port === undefined) throw new UsageError(`--listen-client-urls must be http://127.0.0.1:PORT, not "${urls}"`)
  return Number(port)
}

export async function startEtcd(argv: readonly string[]): Promise<void> {
  const flags = commandFlags(argv)
  const urls = flags.findLast(({ name }) => name === 'listen-client-urls')?.value ?? 'http://localhost:2379'
  const port = clientPort(urls)
  const ignored = flags.filter(({ name }) => !EXPECTED_FLAGS.includes(name)).map(({ name }) => `--${name}`)
  if (ignored.length > 0)
    console.error(`kubefold does not model these flags of etcd and ignores them: ${ignored.join(', ')}`)
  const server = createServer(({ url = '' }, response) => {
    const health = HEALTH.get(url.replace(/\?.*/s, ''))
    response.writeHead(health ? 200 : 501).end(health ?? NO_API)
  })
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening')
  } catch (error) {
    throw new UsageError(`cannot listen on --listen-client-urls ${urls}: ${(error as Error).message}`)
  }
}
