/**
 * The RBAC authorizer: evaluates Roles, ClusterRoles and their bindings. Rules only grant; there are no deny rules.
 *
 * Upstream: plugin/pkg/auth/authorizer/rbac, pkg/apis/rbac/v1/evaluation_helpers.go
 */
import type { KubeObject, ResourceName } from '../api/object.ts'
import { type Collection, collectionOf, getObject, listObjects, type Store } from '../etcd/store.ts'
import { boundedCache, type Cache, cacheSlot, memoize } from '../std/cache.ts'
import type { User } from './request.ts'

export interface Attributes {
  readonly user: User
  readonly verb: string
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  /** Set for non-resource URLs such as `/healthz`. */
  readonly path?: string
  /** For list and watch. The Node authorizer may allow a request based on it. */
  readonly fieldSelector?: string
}

export interface PolicyRule {
  readonly verbs: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
}

export interface RoleObject extends KubeObject {
  readonly rules?: readonly PolicyRule[] | null
}

export interface Subject {
  readonly kind: string
  readonly apiGroup?: string
  readonly name: string
  readonly namespace?: string
}

export interface BindingObject extends KubeObject {
  readonly subjects?: readonly Subject[]
  readonly roleRef: { readonly apiGroup: string; readonly kind: string; readonly name: string }
}

const GROUP = 'rbac.authorization.k8s.io'
export const ROLES: ResourceName = `roles.${GROUP}`
export const ROLE_BINDINGS: ResourceName = `rolebindings.${GROUP}`
export const CLUSTER_ROLES: ResourceName = `clusterroles.${GROUP}`
export const CLUSTER_ROLE_BINDINGS: ResourceName = `clusterrolebindings.${GROUP}`

/** Members of this group bypass authorization. */
export const MASTERS = 'system:masters'

const has = (list: readonly string[] | undefined, value: string): boolean =>
  list !== undefined && (list.includes('*') || list.includes(value))

/**
 * A subresource is matched separately, as in `pods/log`. A wildcard before `/log` matches that subresource of every
 * resource.
 */
function coversResource({ resources = [] }: PolicyRule, { resource, subresource }: Attributes): boolean {
  const full = subresource ? `${resource}/${subresource}` : resource
  return has(resources, full) || (subresource !== '' && resources.includes(`*/${subresource}`))
}

const coversName = ({ resourceNames }: PolicyRule, name: string): boolean =>
  !resourceNames || resourceNames.length === 0 || resourceNames.includes(name)

const coversPath = ({ nonResourceURLs = [] }: PolicyRule, path: string): boolean =>
  nonResourceURLs.some((url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1))))

export function ruleAllows(rule: PolicyRule, attributes: Attributes): boolean {
  if (!has(rule.verbs, attributes.verb)) return false
  if (attributes.path !== undefined) return coversPath(rule, attributes.path)
  return has(rule.apiGroups, attributes.group) && coversResource(rule, attributes) && coversName(rule, attributes.name)
}

const serviceAccountName = (namespace: string | undefined, name: string): string =>
  `system:serviceaccount:${namespace ?? ''}:${name}`

function isSubject({ kind, name, namespace }: Subject, user: User, bindingNamespace: string | undefined): boolean {
  if (kind === 'User') return user.name === name
  if (kind === 'Group') return user.groups.includes(name)
  return kind === 'ServiceAccount' && user.name === serviceAccountName(namespace || bindingNamespace, name)
}

export const bindsUser = ({ subjects = [], metadata }: BindingObject, user: User): boolean =>
  subjects.some((subject) => isSubject(subject, user, metadata.namespace))

const NO_RULES: readonly PolicyRule[] = []

/** The role that a binding grants, if it is there. */
export const roleOf = (store: Store, { roleRef, metadata }: BindingObject): RoleObject | undefined =>
  roleRef.kind === 'Role'
    ? (getObject(store, ROLES, `${metadata.namespace}/${roleRef.name}`) as RoleObject | undefined)
    : (getObject(store, CLUSTER_ROLES, roleRef.name) as RoleObject | undefined)

export interface Grant {
  readonly rules: readonly PolicyRule[]
  readonly binding: BindingObject
}

/** A user's rules in a namespace, from ClusterRoleBindings and the namespace's RoleBindings. */
export function grantsFor(store: Store, user: User, namespace: string): readonly Grant[] {
  const clusterBindings = listObjects(store, CLUSTER_ROLE_BINDINGS)
  const namespaceBindings = namespace ? listObjects(store, ROLE_BINDINGS, namespace) : []
  return ([...clusterBindings, ...namespaceBindings] as readonly KubeObject[] as readonly BindingObject[])
    .filter((binding) => bindsUser(binding, user))
    .map((binding) => ({ binding, rules: roleOf(store, binding)?.rules ?? NO_RULES }))
}

/** The grant that allows it, if one does. */
export const grantFor = (store: Store, attributes: Attributes): Grant | undefined =>
  grantsFor(store, attributes.user, attributes.namespace).find(({ rules }) =>
    rules.some((rule) => ruleAllows(rule, attributes)),
  )

/**
 * A decision cache, valid while the RBAC collections are reference-equal. Components repeat the same few checks very
 * often.
 */
interface DecisionCache {
  readonly policy: readonly Collection[]
  readonly decisions: Cache<string, boolean>
}

const POLICY = [ROLES, ROLE_BINDINGS, CLUSTER_ROLES, CLUSTER_ROLE_BINDINGS]
const MAX_DECISIONS = 50_000

const decisionCache = cacheSlot<DecisionCache>()

function decisionsUnder(store: Store): Cache<string, boolean> {
  const cached = decisionCache.get()
  if (cached && POLICY.every((resource, i) => cached.policy[i] === collectionOf(store, resource)))
    return cached.decisions
  const policy = POLICY.map((resource) => collectionOf(store, resource))
  return decisionCache.set({ policy, decisions: boundedCache(MAX_DECISIONS) }).decisions
}

const identityOf = memoize((user: User): string => `${user.name}|${user.groups.join()}`)

/** The cache key omits the object name. */
const cacheKeyOf = ({ user, verb, group, resource, subresource, namespace, path = '' }: Attributes): string =>
  `${identityOf(user)}|${verb}|${group}|${resource}|${subresource}|${namespace}|${path}`

const hasGrant = (store: Store, attributes: Attributes): boolean => grantFor(store, attributes) !== undefined

/** Checks the cached name-independent decision first, since component rules rarely use resourceNames. */
export function isGranted(store: Store, attributes: Attributes): boolean {
  const decisions = decisionsUnder(store)
  const anyName = cacheKeyOf(attributes)
  if (decisions.get(anyName) ?? cacheDecision(decisions, anyName, hasGrant(store, { ...attributes, name: '' })))
    return true
  return attributes.name !== '' && hasGrant(store, attributes)
}

function cacheDecision(decisions: Cache<string, boolean>, key: string, decision: boolean): boolean {
  decisions.set(key, decision)
  return decision
}
