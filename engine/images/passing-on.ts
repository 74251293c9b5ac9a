/**
 * A web server that answers nothing itself and passes each request on to a Pod, or says why it cannot: what an Ingress controller and a
 * Gateway have in common.
 *
 * Left out: trying another Pod when one does not answer; news of the cluster reaches it at once.
 */
import type { Server } from '../controllers/ingress/backends.ts'
import { withoutPort } from '../std/host.ts'
import { type HttpRequest, type HttpResponse, headerOf, pathOf } from '../std/http.ts'
import { type Millis, seconds } from '../std/time.ts'
import { isFetchFailure, type Program, type ProgramHost } from './program.ts'
import { plain, type Serving, serving } from './web-server.ts'

const HEALTH_PORT = 10254

export const problem = (code: number, why: string): HttpResponse => plain(`${code}: ${why}\n`, code)

/** With the client's address, which the Pod would not see otherwise. */
const forwarded = (request: HttpRequest): HttpRequest => {
  const { isSecure, headers, ...rest } = request
  const client = withoutPort(request.remote)
  return {
    ...rest,
    headers: [...headers, ['X-Forwarded-For', client], ['X-Forwarded-Proto', isSecure ? 'https' : 'http']],
  }
}

/** How long it waits for a Pod to take the call. */
const PATIENCE = seconds(5)

/** To one of them, by chance. `patience`: how long it waits for the answer; as long as it takes when absent. */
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

/** It writes a line for each request, and tells at a port of its own whether it is well. */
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
