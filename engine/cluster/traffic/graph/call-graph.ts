/**
 * Reads the call graph from a cluster: the servers, what they do for each path, and where their calls go.
 * A stand-in has its paths and calls from its image rule. A modelled program, such as nginx or an Ingress controller, is asked for them.
 */

import { boundedCache } from '../../../std/cache.ts'
import type { CallGraph, Handler, Route, Server } from '../../../traffic/graph.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import type { World } from '../../world.ts'
import { addDescribedHandlers, addKeptHandler } from './add-handlers.ts'
import { callersMatching } from './arrivals.ts'
import { evenlyMixed, merged } from './branches.ts'
import { addRoute, type GraphBuilder, routeId } from './builder.ts'
import { destinationOfUrl } from './destination.ts'
import type { Hop } from './hop.ts'
import { allListeners } from './listeners.ts'
import { assumingAuthorization, followingRedirects, routeFromPod, routeFromUsers } from './request-routes.ts'

export function newBuilder(world: World, onHop?: GraphBuilder['onHop']): GraphBuilder {
  const builder: GraphBuilder = {
    world,
    servers: new Map(),
    handlers: new Map(),
    ingressControllers: new Map(Object.entries(world.traffic?.graph.ingressControllers ?? {})),
    routes: new Map(),
    followed: boundedCache(),
    callChain: new Map(),
    loopingHandlers: new Set(),
    onHop,
    send: (caller, destination) => routeFromPod(builder, caller, destination),
    follow: (caller, destination) =>
      followingRedirects(builder, assumingAuthorization(builder, caller, destination), (next) =>
        routeFromPod(builder, caller, next),
      ),
  }
  return builder
}

/** It is empty if the source has no client. */
function routeOfSource(builder: GraphBuilder, { url, from }: TrafficSource): Route {
  const destination = destinationOfUrl(url)
  if (from === undefined) return followingRedirects(builder, destination, (next) => routeFromUsers(builder, next))
  return merged(evenlyMixed(callersMatching(builder.world, from).map((caller) => builder.follow(caller, destination))))
}

/** Everything that the requests of a source pass, including the calls that they cause. */
export function hopsOf(world: World, source: TrafficSource): readonly Hop[] {
  const hops: Hop[] = []
  routeOfSource(
    newBuilder(world, (hop) => hops.push(hop)),
    source,
  )
  return hops
}

/** The handlers in `kept` stay in the graph while their server listens, even if no route leads to them. */
export function callGraphOf(world: World, sources: readonly TrafficSource[], kept: readonly string[]): CallGraph {
  const builder = newBuilder(world)
  const sourceRoutes = sources.flatMap((source) => {
    const route = routeOfSource(builder, source)
    return route.length > 0 ? [[source.name, addRoute(builder, source.url, route)] as const] : []
  })
  const listeners = allListeners(world)
  for (const listener of listeners.values()) addDescribedHandlers(builder, listener)
  for (const id of kept) addKeptHandler(builder, listeners, id)
  return builtGraph(builder, Object.fromEntries(sourceRoutes))
}

export function builtGraph(builder: GraphBuilder, sources: CallGraph['sources']): CallGraph {
  const routes = [...builder.routes].flatMap(([name, variants]) =>
    variants.map((route, index) => [routeId(name, index), route] as const),
  )
  // `Object.fromEntries` is several times slower for hundreds of keys.
  const servers: Record<string, Server> = {}
  const handlers: Record<string, Handler> = {}
  for (const [id, server] of builder.servers) servers[id] = server
  for (const [id, { handler }] of builder.handlers) handlers[id] = handler
  const known = builder.ingressControllers.size > 0 && {
    ingressControllers: Object.fromEntries(builder.ingressControllers),
  }
  return { servers, handlers, routes: Object.fromEntries(routes), sources, ...known }
}
