/**
 * Defaults for Services.
 *
 * Upstream: pkg/apis/core/v1/defaults.go (SetDefaults_Service)
 */
import { composeDefaulters, type Defaulter, defaultEach, defaulter, withField } from '../../../api/defaulting.ts'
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
const targetPort: Defaulter<ServicePort> = (port) =>
  port.targetPort === undefined || port.targetPort === 0 || port.targetPort === ''
    ? withField(port, 'targetPort', port.port)
    : port

const port = composeDefaulters(defaulter<ServicePort>({ protocol: 'TCP' }), targetPort)

/** The session affinity timeout applies only to ClientIP affinity. */
const affinity: Defaulter<ServiceSpec> = (spec) => {
  if (spec.sessionAffinity !== 'ClientIP') return withField(spec, 'sessionAffinityConfig', undefined)
  const timeoutSeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? AFFINITY_SECONDS
  return spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === timeoutSeconds
    ? spec
    : withField(spec, 'sessionAffinityConfig', { clientIP: { timeoutSeconds } })
}

const spec = composeDefaulters<ServiceSpec>(
  defaulter<ServiceSpec>({ sessionAffinity: 'None', type: 'ClusterIP' }, { ports: defaultEach(port) }),
  affinity,
  defaulter<ServiceSpec>({
    externalTrafficPolicy: (serviceSpec) => (isExternal(serviceSpec) ? 'Cluster' : undefined),
    internalTrafficPolicy: ({ type }) => (type === 'ExternalName' ? undefined : 'Cluster'),
    allocateLoadBalancerNodePorts: ({ type }) => (type === 'LoadBalancer' ? true : undefined),
  }),
)

/** A load balancer IP defaults to `ipMode: VIP`. */
const ingress = defaulter<LoadBalancerIngress>({ ipMode: ({ ip }) => (ip ? 'VIP' : undefined) })

const status = defaulter<ServiceStatus>(
  {},
  { loadBalancer: defaulter<LoadBalancerStatus>({}, { ingress: defaultEach(ingress) }) },
)

export const defaultService: Defaulter<Service> = defaulter<Service>({}, { spec, status })
