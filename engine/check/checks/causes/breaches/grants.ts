/** Follows a permission to the object that grants it, through groups and aggregated roles, and finds the edits that revoke it. */

import type { ClusterRole, PolicyRule } from '../../../../api/types.generated.ts'
import {
  type Attributes,
  type BindingObject,
  bindsUser,
  CLUSTER_ROLES,
  grantsFor,
  roleOf,
  ruleAllows,
} from '../../../../apiserver/rbac.ts'
import { policyOf } from '../../../../cluster/rbac-policy.ts'
import type { World } from '../../../../cluster/world.ts'
import { isBootstrapped } from '../../../../conditions/functions/objects.ts'
import type { NamedObject } from '../../../../diagnosis/causes/runs/definition.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { rolesAggregatedBy } from '../../../../kinds/rbac/role/aggregation.ts'
import { distinctBy, unique } from '../../../../std/lists.ts'
import { distinctEdits, fieldOf, nameOf, type ObjectField, setTo } from '../words/causes.ts'
import { type DetectedCause, detected, precededBy } from '../words/detected-cause.ts'
import { subjectAt, subjectFor } from '../words/sentences.ts'

export interface Grant {
  readonly binding: BindingObject
  /** The role in which the rule is written. The role of the binding may only aggregate it. */
  readonly role: ClusterRole
  /** The indexes of that rule, and of the subject that includes the user. */
  readonly rule: number
  readonly subject: number
}

export function grantsOf(world: World, request: Attributes): readonly Grant[] {
  const store = policyOf(world)
  return grantsFor(store, request.user, request.namespace).flatMap(({ binding }) => {
    const bound = roleOf(store, binding) as ClusterRole | undefined
    const subject = binding.subjects!.findIndex((one) => bindsUser({ ...binding, subjects: [one] }, request.user))
    const grants = (bound ? rolesAggregatedBy(bound, listObjects(store, CLUSTER_ROLES) as readonly ClusterRole[]) : [])
      .map((role) => ({
        binding,
        role,
        subject,
        rule: (role.rules ?? []).findIndex((rule) => ruleAllows(rule, request)),
      }))
      .filter(({ rule }) => rule >= 0)
    // Changing one's own role is of no use if a built-in one grants the same.
    return grants.find(({ role }) => isBootstrapped(role)) ?? grants
  })
}

/** Each of these reveals the whole object, so they are revoked together. */
const READ_VERBS = ['get', 'list', 'watch']
const ALL_VERBS = [...READ_VERBS, 'create', 'update', 'patch', 'delete', 'deletecollection']

/** What is left of a rule without the request. Undefined for a wildcard, because only its author knows what it stands for. */
function narrowedRules(
  rule: PolicyRule,
  request: Attributes,
  revoked: readonly string[],
): readonly PolicyRule[] | undefined {
  if (!revoked.some((verb) => ruleAllows(rule, { ...request, verb }))) return [rule]
  const resource = [request.resource, request.subresource].filter(Boolean).join('/')
  if (!rule.resources?.includes(resource)) return undefined
  const verbs = (rule.verbs.includes('*') ? ALL_VERBS : rule.verbs).filter((verb) => !revoked.includes(verb))
  return [
    { ...rule, resources: rule.resources.filter((other) => other !== resource) },
    { ...rule, resources: [resource], verbs },
  ].filter((left) => left.resources.length > 0 && left.verbs.length > 0)
}

const unbinding = ({ binding, subject }: Grant): Edit =>
  binding.subjects!.length > 1
    ? setTo(fieldOf(binding, 'subjects', subject), undefined)
    : setTo(fieldOf(binding, 'subjects'), [])

function revokedVerbsOf(verb: string, bannedVerb: string): readonly string[] {
  if (bannedVerb === '*') return unique([verb, ...ALL_VERBS])
  return verb === 'get' ? READ_VERBS : [verb]
}

function narrowing(grant: Grant, request: Attributes, bannedVerb: string): Edit {
  const revoked = revokedVerbsOf(request.verb, bannedVerb)
  const rules = grant.role.rules!.map((rule) => narrowedRules(rule, request, revoked))
  return isBootstrapped(grant.role) || rules.includes(undefined)
    ? unbinding(grant)
    : setTo(fieldOf(grant.role, 'rules'), rules.flat())
}

