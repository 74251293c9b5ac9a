/**
 * The external.metrics.k8s.io API. Its metrics are the keys of the ConfigMaps `external-metrics` and `external-metrics-*`
 * in the namespace of the request. A value is a quantity, or `redis://HOST[:PORT]/KEY` for the length of a Redis list.
 * The labels of a ConfigMap are the labels of its metrics.
 *
 * Upstream: sigs.k8s.io/custom-metrics-apiserver
 */
import { matchesLabels } from '../../../api/selector.ts'
import { failure, isStatus, type Status } from '../../../api/status.ts'
import type { ConfigMap } from '../../../api/types.generated.ts'
import { LIBC_ERRORS } from '../../../images/http-clients.ts'
import { isFetchFailure } from '../../../images/program.ts'
import { PORT as REDIS_PORT } from '../../../images/redis/server.ts'
import { hasOwn } from '../../../std/own.ts'
import { parseQuantity, quantityText } from '../../../std/quantity.ts'
import { timestamp } from '../../../std/time.ts'
import type { NodeHost } from '../node-host.ts'
import type { MetricsQuery } from './custom.ts'
import { internalError, NOT_FOUND, resourceList } from './responses.ts'

const sourcesIn = (host: NodeHost, namespace?: string): readonly ConfigMap[] =>
  host
    .watchedView()
    .list<ConfigMap>('configmaps', namespace)
    .filter(({ metadata }) => /^external-metrics(?:-|$)/.test(metadata.name))

const REDIS_URL = /^redis:\/\/([\w.-]+)(?::(\d{1,5}))?\/([^\s"]+)$/

/** Runs LLEN over the Pod network. */
function listLength(host: NodeHost, server: string, port: number, key: string): string | Status {
  const local = `${server}:${port}`
  const path = `/?c=${encodeURIComponent(`LLEN ${key}`)}`
  const response = host.fetch(server, port, {
    method: 'GET',
    path,
    headers: [],
    body: '',
    remote: '127.0.0.1:50000',
    local,
  })
  const cannotRead = (cause: string) => internalError(`cannot read the Redis list "${key}" at ${local}: ${cause}`)
  if (isFetchFailure(response)) return cannotRead(LIBC_ERRORS[response.error])
  const reply = response.body.trim()
  return /^\d+$/.test(reply) ? reply : cannotRead(`unexpected reply ${JSON.stringify(reply.split('\n')[0])}`)
}

/** A host name without a dot is a Service in the namespace of the ConfigMap. */
function valueOf(host: NodeHost, { metadata, data }: ConfigMap, metric: string): string | Status {
  const text = data![metric]!.trim()
  const [, server, port = REDIS_PORT, key] = REDIS_URL.exec(text) ?? []
  if (server)
    return listLength(host, server.includes('.') ? server : `${server}.${metadata.namespace}`, Number(port), key!)
  const quantity = parseQuantity(text)
  const origin = `key ${metric} of ConfigMap ${metadata.namespace}/${metadata.name}`
  return quantity
    ? quantityText(quantity)
    : internalError(`${origin} is ${JSON.stringify(text)}: use a quantity such as 30, or redis://HOST/LIST`)
}

export function serveExternalMetrics(host: NodeHost, { groupVersion, segments, labelSelector }: MetricsQuery): object {
  const kind = 'ExternalMetricValueList'
  const [root, namespace, metric = ''] = segments
  if (root === undefined)
    return resourceList(
      groupVersion,
      kind,
      sourcesIn(host).flatMap(({ data }) => Object.keys(data ?? {})),
    )
  if (root !== 'namespaces' || segments.length !== 3) return NOT_FOUND
  const sources = sourcesIn(host, namespace).filter(({ data }) => hasOwn(data, metric))
  const fix = `add it to the ConfigMap ${namespace}/external-metrics`
  if (sources.length === 0) return failure(404, 'NotFound', `the server could not find the metric ${metric} (${fix})`)
  const items: object[] = []
  for (const source of sources.filter(({ metadata }) => matchesLabels(labelSelector, metadata.labels))) {
    const value = valueOf(host, source, metric)
    if (isStatus(value)) return value
    items.push({
      metricName: metric,
      metricLabels: source.metadata.labels ?? {},
      timestamp: timestamp(host.now()),
      value,
    })
  }
  return { kind, apiVersion: groupVersion, metadata: {}, items }
}
