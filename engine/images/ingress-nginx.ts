/**
 * The ingress-nginx controller: routes requests with nginx's error pages, honors the common annotations (rewrite,
 * canary, SSL redirect) and serves the validating admission webhook for Ingresses.
 *
 * Upstream: github.com/kubernetes/ingress-nginx
 * Left out: other annotations (the webhook warns about them); the controller's ConfigMap.
 */

import type { Container, Ingress } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { serversOf } from '../controllers/ingress/backends.ts'
import { certificateFor } from '../controllers/ingress/certificates.ts'
import { INGRESSES, isManagedBy, NGINX_CONTROLLER } from '../controllers/ingress/ingress-class.ts'
import { matchesPath, type PathMatcher, type Route, routeFor } from '../controllers/ingress/routes.ts'
import { withoutPort } from '../std/host.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { headerOf, pathOf } from '../std/http.ts'
import { matchPath, patternProblem, withinMatchLimit } from './nginx/location-pattern.ts'
import { errorPage } from './nginx/request-handler.ts'
import type { Program, ProgramHost } from './program.ts'
import { proxyTo, reverseProxy } from './reverse-proxy.ts'

const PREFIX = 'nginx.ingress.kubernetes.io/'

const annotationOf = ({ metadata }: Ingress, name: string): string | undefined => metadata.annotations?.[PREFIX + name]

const isEnabled = (ingress: Ingress, name: string): boolean => annotationOf(ingress, name) === 'true'

const hostOf = (request: HttpRequest): string => withoutPort(headerOf(request, 'host'))

/** Paths are regular expressions if `use-regex` or `rewrite-target` is set. */
const usesRegex = (ingress: Ingress): boolean =>
  isEnabled(ingress, 'use-regex') || annotationOf(ingress, 'rewrite-target') !== undefined

const matches: PathMatcher = (rule, requestPath, ingress) =>
  usesRegex(ingress)
    ? matchPath(`^${rule.path ?? '/'}`, requestPath, true) !== undefined
    : matchesPath(rule, requestPath, ingress)

/** Applies `rewrite-target`, where `$2` stands for the second capture group of the path. */
function rewritePath(request: HttpRequest, { ingress, path = '/' }: Route): HttpRequest {
  const target = annotationOf(ingress, 'rewrite-target')
  if (!target) return request
  const match = matchPath(`^${path}`, pathOf(request), true)
  const groups = match ? [match, ...match.groups] : []
  const [, query] = request.path.split('?')
  const newPath = target.replace(/\$(\d)/g, (_all, number) => groups[Number(number)]?.text ?? '')
  return { ...request, path: query === undefined ? newPath : `${newPath}?${query}` }
}

/** The canary header takes precedence; otherwise `canary-weight` percent of requests go to the canary. */
function isForCanary(ingress: Ingress, request: HttpRequest, { draw }: ProgramHost): boolean {
  const header = annotationOf(ingress, 'canary-by-header')
  const headerValue = header ? headerOf(request, header.toLowerCase()) : ''
  const value = annotationOf(ingress, 'canary-by-header-value')
  if (headerValue && (value === undefined ? headerValue === 'always' : headerValue === value)) return true
  if (headerValue === 'never') return false
  return draw('canary', request.remote, request.path) * 100 < Number(annotationOf(ingress, 'canary-weight') ?? 0)
}

/** A canary Ingress replaces only the backend. All other settings come from the main Ingress. */
function backendOf(main: Route, ingresses: readonly Ingress[], request: HttpRequest, host: ProgramHost): Route {
  const canary = routeFor(ingresses, hostOf(request), pathOf(request), matches)
  return canary && isForCanary(canary.ingress, request, host) ? canary : main
}

const redirect = (request: HttpRequest): HttpResponse => ({
  ...errorPage(308),
  headers: [
    ['Content-Type', 'text/html'],
    ['Location', `https://${hostOf(request)}${request.path}`],
  ],
})

