/**
 * Finds the handlers of a call graph that requests reach, and what the user has said about each. A handler is the part of a server that
 * answers one kind of request, such as one path, and a route lists the handlers that a request may be sent to.
 */
import { allListeners, currentRuleOf, type Listener } from '../../../cluster/traffic/graph/listeners.ts'
import type { World } from '../../../cluster/world.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { usageProfileOf } from '../../../images/resource-usage.ts'
import { isStandIn } from '../../../node/runtime/process.ts'
import { getOwn } from '../../../std/own.ts'
import type { CallGraph, Handler, Server } from '../../../traffic/graph.ts'
import type { PathSettings } from '../../../traffic/settings.ts'

export interface UsedHandler {
  readonly handler: Handler
  readonly server: Server
  /** The container that accepts the requests. */
  readonly listener: Listener
  readonly rule: ImageRule
  /** As `pathKeyOfHandler` gives it. */
  readonly pathKey: string | undefined
  /** The entry of the handler's path in `rule.paths`, with `rule.request` for the fields that the entry leaves out. */
  readonly settings: PathSettings
}

/** The IDs of the handlers that some routes lead to, directly or through the calls of handlers that pass `isFollowed`. */
export function handlersBehind(
  graph: CallGraph,
  routes: readonly string[],
  isFollowed: (id: string) => boolean = () => true,
): readonly string[] {
  const handlers = new Set<string>()
  const pending = new Set(routes)
  // The loop also visits the routes that it adds to the set.
  for (const route of pending)
    for (const id of graph.routes[route]!.flatMap(({ handler }) => handler ?? [])) {
      handlers.add(id)
      if (isFollowed(id)) for (const call of graph.handlers[id]!.calls) pending.add(call.route)
    }
  return [...handlers]
}

/**
 * Reads the key in `paths` from the ID of a stand-in's handler, which is `CONTAINER path KEY` or `CONTAINER needs KEY`.
 * The key is '' for a path that is not listed. The IDs of modelled programs and assumed proxies have no key, and give
 * undefined.
 */
export const pathKeyOfHandler = (id: string): string | undefined => /^\S+ (?:path|needs) (.*)$/.exec(id)?.[1]

/** An assumed proxy is left out, because it has no container. */
export function usedHandlers(
  world: World,
  graph: CallGraph,
  ids: readonly string[] = handlersBehind(graph, Object.values(graph.sources)),
): readonly UsedHandler[] {
  const listeners = allListeners(world)
  return ids.flatMap((id) => {
    const handler = graph.handlers[id]!
    const listener = listeners.get(handler.server)
    if (!listener) return []
    const rule = currentRuleOf(listener)
    const pathKey = pathKeyOfHandler(id)
    const settings = { ...rule.request, ...getOwn(rule.paths, pathKey ?? '') }
    return { handler, server: graph.servers[handler.server]!, listener, rule, pathKey, settings }
  })
}

/**
 * Whether the CPU cost of a request is kubefold's default. For a stand-in, it is unless the user has set `cpu`. For a
 * modelled program, it is unless the program exists to use CPU, as the sample of the HPA walkthrough does.
 */
export const hasGuessedCpu = ({ listener: { instance }, settings }: UsedHandler): boolean =>
  isStandIn(instance) ? settings.cpu === undefined : !usageProfileOf(instance.program).isCpuBound
