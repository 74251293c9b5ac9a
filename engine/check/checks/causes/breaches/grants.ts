/**
 * Finds the RBAC objects that grant a permission, also through groups and aggregated roles, and the edits that revoke it.
 *
 * Suppose that the ServiceAccount `ci` must not delete Pods, and that its Role allows `get` and `delete` on them. The cause blames that
 * rule. The first fix takes `delete` out of it, and the second takes `ci` out of the binding.
 */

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

/** Returns each way in which a binding and a role allow the request. */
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
    // If one of the aggregated roles is built in, only that one is returned, because it would be of no use to change the others.
    return grants.find(({ role }) => isBootstrapped(role)) ?? grants
  })
}

/** Each of these reveals the whole object, so they are revoked together. */
const READ_VERBS = ['get', 'list', 'watch']
const ALL_VERBS = [...READ_VERBS, 'create', 'update', 'patch', 'delete', 'deletecollection']

/**
 * Returns the rules that allow all that `rule` does, except the `revoked` verbs on the resource of the request. Undefined if the rule
 * does not name that resource, as with a wildcard, because only its author knows what a wildcard stands for.
 */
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

/** The edit that takes the subject out of the binding. */
const unbinding = ({ binding, subject }: Grant): Edit =>
  binding.subjects!.length > 1
    ? setTo(fieldOf(binding, 'subjects', subject), undefined)
    : setTo(fieldOf(binding, 'subjects'), [])

function revokedVerbsOf(verb: string, bannedVerb: string): readonly string[] {
  if (bannedVerb === '*') return unique([verb, ...ALL_VERBS])
  return verb === 'get' ? READ_VERBS : [verb]
}

/** The edit that takes the permission out of the role. If the role is built in or cannot be narrowed, it unbinds the subject instead. */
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

/** Says why the binding is to blame: it binds a whole system group, or a built-in role. Undefined if the rule of the role is to blame. */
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

/**
 * Blames the first grant of the request. Each of its fixes revokes all grants. Undefined if no binding grants the request.
 * @param bannedVerb The verb that the condition forbids. It may be `*`, and so be wider than the verb of the request.
 */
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
 * Refines the cause for a ban that covers only some objects of a resource, such as one Secret. If the rule has no `resourceNames`, that
 * is what it blames, because revoking the whole grant would go too far. The rule may also have had an empty list, which the API server
 * stores as no list.
 * @param allowedNames The names that the fix lists. Empty if the condition only names an object that is banned.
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
  // If the rule has several resources, there is no edit, because the names would restrict the others too.
  const isEditable = allowedNames.length > 0 && rule.resources?.length === 1
  return {
    ...cause,
    ...precededBy(detected({ type: 'rule-without-names', role: nameOf(grant.role) }, blamed), cause),
    edits: isEditable ? [[setTo(blamed, allowedNames)]] : [],
  }
}
