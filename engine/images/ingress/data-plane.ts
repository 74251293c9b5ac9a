/**
 * The request handling that both Ingress controllers share: routing, rewrites and canaries, in nginx's order of phases.
 *
 * Upstream: rootfs/etc/nginx/template/nginx.tmpl of github.com/kubernetes/ingress-nginx
 */
import type { ConfigMap, Ingress } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { serversOf } from '../../controllers/ingress/backends.ts'
import { certificateFor } from '../../controllers/ingress/certificates.ts'
import { INGRESSES, isManagedBy } from '../../controllers/ingress/ingress-class.ts'
import { byAge } from '../../controllers/ingress/precedence.ts'
import { locationsOf, matchesPath, type PathMatcher, type Route, routeFor } from '../../controllers/ingress/routes.ts'
import { type ConfigData, isCanary, isEnabled, type Settings, settingsOf } from '../../controllers/ingress/settings.ts'
import { wildcardOf, withoutPort } from '../../std/host.ts'
import { type HttpRequest, type HttpResponse, pathOf } from '../../std/http.ts'
import { matchPath, withinMatchLimit } from '../nginx/location-pattern.ts'
import type { ProgramHost } from '../program.ts'
import { checkBodySize, checkPassword, checkSource, type Rejection } from './access.ts'
import { type Backend, balance, hasSessionWith } from './balancer.ts'
import { isForCanary } from './canary.ts'
import { appRootRedirect, fixedRedirect, hostOf, httpsRedirect } from './redirects.ts'

/** What distinguishes one Ingress controller from the other. */
export interface DataPlane {
  /** The `spec.controller` of its IngressClasses. */
  readonly controller: string
  /** The namespace and name of its ConfigMap. */
  readonly configMap: (host: ProgramHost) => string
  readonly defaults: ConfigData
  readonly errorPage: (code: number, explanation: string) => HttpResponse
}

/** Paths are regular expressions if `use-regex` or `rewrite-target` is set. */
export function usesRegex(ingress: Ingress): boolean {
  const settings = settingsOf(ingress)
  return isEnabled(settings, 'use-regex') || settings('rewrite-target') !== undefined
}

const matchesRegex: PathMatcher = (rule, path) => matchPath(`^${rule.path ?? '/'}`, path, true) !== undefined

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
  const [vhost, prefix] = [settings('upstream-vhost'), settings('x-forwarded-prefix')]
  const headers = request.headers.map(
    ([name, value]) => [name, name.toLowerCase() === 'host' ? (vhost ?? value) : value] as const,
  )
  if (prefix) headers.push(['X-Forwarded-Prefix', prefix])
  return { ...request, path: rewritePath(settings, route, request), headers }
}

/** The backend with its endpoints, or why it has none. */
function backendOf(view: View, { ingress, backend: { service } }: Route): Backend | string {
  if (!service) return 'kubefold does not model resource backends'
  const { namespace } = ingress.metadata
  const servers = serversOf(view, namespace!, service)
  const name = `${namespace}-${service.name}-${service.port?.name ?? service.port?.number}`
  return typeof servers === 'string' ? servers : { name, servers }
}

/** The oldest canary with the host, path and path type of the main rule. Further canaries get no traffic. */
function canaryOf(ingresses: readonly Ingress[], { title }: Route): Route | undefined {
  const canaries = ingresses.filter(isCanary).toSorted(byAge)
  return canaries.flatMap(locationsOf).find((location) => location.title === title)
}

interface Exchange {
  readonly view: View
  readonly ingresses: readonly Ingress[]
  readonly configs: readonly ConfigData[]
  readonly request: HttpRequest
  readonly host: ProgramHost
}

/** A canary replaces only the backend, and only while it has endpoints. A session stays with its backend. */
function chooseBackend({ view, ingresses, request, host }: Exchange, route: Route, main: Backend): Backend {
  const canary = canaryOf(ingresses, route)
  const alternative = canary && backendOf(view, canary)
  const settings = settingsOf(route.ingress)
  if (typeof alternative !== 'object' || hasSessionWith(main, settings, request)) return main
  const isChosen =
    hasSessionWith(alternative, settings, request) ||
    isForCanary(settingsOf(canary!.ingress), request, host.draw('canary', request.remote, request.path))
  return isChosen ? alternative : main
}

/** The Ingresses with rules for the most specific host that matches. */
function ingressesOfHost(ingresses: readonly Ingress[], name: string): readonly Ingress[] {
  const withHost = (hostName: string) =>
    ingresses.filter(({ spec }) => spec.rules?.some(({ host = '' }) => host === hostName))
  return [name, wildcardOf(name), ''].map(withHost).find(({ length }) => length > 0) ?? []
}

function routeRequest(exchange: Exchange): HttpResponse | Rejection {
  const { view, ingresses, configs, request, host } = exchange
  const [name, path] = [hostOf(request), pathOf(request)]
  const main = ingresses.filter((ingress) => !isCanary(ingress))
  const ofHost = ingressesOfHost(main, name)
  const toAppRoot = appRootRedirect(ofHost, request)
  if (toAppRoot) return toAppRoot
  // One Ingress with regular expressions turns all paths of its host into regular expressions.
  const route = routeFor(main, name, path, ofHost.some(usesRegex) ? matchesRegex : matchesPath)
  if (!route) return { code: 404, explanation: `no Ingress rule matches ${name}${path}` }
  const settings = settingsOf(route.ingress, ...configs)
  const early =
    checkBodySize(settings, request) ?? fixedRedirect(settings, request) ?? httpsRedirect(settings, ofHost, request)
  if (early) return early
  const backend = backendOf(view, route)
  if (typeof backend === 'string') return { code: 503, explanation: backend }
  return (
    checkSource(settings, request) ??
    checkPassword(view, route.ingress, settings, request) ??
    balance(
      chooseBackend(exchange, route, backend),
      settings,
      route.path ?? '/',
      upstreamRequest(settings, route, request),
      host,
    )
  )
}

function render({ errorPage }: DataPlane, result: HttpResponse | Rejection): HttpResponse {
  if (!('explanation' in result)) return result
  const { explanation, headers = [], ...rest } = result
  const page = errorPage(result.code, explanation)
  return { ...page, ...rest, headers: [...(page.headers ?? []), ...headers] }
}

export function serveIngress(plane: DataPlane, port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const view = host.watchedView()
  const ingresses = view.list<Ingress>(INGRESSES).filter((ingress) => isManagedBy(plane.controller, view, ingress))
  const configs = [view.get<ConfigMap>('configmaps', plane.configMap(host))?.data ?? {}, plane.defaults]
  const response = withinMatchLimit(() => render(plane, routeRequest({ view, ingresses, configs, request, host })))
  return port === 443
    ? { ...response, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : response
}
