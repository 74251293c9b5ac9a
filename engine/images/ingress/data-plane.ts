/**
 * The request handling that both Ingress controllers share: routing, rewrites and canaries, in nginx's order of phases.
 *
 * Upstream: rootfs/etc/nginx/template/nginx.tmpl of github.com/kubernetes/ingress-nginx
 */

import type { ConfigMap, Ingress, Service } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { serversOf } from '../../controllers/ingress/backends.ts'
import { certificateFor } from '../../controllers/ingress/certificates.ts'
import { INGRESSES, isManagedBy } from '../../controllers/ingress/ingress-class.ts'
import { byAge } from '../../controllers/ingress/precedence.ts'
import { locationsOf, matchesPath, type PathMatcher, type Route, routeFor } from '../../controllers/ingress/routes.ts'
import {
  type ConfigData,
  hasServiceUpstream,
  isCanary,
  isEnabled,
  type Settings,
  settingsOf,
} from '../../controllers/ingress/settings.ts'
import { wildcardOf, withoutPort } from '../../std/host.ts'
import { type HttpRequest, type HttpResponse, pathOf } from '../../std/http.ts'
import { raiseRefusal } from '../../std/notice.ts'
import { matchPath, withinMatchLimit } from '../nginx/location-pattern.ts'
import type { ProgramHost } from '../program.ts'
import { ingressBackendsOf } from '../proxy-backends.ts'
import type { ProxyPlan, WeightedBackend } from '../proxy-plan.ts'
import { withForwardedHeaders } from '../reverse-proxy.ts'
import { checkBodySize, checkPassword, checkSource, type Rejection } from './access.ts'
import { type Backend, backendScheme, balance, hasSessionWith, upstreamPolicyOf } from './balancer.ts'
import { canaryShare } from './canary.ts'
import { appRootRedirect, fixedRedirect, hostOf, httpsRedirect } from './redirects.ts'

/** What distinguishes one Ingress controller from the other. */
export interface DataPlane {
  /** The `spec.controller` of its IngressClasses. */
  readonly controller: string
  /** The namespace and name of its ConfigMap. */
  readonly configMap: (argv: readonly string[]) => string
  readonly defaults: ConfigData
  readonly errorPage: (code: number, explanation: string) => HttpResponse
}

/** Paths are regular expressions if `use-regex` or `rewrite-target` is set. */
export function usesRegex(ingress: Ingress): boolean {
  const settings = settingsOf(ingress)
  return isEnabled(settings, 'use-regex') || settings('rewrite-target') !== undefined
}

const matchesRegex: PathMatcher = (rule, path) => matchPath(`^${rule.path ?? '/'}`, path, true) !== undefined

/** One Ingress with regular expressions turns all paths of its host into regular expressions. */
export const pathMatcherOf = (ofHost: readonly Ingress[]): PathMatcher =>
  ofHost.some(usesRegex) ? matchesRegex : matchesPath

/** Applies `rewrite-target`, where `$2` stands for the second capture group of the path. */
function rewritePath(settings: Settings, { path = '/' }: Route, request: HttpRequest): string {
  const target = settings('rewrite-target')
  if (target === undefined || target === path) return request.path
  const match = matchPath(`^${path}`, pathOf(request), true)
  const groups = match ? [match, ...match.groups] : []
  const query = request.path.slice(pathOf(request).length)
  const rewritten = target.replace(/\$(\d)/g, (_all, number) => groups[Number(number)]?.text ?? '')
  return rewritten + (rewritten.includes('?') ? query.replace('?', '&') : query)
}

function upstreamRequest(settings: Settings, route: Route, request: HttpRequest): HttpRequest {
  const vhost = settings('upstream-vhost')
  const prefix = settings('x-forwarded-prefix')
  const headers = request.headers.map(
    ([name, value]) => [name, name.toLowerCase() === 'host' ? (vhost ?? value) : value] as const,
  )
  if (prefix) headers.push(['X-Forwarded-Prefix', prefix])
  return { ...request, path: rewritePath(settings, route, request), headers }
}

/** The backend with its endpoints, or why it has none. */
function backendOf(view: View, { ingress, backend: { service } }: Route): Backend | string {
  if (!service) return raiseRefusal('kubefold does not model resource backends')
  const { namespace } = ingress.metadata
  const servers = serversOf(view, namespace!, service, hasServiceUpstream(view, ingress))
  const name = `${namespace}-${service.name}-${service.port?.name ?? service.port?.number}`
  if (typeof servers !== 'string') return { name, servers }
  const isExternal = view.get<Service>('services', `${namespace}/${service.name}`)?.spec.type === 'ExternalName'
  return isExternal ? raiseRefusal(servers) : servers
}

/** The oldest canary with the host, path and path type of the main rule. Further canaries get no traffic. */
function canaryOf(ingresses: readonly Ingress[], { title }: Route): Route | undefined {
  const canaries = ingresses.filter(isCanary).toSorted(byAge)
  return canaries.flatMap(locationsOf).find((location) => location.title === title)
}

export interface Exchange {
  readonly view: View
  readonly ingresses: readonly Ingress[]
  readonly configs: readonly ConfigData[]
  readonly request: HttpRequest
}

interface Canary {
  readonly route: Route
  readonly backend: Backend
  readonly share: number
}

