/**
 * The Gateway API conformance echo server. It responds with the request it received and its own Pod identity, which
 * shows what a proxy changed.
 *
 * Upstream: sigs.k8s.io/gateway-api, conformance/echo-basic
 * Left out: TLS, HTTP/2, gRPC, WebSockets, failure injection.
 */
import { parseDuration } from '../std/duration.ts'
import { type HttpRequest, type HttpResponse, headerOf, pathOf, queryOf } from '../std/http.ts'
import { environmentOf, type ProgramHost } from './program.ts'
import { plain, serving } from './web-server.ts'

const portOf = (host: ProgramHost): string => environmentOf(host, 'HTTP_PORT') || '3000'

/** Go's canonical header form: `X-Forwarded-For`. */
const canonical = (name: string): string =>
  name.toLowerCase().replace(/(^|-)([a-z])/g, (_, dash, letter) => dash + letter.toUpperCase())

function headersOf({ headers }: HttpRequest): Readonly<Record<string, readonly string[]>> {
  const found: Record<string, string[]> = {}
  for (const [name, value] of headers.toSorted(([a], [b]) => (canonical(a) < canonical(b) ? -1 : 1)))
    if (canonical(name) !== 'Host') found[canonical(name)] = [...(found[canonical(name)] ?? []), value]
  return found
}

function echo(request: HttpRequest, host: ProgramHost): HttpResponse {
  const own = (name: string) => environmentOf(host, name) ?? ''
  const told = {
    path: request.path,
    host: headerOf(request, 'host'),
    method: request.method,
    proto: 'HTTP/1.1',
    headers: headersOf(request),
    httpPort: portOf(host),
    namespace: own('NAMESPACE'),
    ingress: own('INGRESS_NAME'),
    service: own('SERVICE_NAME'),
    pod: own('POD_NAME'),
  }
  const wanted = headerOf(request, 'x-echo-set-header')
  const set = wanted
    ? wanted.split(',').map((pair) => [pair.split(':')[0]!.trim(), pair.replace(/^.*?:/, '')] as const)
    : []
  const after = parseDuration(queryOf(request).get('delay') ?? '0')
  return {
    code: 200,
    headers: [...set, ['Content-Type', 'application/json'], ['X-Content-Type-Options', 'nosniff']],
    body: JSON.stringify(told, null, 1),
    ...(typeof after === 'number' && after > 0 && { after }),
  }
}

function answer(request: HttpRequest, host: ProgramHost): HttpResponse {
  const path = pathOf(request)
  if (path === '/health') return plain('OK')
  if (!path.startsWith('/status/')) return echo(request, host)
  return plain('', Number(/^\/status\/(\d\d\d)$/.exec(request.path)?.[1] ?? 400))
}

export const echoBasic = serving({
  ports: (host) => [Number(portOf(host))],
  banner: (host) => `Starting server, listening on port ${portOf(host)} (http)\n`,
  needsEnvironment: true,
  answer,
  log: ({ path, remote }) => `Echoing back request made to ${path} to client (${remote})\n`,
  ends: { SIGTERM: 2, SIGINT: 2 },
})
