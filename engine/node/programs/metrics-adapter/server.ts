/**
 * kubefold's generic metrics adapter: an extension API server for custom and external metrics. It stands for products
 * such as Prometheus Adapter and KEDA, and computes each value when it is requested.
 *
 * Upstream: sigs.k8s.io/custom-metrics-apiserver
 * Left out: delegated authentication and authorization (the API server authorizes the requests that it proxies).
 */
import { isSelectorError, parseSelector } from '../../../api/selector-parser.ts'
import { failure, isFailure } from '../../../api/status.ts'
import { httpServer, textResponse } from '../../../images/web-server.ts'
import { type HttpRequest, type HttpResponse, pathOf, queryOf } from '../../../std/http.ts'
import type { NodeHost } from '../node-host.ts'
import { serveCustomMetrics } from './custom.ts'
import { serveExternalMetrics } from './external.ts'
import { NOT_FOUND } from './responses.ts'

const PORT = 6443

const API_PATH = /^\/apis\/(custom\.metrics\.k8s\.io\/v1beta[12]|external\.metrics\.k8s\.io\/v1beta1)(\/.*)?$/

function serveApi(request: HttpRequest, host: NodeHost): object {
  const [, groupVersion, rest = ''] = API_PATH.exec(pathOf(request)) ?? []
  if (!groupVersion) return NOT_FOUND
  if (request.method !== 'GET')
    return failure(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource')
  const parameters = queryOf(request)
  const labelSelector = parseSelector(parameters.get('labelSelector') ?? '')
  if (isSelectorError(labelSelector)) return failure(400, 'BadRequest', labelSelector.error)
  const metricLabelSelector = parseSelector(parameters.get('metricLabelSelector') ?? '')
  if (isSelectorError(metricLabelSelector)) return failure(400, 'BadRequest', metricLabelSelector.error)
  const segments = rest.replaceAll(/%2a/gi, '*').split('/').filter(Boolean)
  const serve = groupVersion.startsWith('custom') ? serveCustomMetrics : serveExternalMetrics
  return serve(host, { groupVersion, segments, labelSelector, metricLabelSelector })
}

function handle(request: HttpRequest, host: NodeHost): HttpResponse {
  if (request.path === '/healthz') return textResponse('ok')
  const body = serveApi(request, host)
  const code = isFailure(body) ? body.code! : 200
  return { code, headers: [['Content-Type', 'application/json']], body: `${JSON.stringify(body)}\n` }
}

export const metricsAdapter = httpServer<NodeHost>({
  ports: [PORT],
  banner: `Serving custom.metrics.k8s.io and external.metrics.k8s.io on :${PORT}\n`,
  handle,
})
