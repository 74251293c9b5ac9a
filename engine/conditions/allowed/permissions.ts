/** Finds how the permissions of a subject differ from an allow list. */

import type { BindingObject, Subject } from '../../apiserver/rbac.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import type { World } from '../../cluster/world.ts'
import type { Store } from '../../etcd/store.ts'
import { sum } from '../../std/lists.ts'
import { type AccessQuery, type AccessTarget, isClusterScoped, userOf } from '../functions/access.ts'
import { isBootstrapped } from '../functions/objects.ts'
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

const isOfCluster = (binding: BindingObject): boolean =>
  isBootstrapped(binding) || binding.metadata.name.startsWith('kubeadm:')

/** Old roles still name resources that Kubernetes has removed, such as `podsecuritypolicies`. */
const authorizesRequest = ({ permission }: WrongPermission): boolean =>
  !requestMistake(permission.verb, permission.path ?? resourceText(permission))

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
  const common = boundRules(store, anyoneLike(user)).filter(({ binding }) => isOfCluster(binding))
  const excess = excessPermissions(user, granted, [...listed, ...common]).filter(authorizesRequest)
  const missing = isExact && excess.length === 0 && missingPermission(user, granted, listed)
  return missing ? [missing] : excess
}

/** A request that shows the difference. */
export function accessQueryOf(subject: Subject, { permission, namespace }: WrongPermission): AccessQuery {
  const [resource = '', subresource = ''] = permission.resource.split('/')
  // A RoleBinding applies only to the Namespace object that it is in.
  const ownNamespace = resource === 'namespaces' && namespace !== ALL_NAMESPACES && { name: namespace }
  return { ...ownNamespace, ...permission, subject, resource, subresource, namespace }
}
