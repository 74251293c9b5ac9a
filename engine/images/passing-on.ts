/**
 * The reverse proxy shared by Ingress controllers and Gateways. It forwards each request to a Pod or returns an error
 * that explains why it cannot.
 *
 * Left out: retries on another endpoint; propagation delay (cluster changes apply immediately).
 */
import type { Server } from '../controllers/ingress/backends.ts'
import { withoutPort } from '../std/host.ts'
import { type HttpRequest, type HttpResponse, headerOf, pathOf } from '../std/http.ts'
import { type Millis, seconds } from '../std/time.ts'
import { isFetchFailure, type Program, type ProgramHost } from './program.ts'
import { plain, type Serving, serving } from './web-server.ts'

const HEALTH_PORT = 10254

export const problem = (code: number, why: string): HttpResponse => plain(`${code}: ${why}\n`, code)

/** Adds X-Forwarded-* headers, because the Pod sees only the proxy's IP address. */
const forwarded = (request: HttpRequest): HttpRequest => {
  const { isSecure, headers, ...rest } = request
  const client = withoutPort(request.remote)
  return {
    ...rest,
    headers: [...headers, ['X-Forwarded-For', client], ['X-Forwarded-Proto', isSecure ? 'https' : 'http']],
  }
}

const PATIENCE = seconds(5)

/** Proxies the request to a random endpoint. `timeout` limits the wait for the response. */
export function passTo(
  servers: readonly Server[],
  request: HttpRequest,
  host: ProgramHost,
  patience: Millis = Number.POSITIVE_INFINITY,
): HttpResponse {
  const { address, port } =
    servers[Math.floor(host.draw('endpoint', request.remote, pathOf(request)) * servers.length)]!
  const answer = host.fetch(address, port, forwarded(request))
  const late = { ...problem(504, `${address}:${port} did not answer`) }
  if (!isFetchFailure(answer)) return (answer.after ?? 0) > patience ? { ...late, after: patience } : answer
  if (answer.error === 'refused') return problem(502, `${address}:${port} refused the connection`)
  return { ...late, after: Math.min(answer.after ?? 0, PATIENCE, patience) }
}

interface Passing {
  readonly ports: Serving['ports']
  readonly isSecure: (port: number, host: ProgramHost) => boolean
  readonly answer: (port: number, request: HttpRequest, host: ProgramHost) => HttpResponse
}

function answerAt(port: number, request: HttpRequest, host: ProgramHost, { isSecure, answer }: Passing): HttpResponse {
  if (port === HEALTH_PORT) return request.path === '/healthz' ? plain('ok') : plain('404 page not found\n', 404)
  if (!request.isSecure && isSecure(port, host)) return plain('Client sent an HTTP request to an HTTPS server.\n', 400)
  return answer(port, request, host)
}

/** Builds a proxy program that writes an access log and serves /healthz on a separate port. */
export function passingOn(passing: Passing): Program<string> {
  const { ports } = passing
  const own =
    typeof ports === 'function' ? (host: ProgramHost) => [...ports(host), HEALTH_PORT] : [...ports, HEALTH_PORT]
  const server = serving({ ports: own, answer: () => plain('') })
  return {
    ...server,
    run: (state, input, host) => {
      if (input.type !== 'http') return server.run(state, input, host)
      const { port, request } = input
      const response = answerAt(port, request, host, passing)
      if (port === HEALTH_PORT) return ['up', { response }]
      const asked = `${request.method} ${headerOf(request, 'host')}${request.path}`
      return ['up', { response, stdout: `${withoutPort(request.remote)} "${asked}" ${response.code}\n` }]
    },
  }
}
