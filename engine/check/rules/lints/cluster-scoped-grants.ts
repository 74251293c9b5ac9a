/**
 * A lint about rules for cluster-scoped resources that reach a subject only through a RoleBinding. The RBAC authorizer reads RoleBindings
 * only for a request in their namespace, and a request for such a resource has none.
 *
 * Upstream: pkg/registry/rbac/validation/rule.go (VisitRulesFor)
 */
import { allServed } from '../../../api/schema-table.ts'
import type { CustomResourceDefinition } from '../../../api/types.generated.ts'
import { groupsOf } from '../../../apiserver/implicit-groups.ts'
import { type BindingObject, bindsUser, grantsFor, type PolicyRule, type Subject } from '../../../apiserver/rbac.ts'
import { memoize } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { joinNames, quote } from '../../findings/wording.ts'
import { bindingsOf, boundRules } from './bindings.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { lookupsOf } from './references/view.ts'
import { allowsSome, type Rules } from './role-rules.ts'

interface ClusterScopedResource {
  readonly group: string
  readonly plural: string
  /** Its CRD is in the application. */
  readonly isOwn: boolean
}

interface IneffectiveGrant extends ClusterScopedResource {
  /** As the rule names it, such as `nodes/proxy`. */
  readonly resource: string
  readonly verbs: readonly string[]
}

const clusterScopedResourcesOf = memoize((lintInput: IndexedLintInput): readonly ClusterScopedResource[] => [
  ...allServed()
    .filter(({ namespaced }) => !namespaced)
    .map(({ group, plural }) => ({ group, plural, isOwn: false })),
  ...lintInput.appliedObjects
    .map(({ object }) => object as CustomResourceDefinition)
    .filter(({ kind, spec }) => kind === 'CustomResourceDefinition' && spec.scope === 'Cluster')
    .map(({ spec }) => ({ group: spec.group, plural: spec.names.plural, isOwn: true })),
])

/** Other verbs, such as `use` and `bind`, are checked by admission, in the namespace of the object that is being admitted. */
const REQUEST_VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']

/** The verbs of a rule that a RoleBinding cannot grant for a cluster-scoped resource. */
function ineffectiveVerbs({ verbs, resources = [] }: PolicyRule, plural: string): readonly string[] {
  // A request for one Namespace is in that namespace. Among other resources, it shares verbs that may be meant only for them.
  if (plural === 'namespaces')
    return resources.length === 1 ? verbs.filter((verb) => verb === 'list' || verb === 'create') : []
  // For ClusterRoles, the wildcard includes `bind`.
  if (verbs.includes('*')) return plural === 'clusterroles' ? [] : REQUEST_VERBS
  return verbs.filter((verb) => REQUEST_VERBS.includes(verb))
}

function ineffectiveGrants(rule: PolicyRule, lintInput: IndexedLintInput): readonly IneffectiveGrant[] {
  const { apiGroups = [], resources = [] } = rule
  return resources.flatMap((resource) => {
    const scoped = clusterScopedResourcesOf(lintInput).find(
      ({ group, plural }) =>
        plural === resource.split('/')[0] && (apiGroups.includes(group) || apiGroups.includes('*')),
    )
    const verbs = scoped ? ineffectiveVerbs(rule, scoped.plural) : []
    return scoped && verbs.length > 0 ? [{ ...scoped, resource, verbs }] : []
  })
}

function userOf({ kind, name, namespace }: Subject, binding: BindingObject) {
  if (kind === 'Group') return { name: '', groups: [name, 'system:authenticated'] }
  const userName = kind === 'User' ? name : `system:serviceaccount:${namespace || binding.metadata.namespace}:${name}`
  return { name: userName, groups: groupsOf({ name: userName, groups: [] }) }
}

/** What ClusterRoleBindings grant to a subject, including the default ones. Undefined if one of their roles is unknown. */
function clusterWideRules(subject: Subject, binding: BindingObject, lintInput: IndexedLintInput): Rules | undefined {
  const user = userOf(subject, binding)
  const bound = bindingsOf(lintInput)
    .filter((other) => other.kind === 'ClusterRoleBinding' && bindsUser(other, user))
    .map((other) => boundRules(lintInput, other))
  if (bound.includes(undefined)) return undefined
  const stored = grantsFor(lintInput.world.server.store, user, '').flatMap(({ rules }) => rules)
  return [...bound.flatMap((rules) => rules ?? []), ...stored]
}

/** A ClusterRole is the usual way to define rules once, for several bindings that each grant its namespaced part. */
const isSharedClusterRole = ({ roleRef }: BindingObject, lintInput: IndexedLintInput): boolean =>
  roleRef.kind === 'ClusterRole' &&
  bindingsOf(lintInput).filter((other) => other.roleRef.kind === 'ClusterRole' && other.roleRef.name === roleRef.name)
    .length > 1

function clusterScopedGrants(binding: BindingObject, { lintInput }: LintContext): LintResult {
  const { kind, metadata, roleRef, subjects = [] } = binding
  if (kind !== 'RoleBinding' || lintInput.hasUnreadInput) return undefined
  const isRole = roleRef.kind === 'Role'
  // A role from elsewhere, such as `admin`, was not written for this subject.
  const isOwnRole = lookupsOf(lintInput).inventory.has(roleRef.kind, isRole ? metadata.namespace! : '', roleRef.name)
  const rules = (isOwnRole && boundRules(lintInput, binding)) || []
  const grants = rules
    .flatMap((rule) => ineffectiveGrants(rule, lintInput))
    .filter(({ isOwn }) => isOwn || !isSharedClusterRole(binding, lintInput))
  if (grants.length === 0) return undefined
  // People get a ClusterRole in one namespace on purpose.
  const candidates = subjects.filter((subject) => isRole || subject.kind === 'ServiceAccount')
  const problems = candidates.flatMap((subject) => {
    const granted = clusterWideRules(subject, binding, lintInput)
    const lacking = grants.filter(
      ({ verbs, group, resource }) => granted && !verbs.some((verb) => allowsSome(granted, verb, group, resource)),
    )
    if (lacking.length === 0) return []
    const names = joinNames(unique(lacking.map(({ resource }) => quote(resource))))
    return `${roleRef.kind} "${roleRef.name}" has rules for the cluster-scoped ${names}, which a RoleBinding cannot grant to ${subject.kind} "${subject.name}"`
  })
  return problems[0]
}

export const CLUSTER_SCOPED_GRANTS: Lints = {
  'cluster-resource-in-role-binding': {
    subject: 'RoleBinding',
    description: 'Permissions for a cluster-scoped resource, such as nodes, are granted only through a RoleBinding.',
    why: 'A RoleBinding applies only to requests in its namespace, so the API server denies requests for a cluster-scoped resource.',
    fix: 'Grant these rules with a ClusterRole and a ClusterRoleBinding, or remove them if they are not needed.',
    field: 'roleRef.name',
    check: clusterScopedGrants,
  },
}
