/** Finds the binding, the role or the ServiceAccount to change when RBAC denies a request. The authorizer decides what is allowed. */

import { BOOTSTRAPPING_LABEL } from '../../api/well-known-names.ts'
import { isAllowed } from '../../apiserver/authorizer.ts'
import { groupsOf } from '../../apiserver/implicit-groups.ts'
import {
  type Attributes,
  type BindingObject,
  bindsUser,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  type PolicyRule,
  ROLE_BINDINGS,
  ROLES,
  type RoleObject,
  roleOf,
  ruleAllows,
} from '../../apiserver/rbac.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import type { World } from '../../cluster/world.ts'
import { getObject, listObjects, type Store } from '../../etcd/store.ts'
import { isMisspelling } from '../../std/similar-name.ts'
import type { AccessRequest, RbacSubject, RuleField } from '../causes/refusals/authorization.ts'
import type { Chain, Evidence, Link } from '../model/chain.ts'
import { describeShows, getShows, inNamespace, kubectlShows } from '../model/evidence.ts'
import { requesterOf } from '../model/requester.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { editedWorkload, podSpecPlace, servedKindNamed } from './sender.ts'

interface Denial {
  readonly world: World
  /** With the built-in roles. */
  readonly store: Store
  readonly request: AccessRequest
  readonly attributes: Attributes
  readonly requester: RbacSubject
  readonly from: ObjectReference | undefined
  /** The bindings that are not part of Kubernetes itself. */
  readonly bindings: readonly BindingObject[]
  /** Those of them that name the requester and apply to the request's namespace. */
  readonly own: readonly BindingObject[]
}

const isBuiltIn = ({ metadata }: RoleObject): boolean =>
  metadata.labels?.[BOOTSTRAPPING_LABEL] !== undefined || /^(?:system|kubeadm):/.test(metadata.name)

const bindingReference = (binding: BindingObject): ObjectReference =>
  referenceTo(binding.metadata.namespace ? ROLE_BINDINGS : CLUSTER_ROLE_BINDINGS, binding)

const roleReference = (role: RoleObject): ObjectReference =>
  referenceTo(role.metadata.namespace ? ROLES : CLUSTER_ROLES, role)

const appliesIn = ({ metadata }: BindingObject, namespace: string): boolean =>
  !metadata.namespace || metadata.namespace === namespace

const roleAllows = (role: RoleObject | undefined, attributes: Attributes): boolean =>
  (role?.rules ?? []).some((rule) => ruleAllows(rule, attributes))

function attributesOf({ user, userGroups, verb, group, resource: full, namespace, name }: AccessRequest): Attributes {
  const [resource = '', subresource = ''] = full.split('/')
  return {
    user: { name: user, groups: userGroups ?? groupsOf({ name: user, groups: [] }) },
    verb,
    group,
    resource,
    subresource,
    namespace,
    name,
    ...(full.startsWith('/') && { path: full }),
  }
}

function canIShowsNo({ request, attributes }: Denial): Evidence {
  const { verb, group, resource, subresource, namespace, name, path } = attributes
  const target = path ?? `${resource}${group && `.${group}`}${name && `/${name}`}`
  const scope = namespace ? inNamespace(namespace) : ['-A']
  const flags = path ? [] : [...(subresource ? ['--subresource', subresource] : []), ...scope]
  return kubectlShows(['auth', 'can-i', verb, target, ...flags, '--as', request.user], 'no')
}

const rolesThatAllow = ({ store, attributes }: Denial, namespace: string | undefined): readonly RoleObject[] =>
  (
    [...(namespace ? listObjects(store, ROLES, namespace) : []), ...listObjects(store, CLUSTER_ROLES)] as RoleObject[]
  ).filter((role) => roleAllows(role, attributes))

