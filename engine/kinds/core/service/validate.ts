/**
 * Validation of Services.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateService, ValidateServiceUpdate)
 */
import type { Problem } from '../../../api/problem.ts'
import type { LoadBalancerIngress, Service, ServicePort, ServiceSpec } from '../../../api/types.generated.ts'
import { addressRange, ordinaryIP } from '../../../api/validate/addresses.ts'
import { all, at, type Check, each, FINE, like, must, need, oneOf } from '../../../api/validate/check.ts'
import { familyOf, ip } from '../../../api/validate/families.ts'
import { dnsLabel, dnsSubdomain, qualifiedName } from '../../../api/validate/formats.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { PROTOCOLS, portNumber, portNumberOrName } from '../../../api/validate/ports.ts'
import { duplicate, forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { labels } from '../../../api/validate/selectors.ts'
import {
  isExternal,
  isExternalName,
  isHeadless,
  isLoadBalancer,
  NO_SPEC,
  needsHealthCheckPort,
  specOf,
} from './types.ts'
import { addressProblems } from './validate-addresses.ts'
import { checkPortChange, classChange, familyChanges } from './validate-changes.ts'

const somePorts: Check<ServiceSpec> = (spec) =>
  spec.ports?.length || isHeadless(spec) || isExternalName(spec) ? FINE : [required('spec.ports')]

const notHeadless: Check<ServiceSpec> = (spec) =>
  isHeadless(spec) && (spec.type === 'NodePort' || spec.type === 'LoadBalancer')
    ? [invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`)]
    : FINE

const NOT_OF_EXTERNAL_NAME = ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const

/** An ExternalName Service cannot have ClusterIP fields. */
const externalName: Check<ServiceSpec> = (spec) => {
  if (!isExternalName(spec)) return FINE
  const name = (spec.externalName ?? '').replace(/\.$/, '')
  return [
    ...NOT_OF_EXTERNAL_NAME.filter((field) => spec[field] !== undefined && spec[field]?.length !== 0).map((field) =>
      forbidden(`spec.${field}`, 'may not be set for ExternalName services'),
    ),
    ...(name === '' ? [required('spec.externalName')] : like(dnsSubdomain)(name, 'spec.externalName')),
  ]
}

const portRest = all<ServicePort>(
  (port, path) => portNumber(port.port ?? 0, `${path}.port`),
  need('protocol', oneOf(...PROTOCOLS)),
  at('targetPort', portNumberOrName),
  at('appProtocol', like(qualifiedName)),
)

const ports: Check<readonly ServicePort[]> = (list, path) => {
  const taken = new Set<string>()
  return list.flatMap((port, index) => {
    const field = `${path}[${index}]`
    const name = port.name ?? ''
    const missing = name === '' && list.length > 1 ? [required(`${field}.name`)] : FINE
    const wrong = name === '' ? missing : like(dnsLabel)(name, `${field}.name`)
    const twice = name !== '' && taken.has(name) ? [duplicate(`${field}.name`, name)] : FINE
    taken.add(name)
    return [...wrong, ...twice, ...portRest(port, field)]
  })
}

const LONGEST_AFFINITY = 86_400

const affinityTime: Check<number> = must(
  (seconds) => seconds > 0 && seconds <= LONGEST_AFFINITY,
  `must be greater than 0 and less than ${LONGEST_AFFINITY}`,
)

const affinity: Check<ServiceSpec> = ({ sessionAffinity, sessionAffinityConfig: config }) => {
  if (sessionAffinity !== 'ClientIP') return FINE
  const seconds = config?.clientIP?.timeoutSeconds
  const field = 'spec.sessionAffinityConfig.clientIP.timeoutSeconds'
  return seconds === undefined ? FINE : affinityTime(seconds, field)
}

/** Checks the syntax first, then that the IP is not a special address. */
const externalIP: Check<string> = (text, path) => {
  const wrong = ip(text, path)
  return wrong.length > 0 ? wrong : ordinaryIP(text, path)
}

const noNodePorts: Check<ServiceSpec> = ({ type, ports: list = [] }) =>
  type === 'ClusterIP'
    ? list.flatMap(({ nodePort }, index) =>
        nodePort ? [forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'")] : FINE,
      )
    : FINE

/** Node ports and Service ports must each be unique per protocol. */
const portsOnce: Check<ServiceSpec> = ({ ports: list = [] }) => {
  const nodePorts = new Set<string>()
  const own = new Set<string>()
  const onMachines = list.flatMap(({ protocol = '', nodePort }, index) => {
    if (!nodePort) return FINE
    const key = `${protocol} ${nodePort}`
    const twice = nodePorts.has(key)
    nodePorts.add(key)
    return twice ? [duplicate(`spec.ports[${index}].nodePort`, nodePort)] : FINE
  })
  const onService = list.flatMap(({ protocol = '', port }, index) => {
    const key = `${protocol} ${port}`
    const twice = own.has(key)
    own.add(key)
    const shown = () => internalForm('ServicePort', { protocol, port })
    return twice ? [duplicate(`spec.ports[${index}]`, shown())] : FINE
  })
  return [...onMachines, ...onService]
}

const ONLY_BALANCED = "may only be used when `type` is 'LoadBalancer'"

const RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges'

/** The ranges can also come from a comma-separated legacy annotation. Surrounding spaces are allowed. */
function sourceRanges({ metadata: { annotations }, spec = NO_SPEC }: Service): readonly Problem[] {
  const { loadBalancerSourceRanges: ranges = [] } = spec
  const noted = ranges.length === 0 ? annotations?.[RANGES] : undefined
  if (ranges.length === 0 && noted === undefined) return FINE
  const field = noted === undefined ? 'spec.LoadBalancerSourceRanges' : `metadata.annotations[${RANGES}]`
  const check: Check<string> = (range, path) => addressRange(range.trim(), noted === undefined ? path : field)
  return [
    ...(isLoadBalancer(spec) ? FINE : [forbidden(field, ONLY_BALANCED)]),
    ...each(check)(noted?.trim() ? noted.split(',') : ranges, field),
  ]
}

const balancerPorts: Check<ServiceSpec> = (spec) =>
  spec.allocateLoadBalancerNodePorts !== undefined && !isLoadBalancer(spec)
    ? [forbidden('spec.allocateLoadBalancerNodePorts', ONLY_BALANCED)]
    : FINE

const balancerClass: Check<ServiceSpec> = (spec) => {
  const { loadBalancerClass: name } = spec
  if (name === undefined) return FINE
  const field = 'spec.loadBalancerClass'
  return isLoadBalancer(spec) ? like(qualifiedName)(name, field) : [forbidden(field, ONLY_BALANCED)]
}

const POLICIES = ['Cluster', 'Local']

const externalPolicy: Check<ServiceSpec> = (spec) => {
  const { externalTrafficPolicy: policy = '', healthCheckNodePort: port = 0 } = spec
  const field = 'spec.externalTrafficPolicy'
  const ofPolicy = isExternal(spec)
    ? policy === ''
      ? [required(field)]
      : oneOf(...POLICIES)(policy, field)
    : policy === ''
      ? FINE
      : [invalid(field, policy, 'may only be set for externally-accessible services')]
  return [...ofPolicy, ...healthCheck(spec, port)]
}

function healthCheck(spec: ServiceSpec, port: number): readonly Problem[] {
  const field = 'spec.healthCheckNodePort'
  if (needsHealthCheckPort(spec)) return port === 0 ? [required(field)] : portNumber(port, field)
  const said = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
  return port === 0 ? FINE : [invalid(field, port, said)]
}

const beforeRanges = all<ServiceSpec>(
  somePorts,
  notHeadless,
  externalName,
  (value) => ports(value.ports ?? [], 'spec.ports'),
  at('selector', labels),
  need('sessionAffinity', oneOf('ClientIP', 'None')),
  affinity,
  addressProblems,
  at('externalIPs', each(externalIP)),
  need('type', oneOf('ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort')),
  noNodePorts,
  portsOnce,
)

const afterRanges = all<ServiceSpec>(
  balancerPorts,
  balancerClass,
  externalPolicy,
  at('internalTrafficPolicy', oneOf(...POLICIES)),
  at('trafficDistribution', oneOf('PreferClose', 'PreferSameZone', 'PreferSameNode')),
)

const HINTS = 'service.kubernetes.io/topology-aware-hints'
const MODE = 'service.kubernetes.io/topology-mode'

/** The deprecated and the current topology annotation must agree. */
function topology({ metadata: { annotations = {} } }: Service): readonly Problem[] {
  const hints = annotations[HINTS]
  const mode = annotations[MODE]
  return mode !== undefined && hints !== undefined && mode !== hints
    ? [invalid(`metadata.annotations[${MODE}]`, mode, `must match annotations[${HINTS}] when both are specified`)]
    : FINE
}

export const validateService = (service: Service): readonly Problem[] => [
  ...topology(service),
  ...beforeRanges(specOf(service), 'spec'),
  ...sourceRanges(service),
  ...afterRanges(specOf(service), 'spec'),
]

const ingress: Check<LoadBalancerIngress> = ({ ip: address = '', ipMode, hostname = '' }, path) => [
  ...(address === '' ? FINE : ip(address, `${path}.ip`)),
  ...(ipMode === undefined
    ? address === ''
      ? FINE
      : [required(`${path}.ipMode`, 'must be specified when `ip` is set')]
    : address === ''
      ? [forbidden(`${path}.ipMode`, 'may not be specified when `ip` is not set')]
      : oneOf('Proxy', 'VIP')(ipMode, `${path}.ipMode`)),
  ...(hostname === '' ? FINE : like(dnsSubdomain)(hostname, `${path}.hostname`)),
  ...(familyOf(hostname) ? [invalid(`${path}.hostname`, hostname, 'must be a DNS name, not an IP address')] : FINE),
]

function statusProblems(service: Service): readonly Problem[] {
  const list = service.status?.loadBalancer?.ingress ?? []
  const field = 'status.loadBalancer.ingress'
  if (list.length > 0 && !isLoadBalancer(specOf(service))) {
    return [forbidden(field, "may only be used when `spec.type` is 'LoadBalancer'")]
  }
  return each(ingress)(list, field)
}

export function validateServiceUpdate(service: Service, old: Service, subresource: string): readonly Problem[] {
  if (subresource === 'status') return statusProblems(service)
  const [now, before] = [specOf(service), specOf(old)]
  return [
    ...familyChanges(now, before),
    ...classChange(now, before),
    ...balancerClass(now, 'spec'),
    ...checkPortChange(now, before),
    ...validateService(service),
  ]
}
