/**
 * Adds handlers to the graph, each once and without cycles. An ID says what the handler is for, so that it can be added
 * again from its ID alone: `CONTAINER path KEY`, `CONTAINER needs KEY` or `CONTAINER PORT MESSAGE`.
 */

import { type ContainerRecord, processById } from '../../../node/runtime/cri.ts'
import { isStandIn } from '../../../node/runtime/process.ts'
import { LIST_GENERATION, memoizeByString, memoizeWithDependency } from '../../../std/cache.ts'
import type { Branch, Server } from '../../../traffic/graph.ts'
import { describesServer, MAX_CHAINED_CALLS, pathKeyFor } from '../../../traffic/paths.ts'
import { addRoute, type BuiltHandler, type GraphBuilder } from './builder.ts'
import { type Message, messageOfKey } from './destination.ts'
import { handlerWithNeeds, programHandler, standInHandler } from './handlers.ts'
import { currentRuleOf, type Listener, listenerIn, proxyOf, serverOf } from './listeners.ts'

export type BranchEnd = Pick<Branch, 'handler' | 'failure'>

/**
 * Ends a loop in which each request differs from the last, such as that of a proxy that prefixes the path. Beside the
 * written calls, it has room for the first server and the proxies before it.
 */
const MAX_CALL_DEPTH = MAX_CHAINED_CALLS + 5

const cycleAt = ({ workload }: Server): BranchEnd => ({ failure: { reason: 'call-cycle', subject: workload } })

/** Handlers with the same `role` send the same calls, so one that leads to another has a cycle. */
function addHandler(
  { handlers, callChain }: GraphBuilder,
  server: Server,
  id: string,
  role: string,
  build: () => BuiltHandler,
): BranchEnd {
  if (handlers.has(id)) return { handler: id }
  if (callChain.has(role) || callChain.size >= MAX_CALL_DEPTH) return cycleAt(server)
  callChain.set(role, server.workload)
  handlers.set(id, build())
  callChain.delete(role)
  return { handler: id }
}

/** A request may pass through one workload this often, as through an Ingress controller, before it counts as a loop. */
const USUAL_VISITS = 3

/** Ends a loop that makes several new requests of each one, and would grow exponentially up to `MAX_CALL_DEPTH`. */
const MAX_LOOPING_HANDLERS = 200

/** Adds the handler of a program or an assumed proxy, which has one for each different request. */
export function addRequestHandler(
  builder: GraphBuilder,
  server: Server,
  id: string,
  build: () => BuiltHandler,
): BranchEnd {
  const { handlers, callChain, loopingHandlers } = builder
  if (handlers.has(id)) return { handler: id }
  const visits = [...callChain.values()].filter((workload) => workload === server.workload).length
  if (visits >= USUAL_VISITS) {
    if (loopingHandlers.size >= MAX_LOOPING_HANDLERS) return cycleAt(server)
    loopingHandlers.add(id)
  }
  return addHandler(builder, server, id, id, build)
}

function addServer({ world, servers }: GraphBuilder, listener: Listener): Server {
  const server = servers.get(listener.container.id) ?? serverOf(world, listener)
  servers.set(listener.container.id, server)
  return server
}

/** Every graph gets the same strings, because a long string is slow to use as a key for the first time. */
const handlerNamesOf = memoizeWithDependency(
  ({ id, name, image }: ContainerRecord, workload: string) =>
    memoizeByString((path) => ({
      path: `${id} path ${path}`,
      needs: `${id} needs ${path}`,
      role: `${workload} ${name} ${image} ${path}`,
    })),
  LIST_GENERATION,
)

/** A request passes through the Pod's mesh proxy first, which counts if the proxy's rule gives a cost. */
function throughMeshProxy(builder: GraphBuilder, listener: Listener, built: BuiltHandler): BuiltHandler {
  const container = proxyOf(listener)
  if (!container || container === 'down') return built
  const proxy = { ...listener, container, instance: processById(listener.record.processes, container.id)! }
  if (!currentRuleOf(proxy).request) return built
  const route = addRoute(builder, `mesh proxy ${container.id}`, [
    { share: 1, delay: 0, ...addStandInHandler(builder, proxy, 'path', '') },
  ])
  return { ...built, handler: { ...built.handler, calls: [{ route }, ...built.handler.calls] } }
}

export function addStandInHandler(
  builder: GraphBuilder,
  listener: Listener,
  type: 'path' | 'needs',
  path: string,
): BranchEnd {
  const server = addServer(builder, listener)
  const build = type === 'path' ? standInHandler : handlerWithNeeds
  const names = handlerNamesOf(listener.container, server.workload)(path)
  return addHandler(builder, server, names[type], names.role, () =>
    throughMeshProxy(builder, listener, build(builder, listener, path)),
  )
}

export function addHandlerFor(
  builder: GraphBuilder,
  listener: Listener,
  port: number,
  { request, key }: Message,
): BranchEnd {
  builder.onHop?.({ type: 'server', listener, port })
  if (!isStandIn(listener.instance)) {
    const id = `${listener.container.id} ${port} ${key}`
    return addRequestHandler(builder, addServer(builder, listener), id, () =>
      throughMeshProxy(builder, listener, programHandler(builder, listener, port, request)),
    )
  }
  const { paths = {}, needs = [] } = currentRuleOf(listener)
  const path = pathKeyFor(Object.keys(paths), request?.path ?? '/')
  const end = addStandInHandler(builder, listener, 'path', path)
  return needs.length > 0 ? addStandInHandler(builder, listener, 'needs', path) : end
}

/** Probes draw their responses from these handlers, so they exist without traffic too. */
export function addDescribedHandlers(builder: GraphBuilder, listener: Listener): void {
  const rule = currentRuleOf(listener)
  if (!isStandIn(listener.instance) || !describesServer(rule)) return
  for (const path of [...Object.keys(rule.paths ?? {}), '']) addStandInHandler(builder, listener, 'path', path)
}

/** Does nothing if its server no longer listens. */
export function addKeptHandler(builder: GraphBuilder, listeners: ReadonlyMap<string, Listener>, id: string): void {
  if (builder.handlers.has(id)) return
  const [container = '', type, ...rest] = id.split(' ')
  const listener = listeners.get(container)
  if (!listener) return
  const key = rest.join(' ')
  if (type === 'path' || type === 'needs') {
    addStandInHandler(builder, listener, type, key)
    return
  }
  const onPort = listenerIn(listener.machine, listener.record, Number(type))
  if (onPort) addHandlerFor(builder, onPort, Number(type), messageOfKey(key))
}