/** A host listed in `spec.tls` redirects to HTTPS unless `ssl-redirect` is false. */
function requiresTls(ingress: Ingress, host: string): boolean {
  if (isEnabled(ingress, 'force-ssl-redirect')) return true
  return (
    annotationOf(ingress, 'ssl-redirect') !== 'false' && !!ingress.spec.tls?.some(({ hosts }) => hosts?.includes(host))
  )
}

function routeRequest(
  view: View,
  ingresses: readonly Ingress[],
  request: HttpRequest,
  host: ProgramHost,
): HttpResponse {
  const canaries = ingresses.filter((ingress) => isEnabled(ingress, 'canary'))
  const others = ingresses.filter((ingress) => !canaries.includes(ingress))
  const route = routeFor(others, hostOf(request), pathOf(request), matches)
  if (!route) return errorPage(404)
  if (!request.isSecure && requiresTls(route.ingress, hostOf(request))) return redirect(request)
  const { ingress, backend } = backendOf(route, canaries, request, host)
  const servers = backend.service && serversOf(view, ingress.metadata.namespace!, backend.service)
  return typeof servers === 'object' ? proxyTo(servers, rewritePath(request, route), host) : errorPage(503)
}

const SUPPORTED_ANNOTATIONS: ReadonlySet<string> = new Set([
  'canary',
  'canary-by-header',
  'canary-by-header-value',
  'canary-weight',
  'force-ssl-redirect',
  'rewrite-target',
  'ssl-redirect',
  'use-regex',
])

interface AdmissionReview {
  readonly apiVersion: string
  readonly kind: string
  readonly request: { readonly uid: string; readonly object: Ingress | null }
}

/** The webhook tests the generated configuration, so it denies a path that is not a valid regular expression. */
function invalidPathProblem(ingress: Ingress | null): string | undefined {
  const paths = ingress && usesRegex(ingress) ? (ingress.spec.rules ?? []).flatMap(({ http }) => http?.paths ?? []) : []
  return paths.map(({ path = '/' }) => patternProblem(`^${path}`)).find((problem) => problem !== undefined)
}

function handleAdmissionReview({ body }: HttpRequest): HttpResponse {
  const { apiVersion, kind, request } = JSON.parse(body) as AdmissionReview
  const warnings = Object.keys(request.object?.metadata.annotations ?? {})
    .filter((name) => name.startsWith(PREFIX) && !SUPPORTED_ANNOTATIONS.has(name.slice(PREFIX.length)))
    .map((name) => `kubefold does not model the annotation ${name}: it has no effect`)
  const problem = invalidPathProblem(request.object)
  const denial = problem && { status: { code: 400, message: `nginx: [emerg] ${problem}` } }
  const response = { uid: request.uid, allowed: !problem, ...denial, ...(warnings.length > 0 && { warnings }) }
  return {
    code: 200,
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ apiVersion, kind, response }),
  }
}

const WEBHOOK_PORT = 8443

function handle(port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  if (port === WEBHOOK_PORT) return handleAdmissionReview(request)
  const view = host.watchedView()
  const ingresses = view.list<Ingress>(INGRESSES).filter((ingress) => isManagedBy(NGINX_CONTROLLER, view, ingress))
  const response = withinMatchLimit(() => routeRequest(view, ingresses, request, host))
  return port === 443
    ? { ...response, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : response
}

const server = reverseProxy({ ports: [80, 443, WEBHOOK_PORT], isSecure: (port) => port === 443, handle })

const RULE = '-'.repeat(79)

const versionBanner = ({ image = '' }: Container): string => `${RULE}
NGINX Ingress controller
  Release:       ${/:(v[\w.-]+)/.exec(image)?.[1] ?? 'latest'}
  Repository:    https://github.com/kubernetes/ingress-nginx

${RULE}

`

export const ingressNginx: Program<string> = {
  run: (state, input, host) => {
    if (input.type !== 'start') return server.run(state, input, host)
    const stdout = versionBanner(host.container)
    if (host.argv.includes('--version')) return ['', { stdout, exit: 0 }]
    const [next, output] = server.run(state, input, host)
    return [next, { stdout, ...output }]
  },
}
