/** Serves the requests of kubectl and helm, wherever they run. A request is answered at once, with the client's credentials. */

import { isStatus } from '../../api/status.ts'
import { authenticate } from '../../apiserver/http/authenticate.ts'
import { JSON_FORMAT } from '../../apiserver/http/content-negotiation.ts'
import type { HttpResponse as Served } from '../../apiserver/http/message.ts'
import { serveHttp } from '../../apiserver/http/serve-http.ts'
import { pollWatch } from '../../apiserver/http/transform-watch.ts'
import { ANONYMOUS, type User } from '../../apiserver/request.ts'
import type { ServerContext } from '../../apiserver/server.ts'
import type { KubeletRequest } from '../../apiserver/subresources/kubelet.ts'
import type { HttpRequest, HttpResponse } from '../../kubectl/client.ts'
import { encodeQuery } from '../../kubectl/query.ts'
import { bodyText } from '../../kubectl/session.ts'
import { parseDuration } from '../../std/duration.ts'
import { lazyPart } from '../../std/part.ts'
import { serverHooksOf } from '../heartbeats.ts'
import { apiServerAtOf } from '../host-webhooks.ts'
import { TOKENS } from '../identities.ts'
import { isLogAtEnd, kubeletDialError, logOptions, logText } from '../kubelet-logs.ts'
import { LAZY_ROUTES, networkPart } from '../lazy-routes.ts'
import { simulationContextOf, type World } from '../world.ts'
import { attachToContainer, execInContainer } from './exec-attach.ts'

const controlPlane = lazyPart<typeof import('../control-plane/index.ts')>('control-plane')

/** Holds the current world, which a request changes. */
interface RequestContext {
  world: World
}

function toClientResponse(ctx: RequestContext, served: Served, at: ServerContext): HttpResponse {
  const headers = Object.fromEntries(
    Object.entries(served.headers).map(([name, value]) => [
      name.toLowerCase(),
      typeof value === 'string' ? value : value.join(', '),
    ]),
  )
  const warnings = [served.headers.Warning ?? []]
    .flat()
    .map((text) => /^299 - "(.*)"$/s.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text)
  const head = { code: served.code, headers, ...(warnings.length > 0 && { warnings }) }
  if (!served.watch) return { ...head, body: served.body }
  return { ...head, body: { events: pollWatch(served.watch, ctx.world.server.store, at) } }
}

/** Whether a streaming response has ended. */
interface Stream {
  hasEnded: boolean
}

/**
 * Handles the API server's calls to a kubelet (logs, exec, attach, port-forward), which can change the machine's state.
 */
const kubeletCalls =
  (ctx: RequestContext, { query = {}, body }: HttpRequest, stream: Stream) =>
  (service: string, payload: unknown): unknown => {
    if (service === 'proxy' || service === 'webhook' || service === 'image-policy')
      return networkPart().performEgressCall(LAZY_ROUTES, ctx, service, payload)
    const kubeletRequest: KubeletRequest = { ...(payload as KubeletRequest), parameters: query }
    const dialError = kubeletDialError(ctx.world, kubeletRequest)
    if (dialError) return dialError
    stream.hasEnded = kubeletRequest.subresource === 'log' && isLogAtEnd(ctx.world, kubeletRequest)
    if (kubeletRequest.subresource === 'log')
      return logText(ctx.world, kubeletRequest, logOptions(kubeletRequest, ctx.world))
    if (kubeletRequest.subresource === 'portforward') return {}
    const handler = kubeletRequest.subresource === 'attach' ? attachToContainer : execInContainer
    const [world, streamed] = handler(ctx.world, kubeletRequest, (body ?? {}) as Parameters<typeof execInContainer>[2])
    ctx.world = world
    return streamed
  }

/** Drops protobuf from the Accept header, because an in-process client needs no binary encoding. */
const withoutProtobuf = (accept = JSON_FORMAT.mediaType): string =>
  accept.replaceAll(/application\/vnd\.kubernetes\.protobuf[^,]*,?/g, '') || JSON_FORMAT.mediaType

/** With --request-timeout, the client gives up just before the server does. */
const CLIENT_TIMEOUT: HttpResponse = {
  code: 0,
  body: 'net/http: request canceled (Client.Timeout exceeded while awaiting headers)',
}

/** An API server without etcd answers with a timeout of its own, unless the client gives up first. */
function withinTimeout({ query }: HttpRequest, response: HttpResponse): HttpResponse {
  const limit = parseDuration(query?.timeout ?? '0')
  const isTooLate = response.code === 504 && typeof limit === 'number' && limit > 0 && limit < (response.after ?? 0)
  return isTooLate ? { ...CLIENT_TIMEOUT, after: limit } : response
}

function serve(ctx: RequestContext, request: HttpRequest, machine: string | undefined): HttpResponse {
  const { token, clientCertificate } = request.credentials
  const http = {
    method: request.method,
    path: request.path + encodeQuery(request.query ?? {}),
    headers: {
      ...request.headers,
      accept: withoutProtobuf(request.headers?.accept),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
    },
    body: bodyText(request.body),
  }
  const authentication = { tokens: TOKENS, ...(clientCertificate && { certificate: clientCertificate }) }
  const sender = (): User => {
    const user = authenticate(ctx.world.server, http, authentication, {
      ...simulationContextOf(ctx.world),
      tokens: TOKENS,
    })
    return isStatus(user) ? ANONYMOUS : user
  }
  const intercepted =
    ctx.world.controlPlane &&
    (controlPlane().interceptExpired(ctx.world, http.path, request.credentials, machine) ??
      controlPlane().interceptUserRequest(ctx, sender(), http, machine))
  if (intercepted) return withinTimeout(request, intercepted)
  const start = ctx.world
  const before = start.controlPlane ? controlPlane().serverStateFor(start, http) : start.server
  const stream: Stream = { hasEnded: false }
  const call = kubeletCalls(ctx, request, stream)
  const results: unknown[] = []
  const at = {
    ...apiServerAtOf(ctx.world),
    ...serverHooksOf(LAZY_ROUTES, ctx.world),
    call: (service: string, payload: unknown) => {
      results.push(call(service, payload))
      return results.at(-1)
    },
  }
  const [server, served] = serveHttp(before, http, authentication, at)
  // A request that was held for a host webhook has already waited.
  if (served.after && !request.hasWaited && !request.isCached && !start.hostWebhooks?.attempt) {
    ctx.world = start
    return { code: served.code, body: '', after: served.after, isDeferred: true }
  }
  if (served.after && served.after === parseDuration(request.query?.timeout ?? '0')) return CLIENT_TIMEOUT
  if (ctx.world.server === before) ctx.world = { ...ctx.world, server }
  else if (before === start.server && before.auditAndEncryption && /\/(?:exec|attach)$/.test(request.path)) {
    // The command has made requests of its own. This one is audited after them, without running the command again.
    const [audited] = serveHttp(ctx.world.server, http, authentication, { ...at, call: () => results.shift() })
    ctx.world = { ...ctx.world, server: audited }
  }
  const response = toClientResponse(ctx, served, at)
  return stream.hasEnded ? { ...response, headers: { ...response.headers, 'x-stream-ended': 'true' } } : response
}

/**
 * Serves a request at the API server of a machine, or else at the control plane endpoint. A cached response never reaches
 * the server, so it is read from a copy of the context and has no latency.
 */
export const serveApiRequest = (ctx: RequestContext, request: HttpRequest, machine?: string): HttpResponse =>
  request.isCached ? { ...serve({ ...ctx }, request, machine), after: 0 } : serve(ctx, request, machine)
