/** Selects the admission policies, CRDs and webhooks of a snapshot that concern some manifests. */

import { splitGroupVersion } from '../../../api/schema-table.ts'
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '../../../api/types.generated.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { type JsonObject, type JsonValue, jsonListAt, jsonTextAt, withJsonAtPath } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { builtInKindOf, groupOf, isBuiltIn, kindOf, nameOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isCrd, isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { definedGroupOf, definedKindOf, typeKeyOf } from '../crds/crd-index.ts'
import { withObject } from '../files/positions.ts'
import { POLICY_KINDS, readsUser } from '../references/admission-policies.ts'
import { knowledgeIn, liveObjectsOf, nameKey, objectNameOf } from './live-objects.ts'
import { namespacesOf } from './needs.ts'

/** What the controllers create for a workload, by API group. */
const CREATED_FOR_WORKLOADS = [
  ['', 'pods'],
  ['', 'persistentvolumeclaims'],
  ['apps', 'replicasets'],
  ['batch', 'jobs'],
] as const

/** Returns a test of whether a rule of a policy or a webhook may match one of the manifests, or an object that is created for them. */
function ruleTest(manifests: readonly Manifest[]): (rule: JsonValue) => boolean {
  // The plural of a custom resource is not known here, so its group decides.
  const written = manifests.map((one) => [groupOf(one), builtInKindOf(one)?.plural] as const)
  const resources = [...written, ...(indexManifests(manifests).workloads.length > 0 ? CREATED_FOR_WORKLOADS : [])]
  return (rule) => {
    const allows = (field: string, wanted: string | undefined): boolean =>
      jsonListAt(rule, field).some((one) => wanted === undefined || one === wanted || /^\*(\/\*)?$/.test(String(one)))
    const isWrite = allows('operations', 'CREATE') || allows('operations', 'UPDATE')
    return isWrite && resources.some(([group, plural]) => allows('apiGroups', group) && allows('resources', plural))
  }
}

export interface LivePolicy {
  readonly binding: Manifest
  /** The parameters, the policy and the binding. */
  readonly objects: readonly Manifest[]
  readonly obstacle?: 'policy-reads-user' | 'policy-lacks-parameters'
}

function livePolicyOf(
  snapshot: ClusterSnapshot,
  namespaces: readonly string[],
  policy: DecodedManifest<ValidatingAdmissionPolicy>,
  { manifest: binding, object: { spec } }: DecodedManifest<ValidatingAdmissionPolicyBinding>,
): LivePolicy {
  if (readsUser(policy)) return { binding, objects: [], obstacle: 'policy-reads-user' }
  const { kind } = policy.object.spec?.paramKind ?? {}
  if (!kind || !spec?.paramRef) return { binding, objects: [policy.manifest, binding] }
  const { name, namespace } = spec.paramRef
  // Without a namespace, the parameter is in that of the request, unless its kind has none.
  const places = namespace ? [namespace] : namespaces
  const isRead = (place: { readonly namespace?: string }): boolean =>
    knowledgeIn(snapshot)({ kind, ...place, ...(name && { name }) }) === 'read'
  const isKnown = kind !== 'Secret' && ((!namespace && isRead({})) || places.every((one) => isRead({ namespace: one })))
  if (!isKnown) return { binding, objects: [], obstacle: 'policy-lacks-parameters' }
  const parameters = liveObjectsOf(snapshot).filter((manifest) => {
    const live = objectNameOf(manifest)
    return live.kind === kind && (!name || live.name === name) && (!live.namespace || places.includes(live.namespace))
  })
  return { binding, objects: [...parameters, policy.manifest, binding] }
}

export function livePoliciesFor(snapshot: ClusterSnapshot, manifests: readonly Manifest[]): readonly LivePolicy[] {
  const live = indexManifests(liveObjectsOf(snapshot))
  const matches = ruleTest(manifests)
  const namespaces = namespacesOf(manifests)
  return POLICY_KINDS.flatMap((kind) =>
    live.all<ValidatingAdmissionPolicyBinding>(`${kind}Binding`).flatMap((binding) => {
      const policy = live.find<ValidatingAdmissionPolicy>(kind, '', binding.object.spec?.policyName ?? '')
      const rules = jsonListAt(policy?.manifest.object, 'spec', 'matchConstraints', 'resourceRules')
      return policy && rules.some(matches) ? [livePolicyOf(snapshot, namespaces, policy, binding)] : []
    }),
  )
}

