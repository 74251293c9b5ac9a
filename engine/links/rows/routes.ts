/**
 * The rows for the backends of Ingresses, and for Gateways and their routes.
 *
 * Upstream: sigs.k8s.io/gateway-api (apis/v1)
 */
import type { NameEdge } from '../edge.ts'
import {
  enclosingField,
  fieldAt,
  itemsAt,
  portAt,
  stringAt,
  stringFieldAt,
  stringsAt,
  type UntypedField,
} from '../fields.ts'
import { hasDefault, inNamedNamespace, type Reader, type Row, SECRET, SERVICE, type Target } from '../row.ts'

export const GATEWAY_API = 'gateway.networking.k8s.io'

type Details = Reader<Partial<NameEdge>>

const ingressBackend = (at: string, details: Details): Row => ({
  at,
  // The AWS Load Balancer Controller takes such a backend from an annotation.
  when: (service) => stringAt(service, 'port', 'name') !== 'use-annotation',
  purpose: 'backend',
  to: SERVICE,
  details: (service, ingress) => ({
    port: portAt(service, 'port', 'name') ?? portAt(service, 'port', 'number'),
    ...details(service, ingress),
  }),
})

export const DEFAULT_BACKEND: Row = ingressBackend('spec.defaultBackend.service', () => ({ hostsAndPaths: ['*/'] }))

export const INGRESS_BACKENDS: Row = ingressBackend('spec.rules.*.http.paths.*.backend.service', (service, ingress) => {
  const host = stringAt(enclosingField(ingress, service, 'http'), 'host')
  const path = stringAt(enclosingField(ingress, service, 'backend'), 'path') ?? '/'
  return { hostsAndPaths: [(host ?? '*') + path], host, urlPaths: [path] }
})

/** A reference of the Gateway API is followed only if it has the default group and kind of its field. */
const gatewayReference = (at: string, purpose: NameEdge['purpose'], target: Target, details?: Details): Row => ({
  at,
  when: (reference) => hasDefault(reference, 'group', target.group) && hasDefault(reference, 'kind', target.kind),
  purpose,
  to: inNamedNamespace(target),
  details: (reference, root) => ({ port: portAt(reference, 'port'), ...details?.(reference, root) }),
})

const pathsOfRule = (rule: UntypedField): readonly (string | undefined)[] =>
  itemsAt(rule, 'matches').map((match) => stringAt(match, 'path', 'value'))

/** Each host of the route with each path of the rule. */
export function hostsAndPathsOf(rule: UntypedField, route: UntypedField): readonly string[] {
  const hosts = stringsAt(route, 'spec', 'hostnames')
  const anyPath = stringAt(route, 'kind') === 'HTTPRoute' ? '/' : ''
  const paths = pathsOfRule(rule)
  return (hosts.length > 0 ? hosts : ['*']).flatMap((host) =>
    (paths.length > 0 ? paths : [anyPath]).map((path = anyPath) => host + path),
  )
}

/** Starts at a rule of a route. */
export const RULE_BACKENDS: Row = {
  at: 'backendRefs.*',
  when: (reference) => fieldAt(reference, 'weight').value !== 0,
  rows: [
    gatewayReference('', 'backend', SERVICE, (reference, route) => {
      const rule = enclosingField(route, reference, 'backendRefs')
      return { hostsAndPaths: hostsAndPathsOf(rule, route), urlPaths: pathsOfRule(rule).flatMap((path) => path ?? []) }
    }),
  ],
}

export const ROUTE: readonly Row[] = [
  gatewayReference('spec.parentRefs.*', 'parent', { kind: 'Gateway', group: GATEWAY_API }, (parent) => ({
    listener: stringFieldAt(parent, 'sectionName'),
  })),
  {
    at: 'spec.rules.*',
    rows: [RULE_BACKENDS, gatewayReference('filters.*.requestMirror.backendRef', 'backend', SERVICE)],
  },
]

export const GATEWAY_CERTIFICATES: Row = gatewayReference(
  'spec.listeners.*.tls.certificateRefs.*',
  'credentials',
  SECRET,
)