/** A canary replaces only the backend, and only while it has endpoints. A session stays with its backend. */
function activeCanary({ view, ingresses, request }: Exchange, mainRoute: Route, main: Backend): Canary | undefined {
  const route = canaryOf(ingresses, mainRoute)
  if (!route) return undefined
  const backend = backendOf(view, route)
  const settings = settingsOf(mainRoute.ingress)
  if (typeof backend === 'string' || hasSessionWith(main, settings, request)) return undefined
  const share = hasSessionWith(backend, settings, request) ? 1 : canaryShare(settingsOf(route.ingress), request)
  return { route, backend, share }
}

/** The Ingresses with rules for the most specific host that matches. */
export function ingressesOfHost(ingresses: readonly Ingress[], name: string): readonly Ingress[] {
  const withHost = (hostName: string) =>
    ingresses.filter(({ spec }) => spec.rules?.some(({ host = '' }) => host === hostName))
  return [name, wildcardOf(name), ''].map(withHost).find(({ length }) => length > 0) ?? []
}

interface Decision {
  readonly route: Route
  readonly settings: Settings
  readonly backend: Backend | string
  readonly canary: Canary | undefined
}

/** The part of the routing that depends neither on chance nor on who the client is. */
function decide(exchange: Exchange): Decision | Rejection {
  const { view, ingresses, configs, request } = exchange
  const name = hostOf(request)
  const path = pathOf(request)
  const main = ingresses.filter((ingress) => !isCanary(ingress))
  const ofHost = ingressesOfHost(main, name)
  const toAppRoot = appRootRedirect(ofHost, request)
  if (toAppRoot) return toAppRoot
  const route = routeFor(main, name, path, pathMatcherOf(ofHost))
  if (!route) return { code: 404, explanation: `no Ingress rule matches ${name}${path}` }
  const settings = settingsOf(route.ingress, ...configs)
  const early =
    checkBodySize(settings, request) ?? fixedRedirect(settings, request) ?? httpsRedirect(settings, ofHost, request)
  if (early) return early
  const backend = backendOf(view, route)
  const canary = typeof backend === 'string' ? undefined : activeCanary(exchange, route, backend)
  return { route, settings, backend, canary }
}

export interface AppliedIngress {
  readonly ingress: Ingress
  readonly settings: Settings
}

/** Undefined if no rule matches the request, or if the controller redirects it. */
export function appliedIngress(exchange: Exchange): AppliedIngress | undefined {
  const decision = withinMatchLimit(() => decide(exchange))
  return 'code' in decision ? undefined : { ingress: decision.route.ingress, settings: decision.settings }
}

/** Plans for clients that have an allowed address and a valid password. */
export function planIngress(exchange: Exchange): ProxyPlan {
  const decision = withinMatchLimit(() => decide(exchange))
  if ('code' in decision) return decision
  const { route, settings, canary } = decision
  const forwarded = withForwardedHeaders(upstreamRequest(settings, route, exchange.request))
  const request = { ...forwarded, isSecure: false, ...backendScheme(route.ingress) }
  const weighted = (to: Route, share: number): readonly WeightedBackend[] =>
    ingressBackendsOf(exchange.view, to).map((backend) => ({ ...backend, share: share * backend.share, request }))
  const backends = canary
    ? [...weighted(route, 1 - canary.share), ...weighted(canary.route, canary.share)]
    : weighted(route, 1)
  return { backends, ...upstreamPolicyOf(settings) }
}

function routeRequest(exchange: Exchange, host: ProgramHost): HttpResponse | Rejection {
  const decision = decide(exchange)
  if ('code' in decision) return decision
  const { view, request } = exchange
  const { route, settings, backend, canary } = decision
  if (typeof backend === 'string') return { code: 503, explanation: backend }
  const isForCanary = canary && host.draw('canary', request.remote, request.path) < canary.share
  return (
    checkSource(settings, request) ??
    checkPassword(view, route.ingress, settings, request) ??
    balance(
      isForCanary ? canary.backend : backend,
      settings,
      route.path ?? '/',
      upstreamRequest(settings, route, request),
      host,
      backendScheme(route.ingress),
    )
  )
}

function render({ errorPage }: DataPlane, result: HttpResponse | Rejection): HttpResponse {
  if (!('explanation' in result)) return result
  const { explanation, headers = [], ...rest } = result
  const page = errorPage(result.code, explanation)
  return { ...page, ...rest, headers: [...(page.headers ?? []), ...headers] }
}

/** A request, and the configuration of the controller with this command line. */
export const exchangeOf = (plane: DataPlane, view: View, argv: readonly string[], request: HttpRequest): Exchange => ({
  view,
  ingresses: view.list<Ingress>(INGRESSES).filter((ingress) => isManagedBy(plane.controller, view, ingress)),
  configs: [view.get<ConfigMap>('configmaps', plane.configMap(argv))?.data ?? {}, plane.defaults],
  request,
})

export function serveIngress(plane: DataPlane, port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const exchange = exchangeOf(plane, host.watchedView(), host.argv, request)
  const { view, ingresses } = exchange
  const response = withinMatchLimit(() => render(plane, routeRequest(exchange, host)))
  return port === 443
    ? { ...response, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : response
}
