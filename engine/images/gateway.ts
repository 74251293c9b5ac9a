/**
 * The data plane of a Gateway: a reverse proxy on the listeners' ports that routes requests by the attached HTTPRoutes.
 * `--gateway=NAMESPACE/NAME` selects the Gateway; `--http=80` and `--https=443` set the ports.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1/httproute_types.go
 * Left out: 421 Misdirected Request for a connection that is reused for another host.
 */
import type { View } from '../client/controller.ts'
import { answered, filtered, redirected } from '../controllers/gateway/filters.ts'
import { type Choice, choiceAt, listenerFor } from '../controllers/gateway/matching.ts'
import {
  type BackendReference,
  type Filter,
  GATEWAYS,
  type Gateway,
  type HttpRoute,
  isRefusal,
  type Listener,
  type RouteRule,
} from '../controllers/gateway/objects.ts'
import { certificateOf, serviceOf } from '../controllers/gateway/references.ts'
import { permission, shared } from '../controllers/gateway/sharing.ts'
import { serversOf } from '../controllers/ingress/backends.ts'
import { parseDuration } from '../std/duration.ts'
import { withoutPort } from '../std/host.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { headerOf, pathOf } from '../std/http.ts'
import type { Millis } from '../std/time.ts'
import { passingOn, passTo, problem } from './passing-on.ts'
import type { ProgramHost } from './program.ts'

const valuesOf = ({ argv }: ProgramHost, flag: string): readonly string[] =>
  argv.flatMap((word) => (word.startsWith(`--${flag}=`) ? [word.slice(flag.length + 3)] : []))

/** Picks a backend at random, in proportion to its weight. */
function drawn(backends: readonly BackendReference[], chance: number): BackendReference | undefined {
  const all = backends.reduce((sum, { weight = 1 }) => sum + weight, 0)
  let left = chance * all
  return backends.find(({ weight = 1 }) => {
    left -= weight
    return left < 0
  })
}

/** The shorter of the rule's two timeouts. Zero or unset means no timeout. */
function patienceOf({ timeouts = {} }: RouteRule): Millis {
  const times = [timeouts.request, timeouts.backendRequest].map((text) => parseDuration(text ?? '0') as number)
  return Math.min(...times.map((time) => time || Number.POSITIVE_INFINITY))
}

/** Proxies the request to the backend Service, or returns an error response. */
function askBackend(
  view: View,
  route: HttpRoute,
  to: BackendReference,
  request: HttpRequest,
  host: ProgramHost,
  patience?: Millis,
) {
  const service = serviceOf(view, route, to)
  if (isRefusal(service)) return problem(500, service.message)
  const { namespace, name } = service.metadata
  const servers = serversOf(view, namespace!, { name, port: { number: to.port! } })
  return typeof servers === 'string' ? problem(503, servers) : passTo(servers, request, host, patience)
}

/** Applies RequestMirror filters. Responses to mirrored requests are ignored. */
function copy(view: View, route: HttpRoute, filters: readonly Filter[], request: HttpRequest, host: ProgramHost): void {
  for (const [at, { requestMirror }] of filters.entries()) {
    if (!requestMirror) continue
    const { backendRef, percent = 100, fraction = { numerator: percent } } = requestMirror
    const part = fraction.numerator / (fraction.denominator ?? 100)
    if (host.draw('copy', at, request.remote) < part) askBackend(view, route, backendRef, request, host)
  }
}

function passOn(view: View, { route, rule, match }: Choice, request: HttpRequest, host: ProgramHost): HttpResponse {
  const backend = drawn(rule.backendRefs ?? [], host.draw('backend', request.remote, pathOf(request)))
  if (!backend) return problem(500, `route ${route.metadata.name} has no backend`)
  const filters = backend.filters ?? []
  const sent = filtered(request, match, filters)
  copy(view, route, [...(rule.filters ?? []), ...filters], sent, host)
  return answered(askBackend(view, route, backend, sent, host, patienceOf(rule)), filters)
}

function answerBy(view: View, gateway: Gateway, listener: Listener, request: HttpRequest, host: ProgramHost) {
  const name = withoutPort(headerOf(request, 'host')).toLowerCase()
  const choice = choiceAt(view, gateway, listener, name, request)
  if (!choice) return problem(404, `no route matches ${name}${pathOf(request)}`)
  const filters = choice.rule.filters ?? []
  const allowed = permission(request, filters)
  if (allowed) return allowed
  const redirect = filters.find((one) => one.requestRedirect)?.requestRedirect
  if (redirect) return answered(redirected(request, choice.match, listener, redirect), filters)
  const answer = passOn(view, choice, filtered(request, choice.match, filters), host)
  return shared(request, answered(answer, filters), filters)
}

/** The certificate of the listener that matches the client's SNI name. */
function certificateAt(view: View, gateway: Gateway, port: number, request: HttpRequest): string | undefined {
  const dialled = withoutPort(request.dialled ?? request.local)
  const listener =
    listenerFor(view, gateway, port, dialled) ?? gateway.spec.listeners.find((listener) => listener.port === port)
  const [reference] = listener?.tls?.certificateRefs ?? []
  const text = reference && certificateOf(view, gateway, reference)
  return isRefusal(text) ? undefined : text
}

function answer(port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const view = host.watchedView()
  const gateway = view.get<Gateway>(GATEWAYS, valuesOf(host, 'gateway')[0] ?? '')
  const name = withoutPort(headerOf(request, 'host')).toLowerCase()
  const listener = gateway && listenerFor(view, gateway, port, name)
  const response = listener
    ? answerBy(view, gateway, listener, request, host)
    : problem(404, `no listener on port ${port} matches host ${name}`)
  const certificate = gateway && request.isSecure ? certificateAt(view, gateway, port, request) : undefined
  return certificate === undefined ? response : { ...response, certificate }
}

export const gateway = passingOn({
  ports: (host) => ['http', 'https'].flatMap((protocol) => valuesOf(host, protocol)).map(Number),
  isSecure: (port, host) => valuesOf(host, 'https').includes(String(port)),
  answer,
})
