/**
 * Grades an RBAC task of a course exercise: it compares the effective permissions of a user, group or ServiceAccount with those that the
 * task requires and allows.
 */

import { groupsOf } from '../apiserver/implicit-groups.ts'
import {
  type BindingObject,
  bindsUser,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  type PolicyRule,
  ROLE_BINDINGS,
  type RoleObject,
  roleOf,
} from '../apiserver/rbac.ts'
import { isHeld, type Permission, permissionsOf } from '../apiserver/rbac-escalation.ts'
import type { User } from '../apiserver/request.ts'
import { resourceNamed } from '../apiserver/resources.ts'
import { policyOf } from '../cluster/rbac-policy.ts'
import type { World } from '../cluster/world.ts'
import { getObject, listObjects, type Store } from '../etcd/store.ts'
import type { Access, Check, Identity } from './exercise.ts'
import type { CheckFailure } from './grade.ts'

const ALL_NAMESPACES = '*'

interface ScopedRules {
  readonly namespace: string
  readonly rules: readonly PolicyRule[]
}

interface BoundRules extends ScopedRules {
  readonly binding: BindingObject
}

/** Accepts `NAME` for the namespace `default`, and `NAMESPACE/NAME`. */
const accountUserName = (account: string): string =>
  `system:serviceaccount:${account.includes('/') ? account.replace('/', ':') : `default:${account}`}`

function userOf({ user = '', group, serviceAccount, groups = [] }: Identity): User {
  const name = serviceAccount === undefined ? user : accountUserName(serviceAccount)
  return { name, groups: [...groupsOf({ name, groups: [] }), ...groups, ...(group === undefined ? [] : [group])] }
}

/** The aggregation controller has already filled in the rules of aggregated roles. */
function boundRules(store: Store, user: User): readonly BoundRules[] {
  return [CLUSTER_ROLE_BINDINGS, ROLE_BINDINGS]
    .flatMap((resource) => listObjects(store, resource) as readonly BindingObject[])
    .filter((binding) => bindsUser(binding, user))
    .map((binding) => ({
      binding,
      namespace: binding.metadata.namespace ?? ALL_NAMESPACES,
      rules: roleOf(store, binding)?.rules ?? [],
    }))
}

const EVERYONE = ['system:authenticated', 'system:unauthenticated', 'system:serviceaccounts']

/**
 * Returns the rules that all users had when the exercise began, through bindings that still apply to all users. They do
 * not count as excess permissions. If the task is about all users, only the built-in bindings are exempt.
 */
function commonRules(initial: Store, current: Store, user: User, { group = '' }: Identity): readonly ScopedRules[] {
  const isAboutEveryone = EVERYONE.includes(group) || user.name === 'system:anonymous'
  const anyone = { name: '', groups: user.groups.filter((name) => EVERYONE.includes(name)) }
  const keyOf = ({ namespace, binding }: BoundRules): string => `${namespace}/${binding.metadata.name}`
  const remaining = new Set(boundRules(current, anyone).map(keyOf))
  return boundRules(initial, anyone)
    .filter((bound) => remaining.has(keyOf(bound)))
    .filter(({ binding }) => !isAboutEveryone || /^(system|kubeadm):/.test(binding.metadata.name))
}

/** Builds a rule for a resource or path that is written as `pods/log`, `deployments.apps/scale`, `*` or `/healthz`. */
function ruleFor(text: string, { verbs = [], names }: Access): PolicyRule {
  if (text.startsWith('/')) return { verbs, nonResourceURLs: [text] }
  const [, plural, group = text === '*' ? '*' : '', subresource = ''] = /^([^./]*)(?:\.([^/]*))?(.*)$/.exec(text)!
  return { verbs, apiGroups: [group], resources: [plural + subresource], ...(names && { resourceNames: names }) }
}

function rulesIn(initial: Store, access: Access): ScopedRules {
  const { namespace = 'default', resources = [], clusterRole = '' } = access
  const role = getObject(initial, CLUSTER_ROLES, clusterRole) as RoleObject | undefined
  return { namespace, rules: [...resources.map((text) => ruleFor(text, access)), ...(role?.rules ?? [])] }
}

function resourceText({ group, resource }: Permission): string {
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
  const served = resourceNamed(name)
  if (served) return served.namespaced || namespace === ALL_NAMESPACES || name === 'namespaces'
  return !CLOSED_GROUPS.includes(permission.group) || VIRTUAL_RESOURCES.includes(permission.resource.split('/')[0]!)
}

const includes = (scoped: readonly ScopedRules[], namespace: string, permission: Permission, user: User): boolean =>
  scoped.some((one) => [ALL_NAMESPACES, namespace].includes(one.namespace) && isHeld(one.rules, user, permission))

/** Formats a permission as the arguments of `kubectl auth can-i`. */
function permissionText(permission: Permission, namespace: string): string {
  const { verb, name, path } = permission
  if (path !== undefined) return `${verb} ${path}`
  const scope = namespace === ALL_NAMESPACES ? '--all-namespaces' : `-n ${namespace}`
  return `${verb} ${resourceText(permission)}${name === undefined ? '' : ` "${name}"`} ${scope}`
}

export function checkPermissions(
  world: World,
  initial: World,
  { permissions: identity, exactly, atLeast = [], atMost }: Extract<Check, { permissions: unknown }>,
): CheckFailure | undefined {
  const user = userOf(identity)
  const who = identity.serviceAccount ?? identity.user ?? identity.group ?? ''
  const original = policyOf(initial)
  const current = policyOf(world)
  const granted = boundRules(current, user)
  const required = [...(exactly ?? []), ...atLeast].map((access) => rulesIn(original, access))
  for (const { namespace, rules } of required) {
    const missing = rules.flatMap(permissionsOf).find((one) => !includes(granted, namespace, one, user))
    if (missing) return { says: 'permission-missing', facts: { who, what: permissionText(missing, namespace) } }
  }
  if (!exactly && !atMost) return undefined
  const optional = (atMost ?? []).map((access) => rulesIn(original, access))
  const allowed = [...required, ...optional, ...commonRules(original, current, user, identity)]
  for (const { namespace, rules, binding } of granted) {
    const extra = rules
      .flatMap(permissionsOf)
      .find((one) => isEffective(one, namespace) && !includes(allowed, namespace, one, user))
    if (!extra) continue
    const what = permissionText(extra, namespace)
    return { says: 'permission-extra', facts: { who, what, kind: binding.kind, object: binding.metadata.name } }
  }
  return undefined
}
