/** Finds the leads of a broken Check, from the explanation of its violation or else from the way in which the failure spread. */
import { type JsonObject, jsonListAt } from '../../../std/json-value.ts'
import { capitalize } from '../../../std/sentences.ts'
import { type BlockingPolicies, exactAdditionOf, policyFixText } from '../../findings/calls/blocking-policies.ts'
import type { CheckBrokenCause } from '../../findings/checks/check-broken.ts'
import type { ViolationRemedy } from '../../findings/checks/violation-remedy.ts'
import type { ManifestIndex } from '../../model/inventory.ts'
import { addObject, type ObjectChange, setField } from '../../model/remedy.ts'
import type { Lead } from './lead.ts'
import { minReplicasOf } from './related-objects.ts'
import { type Target, titleOfTarget } from './remedy.ts'
import { spreadLeads } from './spread-leads.ts'
import { remedyNamesFor } from './treatments.ts'

type AccessRemedy = Extract<ViolationRemedy, { readonly type: 'grant-access' }>

export function allowingRoleRule({
  verb,
  group,
  resource,
  subresource,
  name,
  path,
}: AccessRemedy['request']): JsonObject {
  if (path) return { nonResourceURLs: [path], verbs: [verb] }
  // A request to create an object or to delete a collection has no name, so a rule with resourceNames would not match it.
  const isNamed = name && (subresource || !['create', 'deletecollection'].includes(verb))
  return {
    apiGroups: [group],
    resources: [subresource ? `${resource}/${subresource}` : resource],
    ...(isNamed && { resourceNames: [name] }),
    verbs: [verb],
  }
}

const RBAC_GROUP = 'rbac.authorization.k8s.io'

function accessLead({ request, subject }: AccessRemedy, { manifests: [beside] }: ManifestIndex): Lead {
  const { namespace } = request
  const rule = allowingRoleRule(request)
  const kind = namespace ? 'Role' : 'ClusterRole'
  const metadata = {
    name: `${subject.name}-${request.verb}-${request.resource}`.toLowerCase().replace(/[^a-z0-9]+/g, '-'),
    ...(namespace && { namespace }),
  }
  const role = { apiVersion: `${RBAC_GROUP}/v1`, kind, metadata, rules: [rule] }
  const binding = {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: `${kind}Binding`,
    metadata,
    roleRef: { apiGroup: RBAC_GROUP, kind, name: metadata.name },
    subjects: [{ kind: subject.kind, name: subject.name, ...(subject.namespace && { namespace: subject.namespace }) }],
  }
  const fields = Object.entries(rule).map(([field, values]) => `${field}: ${JSON.stringify(values)}`)
  const through = namespace ? `RoleBinding in "${namespace}"` : 'ClusterRoleBinding'
  const summary = `give it a role with the rule \`{${fields.join(', ')}}\`, through a ${through}`
  if (!beside) return { suggestion: `${capitalize(summary)}.` }
  const changes = [addObject(role, beside), addObject(binding, beside)]
  return { otherChanges: [{ remedy: 'access', slot: 'access', summary, changes }] }
}

function policyChangeOf(blocking: BlockingPolicies, index: ManifestIndex): ObjectChange | undefined {
  const addition = exactAdditionOf(blocking)
  const [beside] = index.manifests
  if (!addition || !beside) return undefined
  if (addition.type === 'policy') return addObject(addition.policy, beside)
  const policy = index.find('NetworkPolicy', addition.namespace, addition.policy)?.manifest
  const path = ['spec', blocking.direction.toLowerCase()]
  return policy && setField(policy, path, [...jsonListAt(policy.object, ...path), addition.rule])
}

/** The connection needs the changes at both ends, so they are one candidate. */
function policyLead(blockedBy: readonly BlockingPolicies[], index: ManifestIndex): Lead {
  const text = policyFixText(blockedBy)
  const changes = blockedBy.flatMap((blocking) => policyChangeOf(blocking, index) ?? [])
  if (changes.length < blockedBy.length) return { suggestion: text }
  return { otherChanges: [{ remedy: 'policy', slot: 'policy', summary: text.replace(/\.$/, ''), changes }] }
}

const CLIENTS_MUST_RETRY =
  'No manifest prevents this: an endpoint keeps receiving connections until Kubernetes notices the failure. Clients must retry. To bound the outage, expect `when: "!answers(…)"` with `then: answers(…)` and `within`.'

function leadOfRemedy(remedy: ViolationRemedy, index: ManifestIndex): Lead {
  const about = 'workload' in remedy ? { workloads: [remedy.workload] } : {}
  switch (remedy.type) {
    case 'add-pre-stop':
      return { ...about, remedies: remedyNamesFor({ type: 'stopped-while-endpoint' }) }
    case 'keep-a-replica':
      return { ...about, remedies: remedyNamesFor({ type: 'no-replica-left' }) }
    case 'add-readiness-probe':
      return { ...about, remedies: remedyNamesFor({ type: 'ready-too-early' }) }
    case 'grant-access':
      return accessLead(remedy, index)
    case 'client-retries':
      return { suggestion: CLIENTS_MUST_RETRY }
    case 'test-optional-field':
      return { suggestion: 'Kubernetes omits empty fields. Test the field with has(), or write `x.?field.orValue(0)`.' }
    case 'revoke-access':
      return { suggestion: 'Remove the subject from the binding, or the rule from the role.' }
    case 'allow-connection':
      return policyLead(remedy.blockedBy, index)
    case 'diagnosed':
      return { suggestion: remedy.fix }
  }
}

/** A sleep bridges the removal of an endpoint. If the only Pod is gone before its successor is ready, that is not enough. */
function secondReplicaLeads(remedy: ViolationRemedy, targets: readonly Target[]): readonly Lead[] {
  if (remedy.type !== 'add-pre-stop') return []
  const isSingle = targets.some((target) => titleOfTarget(target) === remedy.workload && minReplicasOf(target) === 1)
  const remedies = [...remedyNamesFor({ type: 'single-replica' }), ...remedyNamesFor({ type: 'unspread-replicas' })]
  return isSingle ? [{ workloads: [remedy.workload], remedies }] : []
}

/** The likeliest comes first. */
export function leadsOf(
  { remedy, spread }: Pick<CheckBrokenCause, 'remedy' | 'spread'>,
  targets: readonly Target[],
  index: ManifestIndex,
): readonly Lead[] {
  if (remedy) return [leadOfRemedy(remedy, index), ...secondReplicaLeads(remedy, targets)]
  return spread ? spreadLeads(spread, targets) : []
}
