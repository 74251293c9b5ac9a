/**
 * Recognises the routes of the Gateway API, and lists their rules.
 *
 * Upstream: sigs.k8s.io/gateway-api (apis/v1)
 */

import type { NameEdge } from '../../../links/edge.ts'
import { itemsAt, rootFieldOf, stringAt } from '../../../links/fields.ts'
import { readNameEdges } from '../../../links/row.ts'
import { GATEWAY_API, hostsAndPathsOf, RULE_BACKENDS } from '../../../links/rows/routes.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export const isRoute = (manifest: Manifest): boolean =>
  groupOf(manifest) === GATEWAY_API && kindOf(manifest).endsWith('Route')

/** A route whose parents are all Services belongs to a mesh, and has no clients outside the cluster. */
export const isMeshRoute = (manifest: Manifest): boolean =>
  isRoute(manifest) &&
  itemsAt(rootFieldOf(manifest.object), 'spec', 'parentRefs').every((parent) => stringAt(parent, 'kind') === 'Service')

export interface RouteRule {
  /** Each host with each path. */
  readonly hostsAndPaths: readonly string[]
  /** The Services that get its requests. */
  readonly backends: readonly NameEdge[]
  /** It lists several backends, of any kind and weight. */
  readonly isSplit: boolean
}

/** @param route A manifest's object, or a stored one. */
export function routeRulesOf(route: unknown): readonly RouteRule[] {
  const root = rootFieldOf(route)
  return itemsAt(root, 'spec', 'rules').map((rule) => ({
    hostsAndPaths: hostsAndPathsOf(rule, root),
    backends: readNameEdges([RULE_BACKENDS], route, rule),
    isSplit: itemsAt(rule, 'backendRefs').length > 1,
  }))
}
