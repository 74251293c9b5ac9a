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
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { code, named } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { rolesAggregatedBy } from '../../../../kinds/rbac/role/aggregation.ts'
import { distinctBy, unique } from '../../../../std/lists.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { distinctEdits, fieldOf, setTo } from '../words/causes.ts'
import { kindAndName, objectList, paragraph, say, subjectAt, subjectFor, zh } from '../words/sentences.ts'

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

function grantSentence({ binding, role, rule, subject }: Grant, request: Attributes, who: string): Sentence {
  const title = kindAndName(binding)
  const bound = named(binding.roleRef)
  const grantee = named(binding.subjects![subject]!)
  const text = code(ruleText(role.rules![rule]!, request))
  const isEverywhere = binding.kind === 'ClusterRoleBinding'
  return paragraph(
    say(
      `${title} gives ${grantee} the ${bound}${isEverywhere ? ' in every namespace' : ''}, and that role has the rule ${text}.`,
      `${title}${isEverywhere ? '在所有命名空间中' : ''}把${bound}授予了${grantee}，而该角色包含规则${text}。`,
    ),
    binding.subjects![subject]!.kind === 'Group' &&
      grantee !== who &&
      say(`${who} belongs to ${grantee}.`, `${who}属于${grantee}。`),
    role.metadata.name !== binding.roleRef.name &&
      !isBootstrapped(role) &&
      say(
        `It aggregates that rule from ${kindAndName(role)}, which it selects by its labels.`,
        `这条规则是按标签从${kindAndName(role)}聚合而来的。`,
      ),
  )
}

/** Undefined unless the binding is to blame, and not the rule. */
function bindingFault({ binding, role, subject }: Grant): Pick<RunCause, 'object' | 'field' | 'cure'> | undefined {
  const title = kindAndName(binding)
  const { kind, name } = binding.subjects![subject]!
  const isAggregated = role.metadata.name !== binding.roleRef.name && !isBootstrapped(role)
  // Kubernetes assigns the members of a group such as `system:serviceaccounts`.
  if (kind === 'Group' && name.startsWith('system:') && !isAggregated)
    return {
      ...fieldOf(binding, 'subjects', subject),
      cure: say(
        `In ${title}, replace that group with the subjects that need the role.`,
        `在${title}中，把该组换成确实需要这个角色的主体。`,
      ),
    }
  if (!isBootstrapped(role)) return undefined
  return {
    ...fieldOf(binding, 'roleRef'),
    cure: say(
      `Replace ${title} with a RoleBinding to a Role that lists only what is needed.`,
      `去掉${title}，改用RoleBinding绑定一个只包含必需权限的Role。`,
    ),
  }
}

/** @param bannedVerb That of the ban, which may be wider than the verb of the request that has broken it. */
export function grantCause(
  world: World,
  request: Attributes,
  who: string,
  bannedVerb: string = request.verb,
): RunCause | undefined {
  const grants = grantsOf(world, request)
  const [grant] = grants
  if (!grant) return undefined
  const { binding, role, rule } = grant
  const others = grants.map((one) => one.binding).filter((one) => one !== binding)
  const more = others.length > 0 && objectList(others)
  const revocations = grants.map((one) => (bindingFault(one) ? unbinding(one) : narrowing(one, request, bannedVerb)))
  return {
    type: 'rbac-grants-access',
    ...fieldOf(role, 'rules', rule),
    sentence: paragraph(
      grantSentence(grant, request, who),
      more && say(`It is also granted by ${more.en}.`, `${zh(more)}也授予了该权限。`),
    ),
    cure: say(
      `Narrow that rule of ${kindAndName(role)} to the verbs, resources and names that are needed.`,
      `收窄${kindAndName(role)}的这条规则，只保留必需的动作、资源和名称。`,
    ),
    ...bindingFault(grant),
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
  cause: RunCause,
  allowedNames: readonly string[],
): RunCause {
  const grant = grantsOf(world, request)[0]!
  const rule = grant.role.rules![grant.rule]!
  if (bindingFault(grant) || rule.resourceNames?.length) return cause
  const blamed = fieldOf(grant.role, 'rules', grant.rule, 'resourceNames')
  const title = kindAndName(grant.role)
  // The names would also restrict the other resources of the rule.
  const isEditable = allowedNames.length > 0 && rule.resources?.length === 1
  return {
    ...cause,
    ...blamed,
    sentence: paragraph(
      cause.sentence,
      say(
        'A rule whose `resourceNames` is missing or empty applies to objects of every name.',
        '规则的`resourceNames`缺失或为空时，它适用于任何名称的对象。',
      ),
    ),
    cure: say(
      `In that rule of ${title}, list the objects that are needed in \`resourceNames\`. If none is needed, remove the rule.`,
      `在${title}的这条规则中，用\`resourceNames\`列出需要的对象。如果一个也不需要，请删除该规则。`,
    ),
    edits: isEditable ? [[setTo(blamed, allowedNames)]] : [],
  }
}
