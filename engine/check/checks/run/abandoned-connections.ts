/**
 * Counts the connections that a client could not close, because its node crashed or was cut off. The traffic model frees
 * them at once. A real server keeps them until TCP keep-alive or its own timeout ends them, which by default takes two hours.
 */
import type { World } from '../../../cluster/world.ts'
import { groupBy } from '../../../std/group-by.ts'
import { hasSorted } from '../../../std/sorted.ts'
import type { Millis } from '../../../std/time.ts'
import { callClientsOf } from '../../../traffic/clients.ts'
import { TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import type { TrafficState } from '../../../traffic/state.ts'
import { sourceClientId } from '../../../traffic/state.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'

/** By the ID of the server. A restarted server has a new ID, and so has none. */
export type AbandonedConnections = Readonly<Record<string, number>>

interface Connection {
  readonly client: string
  /** Undefined for a source of traffic. */
  readonly clientNode: string | undefined
  readonly server: string
  /** Set while its packets are lost: when the client gives it up. */
  readonly timesOutAt: Millis | undefined
}

/** The open connections that count against a `maxConnections`. */
function limitedConnectionsOf({ graph, pools, sources }: TrafficState): readonly Connection[] {
  if (Object.values(graph.servers).every(({ maxConnections }) => maxConnections === undefined)) return []
  const callers = Object.entries(graph.handlers).flatMap(([handler, { server }]) =>
    callClientsOf(graph, handler).map(({ id, policy }) => ({ id, policy, node: graph.servers[server]!.node })),
  )
  const senders = sources.map(({ source }) => ({ id: sourceClientId(source.name), policy: source, node: undefined }))
  return [...callers, ...senders]
    .filter(({ id, policy }) => policy.keepAlive?.connections && pools[id])
    .flatMap(({ id, node, policy }) =>
      pools[id]!.groups.flatMap(({ open }) => open).map(({ handler, silentSince }) => ({
        timesOutAt:
          silentSince === undefined ? undefined : silentSince + (policy.timeout ?? TRAFFIC_DEFAULTS.sourceTimeout),
        client: id,
        clientNode: node,
        server: graph.handlers[handler]?.server ?? '',
      })),
    )
    .filter(({ server }) => graph.servers[server]?.maxConnections !== undefined)
}

const isDown = ({ machines, faults }: World, node: string): boolean =>
  !hasSorted(machines, node) || hasSorted(faults.down, node)

const pairOf = ({ client, server }: Connection): string => `${client} ${server}`

export function withAbandonedConnections(
  abandoned: AbandonedConnections | undefined,
  before: TrafficState,
  world: World,
): AbandonedConnections | undefined {
  const cutOff = limitedConnectionsOf(before).filter(
    ({ clientNode, timesOutAt }) => timesOutAt !== undefined || (clientNode && isDown(world, clientNode)),
  )
  if (cutOff.length === 0) return abandoned
  const openByPair = groupBy(limitedConnectionsOf(world.traffic!), pairOf)
  const counts = { ...abandoned }
  for (const [pair, connections] of groupBy(cutOff, pairOf)) {
    const { server, timesOutAt } = connections[0]!
    const open = openByPair.get(pair) ?? []
    // After a timeout, a connection that works is a new one.
    const hasTimedOut = timesOutAt !== undefined && timesOutAt <= world.now
    const kept = hasTimedOut ? open.filter((connection) => connection.timesOutAt !== undefined) : open
    counts[server] = (counts[server] ?? 0) + Math.max(0, connections.length - kept.length)
  }
  return counts
}

/** A server that would have refused some of its open connections, had it kept the abandoned ones. */
export function exceededLimitIn(
  traffic: TrafficState,
  abandoned: AbandonedConnections,
): UnmodelledDependency | undefined {
  for (const [id, { length: open }] of groupBy(limitedConnectionsOf(traffic), ({ server }) => server)) {
    const { workload, maxConnections: limit } = traffic.graph.servers[id]!
    const count = abandoned[id] ?? 0
    if (open + count > limit!) return { type: 'abandoned-connections', workload, open, abandoned: count, limit: limit! }
  }
  return undefined
}
