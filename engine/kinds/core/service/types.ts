/** What each Service type needs: a ClusterIP, node ports or a health check node port. */
import type { Service, ServiceSpec } from '../../../api/types.generated.ts'

export const NO_SPEC: ServiceSpec = {}

export const specOf = ({ spec = NO_SPEC }: Service): ServiceSpec => spec

export const isExternalName = ({ type }: ServiceSpec): boolean => type === 'ExternalName'
export const isLoadBalancer = ({ type }: ServiceSpec): boolean => type === 'LoadBalancer'

export const isHeadless = ({ clusterIPs = [] }: ServiceSpec): boolean =>
  clusterIPs.length === 1 && clusterIPs[0] === 'None'

export const needsClusterIP = (spec: ServiceSpec): boolean => !isExternalName(spec)

export const needsNodePort = ({ type, allocateLoadBalancerNodePorts }: ServiceSpec): boolean =>
  type === 'NodePort' || (type === 'LoadBalancer' && allocateLoadBalancerNodePorts !== false)

/** With `externalTrafficPolicy: Local`, the load balancer must probe which nodes have endpoints. */
export const needsHealthCheckPort = (spec: ServiceSpec): boolean =>
  isLoadBalancer(spec) && spec.externalTrafficPolicy === 'Local'

export const isExternal = ({ type, externalIPs = [] }: ServiceSpec): boolean =>
  type === 'NodePort' || type === 'LoadBalancer' || (type === 'ClusterIP' && externalIPs.length > 0)

/** All node ports that a Service holds. */
export const nodePortsOf = ({ spec = {} }: Service): readonly number[] =>
  [...(spec.ports ?? []).map(({ nodePort }) => nodePort ?? 0), spec.healthCheckNodePort ?? 0].filter((port) => port > 0)
