/**
 * The proxy subresource of Pods, Services and Nodes, as in `…/pods/http:web:8080/proxy/path`.
 *
 * Upstream: pkg/registry/core/{pod,service}/rest, staging/src/k8s.io/apimachinery/pkg/util/proxy
 * Left out: node ports other than the kubelet's; TLS to the backend.
 */

import { type Draft, type KubeObject, keyOf } from '../../api/object.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import type { EndpointSubset, Endpoints, Node, Pod, Service } from '../../api/types.generated.ts'
import { getObject, type Store } from '../../etcd/store.ts'
import type { Millis } from '../../std/time.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { badRequest, notFound } from '../refusals.ts'
import type { AtServer } from '../server.ts'
import { authorize } from '../stages/authorize.ts'
import { find } from '../stages/find.ts'
import type { Door } from './door.ts'

export interface ProxiedRequest {
  /** `http`, `https`, or nothing. */
  readonly scheme: string
  readonly port: string
  /** The path and query to forward. It has no leading slash if the client sent none. */
  readonly path: string
  /** The original request path. */
  readonly asked: string
  readonly method: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string
}

export interface ProxyQuestion {
  readonly namespace: string
  readonly pod: string
  readonly port: number
  readonly request: ProxiedRequest
}

export interface ProxyAnswer {
  readonly code: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** The backend's latency. */
  readonly after?: Millis
}

const unavailable = (message: string): Status => failure(503, 'ServiceUnavailable', message)

interface Target {
  readonly pod: string
  readonly port: number
}

const HTTP_PORT = 80
const NOT_ALLOWED = badRequest('address not allowed')

/** The requested port, or the Pod's first declared port. */
function podTarget({ old }: Exchange, { port }: ProxiedRequest): Target | Status {
  const { metadata, spec, status } = old as Pod
  if (!status?.podIP) return NOT_ALLOWED
  const declared = spec?.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort
  return { pod: metadata.name, port: port === '' ? (declared ?? HTTP_PORT) : Number(port) }
}

/** Resolves a Service port number to the name that Endpoints use. */
function portName({ spec, metadata }: Service, port: string): string | Status {
  if (!/^\d+$/.test(port)) return port
  const found = spec?.ports?.find((one) => one.port === Number(port))
  return found ? (found.name ?? '') : unavailable(`no service port ${port} found for service "${metadata.name}"`)
}

/** Picks a random ready endpoint of the Service. */
export function targetBehind(store: Store, service: Service, port: string, at: AtServer): Target | Status {
  const name = portName(service, port)
  if (isStatus(name)) return name
  const key = keyOf(service as KubeObject)
  const endpoints = getObject(store, 'endpoints', key) as Endpoints | undefined
  if (!endpoints) return notFound({ group: '', plural: 'services' }, service.metadata.name)
  const found = (endpoints.subsets ?? []).flatMap((subset) => targetsIn(subset, name))
  const drawn = at.draw('proxied to', key, at.now, store.revision)
  return (
    found[Math.floor(drawn * found.length)] ??
    unavailable(`no endpoints available for service "${service.metadata.name}"`)
  )
}

function targetsIn({ addresses = [], ports = [] }: EndpointSubset, name: string): readonly Target[] {
  const port = ports.find((one) => (one.name ?? '') === name)?.port
  if (port === undefined) return []
  return addresses.flatMap(({ targetRef }) => (targetRef?.kind === 'Pod' ? { pod: targetRef.name ?? '', port } : []))
}

/** A GET of an empty path is redirected to add a slash, so that relative links work. */
const wantsSlash = ({ method, path }: ProxiedRequest): boolean =>
  !path.startsWith('/') && (method === 'GET' || method === 'HEAD')

function withSlash({ asked }: ProxiedRequest): ProxyAnswer {
  const [path = '', query] = asked.split('?')
  return { code: 301, headers: { Location: `${path}/${query === undefined ? '' : `?${query}`}` }, body: '' }
}

const LINK = /(<[^>]*\s(?:href|src|action|background|cite|data|longdesc|poster)\s*=\s*")(\/(?!\/)[^"]*")/gi

/** Rewrites root-relative links in HTML to go through the proxy. */
function withOwnLinks(answer: ProxyAnswer, { asked }: ProxiedRequest): ProxyAnswer {
  if (!answer.headers['Content-Type']?.startsWith('text/html')) return answer
  const root = /^[^?]*?\/proxy(?=[/?]|$)/.exec(asked)?.[0] ?? ''
  return { ...answer, body: answer.body.replace(LINK, (_all, front: string, link: string) => front + root + link) }
}

const passOn: Stage = (exchange, _server, at) => {
  const request = exchange.request.body as Draft as unknown as ProxiedRequest
  const isService = exchange.resource.name === 'services'
  const target = isService
    ? targetBehind(exchange.store, exchange.old as Service, request.port, at)
    : podTarget(exchange, request)
  if (isStatus(target)) return target
  const question: ProxyQuestion = { namespace: exchange.request.namespace ?? '', ...target, request }
  const answer = wantsSlash(request) ? withSlash(request) : (at.call?.('proxy', question) as ProxyAnswer | Status)
  if (answer === undefined) return unavailable('error trying to reach service: no response')
  if (isStatus(answer)) return answer
  const { code, headers, body } = withOwnLinks(answer, request)
  return { ...exchange, response: { code, headers, body: body as never } }
}

const LOOPBACK = /^(127\.|::1$|localhost$)/

const KUBELET_PORT = '10250'

/** Proxies to a kubelet. Loopback addresses are rejected. */
const pagesOfKubelet: Stage = (exchange, _server, at) => {
  const { metadata, status } = exchange.old as Node
  if (status?.addresses?.some(({ address }) => LOOPBACK.test(address))) return NOT_ALLOWED
  const request = exchange.request.body as Draft as unknown as ProxiedRequest
  if (request.port !== '' && request.port !== KUBELET_PORT)
    return failure(501, '', `kubefold does not model proxying to node port ${request.port}, only to the kubelet`)
  if (wantsSlash(request)) return { ...exchange, response: withSlash(request) as never }
  const answer = at.behind?.({ program: 'kubelet', machine: metadata!.name, path: request.path })
  if (!answer) return unavailable('error trying to reach service: no response')
  if (isStatus(answer.body)) return answer.body
  const { code, body, contentType = 'application/json' } = answer
  return { ...exchange, response: { code, headers: { 'Content-Type': contentType }, body: body as never } }
}

const plans = (stage: Stage): Door['plans'] => {
  const plan = [authorize, find, stage]
  return { get: plan, create: plan, update: plan, patch: plan, delete: plan }
}

export const proxyDoors: readonly Door[] = [
  { resources: ['pods', 'services'], subresource: 'proxy', plans: plans(passOn) },
  { resources: ['nodes'], subresource: 'proxy', plans: plans(pagesOfKubelet) },
]