function missingRole(denial: Denial): Link | undefined {
  const binding = denial.own.find((one) => !roleOf(denial.store, one))
  if (!binding) return undefined
  const { kind, name } = binding.roleRef
  const similar = rolesThatAllow(denial, binding.metadata.namespace).find(
    (role) => role.metadata.name === name || isMisspelling(name, role.metadata.name),
  )
  const namespace = kind === 'Role' ? binding.metadata.namespace : undefined
  const object = bindingReference(binding)
  return {
    cause: {
      type: 'rbac-missing-role',
      role: { kind, name, ...(namespace && { namespace }) },
      ...(similar && { similar: { kind: similar.kind, name: similar.metadata.name } }),
    },
    object,
    field: ['roleRef'],
    evidence: [
      getShows(object, [], `${kind}/${name}`),
      kubectlShows(['get', kind.toLowerCase(), name, ...inNamespace(namespace)], 'not found'),
    ],
  }
}

function bindingOutOfScope({ store, request, attributes, bindings }: Denial): Link | undefined {
  const binding = bindings.find((one) => bindsUser(one, attributes.user) && roleAllows(roleOf(store, one), attributes))
  if (!binding) return undefined
  const object = bindingReference(binding)
  const isNamespaced = servedKindNamed(store, `${attributes.resource}.${attributes.group}`)?.namespaced ?? false
  return {
    cause: request.namespace
      ? { type: 'rbac-binding-in-other-namespace', request }
      : { type: 'rbac-needs-cluster-binding', request, isNamespaced },
    object,
    field: request.namespace ? ['metadata', 'namespace'] : ['kind'],
    evidence: [getShows(object, ['-o', 'yaml'], `namespace: ${object.namespace}`)],
  }
}

/** Whether the author of a binding probably meant the requester. */
function resembles(store: Store, subject: RbacSubject, requester: RbacSubject, binding: BindingObject): boolean {
  const isSameName = subject.name === requester.name
  if (subject.kind !== 'ServiceAccount')
    return isSameName || (subject.kind === requester.kind && isMisspelling(subject.name, requester.name))
  const exists = getObject(store, 'serviceaccounts', `${subject.namespace}/${subject.name}`) !== undefined
  // Every namespace has a `default`, so the same name says little.
  if (isSameName) return subject.name !== 'default' || binding.metadata.namespace === requester.namespace
  if (exists || requester.kind !== 'ServiceAccount' || subject.namespace !== requester.namespace) return false
  return requester.name !== 'default' || isMisspelling(subject.name, requester.name)
}

function wrongSubject({ store, attributes, requester, bindings }: Denial): Link | undefined {
  for (const binding of bindings) {
    if (!appliesIn(binding, attributes.namespace) || !roleAllows(roleOf(store, binding), attributes)) continue
    for (const [index, { kind, name, namespace: given }] of (binding.subjects ?? []).entries()) {
      const namespace = kind === 'ServiceAccount' ? given || binding.metadata.namespace : undefined
      const subject = { kind, name, ...(namespace && { namespace }) }
      if (!resembles(store, subject, requester, binding)) continue
      const object = bindingReference(binding)
      return {
        cause: { type: 'rbac-wrong-subject', subject, wanted: requester },
        object,
        field: ['subjects', index],
        evidence: [describeShows(object, [kind, name, given ?? ''].join(' ').trim())],
      }
    }
  }
  return undefined
}

/** An account that another workload uses was made for that workload. */
function otherServiceAccount({ world, store, request, requester, from, bindings }: Denial): Link | undefined {
  const { namespace } = requester
  if (from?.kind !== 'Pod' || !namespace) return undefined
  const workload = editedWorkload(world, from)
  const usedByOthers = listObjects(store, 'pods', namespace)
    .filter((pod) => editedWorkload(world, referenceTo('pods', pod)).name !== workload.name)
    .map(({ spec }) => spec.serviceAccountName)
  const bound = listObjects(store, 'serviceaccounts', namespace)
    .map(({ metadata }) => metadata.name)
    .filter((name) => !usedByOthers.includes(name))
    .find((name) => {
      const attributes = attributesOf({ ...request, user: `system:serviceaccount:${namespace}:${name}` })
      return bindings.some((binding) => bindsUser(binding, attributes.user)) && isAllowed(store, attributes)
    })
  if (!bound) return undefined
  return {
    cause: { type: 'rbac-other-service-account', runsAs: requester.name, bound },
    ...podSpecPlace(world, from, 'serviceAccountName'),
    evidence: [describeShows(from, `Service Account: ${requester.name}`)],
  }
}

