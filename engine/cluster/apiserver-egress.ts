/** Outbound requests from the API server: proxying to Pods, and calling webhooks by URL. */

import { failure, type Status } from '../api/status.ts'
import type { WebhookCall } from '../apiserver/admission/policies/webhooks.ts'
import type { ProxiedRequest, ProxyCall, ProxyResponse } from '../apiserver/subresources/proxy.ts'
import { getObject } from '../etcd/store.ts'
import { GO_DIAL_ERRORS } from '../images/http-clients.ts'
import { isFetchFailure } from '../images/program.ts'
import { connect } from '../node/network/trace.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { hasSorted, sortedKeys } from '../std/sorted.ts'
import { arrivedAt, failureOf, isAddress, machinesOf, reachedServer } from './network.ts'
import { callPodServer } from './pod-connections.ts'
import type { Routes } from './routes.ts'
import type { World } from './world.ts'

type OnNode = {
  readonly metadata: { readonly uid: string }
  readonly spec?: { readonly nodeName?: string }
  readonly status?: { readonly podIP?: string }
}

const API_SERVER = '172.18.0.2:40000'

const requestFor = ({ method, path, headers, body }: ProxiedRequest, local: string): HttpRequest => ({
  method,
  path: path.startsWith('/') ? path : `/${path}`,
  headers,
  body,
  remote: API_SERVER,
  local,
})

const dialError = (address: string, error: keyof typeof GO_DIAL_ERRORS): Status =>
  failure(503, 'ServiceUnavailable', `error trying to reach service: dial tcp ${address}: ${GO_DIAL_ERRORS[error]}`)

const toProxyResponse = ({ code, headers = [], body, after }: HttpResponse): ProxyResponse => ({
  code,
  ...(after && { after }),
  headers: { 'Content-Type': 'text/plain; charset=utf-8', ...Object.fromEntries(headers) },
  body,
})

export function proxyToPod(routes: Routes, world: World, query: ProxyCall): readonly [World, ProxyResponse | Status] {
  const { namespace, pod, port, request } = query
  const found = getObject(world.server.store, 'pods', `${namespace}/${pod}`) as OnNode | undefined
  const machine = found?.spec?.nodeName ?? ''
  const address = `${found?.status?.podIP ?? ''}:${port}`
  if (!found || hasSorted(world.faults.down, machine)) return [world, dialError(address, 'unreachable')]
  const [after, response] = callPodServer(
    routes,
    world,
    { machine, pod: found.metadata.uid, port },
    requestFor(request, address),
  )
  return [after, isFetchFailure(response) ? dialError(address, response.error) : toProxyResponse(response)]
}

type WebhookResponse = ProxyResponse | { readonly problem: string }

const URL = /^https:\/\/([^:/]+)(?::(\d+))?(.*)$/

/**
 * Calls a webhook by IP address, through a node's network. Returns undefined for host names, which do not resolve
 * there.
 */
function callWebhook(
  routes: Routes,
  world: World,
  { url, body }: WebhookCall,
): readonly [World, WebhookResponse | undefined] {
  const [, host = '', port = '443', path = ''] = URL.exec(url) ?? []
  const node = sortedKeys(world.machines).find((name) => !hasSorted(world.faults.down, name))
  if (!isAddress(host) || node === undefined) return [world, undefined]
  const from = { of: 'machine', node } as const
  const connection = connect(machinesOf(world), from, host, Number(port), 'tcp', { attempt: world.happened })
  const to = reachedServer(world, connection)
  const errorMessageOf = (error: keyof typeof GO_DIAL_ERRORS) =>
    error === 'timeout' ? 'context deadline exceeded' : `dial tcp ${host}:${port}: ${GO_DIAL_ERRORS[error]}`
  if (!to) return [world, { problem: errorMessageOf(failureOf(connection, host).error) }]
  const headers = [['Content-Type', 'application/json']] as const
  const request = {
    ...requestFor({ scheme: 'https', port, path, asked: path, method: 'POST', headers, body }, to.local),
    isSecure: true,
  }
  const [after, response] = callPodServer(routes, world, to, arrivedAt(to, request))
  return [after, isFetchFailure(response) ? { problem: errorMessageOf(response.error) } : toProxyResponse(response)]
}

/** Performs a proxy or webhook call, which can change the state of the called Pod. */
export function performEgressCall(
  routes: Routes,
  ctx: { world: World },
  service: 'proxy' | 'webhook',
  query: unknown,
): unknown {
  const [world, response] =
    service === 'proxy'
      ? proxyToPod(routes, ctx.world, query as ProxyCall)
      : callWebhook(routes, ctx.world, query as WebhookCall)
  ctx.world = world
  return response
}

export const isEgressCall = (service: string): service is 'proxy' | 'webhook' =>
  service === 'proxy' || service === 'webhook'
