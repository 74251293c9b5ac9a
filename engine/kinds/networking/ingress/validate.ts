/**
 * Validation of Ingresses: hosts, paths, backends and TLS. A `Check` is a validator, usually named after what it
 * checks: it takes a value and its field path, and returns field errors.
 *
 * Upstream: pkg/apis/networking/validation/validation.go (ValidateIngressCreate)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressLoadBalancerIngress,
  IngressRule,
  IngressServiceBackend,
  IngressSpec,
  IngressTLS,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  each,
  ifNotEmpty,
  ifSet,
  itemsOf,
  matchesFormat,
  NO_ERRORS,
  requiredField,
} from '../../../api/validate/check.ts'
import { invalid, notSupported, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain, portName, wildcardSubdomain } from '../../../api/validate/formats.ts'
import { familyOf, ip } from '../../../api/validate/ip-families.ts'
import { portNumber } from '../../../api/validate/ports.ts'
import { typedReference } from '../ingressclass/validate.ts'

const hostName: Check<string> = (host, path) =>
  matchesFormat(host.includes('*') ? wildcardSubdomain : dnsSubdomain)(host, path)

const host: Check<string> = (name, path) => [
  ...(familyOf(name) ? [invalid(path, name, 'must be a DNS name, not an IP address')] : NO_ERRORS),
  ...hostName(name, path),
]

const serviceNamed = requiredField<IngressServiceBackend, 'name'>('name', matchesFormat(dnsLabel))

const service = (value: IngressServiceBackend, path: string): readonly FieldError[] => {
  const { name = '', number = 0 } = value.port ?? {}
  const field = `${path}.service`
  const named = serviceNamed(value, field)
  if (name && number) return [...named, invalid(path, '', 'cannot set both port name & port number')]
  if (name) return [...named, ...matchesFormat(portName)(name, `${field}.port.name`)]
  if (number) return [...named, ...portNumber(number, `${field}.port.number`)]
  return [...named, required(path, 'port name or number is required')]
}

const backend: Check<IngressBackend> = ({ resource, service: to }, path) => {
  if (resource && to) return [invalid(path, '', 'cannot set both resource and service backends')]
  if (resource) return typedReference(resource, `${path}.resource`)
  return to ? service(to, path) : [invalid(path, '', 'resource or service backend is required')]
}

const INVALID_SEQUENCES = ['//', '/./', '/../', '%2f', '%2F']
const INVALID_SUFFIXES = ['/..', '/.']

const absolute: Check<string> = (text, path) =>
  text.startsWith('/') ? NO_ERRORS : [invalid(path, text, 'must be an absolute path')]

/** Exact and Prefix paths must be normalized. */
const normalizedPath: Check<string> = (text, path) => [
  ...absolute(text, path),
  ...INVALID_SEQUENCES.filter((part) => text.includes(part)).map((part) =>
    invalid(path, text, `must not contain '${part}'`),
  ),
  ...INVALID_SUFFIXES.filter((end) => text.endsWith(end)).map((end) => invalid(path, text, `cannot end with '${end}'`)),
]

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix']

function pathOfType(type: string, text: string, path: string): readonly FieldError[] {
  if (!PATH_TYPES.includes(type)) return [notSupported(`${path}.pathType`, type, PATH_TYPES)]
  if (type === 'ImplementationSpecific') return text === '' ? NO_ERRORS : absolute(text, `${path}.path`)
  return normalizedPath(text, `${path}.path`)
}

const httpPath: Check<HTTPIngressPath> = (value, path) => {
  const { pathType: type, path: text = '' } = value
  if (type === undefined || type === null) return [required(`${path}.pathType`, 'pathType must be specified')]
  return [...pathOfType(type, text, path), ...backend(value.backend ?? {}, `${path}.backend`)]
}

const rule: Check<IngressRule> = (value, path) => {
  const paths = itemsOf(value.http?.paths)
  const missing = value.http && paths.length === 0 ? [required(`${path}.http.paths`)] : NO_ERRORS
  return [
    ...(value.host ? host(value.host, `${path}.host`) : NO_ERRORS),
    ...missing,
    ...each(httpPath)(paths, `${path}.http.paths`),
  ]
}

const tls = all<IngressTLS>(ifSet('hosts', each(hostName)), ifNotEmpty('secretName', matchesFormat(dnsSubdomain)))

const rulesOrDefaultBackend: Check<IngressSpec> = ({ rules, defaultBackend }, path) =>
  itemsOf(rules).length > 0 || defaultBackend
    ? NO_ERRORS
    : [invalid(path, rules ?? null, 'either `defaultBackend` or `rules` must be specified')]

const spec = all<IngressSpec>(
  rulesOrDefaultBackend,
  ifSet('defaultBackend', backend),
  ifSet('rules', each(rule)),
  ifSet('tls', each(tls)),
  ifSet('ingressClassName', matchesFormat(dnsSubdomain)),
)

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class'

export function validateIngress(ingress: Ingress): readonly FieldError[] {
  const { spec: ingressSpec = {}, metadata } = ingress
  const old = metadata.annotations?.[CLASS_ANNOTATION]
  const differs =
    old !== undefined && ingressSpec.ingressClassName !== undefined && old !== ingressSpec.ingressClassName
  const detail = 'must match `ingressClassName` when both are specified'
  return [
    ...spec(ingressSpec, 'spec'),
    ...(differs ? [invalid(`annotations.${CLASS_ANNOTATION}`, old, detail)] : NO_ERRORS),
  ]
}

const ingressPoint = all<IngressLoadBalancerIngress>(
  ifNotEmpty('ip', ip),
  ifNotEmpty('hostname', (name, path) => [
    ...matchesFormat(dnsSubdomain)(name, path),
    ...(familyOf(name) ? [invalid(path, name, 'must be a DNS name, not an IP address')] : NO_ERRORS),
  ]),
)

export const validateIngressUpdate = (ingress: Ingress, _old: Ingress, subresource: string): readonly FieldError[] =>
  subresource === 'status'
    ? each(ingressPoint)(itemsOf(ingress.status?.loadBalancer?.ingress), 'status.loadBalancer.ingress')
    : spec(ingress.spec ?? {}, 'spec')
