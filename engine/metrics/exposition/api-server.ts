/**
 * The API server's `/metrics`: object counts, unavailable APIServices, priority level seats and Service allocators.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/{storage/etcd3,util/flowcontrol}/metrics,
 * staging/src/k8s.io/kube-aggregator
 * Left out: request counts (`apiserver_request_total`) and latencies; watch, admission, authentication and etcd
 * metrics; requested deprecated APIs other than Endpoints.
 */

import type { KubeObject } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import type { APIService, PriorityLevelConfiguration, Service, ServiceCIDR } from '../../api/types.generated.ts'
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { KUBERNETES_MINOR, KUBERNETES_SERIES, KUBERNETES_VERSION } from '../../std/kubernetes-version.ts'
import { byLabel, gauge, type MetricFamily } from './prometheus.ts'

export type ObjectLister = (resource: string) => readonly KubeObject[]

const isUnavailable = ({ status }: APIService): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === 'Available' && is !== 'True') ?? false

/** The server's concurrency limit: 400 read-only and 200 mutating requests. */
const TOTAL_SEATS = 600

/** Divides the seats among priority levels by their shares, rounding up. */
function seatsByLevel(levels: readonly PriorityLevelConfiguration[]): Readonly<Record<string, number>> {
  const sharesOf = ({ spec }: PriorityLevelConfiguration): number =>
    (spec?.limited ?? spec?.exempt)?.nominalConcurrencyShares ?? 0
  const all = levels.reduce((sum, level) => sum + sharesOf(level), 0)
  return Object.fromEntries(
    levels.map((level) => [level.metadata!.name, Math.ceil((TOTAL_SEATS * sharesOf(level)) / all)]),
  )
}

/** Virtual resources such as reviews cannot be watched and are not stored. */
const isStored = ({ verbs }: ServedKind): boolean => verbs.includes('watch')

const UNAVAILABLE = '[ALPHA] Gauge of APIServices which are marked as unavailable broken down by APIService name.'
const COUNT =
  'Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.'
const OLD = '(Deprecated since 1.34.0) [DEPRECATED, consider using apiserver_resource_objects instead]'
const SEATS = '[BETA] Nominal number of execution seats configured for each priority level'

const VERSION =
  '[ALPHA] Provides the compatibility version info of the component. The component label is the name of the component, usually kube, but is relevant for aggregated-apiservers.'
const VERSIONS = {
  binary: KUBERNETES_VERSION.slice(1),
  component: 'kube',
  emulation: KUBERNETES_SERIES,
  min_compat: `1.${KUBERNETES_MINOR - 1}`,
}

const DEPRECATED =
  '[STABLE] Gauge of deprecated APIs that have been requested, broken out by API group, version, resource, subresource, and removed_release.'
const ENDPOINTS = { group: '', removed_release: '', resource: 'endpoints', subresource: '', version: 'v1' }

const ADDRESSES = 'kube_apiserver_clusterip_allocator'
const PORTS = 'kube_apiserver_nodeport_allocator'

/** From 30000 to 32767. */
const NODE_PORTS = 2768

/** Allocated and available ClusterIPs and NodePorts. Available ports are reported only after the first allocation. */
function allocatorMetrics(stored: ObjectLister): readonly MetricFamily[] {
  const ranges = (stored('servicecidrs.networking.k8s.io') as readonly ServiceCIDR[])
    .flatMap(({ spec }) => spec?.cidrs ?? [])
    .filter((range) => !range.includes(':'))
  const allocated = stored('ipaddresses.networking.k8s.io').map(({ metadata }) => parseIpv4(metadata.name))
  const used = ranges.map((range): readonly [string, number] => {
    const cidr = parseCidr(range)
    return [range, allocated.filter((address) => address !== undefined && contains(cidr, address)).length]
  })
  const free = used.map(([range, count]) => [range, 2 ** (32 - parseCidr(range).length) - 2 - count] as const)
  const ports = new Set(
    (stored('services') as readonly Service[]).flatMap(({ spec }) =>
      [spec?.healthCheckNodePort, ...(spec?.ports ?? []).map(({ nodePort }) => nodePort)].filter(Boolean),
    ),
  ).size
  const measuring = (what: string) => `[ALPHA] Gauge measuring the number of ${what} for Services`
  return [
    gauge(`${ADDRESSES}_allocated_ips`, measuring('allocated IPs'), byLabel('cidr', Object.fromEntries(used))),
    gauge(`${ADDRESSES}_available_ips`, measuring('available IPs'), byLabel('cidr', Object.fromEntries(free))),
    gauge(`${PORTS}_allocated_ports`, measuring('allocated NodePorts'), [{ value: ports }]),
    gauge(`${PORTS}_available_ports`, measuring('available NodePorts'), [{ value: ports && NODE_PORTS - ports }]),
  ]
}

export function apiServerMetrics(kinds: readonly ServedKind[], stored: ObjectLister): readonly MetricFamily[] {
  const names = new Map(
    kinds
      .filter(isStored)
      .map(({ group, plural }) => [group ? `${plural}.${group}` : plural, { group, resource: plural }]),
  )
  const counts = [...names].map(([name, labels]) => ({ name, labels, value: stored(name).length }))
  const services = stored('apiservices.apiregistration.k8s.io') as readonly KubeObject[] as readonly APIService[]
  const levels = stored('prioritylevelconfigurations.flowcontrol.apiserver.k8s.io') as readonly KubeObject[]
  const unavailable = Object.fromEntries(
    services.map((service) => [service.metadata!.name, isUnavailable(service) ? 1 : 0]),
  )
  return [
    gauge('aggregator_unavailable_apiservice', UNAVAILABLE, byLabel('name', unavailable)),
    gauge(
      'apiserver_flowcontrol_nominal_limit_seats',
      SEATS,
      byLabel('priority_level', seatsByLevel(levels as readonly PriorityLevelConfiguration[])),
    ),
    gauge('apiserver_requested_deprecated_apis', DEPRECATED, [{ labels: ENDPOINTS, value: 1 }]),
    gauge('apiserver_resource_objects', `[ALPHA] ${COUNT}`, counts),
    gauge(
      'apiserver_storage_objects',
      `[STABLE] ${OLD} ${COUNT}`,
      counts.map(({ name, value }) => ({ labels: { resource: name }, value })),
    ),
    ...allocatorMetrics(stored),
    gauge('version_info', VERSION, [{ labels: VERSIONS, value: 1 }]),
  ]
}

const CHECK = '[STABLE] This metric records the result of a single healthcheck.'

/** `/metrics/slis`: the passing health checks, by type and name. */
export const healthMetrics = (checks: Readonly<Record<string, readonly string[]>>): readonly MetricFamily[] => [
  gauge(
    'kubernetes_healthcheck',
    CHECK,
    Object.entries(checks).flatMap(([type, names]) => names.map((name) => ({ labels: { name, type }, value: 1 }))),
  ),
]
