/**
 * The union authorizer: system:masters, then the Node authorizer, then RBAC. A request that none of them allows is
 * denied.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/authorization/union
 * Left out: webhook authorization.
 */
import { getObject, type Store } from '../etcd/store.ts'
import { judgeOf, nodeOf } from './node-authorizer.ts'
import { type Attributes, CLUSTER_ROLES, covers, isGranted, MASTERS, type RoleObject } from './rbac.ts'

/** Permissions common to all kubelets come from the unbound system:node ClusterRole. */
function coversNodes(store: Store, asked: Attributes): boolean {
  const role = getObject(store, CLUSTER_ROLES, 'system:node') as RoleObject | undefined
  return (role?.rules ?? []).some((rule) => covers(rule, asked))
}

/** The Node authorizer's denial reason, which may be empty. Undefined if allowed. */
function objectionToNode(store: Store, node: string, asked: Attributes): string | undefined {
  const judge = judgeOf(asked)
  if (judge) return judge(store, node, asked)
  return coversNodes(store, asked) ? undefined : ''
}

/** The denial reason, which may be empty. Undefined if allowed. */
export function objectionTo(store: Store, asked: Attributes): string | undefined {
  if (asked.user.groups.includes(MASTERS)) return undefined
  const node = nodeOf(asked.user)
  const objection = node === undefined ? '' : objectionToNode(store, node, asked)
  return objection === undefined || isGranted(store, asked) ? undefined : objection
}

export const isAllowed = (store: Store, asked: Attributes): boolean => objectionTo(store, asked) === undefined
