/** A call graph while it is being read from a world. */

import type { Cache } from '../../../std/cache.ts'
import type { Handler, Route, Server } from '../../../traffic/graph.ts'
import type { World } from '../../world.ts'
import type { ConnectionShare } from '../routes/connections.ts'
import type { Reply } from './ask-program.ts'
import { isSameRoute } from './branches.ts'
import type { Destination, Redirect } from './destination.ts'
import type { Hop } from './hop.ts'
import type { Caller } from './listeners.ts'

export interface BuiltHandler {
  readonly handler: Handler
  /** What a modelled program gets when it calls this handler. */
  readonly reply: Reply
  readonly redirect?: Redirect | undefined
}

interface FollowedConnections {
  readonly connections: readonly ConnectionShare[]
  readonly route: Route
}

export interface GraphBuilder {
  readonly world: World
  readonly servers: Map<string, Server>
  readonly handlers: Map<string, BuiltHandler>
  readonly ingressControllers: Map<string, object>
  /** The different routes of each name. */
  readonly routes: Map<string, Route[]>
  /** The last connections to each destination, which the next replica usually has too. */
  readonly followed: Cache<Destination, FollowedConnections>
  /** The workloads of the handlers whose calls are being followed, by the role of each handler. */
  readonly callChain: Map<string, string>
  /** The IDs of the handlers that a request reaches only by passing through their workload again and again. */
  readonly loopingHandlers: Set<string>
  readonly onHop?: ((hop: Hop) => void) | undefined
  /** Routes lead to handlers, whose calls have routes. These two close that loop, and only `follow` follows redirects. */
  readonly send: (caller: Caller, destination: Destination) => Route
  readonly follow: (caller: Caller, destination: Destination) => Route
}

export const routeId = (name: string, index: number): string => `${name} #${index}`

export function routeWithId({ routes }: GraphBuilder, id: string): Route {
  const separator = id.lastIndexOf(' #')
  return routes.get(id.slice(0, separator))![Number(id.slice(separator + 2))]!
}

/** Returns the ID of the route. Equal routes of one name share it. */
export function addRoute({ routes }: GraphBuilder, name: string, route: Route): string {
  const variants = routes.get(name) ?? []
  routes.set(name, variants)
  const index = variants.findIndex((variant) => isSameRoute(variant, route))
  return routeId(name, index < 0 ? variants.push(route) - 1 : index)
}
