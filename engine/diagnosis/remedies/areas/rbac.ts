/** Proposals for a request that RBAC denies. They grant that request, or put a binding right that was meant to. */

import { type KubeObject, keyFor } from '../../../api/object.ts'
import { groupsOf } from '../../../apiserver/implicit-groups.ts'
import { grantsFor, type PolicyRule } from '../../../apiserver/rbac.ts'
import { policyOf } from '../../../cluster/rbac-policy.ts'
import { storeOf } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import type { AccessRequest } from '../../model/causes/refusals.ts'
import { isAccountAsUser, requesterOf } from '../../model/requester.ts'
import { deniedRequestIn } from '../denied-request.ts'
import { isSweeping } from '../harms.ts'
import { misspeltRuleIn } from '../misspelt-rule.ts'
import {
  appending,
  fieldValue,
  type Problem,
  type Proposal,
  type Proposers,
  setFields,
  setToEach,
} from '../proposal.ts'

const GROUP = 'rbac.authorization.k8s.io'

function ruleFor({ verb, group, resource, name }: AccessRequest): PolicyRule {
  if (resource.startsWith('/')) return { nonResourceURLs: [resource], verbs: [verb] }
  // A request to create an object or to delete a collection has no name, so a rule with resourceNames would not match it.
  const isNamed = name && (resource.includes('/') || !['create', 'deletecollection'].includes(verb))
  return { apiGroups: [group], resources: [resource], verbs: [verb], ...(isNamed && { resourceNames: [name] }) }
}

/** A role and a binding for this request alone. All Pods of a namespace may run as its `default` ServiceAccount. */
function grantRequest({ chain, object }: Problem): readonly Proposal[] {
  const request = deniedRequestIn(chain)
  if (!request || request.user === 'system:anonymous') return []
  const { verb, resource, namespace } = request
  const subject = requesterOf(request)
  if (subject.kind === 'ServiceAccount' && subject.name === 'default') return []
  const name = `${subject.name}-${verb}-${resource}`.toLowerCase().replace(/[^a-z\d]+/g, '-')
  const kind = namespace ? 'Role' : 'ClusterRole'
  const common = { apiVersion: `${GROUP}/v1`, metadata: { name, ...(namespace && { namespace }) } }
  const role = { ...common, kind, rules: [ruleFor(request)] }
  const binding = { ...common, kind: `${kind}Binding`, roleRef: { apiGroup: GROUP, kind, name }, subjects: [subject] }
  const beside = object ?? { resource: 'namespaces', kind: 'Namespace', name: namespace }
  return [[role, binding].map((added) => ({ type: 'add', object: added as unknown as KubeObject, beside }))]
}

/** A new rule, because a longer list in an existing one would also apply to its other verbs and resources. */
function extendRole(problem: Problem): readonly Proposal[] {
  const request = deniedRequestIn(problem.chain)
  const isRole = request && problem.field?.[0] === 'rules' && !request.resource.startsWith('/')
  return [isRole ? setFields(problem, appending(problem, ['rules'], ruleFor(request))) : [], ...grantRequest(problem)]
}

export const RBAC_PROPOSERS: Proposers = {
  'rbac-rule-lacks': (problem) => {
    const { list, missing } = problem.cause
    const rule = fieldValue(problem, problem.field?.slice(0, 2)) as PolicyRule | undefined
    const isForOneResource = list === 'verbs' && rule?.resources?.length === 1
    const addVerb = isForOneResource ? setFields(problem, appending(problem, problem.field ?? [], missing)) : []
    const misspelt = misspeltRuleIn(problem.world, problem.chain)
    const correct = misspelt ? setFields(problem, [[...problem.field!, misspelt.index], missing]) : []
    return [correct, addVerb, ...extendRole(problem)]
  },
  'rbac-no-rule': extendRole,
  'rbac-no-binding': grantRequest,
  'rbac-binding-in-other-namespace': grantRequest,
  'rbac-needs-cluster-binding': grantRequest,
  'rbac-wrong-subject': (problem) => {
    const { subject, wanted } = problem.cause
    // The mistake is in the request, and the binding is right.
    if (isAccountAsUser(subject, wanted)) return []
    // A ServiceAccount that exists may need the role, and no trial shows that until it sends a request.
    const exists =
      subject.kind === 'ServiceAccount' &&
      getObject(storeOf(problem.world), 'serviceaccounts', keyFor(subject.namespace, subject.name)) !== undefined
    return [...setToEach(problem, exists ? [] : [wanted]), ...grantRequest(problem)]
  },
  'rbac-missing-role': (problem) => {
    const { similar } = problem.cause
    return [...setToEach(problem, [similar && { apiGroup: GROUP, ...similar }]), ...grantRequest(problem)]
  },
  'rbac-other-service-account': (problem) => {
    const { world, object, cause } = problem
    const namespace = object?.namespace ?? ''
    const name = `system:serviceaccount:${namespace}:${cause.bound}`
    const grants = grantsFor(policyOf(world), { name, groups: groupsOf({ name, groups: [] }) }, namespace)
    return grants.some(({ rules }) => rules.some(isSweeping)) ? [] : setToEach(problem, [cause.bound])
  },
}
