/**
 * kube-proxy's model of a Service port. Each port is proxied separately, under the name `namespace/service:port`.
 *
 * Upstream: pkg/proxy/serviceport.go
 * Left out: IPv6 and dual stack.
 */
import type { Protocol } from '../network/rule.ts'
import type { Service, ServicePortSpec } from './objects.ts'

export interface ServicePort {
  /** `default/web:http`, or `default/web` when the port has no name. */
  readonly name: string
  readonly portName: string
  readonly protocol: Protocol
  readonly clusterIp: string
  readonly port: number
  readonly nodePort: number
  readonly externalIps: readonly string[]
  readonly loadBalancerIps: readonly string[]
  readonly sourceRanges: readonly string[]
  readonly internalLocal: boolean
  readonly externalLocal: boolean
  readonly healthCheckNodePort: number
  /** The ClientIP session affinity timeout, or undefined without affinity. */
  readonly affinitySeconds: number | undefined
}

/** Headless and ExternalName Services have no cluster IP to proxy. */
export const isProxied = ({ spec }: Service): boolean =>
  spec.type !== 'ExternalName' && spec.clusterIP !== undefined && spec.clusterIP !== '' && spec.clusterIP !== 'None'

/** Whether the port has a NodePort, a load balancer IP or an external IP. */
export const isExternallyAccessible = (port: ServicePort): boolean =>
  port.nodePort !== 0 || port.loadBalancerIps.length > 0 || port.externalIps.length > 0

const DEFAULT_AFFINITY_SECONDS = 10800

const affinityOf = ({ spec }: Service): number | undefined =>
  spec.sessionAffinity === 'ClientIP'
    ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS)
    : undefined

/** Traffic to a load balancer with ipMode Proxy must reach it, so its IP is not intercepted. */
const loadBalancerVips = ({ status }: Service): readonly string[] =>
  (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, ipMode }) => (ip && ipMode !== 'Proxy' ? [ip] : []))

function portOf(service: Service, { name = '', protocol = 'TCP', port, nodePort = 0 }: ServicePortSpec): ServicePort {
  const { metadata, spec } = service
  const externalLocal = spec.externalTrafficPolicy === 'Local'
  return {
    name: `${metadata.namespace}/${metadata.name}${name && `:${name}`}`,
    portName: name,
    protocol: protocol.toLowerCase() as Protocol,
    clusterIp: spec.clusterIP!,
    port,
    nodePort,
    externalIps: spec.externalIPs ?? [],
    loadBalancerIps: loadBalancerVips(service),
    sourceRanges: spec.loadBalancerSourceRanges ?? [],
    internalLocal: spec.internalTrafficPolicy === 'Local',
    externalLocal,
    healthCheckNodePort: externalLocal && spec.type === 'LoadBalancer' ? (spec.healthCheckNodePort ?? 0) : 0,
    affinitySeconds: affinityOf(service),
  }
}

export const servicePorts = (service: Service): readonly ServicePort[] =>
  isProxied(service) ? (service.spec.ports ?? []).map((port) => portOf(service, port)) : []
