/**
 * Passes the cluster to the substitute for etcd when the API server stops, and takes it back at the next start.
 *
 * Left out: the writes of an API server that is killed; several API servers that share an etcd at the same time.
 */
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { run } from '../../engine/cluster/run.ts'
import { loadWorld, saveWorld } from '../../engine/cluster/save.ts'
import type { World } from '../../engine/cluster/world.ts'
import { EPOCH } from '../../engine/std/time.ts'
import { UsageError } from '../arguments/command.ts'
import { localPortOf, WORLD_PATH } from './etcd.ts'

export interface Storage {
  /** The cluster that an earlier API server left, at the current time. */
  readonly world: World | undefined
  readonly save: (world: World) => Promise<void>
}

const TIMEOUT = 15_000

async function callEtcd(port: number, saved?: string): Promise<{ readonly code: number; readonly body: string }> {
  const options = { host: '127.0.0.1', port, path: WORLD_PATH, method: saved ? 'PUT' : 'GET', agent: false }
  try {
    const sent = request({ ...options, signal: AbortSignal.timeout(TIMEOUT) }).end(saved)
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    return { code: response.statusCode!, body: await text(response) }
  } catch (error) {
    return { code: 0, body: (error as Error).message }
  }
}

function resume(saved: string): World {
  const world = loadWorld(saved)
  if (typeof world === 'string') throw new UsageError(`cannot open the cluster in etcd's --data-dir: ${world}`)
  return run(world, Math.max(world.now, Date.now() - EPOCH))
}

/** Undefined unless `--etcd-servers` names a running substitute. */
export async function openStorage(etcdServers: string): Promise<Storage | undefined> {
  const port = localPortOf(etcdServers)
  if (port === undefined) return undefined
  const { code, body } = await callEtcd(port)
  if (code === 500) throw new UsageError(`cannot read etcd's --data-dir: ${body}`)
  if (code !== 200 && code !== 204) return undefined
  return {
    world: code === 200 ? resume(body) : undefined,
    async save(world) {
      const result = await callEtcd(port, saveWorld(world))
      if (result.code !== 204) console.error(`kubefold could not save the cluster in etcd: ${result.body}`)
    },
  }
}
