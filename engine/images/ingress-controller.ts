/**
 * The program in the Pods of an Ingress controller: a web server that passes each request on to a Pod, as the Ingresses say, and says
 * why when it cannot. It belongs to no product; those that one installs in life differ in annotations, and agree on what it does
 * (ingress-nginx.ts is one of them).
 *
 * Upstream: the API of Ingress
 * Left out: annotations, redirects from http to https.
 */
import type { Ingress } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { serversOf } from '../controllers/ingress/backends.ts'
import { certificateFor } from '../controllers/ingress/certificates.ts'
import { INGRESSES, isFor, OWN_CONTROLLER } from '../controllers/ingress/mine.ts'
import { routeFor } from '../controllers/ingress/routes.ts'
import { withoutPort } from '../std/host.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { headerOf, pathOf } from '../std/http.ts'
import { passingOn, passTo, problem } from './passing-on.ts'
import type { ProgramHost } from './program.ts'

function passOn(view: View, ingresses: readonly Ingress[], request: HttpRequest, host: ProgramHost): HttpResponse {
  const [name, path] = [withoutPort(headerOf(request, 'host')), pathOf(request)]
  const route = routeFor(ingresses, name, path)
  if (!route?.backend.service) return problem(404, `no Ingress rule matches ${name}${path}`)
  const servers = serversOf(view, route.ingress.metadata.namespace!, route.backend.service)
  return typeof servers === 'string' ? problem(503, servers) : passTo(servers, request, host)
}

function answer(port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const view = host.watchedView()
  const ingresses = view.list<Ingress>(INGRESSES).filter((ingress) => isFor(OWN_CONTROLLER, view, ingress))
  const answered = passOn(view, ingresses, request, host)
  return port === 443
    ? { ...answered, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : answered
}

export const ingressController = passingOn({ ports: [80, 443], isSecure: (port) => port === 443, answer })
