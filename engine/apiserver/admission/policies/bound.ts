/**
 * Pairs admission policies with their bindings and parameters, in name order.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic
 * Left out: the informer delay. A policy takes effect as soon as it is written.
 */
import { type PolicySpec, readPolicy } from '../../../api/expressions/policy.ts'
import type { KubeObject, ResourceName } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import type { ValidatingAdmissionPolicyBindingSpec } from '../../../api/types.generated.ts'
import { listObjects } from '../../../etcd/store.ts'
import type { Value } from '../../../lang/cel/values.ts'
import { remembered } from '../../../std/remembered.ts'
import { type Names, namesFor, withVariables } from './asked.ts'
import { matchedVersion, matchingOf } from './match.ts'
import { isProblem, parametersFor } from './parameters.ts'
import type { Told } from './told.ts'

export type Policy = KubeObject & { readonly spec: PolicySpec }
export type Binding = KubeObject & { readonly spec: ValidatingAdmissionPolicyBindingSpec }

export interface Bound {
  readonly policy: Policy
  readonly binding: Binding
}

export const readingOf = remembered(({ spec }: Policy) => readPolicy(spec))

const GROUP = 'admissionregistration.k8s.io'

export function boundPolicies({ exchange }: Told, which: 'validating' | 'mutating'): readonly Bound[] {
  const all = (what: string): readonly KubeObject[] =>
    listObjects(exchange.store, `${which}admission${what}.${GROUP}` as ResourceName)
  const bindings = all('policybindings') as readonly Binding[]
  return (all('policies') as readonly Policy[]).flatMap((policy) =>
    bindings.filter(({ spec }) => spec.policyName === policy.metadata.name).map((binding) => ({ policy, binding })),
  )
}

/** The API version in which the request matches both the policy and the binding, if it does. */
function versionFor({ policy, binding }: Bound, told: Told): ServedKind | undefined {
  const { matchConstraints = {} } = policy.spec
  const { matchResources } = binding.spec
  const version = matchedVersion(matchingOf(matchConstraints), told)
  return version && (!matchResources || matchedVersion(matchingOf(matchResources), told)) ? version : undefined
}

/** One evaluation of a bound policy. There is one per parameter object. */
export interface Asking extends Bound {
  readonly version: ServedKind
  readonly names: Names
  readonly params: Value | undefined
}

export interface Misconfigured extends Bound {
  /** `failed to configure binding: no params found …` */
  readonly problem: string
  readonly isOfPolicy: boolean
}

export const isMisconfigured = (asking: Asking | Misconfigured): asking is Misconfigured => 'problem' in asking

export function askingsFor(bound: Bound, told: Told): readonly (Asking | Misconfigured)[] {
  const version = versionFor(bound, told)
  if (!version) return []
  const { policy, binding } = bound
  const found = parametersFor(told, policy.spec.paramKind, binding.spec.paramRef)
  if (isProblem(found)) {
    const isOfPolicy = found.isOfPolicy === true
    const problem = `failed to configure ${isOfPolicy ? 'policy' : 'binding'}: ${found.problem}`
    return [{ ...bound, problem, isOfPolicy }]
  }
  const names = namesFor(told, version)
  return found.map((params) => ({
    ...bound,
    version,
    params,
    names: withVariables(names, readingOf(policy).variables, params),
  }))
}

export const isStrict = ({ spec }: Policy): boolean => spec.failurePolicy !== 'Ignore'
