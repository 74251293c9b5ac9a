/**
 * ingress-nginx, the Ingress controller that most guides have one install: it answers in nginx's words, goes by the annotations that guides use,
 * and looks over Ingresses before they are written.
 *
 * Upstream: github.com/kubernetes/ingress-nginx
 * Left out: other annotations, of which it warns; its ConfigMap.
 */
import type { Container, Ingress } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { serversOf } from '../controllers/ingress/backends.ts'
import { certificateFor } from '../controllers/ingress/certificates.ts'
import { INGRESSES, isFor, NGINX_CONTROLLER } from '../controllers/ingress/mine.ts'
import { type Matches, matchesPath, type Route, routeFor } from '../controllers/ingress/routes.ts'
import { withoutPort } from '../std/host.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { headerOf, pathOf } from '../std/http.ts'
import { errorPage } from './nginx/sites.ts'
import { passingOn, passTo } from './passing-on.ts'
import type { Program, ProgramHost } from './program.ts'

const PREFIX = 'nginx.ingress.kubernetes.io/'

const noteOn = ({ metadata }: Ingress, name: string): string | undefined => metadata.annotations?.[PREFIX + name]

const isOn = (ingress: Ingress, name: string): boolean => noteOn(ingress, name) === 'true'

const nameIn = (request: HttpRequest): string => withoutPort(headerOf(request, 'host'))

// ---- paths ----

const patternOf = (path: string): RegExp => new RegExp(`^${path}`, 'i')

/** Paths are patterns where something is to be made of them. */
const matches: Matches = (rule, asked, ingress) =>
  isOn(ingress, 'use-regex') || noteOn(ingress, 'rewrite-target') !== undefined
    ? patternOf(rule.path ?? '/').test(asked)
    : matchesPath(rule, asked, ingress)

/** `/$2`: what the second pair of brackets found takes the place of the path. */
function rewritten(request: HttpRequest, { ingress, path = '/' }: Route): HttpRequest {
  const target = noteOn(ingress, 'rewrite-target')
  if (!target) return request
  const found = patternOf(path).exec(pathOf(request)) ?? []
  const [, query] = request.path.split('?')
  const made = target.replace(/\$(\d)/g, (_all, number) => found[Number(number)] ?? '')
  return { ...request, path: query === undefined ? made : `${made}?${query}` }
}

// ---- canaries ----

/** A header that says `always` or `never` decides; else so many of a hundred requests go there. */
function isForCanary(ingress: Ingress, request: HttpRequest, { draw }: ProgramHost): boolean {
  const header = noteOn(ingress, 'canary-by-header')
  const told = header ? headerOf(request, header.toLowerCase()) : ''
  const value = noteOn(ingress, 'canary-by-header-value')
  if (told && (value === undefined ? told === 'always' : told === value)) return true
  if (told === 'never') return false
  return draw('canary', request.remote, request.path) * 100 < Number(noteOn(ingress, 'canary-weight') ?? 0)
}

/** A canary takes only the place of the Pods: everything else is as the Ingress beside it says. */
function backendOf(main: Route, ingresses: readonly Ingress[], request: HttpRequest, host: ProgramHost): Route {
  const canary = routeFor(ingresses, nameIn(request), pathOf(request), matches)
  return canary && isForCanary(canary.ingress, request, host) ? canary : main
}

// ---- answers ----

const redirect = (request: HttpRequest): HttpResponse => ({
  ...errorPage(308),
  headers: [
    ['Content-Type', 'text/html'],
    ['Location', `https://${nameIn(request)}${request.path}`],
  ],
})

/** Who has a certificate for a name wants to be asked over TLS. */
function wantsTls(ingress: Ingress, host: string): boolean {
  if (isOn(ingress, 'force-ssl-redirect')) return true
  return noteOn(ingress, 'ssl-redirect') !== 'false' && !!ingress.spec.tls?.some(({ hosts }) => hosts?.includes(host))
}

function passOn(view: View, ingresses: readonly Ingress[], request: HttpRequest, host: ProgramHost): HttpResponse {
  const canaries = ingresses.filter((ingress) => isOn(ingress, 'canary'))
  const others = ingresses.filter((ingress) => !canaries.includes(ingress))
  const route = routeFor(others, nameIn(request), pathOf(request), matches)
  if (!route) return errorPage(404)
  if (!request.isSecure && wantsTls(route.ingress, nameIn(request))) return redirect(request)
  const { ingress, backend } = backendOf(route, canaries, request, host)
  const servers = backend.service && serversOf(view, ingress.metadata.namespace!, backend.service)
  return typeof servers === 'object' ? passTo(servers, rewritten(request, route), host) : errorPage(503)
}

// ---- before an Ingress is written ----

const MODELLED: ReadonlySet<string> = new Set([
  'canary',
  'canary-by-header',
  'canary-by-header-value',
  'canary-weight',
  'force-ssl-redirect',
  'rewrite-target',
  'ssl-redirect',
  'use-regex',
])

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request: { readonly uid: string; readonly object: Ingress | null }
}

function reviewed({ body }: HttpRequest): HttpResponse {
  const { apiVersion, kind, request } = JSON.parse(body) as Review
  const warnings = Object.keys(request.object?.metadata.annotations ?? {})
    .filter((name) => name.startsWith(PREFIX) && !MODELLED.has(name.slice(PREFIX.length)))
    .map((name) => `kubefold does not model the annotation ${name}: it has no effect`)
  const response = { uid: request.uid, allowed: true, ...(warnings.length > 0 && { warnings }) }
  return {
    code: 200,
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ apiVersion, kind, response }),
  }
}

const WEBHOOK_PORT = 8443

function answer(port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  if (port === WEBHOOK_PORT) return reviewed(request)
  const view = host.watchedView()
  const ingresses = view.list<Ingress>(INGRESSES).filter((ingress) => isFor(NGINX_CONTROLLER, view, ingress))
  const answered = passOn(view, ingresses, request, host)
  return port === 443
    ? { ...answered, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : answered
}

const server = passingOn({ ports: [80, 443, WEBHOOK_PORT], isSecure: (port) => port === 443, answer })

const LINE = '-'.repeat(79)

const versionOf = ({ image = '' }: Container): string => `${LINE}
NGINX Ingress controller
  Release:       ${/:(v[\w.-]+)/.exec(image)?.[1] ?? 'latest'}
  Repository:    https://github.com/kubernetes/ingress-nginx

${LINE}

`

export const ingressNginx: Program<string> = {
  run: (state, input, host) => {
    if (input.type !== 'start') return server.run(state, input, host)
    const stdout = versionOf(host.container)
    if (host.argv.includes('--version')) return ['', { stdout, exit: 0 }]
    const [next, output] = server.run(state, input, host)
    return [next, { stdout, ...output }]
  },
}
