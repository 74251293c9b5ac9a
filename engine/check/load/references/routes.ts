/**
 * Reads the edges of Ingresses, Gateways and Gateway API routes.
 *
 * Upstream: sigs.k8s.io/gateway-api (apis/v1)
 */
import { groupOf, kindOf, namespaceOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { ReferenceByName } from './edge.ts'
import {
  fieldAt,
  itemsAt,
  portAt,
  referenceByName,
  rootFieldOf,
  stringAt,
  stringFieldAt,
  stringsAt,
  type UntypedField,
} from './fields.ts'

export const GATEWAY_API = 'gateway.networking.k8s.io'

export const isRoute = (manifest: Manifest): boolean =>
  groupOf(manifest) === GATEWAY_API && kindOf(manifest).endsWith('Route')

/** A route whose parents are all Services belongs to a mesh, and has no clients outside the cluster. */
export const isMeshRoute = (manifest: Manifest): boolean =>
  isRoute(manifest) &&
  itemsAt(rootFieldOf(manifest.object), 'spec', 'parentRefs').every((parent) => stringAt(parent, 'kind') === 'Service')

export type Backend = Pick<ReferenceByName, 'path' | 'target' | 'port'>

/** References in the Gateway API default to the core group, a kind that depends on the field, and their own namespace. */
function coreReference(reference: UntypedField, kind: string, defaultNamespace: string): readonly Backend[] {
  if (stringAt(reference, 'group') || (stringAt(reference, 'kind') ?? kind) !== kind) return []
  const namespace = stringAt(reference, 'namespace') ?? defaultNamespace
  const port = portAt(reference, 'port')
  return referenceByName(fieldAt(reference, 'name'), { kind, group: '', namespace }).map((named) => ({
    ...named,
    port,
  }))
}

export interface RouteRule {
  /** Each host with each path. */
  readonly hostsAndPaths: readonly string[]
  /** The Services that get its requests. */
  readonly backends: readonly Backend[]
  /** The Services that get copies of them. */
  readonly mirrors: readonly Backend[]
  /** It lists several backends, of any kind and weight. */
  readonly isSplit: boolean
}

/** @param route A manifest's object, or a stored one. */
export function routeRulesOf(route: unknown): readonly RouteRule[] {
  const root = rootFieldOf(route)
  const namespace = stringAt(root, 'metadata', 'namespace') ?? 'default'
  const hosts = stringsAt(root, 'spec', 'hostnames')
  const anyPath = stringAt(root, 'kind') === 'HTTPRoute' ? '/' : ''
  const services = (references: readonly UntypedField[]): readonly Backend[] =>
    references.flatMap((one) => coreReference(one, 'Service', namespace))
  return itemsAt(root, 'spec', 'rules').map((rule) => {
    const paths = itemsAt(rule, 'matches').map((match) => stringAt(match, 'path', 'value') ?? anyPath)
    const references = itemsAt(rule, 'backendRefs')
    return {
      hostsAndPaths: (hosts.length > 0 ? hosts : ['*']).flatMap((host) =>
        (paths.length > 0 ? paths : [anyPath]).map((path) => host + path),
      ),
      backends: services(references.filter((one) => fieldAt(one, 'weight').value !== 0)),
      mirrors: services(itemsAt(rule, 'filters').map((one) => fieldAt(one, 'requestMirror', 'backendRef'))),
      isSplit: references.length > 1,
    }
  })
}

function parentEdges(from: Manifest, parent: UntypedField): readonly ReferenceByName[] {
  const group = stringAt(parent, 'group') ?? GATEWAY_API
  const kind = stringAt(parent, 'kind') ?? 'Gateway'
  if (group !== GATEWAY_API || kind !== 'Gateway') return []
  const namespace = stringAt(parent, 'namespace') ?? namespaceOf(from)
  const listener = stringFieldAt(parent, 'sectionName')
  const port = portAt(parent, 'port')
  return referenceByName(fieldAt(parent, 'name'), { kind, group, namespace }).map((one) => ({
    ...one,
    listener,
    port,
    from,
    purpose: 'parent',
  }))
}

export const routeEdges = (from: Manifest): readonly ReferenceByName[] => [
  ...itemsAt(rootFieldOf(from.object), 'spec', 'parentRefs').flatMap((parent) => parentEdges(from, parent)),
  ...routeRulesOf(from.object).flatMap(({ backends, mirrors, hostsAndPaths }) =>
    [...backends.map((one) => ({ ...one, hostsAndPaths })), ...mirrors].map(
      (one): ReferenceByName => ({ ...one, from, purpose: 'backend' }),
    ),
  ),
]

export const gatewayEdges = (from: Manifest): readonly ReferenceByName[] =>
  itemsAt(rootFieldOf(from.object), 'spec', 'listeners')
    .flatMap((listener) => itemsAt(listener, 'tls', 'certificateRefs'))
    .flatMap((reference) => coreReference(reference, 'Secret', namespaceOf(from)))
    .map((one) => ({ ...one, from, purpose: 'credentials' }))

/** The AWS Load Balancer Controller takes such a backend from an annotation. */
const ANNOTATION_BACKEND = 'use-annotation'

export function ingressEdges(from: Manifest): readonly ReferenceByName[] {
  const spec = fieldAt(rootFieldOf(from.object), 'spec')
  const backendEdges = (backend: UntypedField, entry: string): readonly ReferenceByName[] => {
    const port = portAt(backend, 'service', 'port', 'name') ?? portAt(backend, 'service', 'port', 'number')
    if (port?.value === ANNOTATION_BACKEND) return []
    return referenceByName(fieldAt(backend, 'service', 'name'), {
      kind: 'Service',
      group: '',
      namespace: namespaceOf(from),
    }).map((one) => ({ ...one, from, purpose: 'backend', port, hostsAndPaths: [entry] }))
  }
  return [
    ...backendEdges(fieldAt(spec, 'defaultBackend'), '*/'),
    ...itemsAt(spec, 'rules').flatMap((rule) =>
      itemsAt(rule, 'http', 'paths').flatMap((path) =>
        backendEdges(fieldAt(path, 'backend'), (stringAt(rule, 'host') ?? '*') + (stringAt(path, 'path') ?? '/')),
      ),
    ),
  ]
}
