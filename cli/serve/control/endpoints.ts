/**
 * Serves the control endpoints, through which `kubefold ctl` pauses, advances, snapshots and injects faults into a simulated cluster. Only
 * administrators may call them, and operations that change the cluster run one after another.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { failure, type Status } from '../../../engine/api/status.ts'
import { answerHttp } from '../../../engine/cluster/api-endpoint.ts'
import { timestamp } from '../../../engine/std/time.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import { authenticate, internalError, reportBug, type ServerContext } from '../handler.ts'
import { httpRequestFrom } from '../node-http.ts'
import { type Controlled, OPERATIONS, type Outcome } from './operations.ts'
import { type ClusterStatus, CONTROL_HEADER, CONTROL_PATH } from './protocol.ts'

const REVIEW_PATH = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'

const REVIEW = JSON.stringify({
  apiVersion: 'authorization.k8s.io/v1',
  kind: 'SelfSubjectAccessReview',
  spec: { resourceAttributes: { verb: '*', group: '*', resource: '*' } },
})

const FORBIDDEN =
  'only a cluster administrator may control the simulation. Use the kubeconfig that the server wrote, or bind the ClusterRole cluster-admin to this user'

/** A snapshot has every Secret and a restore replaces every object, so the user must be allowed every verb on every resource. */
function denial(ctx: ServerContext, incoming: IncomingMessage): Status | undefined {
  const user = authenticate(incoming, ctx.tokens)
  const { headers } = httpRequestFrom(incoming, Buffer.alloc(0))
  const request = {
    method: 'POST',
    path: REVIEW_PATH,
    headers: { ...headers, accept: 'application/json', 'content-type': 'application/json' },
    body: REVIEW,
  }
  // No review for these users, so that they can repair a cluster whose admission or authorization is broken.
  if (user?.groups.includes('system:masters') && !headers['impersonate-user']) return undefined
  const [, { code, body }] = answerHttp(ctx.live.now(), { type: 'http/arrived', request, ...(user && { user }) })
  if (code === 401) return failure(401, 'Unauthorized', 'Unauthorized')
  const isAllowed = (body as { readonly status?: { readonly allowed?: boolean } } | undefined)?.status?.allowed
  return isAllowed === true ? undefined : failure(403, 'Forbidden', FORBIDDEN)
}

const statusOf = (live: LiveWorld): ClusterStatus => ({
  kind: 'ClusterStatus',
  time: timestamp(live.now().now),
  paused: live.speed() === 0,
})

export const isControlRequest = ({ url = '' }: IncomingMessage): boolean => url.startsWith(CONTROL_PATH)

type Handler = (incoming: IncomingMessage, outgoing: ServerResponse) => Promise<void>

export function controlEndpoints(ctx: ServerContext, closeStreams: Controlled['closeStreams']): Handler {
  const target: Controlled = { live: ctx.live, speed: ctx.live.speed() || 1, closeStreams, faults: ctx.faults }
  let latest: Promise<unknown> = Promise.resolve()

  async function perform(incoming: IncomingMessage): Promise<Outcome> {
    const denied = denial(ctx, incoming)
    if (denied) return denied
    const { pathname, searchParams: query } = new URL(incoming.url!, 'https://localhost')
    const operation = OPERATIONS.get(pathname.slice(CONTROL_PATH.length))
    if (!operation) return failure(404, 'NotFound', `this server has no endpoint ${pathname}`)
    if (incoming.method !== operation.method)
      return failure(405, 'MethodNotAllowed', `${pathname} accepts only ${operation.method}`)
    const call = { query, body: await text(incoming), isCancelled: () => incoming.socket.destroyed }
    if (operation.method === 'GET') return operation.run(target, call)
    const outcome = latest.then(() => (call.isCancelled() ? undefined : operation.run(target, call)))
    latest = outcome.catch(() => {})
    return outcome
  }

  return async (incoming, outgoing) => {
    outgoing.on('error', () => {})
    const outcome = await perform(incoming).catch((error) => {
      if (!incoming.socket.destroyed) reportBug(incoming, error)
      return internalError(error)
    })
    if (incoming.socket.destroyed) return
    const code = typeof outcome === 'object' ? (outcome.code ?? 500) : 200
    outgoing.writeHead(code, { 'Content-Type': 'application/json', [CONTROL_HEADER]: 'v1' })
    outgoing.end(typeof outcome === 'string' ? outcome : `${JSON.stringify(outcome ?? statusOf(ctx.live))}\n`)
  }
}
