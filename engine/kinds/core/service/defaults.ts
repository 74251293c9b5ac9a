/**
 * Defaults for Services.
 *
 * Upstream: pkg/apis/core/v1/defaults.go (SetDefaults_Service)
 */
import { every, type Fill, filling, inTurn, withField } from '../../../api/filling.ts'
import type {
  LoadBalancerIngress,
  LoadBalancerStatus,
  Service,
  ServicePort,
  ServiceSpec,
  ServiceStatus,
} from '../../../api/types.generated.ts'
import { isExternal } from './types.ts'

const AFFINITY_SECONDS = 10_800

/** `targetPort` defaults to `port`; 0 and the empty string count as unset. */
const targetPort: Fill<ServicePort> = (port) =>
  port.targetPort === undefined || port.targetPort === 0 || port.targetPort === ''
    ? withField(port, 'targetPort', port.port)
    : port

const port = inTurn(filling<ServicePort>({ protocol: 'TCP' }), targetPort)

/** The session affinity timeout applies only to ClientIP affinity. */
const affinity: Fill<ServiceSpec> = (spec) => {
  if (spec.sessionAffinity !== 'ClientIP') return withField(spec, 'sessionAffinityConfig', undefined)
  const timeoutSeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? AFFINITY_SECONDS
  return spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === timeoutSeconds
    ? spec
    : withField(spec, 'sessionAffinityConfig', { clientIP: { timeoutSeconds } })
}

const spec = inTurn<ServiceSpec>(
  filling<ServiceSpec>({ sessionAffinity: 'None', type: 'ClusterIP' }, { ports: every(port) }),
  affinity,
  filling<ServiceSpec>({
    externalTrafficPolicy: (said) => (isExternal(said) ? 'Cluster' : undefined),
    internalTrafficPolicy: ({ type }) => (type === 'ExternalName' ? undefined : 'Cluster'),
    allocateLoadBalancerNodePorts: ({ type }) => (type === 'LoadBalancer' ? true : undefined),
  }),
)

/** A load balancer IP defaults to `ipMode: VIP`. */
const ingress = filling<LoadBalancerIngress>({ ipMode: ({ ip }) => (ip ? 'VIP' : undefined) })

const status = filling<ServiceStatus>(
  {},
  { loadBalancer: filling<LoadBalancerStatus>({}, { ingress: every(ingress) }) },
)

export const defaultService: Fill<Service> = filling<Service>({}, { spec, status })
