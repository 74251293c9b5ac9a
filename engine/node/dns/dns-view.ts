/** The objects that CoreDNS watches, indexed by name and by IP address. */

import { SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import { weakCache } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import type { EndpointSlice, Service } from '../proxy/objects.ts'
import { isProxied } from '../proxy/service-port.ts'

export interface DnsView {
  readonly services: readonly Service[]
  readonly endpointSlices: readonly EndpointSlice[]
  readonly namespaces: readonly string[]
  /** For `pods verified`; not watched otherwise. */
  readonly pods?: readonly { readonly namespace: string; readonly name: string; readonly ip: string }[]
  /** The Service in front of CoreDNS, `kube-system/kube-dns`, which is the zone's name server. */
  readonly ownService?: string
  /** The SOA serial, which increases with every change. */
  readonly serial?: number
}

export interface DnsEndpoint {
  readonly address: string
  readonly hostname?: string
  readonly podName?: string
  readonly ports: readonly { readonly name: string; readonly protocol: string; readonly port: number }[]
  /** `namespace/name`. */
  readonly service: string
}

interface Index {
  readonly services: ReadonlyMap<string, Service>
  readonly byClusterIp: ReadonlyMap<string, Service>
  readonly endpoints: ReadonlyMap<string, readonly DnsEndpoint[]>
  readonly byAddress: ReadonlyMap<string, readonly DnsEndpoint[]>
  readonly namespaces: ReadonlySet<string>
}

const keyOf = ({ metadata }: Service): string => `${metadata.namespace}/${metadata.name}`

/** Only ready endpoints get records. With publishNotReadyAddresses, the EndpointSlice marks all endpoints ready. */
function endpointsOf(slice: EndpointSlice): readonly DnsEndpoint[] {
  const service = `${slice.metadata.namespace}/${slice.metadata.labels?.[SERVICE_NAME_LABEL]}`
  const ports = (slice.ports ?? []).map(({ name = '', protocol = 'TCP', port = -1 }) => ({ name, protocol, port }))
  return (slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready ?? true)
    .flatMap(({ addresses, hostname, targetRef }) =>
      addresses.map((address) => ({
        address,
        ...(hostname ? { hostname } : {}),
        ...(targetRef?.name ? { podName: targetRef.name } : {}),
        ports: ports.length > 0 ? ports : [{ name: '', protocol: 'TCP', port: -1 }],
        service,
      })),
    )
}

const indexes = weakCache<DnsView, Index>()

function computeIndex({ services, endpointSlices, namespaces }: DnsView): Index {
  const endpoints = endpointSlices.flatMap(endpointsOf)
  return {
    services: new Map(services.map((service) => [keyOf(service), service])),
    byClusterIp: new Map(services.filter(isProxied).map((service) => [service.spec.clusterIP!, service])),
    endpoints: groupBy(endpoints, ({ service }) => service),
    byAddress: groupBy(endpoints, ({ address }) => address),
    namespaces: new Set(namespaces),
  }
}

export function dnsIndex(view: DnsView): Index {
  const cached = indexes.get(view)
  if (cached) return cached
  const index = computeIndex(view)
  indexes.set(view, index)
  return index
}
