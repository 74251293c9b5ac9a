/**
 * Validation of Services.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateService, ValidateServiceUpdate)
 */

import type { FieldError } from '../../../api/field-error.ts'
import type { LoadBalancerIngress, Service, ServicePort, ServiceSpec } from '../../../api/types.generated.ts'
import { cidrCheck, nonSpecialIP } from '../../../api/validate/addresses.ts'
import {
  all,
  type Check,
  each,
  ifSet,
  matchesFormat,
  must,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { duplicate, forbidden, invalid, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain, qualifiedName } from '../../../api/validate/formats.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { familyOf, ip } from '../../../api/validate/ip-families.ts'
import { PROTOCOLS, portNumber, portNumberOrName } from '../../../api/validate/ports.ts'
import { labels } from '../../../api/validate/selectors.ts'
import { TOPOLOGY_HINTS_ANNOTATION, TOPOLOGY_MODE_ANNOTATION } from '../../../api/well-known-names.ts'
import {
  isExternal,
  isExternalName,
  isHeadless,
  isLoadBalancer,
  NO_SPEC,
  needsHealthCheckPort,
  specOf,
} from './types.ts'
import { validateClusterIps } from './validate-cluster-ips.ts'
import { validateCheckPortChange, validateClassChange, validateFamilyChanges } from './validate-update.ts'

const validateSomePorts: Check<ServiceSpec> = (spec) =>
  spec.ports?.length || isHeadless(spec) || isExternalName(spec) ? NO_ERRORS : [required('spec.ports')]

const validateNotHeadless: Check<ServiceSpec> = (spec) =>
  isHeadless(spec) && (spec.type === 'NodePort' || spec.type === 'LoadBalancer')
    ? [invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`)]
    : NO_ERRORS

const NOT_OF_EXTERNAL_NAME = ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const

/** An ExternalName Service cannot have ClusterIP fields. */
const validateExternalName: Check<ServiceSpec> = (spec) => {
  if (!isExternalName(spec)) return NO_ERRORS
  const name = (spec.externalName ?? '').replace(/\.$/, '')
  return [
    ...NOT_OF_EXTERNAL_NAME.filter((field) => spec[field] !== undefined && spec[field]?.length !== 0).map((field) =>
      forbidden(`spec.${field}`, 'may not be set for ExternalName services'),
    ),
    ...(name === '' ? [required('spec.externalName')] : matchesFormat(dnsSubdomain)(name, 'spec.externalName')),
  ]
}

/** Validates the fields of a port other than its name. */
const validatePortFields = all<ServicePort>(
  (port, path) => portNumber(port.port ?? 0, `${path}.port`),
  requiredField('protocol', oneOf(...PROTOCOLS)),
  ifSet('targetPort', portNumberOrName),
  ifSet('appProtocol', matchesFormat(qualifiedName)),
)

const validatePorts: Check<readonly ServicePort[]> = (list, path) => {
  const seen = new Set<string>()
  return list.flatMap((port, index) => {
    const field = `${path}[${index}]`
    const name = port.name ?? ''
    const missing = name === '' && list.length > 1 ? [required(`${field}.name`)] : NO_ERRORS
    const errors = name === '' ? missing : matchesFormat(dnsLabel)(name, `${field}.name`)
    const repeated = name !== '' && seen.has(name) ? [duplicate(`${field}.name`, name)] : NO_ERRORS
    seen.add(name)
    return [...errors, ...repeated, ...validatePortFields(port, field)]
  })
}

const MAX_AFFINITY_SECONDS = 86_400

const validateAffinityTime: Check<number> = must(
  (seconds) => seconds > 0 && seconds <= MAX_AFFINITY_SECONDS,
  `must be greater than 0 and less than ${MAX_AFFINITY_SECONDS}`,
)

const validateAffinity: Check<ServiceSpec> = ({ sessionAffinity, sessionAffinityConfig: config }) => {
  if (sessionAffinity !== 'ClientIP') return NO_ERRORS
  const seconds = config?.clientIP?.timeoutSeconds
  const field = 'spec.sessionAffinityConfig.clientIP.timeoutSeconds'
  return seconds === undefined ? NO_ERRORS : validateAffinityTime(seconds, field)
}

/** Checks the syntax first, then that the IP is not a special address. */
const validateExternalIP: Check<string> = (text, path) => {
  const errors = ip(text, path)
  return errors.length > 0 ? errors : nonSpecialIP(text, path)
}

const validateNoNodePorts: Check<ServiceSpec> = ({ type, ports: list = [] }) =>
  type === 'ClusterIP'
    ? list.flatMap(({ nodePort }, index) =>
        nodePort
          ? [forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'")]
          : NO_ERRORS,
      )
    : NO_ERRORS

/** Node ports and Service ports must each be unique per protocol. */
const validateUniquePorts: Check<ServiceSpec> = ({ ports: list = [] }) => {
  const nodePorts = new Set<string>()
  const servicePorts = new Set<string>()
  const nodePortErrors = list.flatMap(({ protocol = '', nodePort }, index) => {
    if (!nodePort) return NO_ERRORS
    const key = `${protocol} ${nodePort}`
    const repeated = nodePorts.has(key)
    nodePorts.add(key)
    return repeated ? [duplicate(`spec.ports[${index}].nodePort`, nodePort)] : NO_ERRORS
  })
  const portErrors = list.flatMap(({ protocol = '', port }, index) => {
    const key = `${protocol} ${port}`
    const repeated = servicePorts.has(key)
    servicePorts.add(key)
    const badValue = () => internalForm('ServicePort', { protocol, port })
    return repeated ? [duplicate(`spec.ports[${index}]`, badValue())] : NO_ERRORS
  })
  return [...nodePortErrors, ...portErrors]
}

const LOAD_BALANCER_ONLY = "may only be used when `type` is 'LoadBalancer'"

const SOURCE_RANGES_ANNOTATION = 'service.beta.kubernetes.io/load-balancer-source-ranges'

/** The ranges can also come from a comma-separated legacy annotation. Surrounding spaces are allowed. */
function validateSourceRanges({ metadata: { annotations }, spec = NO_SPEC }: Service): readonly FieldError[] {
  const { loadBalancerSourceRanges: ranges = [] } = spec
  const annotation = ranges.length === 0 ? annotations?.[SOURCE_RANGES_ANNOTATION] : undefined
  if (ranges.length === 0 && annotation === undefined) return NO_ERRORS
  const field =
    annotation === undefined ? 'spec.LoadBalancerSourceRanges' : `metadata.annotations[${SOURCE_RANGES_ANNOTATION}]`
  const check: Check<string> = (range, path) => cidrCheck(range.trim(), annotation === undefined ? path : field)
  return [
    ...(isLoadBalancer(spec) ? NO_ERRORS : [forbidden(field, LOAD_BALANCER_ONLY)]),
    ...each(check)(annotation?.trim() ? annotation.split(',') : ranges, field),
  ]
}

const validateLoadBalancerNodePorts: Check<ServiceSpec> = (spec) =>
  spec.allocateLoadBalancerNodePorts !== undefined && !isLoadBalancer(spec)
    ? [forbidden('spec.allocateLoadBalancerNodePorts', LOAD_BALANCER_ONLY)]
    : NO_ERRORS

const validateLoadBalancerClass: Check<ServiceSpec> = (spec) => {
  const { loadBalancerClass: name } = spec
  if (name === undefined) return NO_ERRORS
  const field = 'spec.loadBalancerClass'
  return isLoadBalancer(spec) ? matchesFormat(qualifiedName)(name, field) : [forbidden(field, LOAD_BALANCER_ONLY)]
}

const POLICIES = ['Cluster', 'Local']

const validateExternalPolicy: Check<ServiceSpec> = (spec) => {
  const { externalTrafficPolicy: policy = '', healthCheckNodePort: port = 0 } = spec
  const field = 'spec.externalTrafficPolicy'
  const ofPolicy = isExternal(spec)
    ? policy === ''
      ? [required(field)]
      : oneOf(...POLICIES)(policy, field)
    : policy === ''
      ? NO_ERRORS
      : [invalid(field, policy, 'may only be set for externally-accessible services')]
  return [...ofPolicy, ...validateHealthCheck(spec, port)]
}

function validateHealthCheck(spec: ServiceSpec, port: number): readonly FieldError[] {
  const field = 'spec.healthCheckNodePort'
  if (needsHealthCheckPort(spec)) return port === 0 ? [required(field)] : portNumber(port, field)
  const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
  return port === 0 ? NO_ERRORS : [invalid(field, port, detail)]
}

/** The checks that upstream runs before it validates `loadBalancerSourceRanges`. */
const validateFieldsBeforeSourceRanges = all<ServiceSpec>(
  validateSomePorts,
  validateNotHeadless,
  validateExternalName,
  (value) => validatePorts(value.ports ?? [], 'spec.ports'),
  ifSet('selector', labels),
  requiredField('sessionAffinity', oneOf('ClientIP', 'None')),
  validateAffinity,
  validateClusterIps,
  ifSet('externalIPs', each(validateExternalIP)),
  requiredField('type', oneOf('ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort')),
  validateNoNodePorts,
  validateUniquePorts,
)

/** The checks that upstream runs after it validates `loadBalancerSourceRanges`. */
const validateFieldsAfterSourceRanges = all<ServiceSpec>(
  validateLoadBalancerNodePorts,
  validateLoadBalancerClass,
  validateExternalPolicy,
  ifSet('internalTrafficPolicy', oneOf(...POLICIES)),
  ifSet('trafficDistribution', oneOf('PreferClose', 'PreferSameZone', 'PreferSameNode')),
)

/** The deprecated and the current topology annotation must agree. */
function validateTopology({ metadata: { annotations = {} } }: Service): readonly FieldError[] {
  const hints = annotations[TOPOLOGY_HINTS_ANNOTATION]
  const mode = annotations[TOPOLOGY_MODE_ANNOTATION]
  return mode !== undefined && hints !== undefined && mode !== hints
    ? [
        invalid(
          `metadata.annotations[${TOPOLOGY_MODE_ANNOTATION}]`,
          mode,
          `must match annotations[${TOPOLOGY_HINTS_ANNOTATION}] when both are specified`,
        ),
      ]
    : NO_ERRORS
}

export const validateService = (service: Service): readonly FieldError[] => [
  ...validateTopology(service),
  ...validateFieldsBeforeSourceRanges(specOf(service), 'spec'),
  ...validateSourceRanges(service),
  ...validateFieldsAfterSourceRanges(specOf(service), 'spec'),
]

const validateIngress: Check<LoadBalancerIngress> = ({ ip: address = '', ipMode, hostname = '' }, path) => [
  ...(address === '' ? NO_ERRORS : ip(address, `${path}.ip`)),
  ...(ipMode === undefined
    ? address === ''
      ? NO_ERRORS
      : [required(`${path}.ipMode`, 'must be specified when `ip` is set')]
    : address === ''
      ? [forbidden(`${path}.ipMode`, 'may not be specified when `ip` is not set')]
      : oneOf('Proxy', 'VIP')(ipMode, `${path}.ipMode`)),
  ...(hostname === '' ? NO_ERRORS : matchesFormat(dnsSubdomain)(hostname, `${path}.hostname`)),
  ...(familyOf(hostname)
    ? [invalid(`${path}.hostname`, hostname, 'must be a DNS name, not an IP address')]
    : NO_ERRORS),
]

function validateServiceStatus(service: Service): readonly FieldError[] {
  const list = service.status?.loadBalancer?.ingress ?? []
  const field = 'status.loadBalancer.ingress'
  if (list.length > 0 && !isLoadBalancer(specOf(service))) {
    return [forbidden(field, "may only be used when `spec.type` is 'LoadBalancer'")]
  }
  return each(validateIngress)(list, field)
}

export function validateServiceUpdate(service: Service, old: Service, subresource: string): readonly FieldError[] {
  if (subresource === 'status') return validateServiceStatus(service)
  const after = specOf(service)
  const before = specOf(old)
  return [
    ...validateFamilyChanges(after, before),
    ...validateClassChange(after, before),
    ...validateLoadBalancerClass(after, 'spec'),
    ...validateCheckPortChange(after, before),
    ...validateService(service),
  ]
}
