/**
 * The healthCheckNodePort response, which tells a load balancer whether this node has local endpoints for a Service
 * with externalTrafficPolicy Local.
 *
 * Upstream: pkg/proxy/healthcheck/service_health.go
 * Left out: an unhealthy proxy (serviceProxyHealthy is always true), and the port in the output of `ss` and `netstat`.
 */
import { SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import type { HttpResponse } from '../../std/http.ts'
import { endpointsOf, usableEndpoints } from './endpoints.ts'
import type { ProxyNode, ProxyView } from './objects.ts'
import { servicePorts } from './service-port.ts'

export function localEndpointCount({ services, endpointSlices }: ProxyView, key: string, node: ProxyNode): number {
  const service = services.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === key)
  if (!service) return 0
  const slices = endpointSlices.filter(
    ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}` === key,
  )
  const addresses = servicePorts(service).flatMap((port) =>
    usableEndpoints(endpointsOf(slices, port, node.name), port, node).local.map(({ address }) => address),
  )
  return new Set(addresses).size
}

/** The `namespace/name` of the Service that has this healthCheckNodePort. */
export function serviceWithHealthCheckPort({ services }: ProxyView, port: number): string | undefined {
  const service = services.find(({ spec }) => spec?.healthCheckNodePort === port)
  return service && `${service.metadata.namespace}/${service.metadata.name}`
}

/** The response is the same for every path. */
export function healthCheckResponse(view: ProxyView, key: string, node: ProxyNode): HttpResponse {
  const localEndpoints = localEndpointCount(view, key, node)
  const [namespace, name] = key.split('/')
  return {
    code: localEndpoints > 0 ? 200 : 503,
    headers: [
      ['Content-Type', 'application/json'],
      ['X-Content-Type-Options', 'nosniff'],
      ['X-Load-Balancing-Endpoint-Weight', String(localEndpoints)],
    ],
    body: JSON.stringify({ service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }, null, '\t'),
  }
}
