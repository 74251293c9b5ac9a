/** Outbound requests from the API server: proxying to Pods, and calling webhooks by URL. */
import { failure, type Status } from '../api/status.ts'
import type { WebhookQuestion } from '../apiserver/admission/policies/webhooks.ts'
import type { ProxiedRequest, ProxyAnswer, ProxyQuestion } from '../apiserver/subresources/proxy.ts'
import { getObject } from '../etcd/store.ts'
import { DIALLED } from '../images/http-clients.ts'
import { isFetchFailure } from '../images/program.ts'
import { connect } from '../node/network/trace.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { hasSorted, sortedKeys } from '../std/sorted.ts'
import { askServer } from './asking-servers.ts'
import { arrivedAt, failureOf, isAddress, machinesOf, reachedServer } from './network.ts'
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

const notReached = (address: string, error: keyof typeof DIALLED): Status =>
  failure(503, 'ServiceUnavailable', `error trying to reach service: dial tcp ${address}: ${DIALLED[error]}`)

const answerOf = ({ code, headers = [], body, after }: HttpResponse): ProxyAnswer => ({
  code,
  ...(after && { after }),
  headers: { 'Content-Type': 'text/plain; charset=utf-8', ...Object.fromEntries(headers) },
  body,
})

export function passOn(world: World, question: ProxyQuestion): readonly [World, ProxyAnswer | Status] {
  const { namespace, pod, port, request } = question
  const found = getObject(world.server.store, 'pods', `${namespace}/${pod}`) as OnNode | undefined
  const machine = found?.spec?.nodeName ?? ''
  const address = `${found?.status?.podIP ?? ''}:${port}`
  if (!found || hasSorted(world.faults.down, machine)) return [world, notReached(address, 'unreachable')]
  const [after, answer] = askServer(world, { machine, pod: found.metadata.uid, port }, requestFor(request, address))
  return [after, isFetchFailure(answer) ? notReached(address, answer.error) : answerOf(answer)]
}

type WebhookAnswer = ProxyAnswer | { readonly problem: string }

const URL = /^https:\/\/([^:/]+)(?::(\d+))?(.*)$/

/**
 * Calls a webhook by IP address, through a node's network. Returns undefined for host names, which do not resolve
 * there.
 */
function askWebhook(world: World, { url, body }: WebhookQuestion): readonly [World, WebhookAnswer | undefined] {
  const [, host = '', port = '443', path = ''] = URL.exec(url) ?? []
  const node = sortedKeys(world.machines).find((name) => !hasSorted(world.faults.down, name))
  if (!isAddress(host) || node === undefined) return [world, undefined]
  const from = { of: 'machine', node } as const
  const made = connect(machinesOf(world), from, host, Number(port), 'tcp', { attempt: world.happened })
  const to = reachedServer(world, made)
  const problemOf = (error: keyof typeof DIALLED) =>
    error === 'timeout' ? 'context deadline exceeded' : `dial tcp ${host}:${port}: ${DIALLED[error]}`
  if (!to) return [world, { problem: problemOf(failureOf(made, host).error) }]
  const headers = [['Content-Type', 'application/json']] as const
  const request = {
    ...requestFor({ scheme: 'https', port, path, asked: path, method: 'POST', headers, body }, to.local),
    isSecure: true,
  }
  const [after, answer] = askServer(world, to, arrivedAt(to, request))
  return [after, isFetchFailure(answer) ? { problem: problemOf(answer.error) } : answerOf(answer)]
}

/** Performs a proxy or webhook call, which can change the state of the called Pod. */
export function askOthers(desk: { world: World }, service: 'proxy' | 'webhook', question: unknown): unknown {
  const [world, answer] =
    service === 'proxy'
      ? passOn(desk.world, question as ProxyQuestion)
      : askWebhook(desk.world, question as WebhookQuestion)
  desk.world = world
  return answer
}

export const isForOthers = (service: string): service is 'proxy' | 'webhook' =>
  service === 'proxy' || service === 'webhook'
