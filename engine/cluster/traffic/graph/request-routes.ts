/**
 * Follows a request from its client to the handlers that it can reach, and adds those to the graph.
 *
 * The host of a source or a call is looked up in Ingresses, HTTPRoutes and Gateways, and then among Services. Any other
 * domain name goes to the rules without a host. Redirects are followed and add no load. A proxy balances each request,
 * whatever the client's `keepAlive`, and a backend outside the cluster is assumed to answer. Without a modelled
 * controller, the Gateway and the certificates are assumed to exist.
 */

import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { isLoopback } from '../../../std/host.ts'
import type { Branch, Route, Server } from '../../../traffic/graph.ts'
import { type ConnectionShare, connectionsOf } from '../routes/connections.ts'
import { isOutsideName, namesApiServer } from '../routes/host-names.ts'
import { addHandlerFor, addRequestHandler } from './add-handlers.ts'
import { connectionsOfAssumedProxy, connectionsOfUsers } from './arrivals.ts'
import { assumedToAnswer, failing, followedBy, isSameRoute, merged } from './branches.ts'
import type { BuiltHandler, GraphBuilder } from './builder.ts'
import { CONNECTION_ONLY, type Destination, type Message, messageOf, redirectedDestination } from './destination.ts'
import { viewOfAssumedProxy } from './endpoint-delay.ts'
import { type AssumedProxy, type Entry, entryOf, outlineOf, publishedEntryOf } from './entries.ts'
import { plainHandler, proxyHandler } from './handlers.ts'
import { type Caller, listenerAt, listenerIn, programsPart, proxyOf } from './listeners.ts'

function branchOf(builder: GraphBuilder, connection: ConnectionShare, message: Message): Branch {
  const { share, delay, delayCause, failure, reached, pod } = connection
  if (failure) return { share, delay, failure, ...(pod !== undefined && { pod }) }
  const branch = delayCause ? { share, delay, delayCause } : { share, delay }
  const listener = reached && listenerAt(builder.world, reached)
  if (!listener) return branch
  if (proxyOf(listener) === 'down')
    return {
      share,
      delay,
      pod: reached.pod,
      failure: { reason: 'proxy-down', subject: workloadOf(listener.record.pod) },
    }
  return { ...branch, ...addHandlerFor(builder, listener, reached.port, message) }
}

/** Each controller has its own way to choose HTTPS for a backend, such as an annotation or the name of the port. */
const withUnknownScheme = (message: Message): Message =>
  message.request ? messageOf({ ...message.request, hasUnknownScheme: true }) : message

function routeToAssumedProxy(builder: GraphBuilder, proxy: AssumedProxy, { host, port, message }: Destination): Route {
  const { request, key } = message
  if (!request) return failing({ reason: 'no-route', subject: `${host}:${port}` })
  const serverId = `proxy:${host}`
  const server: Server = { node: '', pod: '', workload: proxy.title, startedAt: 0 }
  builder.servers.set(serverId, server)
  const build = (): BuiltHandler => {
    const view = viewOfAssumedProxy(builder.world, host)
    const plan =
      'ingresses' in proxy
        ? programsPart().planAssumedIngress(view, proxy.ingresses, request)
        : programsPart().planAssumedGateway(view, proxy.routes, port, request)
    builder.onHop?.({ type: 'proxy', api: 'ingresses' in proxy ? 'ingress' : 'gateway', request, plan })
    return proxyHandler(builder, plainHandler(serverId, 0), request, plan, (endpoint, sent, service) =>
      connectionsOfAssumedProxy(builder, proxy, endpoint, service).map((connection) =>
        branchOf(builder, connection, withUnknownScheme(sent)),
      ),
    )
  }
  const id = `${serverId} ${port} ${key}`
  return [{ share: 1, delay: 0, ...addRequestHandler(builder, server, id, build) }]
}

function routeThroughEntry(builder: GraphBuilder, entry: Entry | undefined, destination: Destination): Route {
  if (entry) builder.onHop?.({ type: 'entry', entry, destination })
  if (entry?.type === 'assumed-proxy') return routeToAssumedProxy(builder, entry, destination)
  if (entry?.type === 'controller' && entry.className)
    builder.ingressControllers.set(entry.className, outlineOf(entry.workload))
  const { host, port, message } = destination
  return merged(
    connectionsOfUsers(builder.world, entry, host, port).map((connection) => branchOf(builder, connection, message)),
  )
}

