/**
 * Finds how the permissions of a subject differ from an allow list.
 *
 * Every binding counts, even one to a group such as `system:authenticated`. If the subject is bound to a ClusterRole
 * that is not in the input, the verdict is `undecided`.
 */

import { bootstrapPolicy } from '../../apiserver/bootstrap/rbac-policy.ts'
import { type BindingObject, bindsUser, type PolicyRule, type RoleObject, type Subject } from '../../apiserver/rbac.ts'
import type { User } from '../../apiserver/request.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import type { World } from '../../cluster/world.ts'
import type { Store } from '../../etcd/store.ts'
import { sum } from '../../std/lists.ts'
import { type AccessQuery, type AccessTarget, isClusterScoped, userOf } from '../functions/access.ts'
import { listedTarget, type PermissionList, requestMistake } from './allow-list.ts'
import {
  type Access,
  ALL_NAMESPACES,
  anyoneLike,
  boundRules,
  excessPermissions,
  missingPermission,
  resourceText,
  rulesIn,
  type ScopedRules,
  type WrongPermission,
} from './compare-permissions.ts'

const MAX_PERMISSIONS = 100_000

/** Applies the defaults of `can`: the group of a built-in resource, and the namespace of the subject for a resource that has one. */
function rulesOfEntry(store: Store, subject: Subject, entry: Access): readonly ScopedRules[] {
  const { resources = [], clusterRole, ...rest } = entry
  const home = subject.namespace ?? 'default'
  const ofResources = resources.map((text) => {
    const target = listedTarget(text) as AccessTarget
    const { group, resource, subresource, path } = target
    const qualified = path ?? [`${resource}.${group}`, subresource].filter(Boolean).join('/')
    const namespace = isClusterScoped(store, target) ? ALL_NAMESPACES : home
    return rulesIn(store, { namespace, ...rest, resources: [qualified] })
  })
  return clusterRole ? [...ofResources, rulesIn(store, { namespace: home, ...rest, clusterRole })] : ofResources
}

/** What Kubernetes grants to everyone. The stored roles and bindings cannot tell, because a manifest may change or imitate them. */
function defaultRulesOf(user: User): ScopedRules {
  const ofKind = (name: string): readonly unknown[] => bootstrapPolicy.filter(({ kind }) => kind === name)
  const bound = (ofKind('ClusterRoleBinding') as readonly BindingObject[])
    .filter((binding) => bindsUser(binding, anyoneLike(user)))
    .map(({ roleRef }) => roleRef.name)
  const roles = (ofKind('ClusterRole') as readonly RoleObject[]).filter(({ metadata }) => bound.includes(metadata.name))
  return { namespace: ALL_NAMESPACES, rules: roles.flatMap(({ rules }) => rules ?? []) }
}

/** A list writes "every path" with a slash, because a lone asterisk means every resource there. */
const withAbsolutePaths = (rule: PolicyRule): PolicyRule =>
  rule.nonResourceURLs?.includes('*') ? { ...rule, nonResourceURLs: ['/*'] } : rule

/** Old roles still name resources that Kubernetes has removed, such as `podsecuritypolicies`, and the verb `proxy`, whose URLs are gone. */
const authorizesRequest = ({ permission }: WrongPermission): boolean =>
  permission.verb !== 'proxy' && !requestMistake(permission.verb, permission.path ?? resourceText(permission))

const countOf = ({ rules }: ScopedRules): number =>
  sum(rules.map((rule) => Object.values(rule).reduce((product, list) => product * (list?.length || 1), 1)))

/** All excess permissions, or else one that is missing. What the cluster itself grants to everyone is no excess. */
export function wrongPermissionsOf(
  world: World,
  { subject, entries, isExact }: PermissionList,
): readonly WrongPermission[] | 'too-complex' {
  const store = policyOf(world)
  const user = userOf(subject)
  const granted = boundRules(store, user)
  const listed = entries.flatMap((entry) => rulesOfEntry(store, subject, entry))
  if (sum([...granted, ...listed].map(countOf)) > MAX_PERMISSIONS) return 'too-complex'
  const listable = granted.map((bound) => ({ ...bound, rules: bound.rules.map(withAbsolutePaths) }))
  const excess = excessPermissions(user, listable, [...listed, defaultRulesOf(user)]).filter(authorizesRequest)
  const missing = isExact && excess.length === 0 && missingPermission(user, granted, listed)
  return missing ? [missing] : excess
}

/** A request that shows the difference. */
export function accessQueryOf(subject: Subject, { permission, namespace, binding }: WrongPermission): AccessQuery {
  const [resource = '', subresource = ''] = permission.resource.split('/')
  // A RoleBinding applies only to the Namespace object that it is in.
  const ownNamespace = resource === 'namespaces' && namespace !== ALL_NAMESPACES && { name: namespace }
  // Of all verbs on ClusterRoles, it can grant only `bind`.
  const isOfClusterRoles = binding?.metadata.namespace && resource === 'clusterroles'
  const verb = isOfClusterRoles && permission.verb === '*' ? 'bind' : permission.verb
  return { ...ownNamespace, ...permission, verb, subject, resource, subresource, namespace }
}
