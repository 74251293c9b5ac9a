/**
 * CoreDNS's metrics on port 9153: build info and the enabled plugins per zone.
 *
 * Upstream: github.com/coredns/coredns/plugin/metrics
 * Left out: request, response and latency metrics (`coredns_dns_requests_total`); cache metrics.
 */

import { BANNER } from '../../images/coredns.ts'
import { parseCorefile } from '../../node/dns/corefile.ts'
import { gauge, type MetricFamily } from './prometheus.ts'

/** Plugins that configure the server and do not handle queries. */
const NON_HANDLER_PLUGINS: ReadonlySet<string> = new Set([
  'bind',
  'debug',
  'health',
  'pprof',
  'ready',
  'reload',
  'root',
  'tls',
])

const BUILD =
  "A metric with a constant '1' value labeled by version, revision, and goversion from which CoreDNS was built."
const ENABLED = 'A metric that indicates whether a plugin is enabled on per server and zone basis.'

const fullyQualified = (zone: string): string => (zone.endsWith('.') ? zone : `${zone}.`)

export function corednsMetrics(corefile: string): readonly MetricFamily[] {
  const [, version = '', goversion = '', revision = ''] = /CoreDNS-(\S+)\n\S+ (\S+), (\S+)/.exec(BANNER) ?? []
  const enabled = parseCorefile(corefile).flatMap(({ zones, port, plugins }) =>
    zones.flatMap((zone) =>
      plugins
        .filter(({ name }) => !NON_HANDLER_PLUGINS.has(name))
        .map(({ name }) => ({
          labels: { name, server: `dns://:${port}`, view: '', zone: fullyQualified(zone) },
          value: 1,
        })),
    ),
  )
  return [
    gauge('coredns_build_info', BUILD, [{ labels: { goversion, revision, version }, value: 1 }]),
    gauge('coredns_plugin_enabled', ENABLED, enabled),
  ]
}