export const routeFromUsers = (builder: GraphBuilder, destination: Destination): Route =>
  routeThroughEntry(builder, entryOf(builder.world, destination.host), destination)

/** A Pod that calls the host of an Ingress or a Gateway leaves the cluster, and enters it again as users do. */
function branchesFromPod(builder: GraphBuilder, connection: ConnectionShare, destination: Destination): Route {
  const { host, message } = destination
  const branch = branchOf(builder, connection, message)
  const mayBePublished = connection.isExternal || connection.failure?.reason === 'unknown-host'
  const entry = mayBePublished && message.request && publishedEntryOf(builder.world, host)
  return entry ? followedBy(branch, routeThroughEntry(builder, entry, destination)) : [branch]
}

const arriveAlike = (one: readonly ConnectionShare[], other: readonly ConnectionShare[]): boolean =>
  isSameRoute(one, other) && one.every(({ reached }, index) => reached?.port === other[index]!.reached?.port)

export function routeFromPod(builder: GraphBuilder, caller: Caller, destination: Destination): Route {
  const { machine, record } = caller
  const { port, message, dialed: host = destination.host } = destination
  builder.onHop?.({ type: 'call', caller, destination })
  if (isLoopback(host)) {
    const listener = listenerIn(machine, record, port, host)
    if (listener) return [{ share: 1, delay: 0, ...addHandlerFor(builder, listener, port, message) }]
    if (!record.pod.spec.hostNetwork) return failing({ reason: 'refused', subject: `${host}:${port}` })
  } else if (proxyOf(caller) === 'down') return failing({ reason: 'proxy-down', subject: workloadOf(record.pod) })
  const client = { type: 'pod', machine: machine.name, pod: record.pod.metadata.uid } as const
  const connections = connectionsOf(builder.world, client, host, port)
  const last = builder.followed.get(destination)
  if (last && arriveAlike(last.connections, connections)) return last.route
  const route = connections.flatMap((connection) => branchesFromPod(builder, connection, destination))
  // Whether a call closes a cycle depends on who sends it.
  if (!route.some(({ failure }) => failure?.reason === 'call-cycle'))
    builder.followed.set(destination, { connections, route })
  return route
}

/** The paths that the API server serves to anonymous clients. */
const PUBLIC_API_PATH = /^\/(?:healthz|livez|readyz|version)\/?(?:\?|$)/

/** A written call has no token. It stands for an authorized one, so it succeeds if it reaches the API server. */
export function assumingAuthorization(
  { world }: GraphBuilder,
  { record }: Caller,
  destination: Destination,
): Destination {
  const { request } = destination.message
  if (!request || !namesApiServer(world, record.pod.metadata.namespace!, destination.host)) return destination
  return PUBLIC_API_PATH.test(request.path) ? destination : { ...destination, message: CONNECTION_ONLY }
}

const MAX_REDIRECTS = 10

/** The request that is answered with the redirect adds no load. A loop fails with the status of its redirect. */
export function followingRedirects(
  { world, handlers }: GraphBuilder,
  first: Destination,
  send: (destination: Destination) => Route,
): Route {
  const redirectOf = ({ handler }: Branch) => (handler === undefined ? undefined : handlers.get(handler)!.redirect)
  const known = new Map<string, Route>()
  const follow = (destination: Destination, remaining: number): Route => {
    const route = send(destination)
    const { host } = destination
    // Users fail at a host that nothing has, unless it is another site, such as that of a login.
    if (host !== first.host && route[0]?.failure?.reason === 'unknown-host' && isOutsideName(world, host))
      return assumedToAnswer(host)
    if (!route.some(redirectOf)) return route
    const branches = route.flatMap((branch) => {
      const redirect = redirectOf(branch)
      if (!redirect) return branch
      if (remaining === 0)
        return followedBy(branch, failing({ reason: 'status', subject: host, status: redirect.code }))
      const next = redirectedDestination(destination, redirect.location)
      const key = `${remaining} ${next.host}:${next.port} ${next.message.key}`
      if (!known.has(key)) known.set(key, follow(next, remaining - 1))
      return followedBy(branch, known.get(key)!)
    })
    return merged(branches)
  }
  return follow(first, MAX_REDIRECTS)
}
