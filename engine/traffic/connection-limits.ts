/**
 * Servers with `maxConnections`, such as databases. Only the connections of clients that give their number count.
 *
 * How long a server keeps the connections of a crashed or partitioned node is not modelled. If those could use up its
 * limit, a Check leaves its expectations on readiness and requests undecided.
 */
import type { Branch, CallGraph, Route } from './graph.ts'

/** The connections that each server with a limit still accepts. Opening one takes it from here. */
export type FreeConnections = Map<string, number>

export const connectionLimitsOf = ({ servers }: CallGraph): FreeConnections =>
  new Map(
    Object.entries(servers).flatMap(([id, { maxConnections }]) =>
      maxConnections === undefined ? [] : [[id, maxConnections]],
    ),
  )

/** A `count` of -1 closes a connection. */
export function takeConnections(free: FreeConnections, graph: CallGraph, handler: string, count: number): void {
  const server = graph.handlers[handler]?.server ?? ''
  if (free.has(server)) free.set(server, free.get(server)! - count)
}

export const fullServersOf = (free: FreeConnections): readonly string[] =>
  [...free].flatMap(([id, count]) => (count > 0 ? [] : id))

/** The route of new connections, which these servers refuse. */
export function withFullServers(graph: CallGraph, route: Route, full: readonly string[]): Route {
  if (full.length === 0) return route
  return route.map((branch): Branch => {
    const server = graph.handlers[branch.handler ?? '']?.server
    if (server === undefined || !full.includes(server)) return branch
    const { share, delay } = branch
    return { share, delay, failure: { reason: 'too-many-connections', subject: graph.servers[server]!.workload } }
  })
}
