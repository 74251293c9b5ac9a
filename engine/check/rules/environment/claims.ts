/**
 * Lists what a manifest claims that only one object in a cluster can have: routes, node ports and load balancer addresses.
 *
 * Routes are those of Ingresses and HTTPRoutes, with at most 1,000 from each HTTPRoute.
 */
import type { Ingress, Service } from '../../../api/types.generated.ts'
import { exclusiveRoutesOf } from '../../../links/ingress/hosts.ts'
import { stringifyJson } from '../../../std/int64.ts'
import {
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  jsonMapAt,
  jsonTextAt,
  withoutKey,
  withSortedKeys,
} from '../../../std/json-value.ts'
import type { AddressConflictCause } from '../../findings/gitops/address-conflict.ts'
import { LOAD_BALANCERS } from '../../knowledge/load-balancers.ts'
import { type FieldPath, groupOf, isBuiltIn, kindOf, namespaceOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'

export interface Claim extends Pick<AddressConflictCause, 'type' | 'address'> {
  /** Claims with the same key conflict, unless they have the same `sharingKey`. */
  readonly key: string
  readonly sharingKey?: string | undefined
  readonly field: FieldPath
}

/** The claims of an object are the product of several of its lists, so a small manifest could have millions. */
const MAX_CLAIMS = 1000

/** The first items of a list, as many as fit if each has `claimsPerItem` claims. */
const withinClaimLimit = <Item>(items: readonly Item[], claimsPerItem: number): readonly Item[] =>
  items.slice(0, Math.floor(MAX_CLAIMS / Math.max(claimsPerItem, 1)))

const ingressClaims = (ingress: Ingress): readonly Claim[] =>
  exclusiveRoutesOf(ingress).map(({ host, path, key }) => ({
    type: 'route',
    address: host + path,
    key: `Ingress ${key}`,
    field: ['spec', 'rules', ingress.spec!.rules!.findIndex((rule) => rule.host === host), 'host'],
  }))

/** Two HTTPRoutes conflict only on the same listener and with the same conditions, such as headers. */
function httpRouteClaims(route: Manifest): readonly Claim[] {
  const spec = jsonMapAt(route.object, 'spec')
  const listeners = jsonListAt(spec, 'parentRefs').map((parent) => [
    jsonTextAt(parent, 'namespace') || namespaceOf(route),
    ...['name', 'sectionName', 'port'].map((field) => jsonAtPath(parent, field) ?? null),
  ])
  // A rule without matches takes every request.
  const matchesOf = (rule: JsonValue): readonly JsonValue[] =>
    jsonListAt(rule, 'matches').length > 0 ? jsonListAt(rule, 'matches') : [{}]
  const matches = jsonListAt(spec, 'rules')
    .flatMap(matchesOf)
    .map((match) => ({
      ...withoutKey(jsonMapAt(match), 'path'),
      path: jsonTextAt(match, 'path', 'value') || '/',
      pathType: jsonTextAt(match, 'path', 'type') || 'PathPrefix',
    }))
  const hosts = withinClaimLimit(jsonListAt(spec, 'hostnames'), listeners.length * matches.length)
  return hosts.flatMap((_, index) => {
    const host = jsonTextAt(hosts, index)
    return listeners.flatMap((listener) =>
      matches.map(
        (match): Claim => ({
          type: 'route',
          address: host + match.path,
          key: `HTTPRoute ${stringifyJson([listener, host, withSortedKeys(match)])}`,
          field: ['spec', 'hostnames', index],
        }),
      ),
    )
  })
}

/** The API server allocates a node port for all protocols at once. */
function nodePortClaims({ spec }: Service): readonly Claim[] {
  if (spec?.type !== 'NodePort' && spec?.type !== 'LoadBalancer') return []
  const claimOf = (port: number | undefined, ...field: FieldPath): readonly Claim[] =>
    port ? [{ type: 'node-port', address: String(port), key: `node port ${port}`, field: ['spec', ...field] }] : []
  return [
    ...(spec.ports ?? []).flatMap(({ nodePort }, index) => claimOf(nodePort, 'ports', index, 'nodePort')),
    ...claimOf(spec.healthCheckNodePort, 'healthCheckNodePort'),
  ]
}

/** The unspecified address asks for any address, as kube-vip's DHCP mode does, so each Service gets its own. */
const UNSPECIFIED_ADDRESS = /^(?:0\.0\.0\.0|[0:]*:[0:]*)$/

/** Some load balancers share an address between Services with different ports by default, so only a known one needs a sharing key. */
function loadBalancerClaims(service: Service): readonly Claim[] {
  const { spec } = service
  if (spec?.type !== 'LoadBalancer') return []
  const type = 'load-balancer-address'
  const portClaims = (address: string, field: FieldPath): readonly Claim[] =>
    (spec.ports ?? []).map(({ port, protocol = 'TCP' }) => ({
      type,
      address,
      key: `${address} ${protocol} ${port}`,
      field,
    }))
  const annotated = LOAD_BALANCERS.flatMap(({ addresses, sharingKeys }) => {
    const sharingKey = sharingKeys.map((key) => annotationText(service, key)).find(Boolean)
    return addresses.flatMap((annotation) => {
      const field = ['metadata', 'annotations', annotation]
      const requested = annotationText(service, annotation)?.match(/[^\s,]+/g) ?? []
      return withinClaimLimit(requested, 1 + (spec.ports?.length ?? 0)).flatMap((address): readonly Claim[] => [
        { type, address, key: address, sharingKey, field },
        ...portClaims(address, field),
      ])
    })
  })
  const inSpec = spec.loadBalancerIP ? portClaims(spec.loadBalancerIP, ['spec', 'loadBalancerIP']) : []
  return [...annotated, ...inSpec].filter(({ address }) => !UNSPECIFIED_ADDRESS.test(address))
}

export function addressClaimsOf(manifest: Manifest): readonly Claim[] {
  const decoded = <Kind>(): Kind => indexManifests([manifest]).all<Kind>(kindOf(manifest))[0]!.object
  if (isBuiltIn(manifest, 'Ingress')) return ingressClaims(decoded())
  if (isBuiltIn(manifest, 'Service')) return [...nodePortClaims(decoded()), ...loadBalancerClaims(decoded())]
  return kindOf(manifest) === 'HTTPRoute' && groupOf(manifest) === 'gateway.networking.k8s.io'
    ? httpRouteClaims(manifest)
    : []
}
