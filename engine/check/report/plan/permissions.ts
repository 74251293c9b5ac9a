/** The permissions that a change grants to each subject or removes from it, through all of its bindings and their roles. */

import type { ClusterRole } from '../../../api/types.generated.ts'
import { bootstrapPolicy } from '../../../apiserver/bootstrap/rbac-policy.ts'
import { groupsOf } from '../../../apiserver/implicit-groups.ts'
import type { BindingObject, PolicyRule, RoleObject, Subject } from '../../../apiserver/rbac.ts'
import { isHeld, type Permission, permissionsOf } from '../../../apiserver/rbac-escalation.ts'
import { rolesAggregatedBy } from '../../../kinds/rbac/role/aggregation.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { PermissionChange } from '../../model/results/change-result.ts'
import { ANY_USER } from '../../rules/lints/role-rules.ts'
import { type DesiredState, objectTitle } from './revision.ts'

interface Grant {
  readonly subject: string
  /** The groups through which the subject has more permissions. */
  readonly groups: readonly string[]
  readonly namespace: string | undefined
  readonly rules: readonly PolicyRule[]
}

const withBuiltIn = <T extends RoleObject | BindingObject>(
  state: DesiredState,
  ...kinds: readonly string[]
): ReadonlyMap<string, T> =>
  new Map(
    kinds
      .flatMap((kind) => [
        ...(bootstrapPolicy.filter((object) => object.kind === kind) as unknown as T[]),
        ...state.all<T>(kind),
      ])
      .map((object) => [objectTitle(object), object]),
  )

const aggregatedRules = (role: RoleObject, clusterRoles: readonly RoleObject[]): readonly PolicyRule[] =>
  rolesAggregatedBy(role as ClusterRole, clusterRoles as readonly ClusterRole[])
    .flatMap(({ rules }) => rules ?? [])
    .filter(({ verbs }) => verbs)

function granteeOf({ kind, name, namespace }: Subject, binding: BindingObject): Pick<Grant, 'subject' | 'groups'> {
  const groupTitlesOf = (user: string) => groupsOf({ name: user, groups: [] }).map((group) => `Group ${group}`)
  if (kind !== 'ServiceAccount')
    return { subject: `${kind} ${name}`, groups: kind === 'Group' ? [] : groupTitlesOf(name) }
  const accountNamespace = namespace || binding.metadata.namespace
  return {
    subject: `ServiceAccount ${accountNamespace}/${name}`,
    groups: groupTitlesOf(`system:serviceaccount:${accountNamespace}:${name}`),
  }
}

/** A cluster binds these to people outside the input, and a ClusterRole extends them with a label. */
const USER_FACING_ROLES = ['view', 'edit', 'admin']

function grantsOf(state: DesiredState): ReadonlyMap<string, readonly Grant[]> {
  const roles = withBuiltIn<RoleObject>(state, 'ClusterRole', 'Role')
  const clusterRoles = [...roles.values()].filter(({ kind }) => kind === 'ClusterRole')
  const rulesNamed = (title: string): readonly PolicyRule[] => {
    const role = roles.get(title)
    // The rules of a role outside the input are unknown. This rule stands for them, so that binding it shows in the plan.
    return role
      ? aggregatedRules(role, clusterRoles)
      : [{ verbs: ['unknown verbs'], nonResourceURLs: [`the resources of ${title}`] }]
  }
  const bound = [...withBuiltIn<BindingObject>(state, 'ClusterRoleBinding', 'RoleBinding').values()].flatMap(
    (binding) => {
      const {
        roleRef,
        subjects = [],
        metadata: { namespace },
      } = binding
      const roleName = roleRef?.kind === 'Role' ? `${namespace}/${roleRef.name}` : roleRef?.name
      const rules = rulesNamed(`${roleRef?.kind} ${roleName}`)
      return subjects.map((subject) => ({ ...granteeOf(subject, binding), namespace, rules }))
    },
  )
  const extended = USER_FACING_ROLES.map((name) => ({
    subject: `anyone with ClusterRole ${name}`,
    groups: [],
    namespace: undefined,
    rules: rulesNamed(`ClusterRole ${name}`),
  }))
  return groupBy<Grant>([...bound, ...extended], ({ subject }) => subject)
}

/** `deployments.apps/scale "web"`, or a URL path. */
function permissionTargetText({ group, resource, name, path }: Permission): string {
  if (path !== undefined) return path
  const [plural, ...subresource] = resource.split('/')
  const qualified = group ? `${plural}.${group}` : plural
  const text = [qualified, ...subresource].join('/')
  return name === undefined ? text : `${text} "${name}"`
}

/** A RoleBinding grants nothing on URLs. */
const isEffective = ({ path }: Permission, namespace: string | undefined): boolean =>
  namespace === undefined || path === undefined || !/^[/*]/.test(path)

/** The permissions of one subject's `grants` that `others` do not give it. */
function permissionsNotIn(
  grants: readonly Grant[],
  others: ReturnType<typeof grantsOf>,
  change: PermissionChange['change'],
): readonly PermissionChange[] {
  const { subject, groups } = grants[0]!
  const held = [subject, ...groups].flatMap((grantee) => others.get(grantee) ?? [])
  const missing = grants.flatMap(({ namespace, rules }) => {
    const heldRules = new Set(
      held.flatMap((grant) => (grant.namespace === undefined || grant.namespace === namespace ? grant.rules : [])),
    )
    const changed = rules.filter((rule) => !heldRules.has(rule))
    const known = [...heldRules]
    return changed
      .flatMap(permissionsOf)
      .filter((permission) => isEffective(permission, namespace) && !isHeld(known, ANY_USER, permission))
      .map((permission) => ({ namespace, verb: permission.verb, resource: permissionTargetText(permission) }))
  })
  return [...groupBy(missing, ({ namespace, resource }) => `${namespace} ${resource}`).values()].map((permissions) => {
    const { namespace, resource } = permissions[0]!
    const verbs = [...new Set(permissions.map(({ verb }) => verb))]
    return {
      change,
      subject,
      verbs: verbs.includes('*') ? ['*'] : verbs,
      resource,
      ...(namespace !== undefined && { namespace }),
    }
  })
}

export function permissionChanges(before: DesiredState, after: DesiredState): readonly PermissionChange[] {
  const old = grantsOf(before)
  const next = grantsOf(after)
  return [
    ...[...next.values()].flatMap((grants) => permissionsNotIn(grants, old, 'granted')),
    ...[...old.values()].flatMap((grants) => permissionsNotIn(grants, next, 'removed')),
  ]
}