/** From the most to the least telling: nearly every rule lacks some resource. */
const RULE_FIELDS: readonly RuleField[] = ['resourceNames', 'apiGroups', 'verbs', 'resources']

function ruleThatLacks({ store, request, attributes, own }: Denial): Link | undefined {
  const needed = {
    resourceNames: request.name,
    apiGroups: request.group,
    verbs: request.verb,
    resources: request.resource,
  }
  const rules = own
    .flatMap((binding) => roleOf(store, binding) ?? [])
    .filter((role) => !isBuiltIn(role))
    .flatMap((role) => (role.rules ?? []).map((rule, index) => ({ role, rule, index })))
  const isFixedBy = (rule: PolicyRule, list: RuleField): boolean =>
    ruleAllows({ ...rule, [list]: [needed[list]] }, attributes)
  const isRelated = ({ resources = [] }: PolicyRule): boolean =>
    resources.some((name) => name === attributes.resource || isMisspelling(name, request.resource))
  for (const list of RULE_FIELDS) {
    const candidates = rules.filter(({ rule }) => isFixedBy(rule, list))
    const found = candidates.find(({ rule }) => isRelated(rule)) ?? candidates[0]
    if (!found) continue
    const object = roleReference(found.role)
    const listed = found.rule[list] ?? []
    return {
      cause: { type: 'rbac-rule-lacks', request, list, listed, missing: needed[list] },
      object,
      field: ['rules', found.index, list],
      evidence: [getShows(object, ['-o', `jsonpath={.rules[${found.index}].${list}}`], JSON.stringify(listed))],
    }
  }
  return undefined
}

function roleWithoutRule({ store, request, own }: Denial): Link | undefined {
  const [binding] = own
  const role = binding && roleOf(store, binding)
  if (!role) return undefined
  return {
    cause: { type: 'rbac-no-rule', request, role: { kind: role.kind, name: role.metadata.name } },
    // A built-in role is not for editing.
    object: isBuiltIn(role) ? bindingReference(binding) : roleReference(role),
    field: [isBuiltIn(role) ? 'roleRef' : 'rules'],
    evidence: [describeShows(roleReference(role), 'PolicyRule:')],
  }
}

function noBinding(denial: Denial): Link {
  const { request, requester } = denial
  const role = rolesThatAllow(denial, request.namespace).find(({ metadata }) => metadata.namespace)
  const { kind, name, namespace } = requester
  return {
    cause: { type: 'rbac-no-binding', request, ...(role && { unboundRole: role.metadata.name }) },
    ...(namespace && { object: { resource: 'serviceaccounts', kind, name, namespace } }),
    evidence: [canIShowsNo(denial)],
  }
}

/** There is no chain if the request is allowed by now. */
export function rbacChains(world: World, request: AccessRequest, from?: ObjectReference): readonly Chain[] {
  const store = policyOf(world)
  const attributes = attributesOf(request)
  if (isAllowed(store, attributes)) return []
  const requester = requesterOf(request)
  const all: readonly RoleObject[] = [
    ...listObjects(store, ROLE_BINDINGS),
    ...listObjects(store, CLUSTER_ROLE_BINDINGS),
  ]
  const bindings = all.filter((binding) => !isBuiltIn(binding)) as BindingObject[]
  const own = bindings.filter((binding) => bindsUser(binding, attributes.user) && appliesIn(binding, request.namespace))
  const denial: Denial = { world, store, request, attributes, requester, from, bindings, own }
  const root =
    missingRole(denial) ??
    bindingOutOfScope(denial) ??
    wrongSubject(denial) ??
    (requester.kind === 'ServiceAccount' && requester.name === 'default' ? otherServiceAccount(denial) : undefined) ??
    ruleThatLacks(denial) ??
    otherServiceAccount(denial) ??
    roleWithoutRule(denial)
  if (!root) return [[noBinding(denial)]]
  return [[{ cause: { type: 'rbac-forbidden', request }, evidence: [canIShowsNo(denial)] }, root]]
}
