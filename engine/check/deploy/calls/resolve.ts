/**
 * Predicts how a host name resolves in the Pods of a workload. The kubelet's resolv.conf gives the names to try, and the Services in the
 * manifests stand for the records of the cluster DNS.
 */
import type { Pod, Service } from '../../../api/types.generated.ts'
import { ordinalIn } from '../../../diagnosis/requests/meant-service.ts'
import { candidates, parseResolvConf } from '../../../images/dns/resolver.ts'
import { isClusterDomainName, startsWithOrdinalName } from '../../../links/addresses/addresses.ts'
import { serviceNameIn } from '../../../links/addresses/hosts.ts'
import { DEFAULT_DNS, resolvConfOn } from '../../../node/kubelet/network/pod-dns.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { findIn, type Inventories, selectedIn } from './inventories.ts'

export type Resolution =
  /** /etc/hosts has the name, or a DNS server answers that the manifests do not describe. */
  | { readonly type: 'outside'; readonly service?: DecodedManifest<Service> }
  /** `alias` is the ExternalName Service that leads to `host`. */
  | { readonly type: 'unknown'; readonly host: string; readonly alias?: DecodedManifest<Service> }
  /** The Service exists, but the Pod does not ask the cluster DNS. */
  | { readonly type: 'node-dns'; readonly service: DecodedManifest<Service> }
  /** The Service exists, but none of its Pods has this `hostname`, as in `db-5.db`. */
  | { readonly type: 'unknown-pod'; readonly service: DecodedManifest<Service>; readonly hostname: string }
  | ResolvedService

export interface ResolvedService {
  readonly type: 'service'
  readonly service: DecodedManifest<Service>
  readonly backends: readonly Workload[]
  /** The name resolves to Pods, so the Service does not translate the port. */
  readonly resolvesToPods: boolean
}

const SERVICE_ZONE = `.svc.${DEFAULT_DNS.domain}.`
/** Stands for the node's resolv.conf. Its made-up name server shows when a Pod inherits it. */
const NODE_RESOLVER = { search: [], nameservers: ['node'], options: [] }
const MAX_ALIASES = 5

export function serviceBackends(
  { namespace, object }: DecodedManifest<Service>,
  inventories: Inventories,
): readonly Workload[] {
  const matchLabels = object.spec?.selector ?? {}
  return Object.keys(matchLabels).length > 0 ? selectedIn(inventories, namespace, { matchLabels }) : []
}

/** Whether a Pod of the workload has the DNS name `hostname.service`. A StatefulSet without replicas is scaled by something else. */
function hasRecord(workload: Workload, hostname: string, service: string): boolean {
  const ordinal = ordinalIn(workload, hostname)
  if (ordinal === undefined) return workload.spec.hostname === hostname && workload.spec.subdomain === service
  const { serviceName, ordinals } = controllerSpecOf(workload.object)
  const index = ordinal - (ordinals?.start ?? 0)
  return serviceName === service && index >= 0 && (index < workload.maxReplicas || workload.replicas === 0)
}

/**
 * Undefined if no Service has this fully qualified name. CoreDNS has records for the Pods of a Service even if that is not headless.
 * @param aliases How many ExternalName Services have been followed so far.
 */
function resolveName(name: string, inventories: Inventories, aliases = 0): Resolution | undefined {
  const requested = name.endsWith(SERVICE_ZONE) && serviceNameIn(name.slice(0, -SERVICE_ZONE.length).split('.'), '')
  const service = requested && findIn<Service>(inventories, 'Service', requested.namespace, requested.name)
  if (!service) return undefined
  const { hostname } = requested
  const { type, externalName = '', clusterIP } = service.object.spec ?? {}
  if (type === 'ExternalName') {
    if (hostname !== undefined) return undefined
    const host = externalName.replace(/\.?$/, '.')
    if (aliases >= MAX_ALIASES || !host.endsWith(SERVICE_ZONE)) return { type: 'outside', service }
    return resolveName(host, inventories, aliases + 1) ?? { type: 'unknown', host: externalName, alias: service }
  }
  const backends = serviceBackends(service, inventories)
  if (hostname === undefined) return { type: 'service', service, backends, resolvesToPods: clusterIP === 'None' }
  const named = backends.filter((backend) => hasRecord(backend, hostname, service.name))
  if (named.length === 0 && backends.length > 0) return { type: 'unknown-pod', service, hostname }
  return { type: 'service', service, backends: named, resolvesToPods: true }
}

function isInHostsFile(workload: Workload, host: string): boolean {
  // RFC 6761 reserves these names for loopback. They are addresses for a browser, such as `shop.localhost`.
  if (host.endsWith('.localhost')) return true
  const { hostname, hostAliases = [] } = workload.spec
  const names = ['localhost', hostname, ...hostAliases.flatMap((alias) => alias?.hostnames ?? [])]
  const isOwnName = workload.kind === 'Pod' ? host === workload.name : ordinalIn(workload, host) !== undefined
  // A Pod's /etc/hosts has only its own name, so with several replicas `db-0` does not resolve in the others.
  return names.includes(host) || (isOwnName && workload.replicas <= 1)
}

/** Most workloads of a namespace have the same resolv.conf. */
const resolverConfigOf = memoizeByString(parseResolvConf)

/** Undefined if no Service has the name, or if the Pod asks its node's DNS server. */
function queryClusterDns(pod: Pod, host: string, inventories: Inventories): Resolution | undefined {
  const config = resolverConfigOf(resolvConfOn(pod, NODE_RESOLVER))
  if (config.nameservers[0] === NODE_RESOLVER.nameservers[0]) return undefined
  const answers = candidates(host, config).flatMap((name) => resolveName(name, inventories) ?? [])
  // `redis.cache` more likely means a namespace "cache" than a Pod of a Service "cache".
  const namesPod = isClusterDomainName(host) || startsWithOrdinalName(host)
  return answers.find(({ type }) => type !== 'unknown-pod') ?? (namesPod ? answers[0] : undefined)
}

export function resolve(workload: Workload, host: string, inventories: Inventories): Resolution {
  if (isInHostsFile(workload, host)) return { type: 'outside' }
  const { namespace, spec } = workload
  const pod = { metadata: { namespace }, spec } as Pod
  const found = queryClusterDns(pod, host, inventories)
  if (found) return found
  const { dnsPolicy = 'ClusterFirst', hostNetwork, dnsConfig } = spec
  // Such a Pod asks its node's DNS server. That is a mistake only if the cluster DNS would have found a Service.
  if (dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork)) {
    const inCluster = queryClusterDns(
      { ...pod, spec: { ...spec, dnsPolicy: 'ClusterFirstWithHostNet' } },
      host,
      inventories,
    )
    return inCluster?.type === 'service' ? { type: 'node-dns', service: inCluster.service } : { type: 'outside' }
  }
  const hasExternalSearchDomains = dnsConfig?.searches?.some((domain) => !domain?.includes(DEFAULT_DNS.domain))
  return dnsPolicy === 'None' || (hasExternalSearchDomains && !host.includes('.svc'))
    ? { type: 'outside' }
    : { type: 'unknown', host }
}
