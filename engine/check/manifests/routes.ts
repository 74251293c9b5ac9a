/** What Ingresses and Gateway API routes refer to. Routes may not have been validated. */
import type { Ingress, IngressBackend } from '../../api/types.generated.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { groupOf, kindOf, namespaceOf } from './identity.ts'
import type { Manifest } from './manifest.ts'

export const GATEWAY_API = 'gateway.networking.k8s.io'

export function mapsAt(value: JsonValue, ...path: readonly string[]): readonly JsonObject[] {
  const list = jsonAtPath(value, ...path)
  return isList(list) ? list.filter(isMap) : []
}

const listOf = (manifest: Manifest, field: string): readonly JsonObject[] =>
  groupOf(manifest) === GATEWAY_API && kindOf(manifest).endsWith('Route') ? mapsAt(manifest.object, 'spec', field) : []

export interface RouteBackend {
  readonly namespace: string
  readonly name: string
  readonly port: JsonValue | undefined
}

/** The Services that get requests from a route. Empty for any other object. */
export const routeBackendsOf = (route: Manifest): readonly RouteBackend[] =>
  listOf(route, 'rules')
    .flatMap((rule) => mapsAt(rule, 'backendRefs'))
    .flatMap(({ group, kind, name, namespace, port, weight }) =>
      group || (kind ?? 'Service') !== 'Service' || typeof name !== 'string' || weight === 0
        ? []
        : [{ namespace: String(namespace ?? namespaceOf(route)), name, port }],
    )

export interface RouteParent {
  readonly namespace: string
  readonly name: string
  readonly sectionName: JsonValue | undefined
}

/** The Gateways that a route attaches to. Empty for any other object. */
export const routeParentsOf = (route: Manifest): readonly RouteParent[] =>
  listOf(route, 'parentRefs').flatMap(({ group, kind, name, namespace, sectionName }) =>
    (group ?? GATEWAY_API) !== GATEWAY_API || (kind ?? 'Gateway') !== 'Gateway' || typeof name !== 'string'
      ? []
      : [{ namespace: String(namespace ?? namespaceOf(route)), name, sectionName }],
  )

export const ingressPathsOf = ({ spec }: Ingress) =>
  (spec?.rules ?? []).flatMap(({ host = '*', http }) => (http?.paths ?? []).map((path) => ({ host, ...path })))

/** The AWS Load Balancer Controller takes such a backend from an annotation. */
const ANNOTATION_BACKEND = 'use-annotation'

export type ServiceBackend = NonNullable<IngressBackend['service']>

export const ingressBackendsOf = (ingress: Ingress): readonly ServiceBackend[] =>
  [ingress.spec?.defaultBackend, ...ingressPathsOf(ingress).map(({ backend }) => backend)]
    .flatMap((backend) => backend?.service ?? [])
    .filter(({ port }) => port?.name !== ANNOTATION_BACKEND)
