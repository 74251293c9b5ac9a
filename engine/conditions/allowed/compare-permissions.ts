/** Compares all permissions that RBAC gives to a user with those that are required and allowed, for Checks and for graders. */

import {
  type BindingObject,
  bindsUser,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  type PolicyRule,
  ROLE_BINDINGS,
  type RoleObject,
  roleOf,
} from '../../apiserver/rbac.ts'
import { isHeld, type Permission, permissionsOf } from '../../apiserver/rbac-escalation.ts'
import type { User } from '../../apiserver/request.ts'
import { resourceNamed } from '../../apiserver/resources.ts'
import { getObject, listObjects, type Store } from '../../etcd/store.ts'

/** Verbs on resources (`pods/log`, `deployments.apps`), or the rules of a ClusterRole. The namespace `*` is cluster-wide. */
export interface Access {
  readonly namespace?: string
  readonly verbs?: readonly string[]
  readonly resources?: readonly string[]
  readonly names?: readonly string[]
  readonly clusterRole?: string
}

export const ALL_NAMESPACES = '*'

export interface ScopedRules {
  readonly namespace: string
  readonly rules: readonly PolicyRule[]
}

export interface BoundRules extends ScopedRules {
  readonly binding: BindingObject
}

/** The aggregation controller has already filled in the rules of aggregated roles. */
export function boundRules(store: Store, user: User): readonly BoundRules[] {
  return [CLUSTER_ROLE_BINDINGS, ROLE_BINDINGS]
    .flatMap((resource) => listObjects(store, resource) as readonly BindingObject[])
    .filter((binding) => bindsUser(binding, user))
    .map((binding) => ({
      binding,
      namespace: binding.metadata.namespace ?? ALL_NAMESPACES,
      rules: roleOf(store, binding)?.rules ?? [],
    }))
}

export const EVERYONE = ['system:authenticated', 'system:unauthenticated', 'system:serviceaccounts']

/** A user without a name, who keeps only the cluster-wide groups that authentication assigns automatically. */
export const anyoneLike = ({ groups }: User): User => ({
  name: '',
  groups: groups.filter((name) => EVERYONE.includes(name)),
})

/** Builds a rule for a resource or path that is written as `pods/log`, `deployments.apps/scale`, `*` or `/healthz`. */
function ruleFor(text: string, { verbs = [], names }: Access): PolicyRule {
  if (text.startsWith('/')) return { verbs, nonResourceURLs: [text] }
  const [, plural, group = text === '*' ? '*' : '', subresource = ''] = /^([^./]*)(?:\.([^/]*))?(.*)$/s.exec(text)!
  return { verbs, apiGroups: [group], resources: [plural + subresource], ...(names && { resourceNames: names }) }
}

export function rulesIn(store: Store, access: Access): ScopedRules {
  const { namespace = 'default', resources = [], clusterRole = '' } = access
  const role = getObject(store, CLUSTER_ROLES, clusterRole) as RoleObject | undefined
  return { namespace, rules: [...resources.map((text) => ruleFor(text, access)), ...(role?.rules ?? [])] }
}

export function resourceText({ group, resource }: Permission): string {
  const [plural, ...below] = resource.split('/')
  return [group === '' ? plural : `${plural}.${group}`, ...below].join('/')
}

const COLLECTION_VERBS = ['list', 'watch', 'deletecollection']
const CLOSED_GROUPS = ['', 'apps', 'batch', 'extensions']
/** Names that a rule can use in those groups although no objects of them are stored. */
const VIRTUAL_RESOURCES = ['*', 'users', 'groups', 'bindings', 'componentstatuses']

/**
 * A rule is the product of its lists, so it often includes combinations that authorize no request: `list pods/log`,
 * `get pods.apps`, or `get nodes` through a RoleBinding.
 */
function isEffective(permission: Permission, namespace: string): boolean {
  if (permission.path !== undefined) return namespace === ALL_NAMESPACES
  const [name = '', subresource] = resourceText(permission).split('/')
  if (subresource !== undefined && COLLECTION_VERBS.includes(permission.verb)) return false
  // The API server asks for `bind` in the namespace of the new RoleBinding.
  if (name === CLUSTER_ROLES && ['bind', '*'].includes(permission.verb)) return true
  const served = resourceNamed(name)
  if (served) return served.namespaced || namespace === ALL_NAMESPACES || name === 'namespaces'
  return !CLOSED_GROUPS.includes(permission.group) || VIRTUAL_RESOURCES.includes(permission.resource.split('/')[0]!)
}

const includes = (scoped: readonly ScopedRules[], namespace: string, permission: Permission, user: User): boolean =>
  scoped.some((one) => [ALL_NAMESPACES, namespace].includes(one.namespace) && isHeld(one.rules, user, permission))

/** Formats a permission as the arguments of `kubectl auth can-i`. */
export function permissionText({ permission, namespace }: WrongPermission): string {
  const { verb, name, path } = permission
  if (path !== undefined) return `${verb} ${path}`
  const scope = namespace === ALL_NAMESPACES ? '--all-namespaces' : `-n ${namespace}`
  return `${verb} ${resourceText(permission)}${name === undefined ? '' : ` "${name}"`} ${scope}`
}

export interface WrongPermission {
  readonly permission: Permission
  readonly namespace: string
  /** The binding that grants it in excess. Undefined if the permission is missing. */
  readonly binding?: BindingObject
}

export function missingPermission(
  user: User,
  granted: readonly BoundRules[],
  required: readonly ScopedRules[],
): WrongPermission | undefined {
  for (const { namespace, rules } of required) {
    const permission = rules.flatMap(permissionsOf).find((one) => !includes(granted, namespace, one, user))
    if (permission) return { permission, namespace }
  }
  return undefined
}

export const excessPermissions = (
  user: User,
  granted: readonly BoundRules[],
  allowed: readonly ScopedRules[],
): readonly Required<WrongPermission>[] =>
  granted.flatMap(({ namespace, rules, binding }) =>
    rules
      .flatMap(permissionsOf)
      .filter((permission) => isEffective(permission, namespace) && !includes(allowed, namespace, permission, user))
      .map((permission) => ({ permission, namespace, binding })),
  )
