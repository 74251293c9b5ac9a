/**
 * The library's `listen`: serves a cluster while its methods keep working on it. This is an entry point of the command's bundle, which the
 * library loads on first use. While a cluster is served, its `cell` (the holder of its state, the World) reads and writes the server's
 * copy.
 *
 * Users who bundle their tests must mark the package `kubefold` as external, so that this entry point can be found.
 */
import '../../engine/parts/index.ts'
import { withHostKeys } from '../../engine/cluster/host-keys.ts'
import { withoutHostWebhooks } from '../../engine/cluster/host-webhooks.ts'
import { BOOLEAN, fail, integer, requireOptions, type } from '../../engine/library/arguments.ts'
import type { Listen, State } from '../../engine/library/state.ts'
import { loadInstalledDescriptions } from '../simulation/descriptions.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { hostKeysOf } from './host-keys.ts'
import { startServer } from './server.ts'

const MAX_PORT = 65_535
const MAX_SPEED = 1000

const OPTIONS = {
  port: integer(0, MAX_PORT),
  allowRemoteWebhooks: BOOLEAN,
  speed: type(
    `a number from 0 to ${MAX_SPEED}`,
    (value) => typeof value === 'number' && value >= 0 && value <= MAX_SPEED,
  ),
}

const served = new WeakSet<State>()

const cellOf = (live: LiveWorld): State => ({
  get world() {
    return live.now()
  },
  set world(next) {
    live.change(() => [next, undefined])
  },
})

export const serveCluster: Listen = async (state, options) => {
  requireOptions('listen', options, OPTIONS)
  const { port = 0, speed = 0, allowRemoteWebhooks = false } = options
  if (served.has(state)) fail('listen: this cluster is already being served. Call close() first, or serve a fork().')
  served.add(state)
  loadInstalledDescriptions()
  const keys = hostKeysOf()
  const server = await startServer(state.world, { port, speed, keys, allowRemoteWebhooks }).catch((error: Error) => {
    served.delete(state)
    const isInUse = (error.cause as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE'
    throw isInUse ? new Error(`listen: port ${port} is already in use. Omit "port" to get a free one.`) : error
  })
  // The caller may have changed the cluster while the server started.
  const cell = cellOf(server.live)
  const { world } = state
  cell.world = withHostKeys(world, keys)
  state.cell = cell
  let closed: Promise<void> | undefined
  async function close(): Promise<void> {
    state.cell = { world: withoutHostWebhooks(cell.world) }
    served.delete(state)
    await server.close()
  }
  return { ...server.faults, kubeconfig: server.kubeconfig, url: server.url, close: () => (closed ??= close()) }
}