function ruleText({ verbs, resources, nonResourceURLs }: PolicyRule, request: Attributes): string {
  // A built-in role lists dozens of resources in one rule.
  const listed = (resources ?? nonResourceURLs ?? []).map((one, _index, all) =>
    all.length <= 4 || one === '*' || one === request.resource ? one : '…',
  )
  return `verbs: [${verbs.join(', ')}], ${resources ? 'resources' : 'nonResourceURLs'}: [${unique(listed).join(', ')}]`
}

const isAggregated = ({ binding, role }: Grant): boolean =>
  role.metadata.name !== binding.roleRef.name && !isBootstrapped(role)

/** Undefined unless the binding is to blame, and not the rule. */
function bindingFault(
  grant: Grant,
): { readonly culprit: 'group' | 'built-in-role'; readonly blamed: ObjectField } | undefined {
  const { binding, role, subject } = grant
  const { kind, name } = binding.subjects![subject]!
  // Kubernetes assigns the members of a group such as `system:serviceaccounts`.
  if (kind === 'Group' && name.startsWith('system:') && !isAggregated(grant))
    return { culprit: 'group', blamed: fieldOf(binding, 'subjects', subject) }
  return isBootstrapped(role) ? { culprit: 'built-in-role', blamed: fieldOf(binding, 'roleRef') } : undefined
}

/** @param bannedVerb That of the ban, which may be wider than the verb of the request that has broken it. */
export function grantCause(
  world: World,
  request: Attributes,
  user: NamedObject,
  bannedVerb: string = request.verb,
): DetectedCause | undefined {
  const grants = grantsOf(world, request)
  const [grant] = grants
  if (!grant) return undefined
  const { binding, role, rule } = grant
  const others = grants.map((one) => one.binding).filter((one) => one !== binding)
  const revocations = grants.map((one) => (bindingFault(one) ? unbinding(one) : narrowing(one, request, bannedVerb)))
  const fault = bindingFault(grant)
  const cause = detected(
    {
      type: 'rbac-grants-access',
      user,
      binding: nameOf(binding),
      grantee: binding.subjects![grant.subject]!,
      boundRole: binding.roleRef,
      role: nameOf(role),
      isAggregated: isAggregated(grant),
      rule: ruleText(role.rules![rule]!, request),
      otherBindings: others.map(({ metadata }) => metadata.name),
      culprit: fault?.culprit ?? 'rule',
    },
    fault?.blamed ?? fieldOf(role, 'rules', rule),
  )
  return {
    ...cause,
    edits: distinctBy([revocations, grants.map(unbinding)].map(distinctEdits), (edits) => JSON.stringify(edits)),
    subjects: [
      subjectFor(binding, `roleRef: ${binding.roleRef.name}`),
      subjectAt(isBootstrapped(role) ? binding.roleRef : fieldOf(role).object, ruleText(role.rules![rule]!, request)),
    ],
  }
}

/**
 * For a ban on only some objects of a resource, a rule without `resourceNames` is to blame. Revoking the whole grant would go too far. The
 * API server stores an empty list as no list, so the two cannot be told apart.
 *
 * @param allowedNames Empty if the condition only names an object that is banned.
 */
export function withUnnamedRule(
  world: World,
  request: Attributes,
  cause: DetectedCause,
  allowedNames: readonly string[],
): DetectedCause {
  const grant = grantsOf(world, request)[0]!
  const rule = grant.role.rules![grant.rule]!
  if (bindingFault(grant) || rule.resourceNames?.length) return cause
  const blamed = fieldOf(grant.role, 'rules', grant.rule, 'resourceNames')
  // The names would also restrict the other resources of the rule.
  const isEditable = allowedNames.length > 0 && rule.resources?.length === 1
  return {
    ...cause,
    ...precededBy(detected({ type: 'rule-without-names', role: nameOf(grant.role) }, blamed), cause),
    edits: isEditable ? [[setTo(blamed, allowedNames)]] : [],
  }
}
