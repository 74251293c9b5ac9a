/**
 * The data plane of kubefold's generic Ingress controller: a reverse proxy that routes requests to Pods by Ingress
 * rules and explains routing failures in the response. It implements only the behavior common to real controllers; see
 * ingress-nginx.ts for a specific one.
 *
 * Upstream: the Ingress API
 * Left out: annotations, redirects from HTTP to HTTPS.
 */
import type { Ingress } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { serversOf } from '../controllers/ingress/backends.ts'
import { certificateFor } from '../controllers/ingress/certificates.ts'
import { INGRESSES, isManagedBy, OWN_CONTROLLER } from '../controllers/ingress/ingress-class.ts'
import { routeFor } from '../controllers/ingress/routes.ts'
import { withoutPort } from '../std/host.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { headerOf, pathOf } from '../std/http.ts'
import type { ProgramHost } from './program.ts'
import { errorResponse, proxyTo, reverseProxy } from './reverse-proxy.ts'

function routeRequest(
  view: View,
  ingresses: readonly Ingress[],
  request: HttpRequest,
  host: ProgramHost,
): HttpResponse {
  const [name, path] = [withoutPort(headerOf(request, 'host')), pathOf(request)]
  const route = routeFor(ingresses, name, path)
  if (!route?.backend.service) return errorResponse(404, `no Ingress rule matches ${name}${path}`)
  const servers = serversOf(view, route.ingress.metadata.namespace!, route.backend.service)
  return typeof servers === 'string' ? errorResponse(503, servers) : proxyTo(servers, request, host)
}

function handle(port: number, request: HttpRequest, host: ProgramHost): HttpResponse {
  const view = host.watchedView()
  const ingresses = view.list<Ingress>(INGRESSES).filter((ingress) => isManagedBy(OWN_CONTROLLER, view, ingress))
  const response = routeRequest(view, ingresses, request, host)
  return port === 443
    ? { ...response, certificate: certificateFor(view, ingresses, withoutPort(request.dialled ?? request.local)) }
    : response
}

export const ingressController = reverseProxy({ ports: [80, 443], isSecure: (port) => port === 443, handle })
