/**
 * The union authorizer: system:masters, then the Node authorizer, then RBAC. A request that none of them allows is
 * denied.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/authorization/union
 * Left out: webhook authorization.
 */
import { getObject, type Store } from '../etcd/store.ts'
import { nodeOf, nodeRuleFor } from './node-authorizer.ts'
import { type Attributes, CLUSTER_ROLES, isGranted, MASTERS, type RoleObject, ruleAllows } from './rbac.ts'

/** Permissions common to all kubelets come from the unbound system:node ClusterRole. */
function isAllowedByNodeRole(store: Store, attributes: Attributes): boolean {
  const role = getObject(store, CLUSTER_ROLES, 'system:node') as RoleObject | undefined
  return (role?.rules ?? []).some((rule) => ruleAllows(rule, attributes))
}

/** The Node authorizer's denial reason, which may be empty. Undefined if allowed. */
function nodeDenialReason(store: Store, node: string, attributes: Attributes): string | undefined {
  const nodeRule = nodeRuleFor(attributes)
  if (nodeRule) return nodeRule(store, node, attributes)
  return isAllowedByNodeRole(store, attributes) ? undefined : ''
}

/** The denial reason, which may be empty. Undefined if allowed. */
export function denialReasonFor(store: Store, attributes: Attributes): string | undefined {
  if (attributes.user.groups.includes(MASTERS)) return undefined
  const node = nodeOf(attributes.user)
  const reason = node === undefined ? '' : nodeDenialReason(store, node, attributes)
  return reason === undefined || isGranted(store, attributes) ? undefined : reason
}

export const isAllowed = (store: Store, attributes: Attributes): boolean =>
  denialReasonFor(store, attributes) === undefined
