/** What a server does with a request: a stand-in by its image rule, a proxy by its plan, and any other program when it is asked. */
import { isFetchFailure } from '../../../images/program.ts'
import { isForwarding, type ProxyPlan } from '../../../images/proxy-plan.ts'
import { requestCpuTimeOf, usageProfileOf } from '../../../images/resource-usage.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type HttpRequest, headerOf, pathOf } from '../../../std/http.ts'
import { sum, unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import type { Call, Handler, Route, TrafficCause } from '../../../traffic/graph.ts'
import { type CallSettings, TRAFFIC_DEFAULTS } from '../../../traffic/settings.ts'
import { askProgram, type Behavior, type Callee, isSuccess, REFUSED, type Reply, UNAVAILABLE } from './ask-program.ts'
import { merged, scaled } from './branches.ts'
import { addRoute, type BuiltHandler, type GraphBuilder, routeWithId } from './builder.ts'
import { CONNECTION_ONLY, type Destination, destinationOfUrl, redirectIn } from './destination.ts'
import { currentView } from './entries.ts'
import { forwardingRoute, type Upstream } from './forwarding.ts'
import { currentRuleOf, type Listener, programsPart, proxyOf } from './listeners.ts'

const statusReply = (code: number): Reply => ({ code, body: '' })

const OK = statusReply(200)

export const plainHandler = (server: string, cpu: number): Handler => ({
  server,
  cpu,
  latency: 0,
  memoryBytes: 0,
  calls: [],
})

/** A mesh proxy balances each HTTP request, so only the connections of other protocols stay on their Pod. */
function standInCall(builder: GraphBuilder, listener: Listener, { url, keepAlive, ...policy }: CallSettings): Call {
  const destination = destinationOfUrl(url)
  const route = addRoute(builder, url, builder.follow(listener, destination))
  const proxy = keepAlive && proxyOf(listener)
  const isBalanced = proxy !== undefined && destination.message.request !== undefined
  return keepAlive && !isBalanced && proxy !== 'down' ? { ...policy, keepAlive, route } : { ...policy, route }
}

export function standInHandler(builder: GraphBuilder, listener: Listener, path: string): BuiltHandler {
  const { request, paths } = currentRuleOf(listener)
  const settings = { ...request, ...getOwn(paths, path) }
  const { cpu = TRAFFIC_DEFAULTS.requestCpu, latency = 0, memoryBytes = 0, status = 200, bypassesQueue } = settings
  const calls = (settings.calls ?? []).map((call) => standInCall(builder, listener, call))
  const handler: Handler = {
    server: listener.container.id,
    path,
    cpu,
    latency,
    memoryBytes,
    calls,
    ...(bypassesQueue && { bypassesQueue }),
    ...(status >= 400 && { failure: { reason: 'status', subject: workloadOf(listener.record.pod), status } }),
  }
  return { handler, reply: statusReply(status) }
}

/** The handler for the clients of a stand-in with `needs`. Probes use the other one, because liveness does not depend on `needs`. */
export function handlerWithNeeds(builder: GraphBuilder, listener: Listener, path: string): BuiltHandler {
  const built = standInHandler(builder, listener, path)
  const { path: _, ...handler } = built.handler
  if (!listener.instance.unmetNeed) return { ...built, handler }
  const failure: TrafficCause = { reason: 'status', subject: workloadOf(listener.record.pod), status: 503 }
  return { handler: { ...handler, calls: [], failure }, reply: UNAVAILABLE }
}

function bestReplyOf({ handlers }: GraphBuilder, route: Route): Reply {
  const replies = route.map(({ handler, failure }) => {
    if (failure) return REFUSED
    return handler === undefined ? OK : handlers.get(handler)!.reply
  })
  return replies.find(isSuccess) ?? replies[0]!
}

export function proxyHandler(
  builder: GraphBuilder,
  handler: Handler,
  request: HttpRequest,
  plan: ProxyPlan,
  routeTo: Upstream['routeTo'],
): BuiltHandler {
  const subject = headerOf(request, 'host') + pathOf(request)
  if (!isForwarding(plan)) {
    const reply = { code: plan.code, headers: plan.headers ?? [], body: '' }
    if (plan.code < 400) return { handler, reply, redirect: redirectIn(plan) }
    const failure: TrafficCause =
      plan.code === 404 ? { reason: 'no-route', subject } : { reason: 'status', subject, status: plan.code }
    return { handler: { ...handler, failure }, reply }
  }
  const statusOf: Upstream['statusOf'] = (branch) => builder.handlers.get(branch.handler ?? '')?.handler.failure?.status
  const route = forwardingRoute(plan, { routeTo, statusOf })
  const timeout = Number.isFinite(plan.readTimeout) && { timeout: plan.readTimeout }
  const calls = [{ route: addRoute(builder, `upstream ${subject}`, route), ...timeout }]
  const reply = bestReplyOf(builder, route)
  return { handler: { ...handler, calls }, reply: isFetchFailure(reply) ? statusReply(502) : reply }
}

interface Alternative {
  readonly share: number
  readonly route: string
}

/** One call that takes each of these routes for its share of the requests. */
function eitherCall(builder: GraphBuilder, alternatives: readonly Alternative[], optional: boolean): Call {
  const perRequest = sum(alternatives.map(({ share }) => share))
  const routes = unique(alternatives.map(({ route }) => route))
  if (routes.length === 1) return { route: routes[0]!, optional, perRequest }
  const branches = alternatives.flatMap(({ share, route }) => scaled(routeWithId(builder, route), share / perRequest))
  return { route: addRoute(builder, routes.join(' or '), merged(branches)), optional, perRequest }
}

/**
 * A request has exactly one of the behaviors, so their first required calls are alternatives of one call, and so on. As
 * independent calls, they would let some requests skip them all.
 */
function callsOf(builder: GraphBuilder, behaviors: readonly Behavior[]): readonly Call[] {
  const sent = behaviors.flatMap(({ share, calls }) =>
    calls.map((call, index) => {
      const position = calls.slice(0, index).filter(({ optional }) => optional === call.optional).length
      return { ...call, share, position }
    }),
  )
  const groups = groupBy(sent, ({ optional, position }) => `${optional} ${position}`)
  return [...groups.values()].map((alternatives) => eitherCall(builder, alternatives, alternatives[0]!.optional))
}

function ownFailureOf({ reply, failsByItself }: Behavior, subject: string): { readonly failure?: TrafficCause } {
  if (!failsByItself) return {}
  return {
    failure: isFetchFailure(reply) ? { reason: 'refused', subject } : { reason: 'status', subject, status: reply.code },
  }
}

function askedHandler(
  builder: GraphBuilder,
  listener: Listener,
  plain: Handler,
  port: number,
  request: HttpRequest,
): BuiltHandler {
  const calleeOf = (destination: Destination): Callee => {
    const name = `${destination.host}:${destination.port}`
    const route = builder.send(listener, destination)
    return {
      route: addRoute(builder, name, route),
      reply: bestReplyOf(builder, route),
      hasFailingConnections: route.some(({ failure }) => failure),
      connectionRoute: () =>
        addRoute(builder, name, builder.send(listener, { ...destination, message: CONNECTION_ONLY })),
    }
  }
  const behaviors = askProgram({ world: builder.world, listener, port, request, calleeOf })
  const subject = workloadOf(listener.record.pod)
  const { isCpuBound } = usageProfileOf(listener.instance.program)
  const latencyOf = ({ reply }: Behavior): number => (isCpuBound ? 0 : (reply.after ?? 0))
  const calls = callsOf(builder, behaviors)
  const best = behaviors.find(({ reply }) => isSuccess(reply)) ?? behaviors[0]!
  const reply = { ...best.reply, after: 0 }
  if (behaviors.length === 1) {
    const handler = { ...plain, latency: latencyOf(best), calls, ...ownFailureOf(best, subject) }
    return { handler, reply, redirect: isFetchFailure(reply) ? undefined : redirectIn(reply) }
  }
  // A handler has one latency and one status, so responses that vary are the branches of a last call.
  const delayCause: TrafficCause = { reason: 'slow-server', subject }
  const responses = behaviors.map((behavior) => ({
    share: behavior.share,
    delay: latencyOf(behavior),
    delayCause,
    ...ownFailureOf(behavior, subject),
  }))
  return {
    handler: { ...plain, calls: [...calls, { route: addRoute(builder, `responses of ${subject}`, responses) }] },
    reply,
  }
}

/** Without a request, the program only accepts a connection. */
export function programHandler(
  builder: GraphBuilder,
  listener: Listener,
  port: number,
  request: HttpRequest | undefined,
): BuiltHandler {
  const { instance, container } = listener
  const handler = plainHandler(container.id, requestCpuTimeOf(instance))
  if (!request) return { handler, reply: OK }
  const plan = programsPart().planOfProcess(currentView(builder.world), instance, port, request)
  if (!plan) return askedHandler(builder, listener, handler, port, request)
  builder.onHop?.({
    type: 'proxy',
    api: instance.program === 'gateway' ? 'gateway' : 'ingress',
    request,
    plan,
    listener,
  })
  return proxyHandler(builder, handler, request, plan, (server, message) =>
    builder.send(listener, { host: server.address, port: server.port, message }),
  )
}
