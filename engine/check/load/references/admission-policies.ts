/** Finds the ValidatingAdmissionPolicies and MutatingAdmissionPolicies that are bound in an environment, with their parameters. */

import { kindOfObject } from '../../../api/schema-table.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type {
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { stringifyJson } from '../../../std/int64.ts'
import type { PolicyObstacle } from '../../findings/gitops/policy-not-evaluated.ts'
import { isBuiltIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'

/** The mutating kinds have the same fields as far as they are read here. */
type Policy = DecodedManifest<ValidatingAdmissionPolicy>
type Binding = DecodedManifest<ValidatingAdmissionPolicyBinding>

export interface BoundPolicy {
  readonly binding: Manifest
  /** The parameters, the policy and the binding. Empty if there is an obstacle. */
  readonly objects: readonly DecodedManifest<unknown>[]
  /** Why the checker cannot evaluate the policy. */
  readonly obstacle?: PolicyObstacle
  /** It depends on more of an object's Namespace than its name. */
  readonly readsNamespace?: boolean
  /** It names a label or an annotation by which Flux, Argo CD or Helm recognise their objects. */
  readonly readsTrackingMetadata?: boolean
}

export const POLICY_KINDS = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']

export const isAdmissionPolicyOrBinding = (manifest: Manifest): boolean =>
  POLICY_KINDS.some((kind) => isBuiltIn(manifest, kind) || isBuiltIn(manifest, `${kind}Binding`))

/** The checker writes as an administrator, so a policy such as "only Flux may change this" would reject everything. */
export const readsUser = ({ object }: { readonly object: { readonly spec?: object } }): boolean =>
  /\b(userInfo|authorizer)\b/.test(stringifyJson(object.spec ?? {}))

function parameterCandidates(
  kind: string,
  { name, namespace }: ParamRef,
  environment: ObjectQueries,
): readonly DecodedManifest[] {
  if (name) return environment.allNamed(kind, name)
  return namespace ? environment.allInNamespace(kind, namespace) : environment.all(kind)
}

/** Undefined if they are custom resources, or may be created outside the input. */
function parametersOf(
  policy: Policy,
  binding: Binding,
  environment: ObjectQueries,
): readonly DecodedManifest[] | undefined {
  const paramKind = policy.object.spec?.paramKind
  if (!paramKind) return []
  const { apiVersion = '', kind = '' } = paramKind
  if (!kindOfObject(apiVersion, kind)) return undefined
  const paramRef = binding.object.spec?.paramRef
  if (!paramRef) return []
  const found = parameterCandidates(kind, paramRef, environment)
    .filter(({ namespace }) => !paramRef.namespace || namespace === paramRef.namespace)
    .filter(({ name, object }) =>
      paramRef.name ? name === paramRef.name : matchesSelector(paramRef.selector, object.metadata?.labels),
    )
  return found.length > 0 ? found : undefined
}

const TRACKING_KEY =
  /toolkit\.fluxcd\.io\/name|argocd\.argoproj\.io\/(tracking-id|instance)|meta\.helm\.sh\/release-name/

function selectsNamespacesByLabel(policy: Policy, binding: Binding): boolean {
  const keys = [policy.object.spec?.matchConstraints, binding.object.spec?.matchResources].flatMap((match) => [
    ...Object.keys(match?.namespaceSelector?.matchLabels ?? {}),
    ...(match?.namespaceSelector?.matchExpressions ?? []).map(({ key }) => key),
  ])
  return keys.some((key) => key !== NAMESPACE_NAME_LABEL)
}

function boundPolicy(policy: Policy, binding: Binding, environment: ObjectQueries): BoundPolicy {
  if (readsUser(policy)) return { binding: binding.manifest, objects: [], obstacle: 'reads-user' }
  const parameters = parametersOf(policy, binding, environment)
  if (!parameters) return { binding: binding.manifest, objects: [], obstacle: 'parameters-not-known' }
  const specs = stringifyJson([policy.object.spec ?? {}, binding.object.spec ?? {}])
  return {
    binding: binding.manifest,
    objects: [...parameters, policy, binding],
    readsNamespace: specs.includes('namespaceObject') || selectsNamespacesByLabel(policy, binding),
    readsTrackingMetadata: TRACKING_KEY.test(specs),
  }
}

export const boundPoliciesIn = (environment: ObjectQueries): readonly BoundPolicy[] =>
  POLICY_KINDS.flatMap((kind) =>
    environment.all<ValidatingAdmissionPolicyBinding>(`${kind}Binding`).flatMap((binding) => {
      const policy = environment.find<ValidatingAdmissionPolicy>(kind, '', binding.object.spec?.policyName ?? '')
      return policy ? [boundPolicy(policy, binding, environment)] : []
    }),
  )

/** What the cluster of every application of the environment needs for these policies to take effect. */
export const admissionObjectsIn = (environment: ObjectQueries): readonly DecodedManifest<unknown>[] =>
  boundPoliciesIn(environment).flatMap(({ objects }) => objects)