const skipsUpdates = (rule: JsonValue): boolean =>
  !jsonListAt(rule, 'operations').some((operation) => operation === 'UPDATE' || operation === '*')

const tellsCreateFromUpdate = ({ object }: Manifest): boolean =>
  /\b(oldObject|request\.operation)\b/.test(stringifyJson(object.spec ?? {})) ||
  jsonListAt(object, 'spec', 'matchConstraints', 'resourceRules').some(skipsUpdates) ||
  jsonListAt(object, 'spec', 'matchResources', 'resourceRules').some(skipsUpdates)

/** `nameKey` of the object of a request, in CEL. */
const NAME_KEY_OF_OBJECT =
  "object.kind + ' ' + (has(object.metadata.namespace) ? object.metadata.namespace : '') + '/' + " +
  "(has(object.metadata.name) ? object.metadata.name : '')"

/**
 * The simulation creates the objects that the real cluster only updates. A validating policy that tells the two apart must not judge
 * that creation. It still judges the update, when the change is simulated.
 *
 * @param admissionObjects Policies, their bindings and other objects.
 * @param updated The live objects that the application defines. A hook is created again, so it is judged.
 */
export function withCreationExempt(
  admissionObjects: readonly Manifest[],
  updated: readonly Manifest[],
): readonly Manifest[] {
  const names = updated.filter(({ object }) => hookEvents(object).length === 0).map((one) => nameKey(objectNameOf(one)))
  if (names.length === 0) return admissionObjects
  const condition = {
    name: 'kubefold-is-new',
    expression: `request.operation != 'CREATE' || !((${NAME_KEY_OF_OBJECT}) in ${JSON.stringify(names)})`,
  }
  const bindingsOf = (policy: Manifest): readonly Manifest[] =>
    admissionObjects.filter(({ object }) => jsonTextAt(object, 'spec', 'policyName') === nameOf(policy))
  return admissionObjects.map((one) => {
    if (!isBuiltIn(one, 'ValidatingAdmissionPolicy') || ![one, ...bindingsOf(one)].some(tellsCreateFromUpdate))
      return one
    const path = ['spec', 'matchConditions']
    return withObject(
      one,
      withJsonAtPath(one.object, path, [...jsonListAt(one.object, ...path), condition]) as JsonObject,
    )
  })
}

export function liveWebhooksFor(snapshot: ClusterSnapshot, manifests: readonly Manifest[]): readonly Manifest[] {
  const matches = ruleTest(manifests)
  return liveObjectsOf(snapshot)
    .filter((one) => kindOf(one).endsWith('WebhookConfiguration'))
    .filter(({ object }) =>
      jsonListAt(object, 'webhooks').some((webhook) => jsonListAt(webhook, 'rules').some(matches)),
    )
}

export const crdsDefining = (candidates: readonly Manifest[], resources: readonly Manifest[]): readonly Manifest[] => {
  const kinds = new Set(resources.map((one) => `${groupOf(one)}/${kindOf(one)}`))
  return candidates.filter((one) => isCrd(one) && kinds.has(`${definedGroupOf(one)}/${definedKindOf(one)}`))
}

/** The types of the custom resources whose kind the cluster serves in no version, and that none of `crds` defines. */
export function unservedTypesOf(
  { apis }: ClusterSnapshot,
  manifests: readonly Manifest[],
  crds: readonly Manifest[],
): readonly string[] {
  // Every API server has the core API, so without it the list was not read.
  if (!apis.some(({ apiVersion }) => apiVersion === 'v1')) return []
  const mayBeServed = (manifest: Manifest): boolean =>
    apis.some(
      ({ apiVersion, kinds }) =>
        splitGroupVersion(apiVersion)[1] === groupOf(manifest) && (kinds?.includes(kindOf(manifest)) ?? true),
    )
  const unserved = manifests.filter(
    (one) => isCustomResource(one) && !mayBeServed(one) && crdsDefining(crds, [one]).length === 0,
  )
  return unique(unserved.map(typeKeyOf))
}
