/**
 * Pairs admission policies with their bindings and parameters, in name order. An activation is the set of variables
 * that a CEL expression can read, and a budget limits the cost of evaluating it.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic
 * Left out: the informer delay. A policy takes effect as soon as it is written.
 */
import { cel } from '../../../api/expressions/lazy.ts'
import type { PolicySpec } from '../../../api/expressions/policy.ts'
import type { KubeObject, ResourceName } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import type { ValidatingAdmissionPolicyBindingSpec } from '../../../api/types.generated.ts'
import { listObjects } from '../../../etcd/store.ts'
import { type CostBudget, newCostBudget } from '../../../lang/cel/meter.ts'
import type { Value } from '../../../lang/cel/values.ts'
import { memoize } from '../../../std/cache.ts'
import type { AdmissionAttributes } from './attributes.ts'
import { type Activation, activationFor, withVariables } from './cel-activation.ts'
import { matchCriteriaOf, matchedVersion } from './match.ts'
import { collectParams, isParamsError } from './parameters.ts'

export type Policy = KubeObject & { readonly spec: PolicySpec }
export type Binding = KubeObject & { readonly spec: ValidatingAdmissionPolicyBindingSpec }

export interface BoundPolicy {
  readonly policy: Policy
  readonly binding: Binding
}

export const compiledPolicyOf = memoize(({ spec }: Policy) => cel().compilePolicy(spec))

const GROUP = 'admissionregistration.k8s.io'

export function boundPolicies({ ctx }: AdmissionAttributes, which: 'validating' | 'mutating'): readonly BoundPolicy[] {
  const all = (what: string): readonly KubeObject[] =>
    listObjects(ctx.store, `${which}admission${what}.${GROUP}` as ResourceName)
  const bindings = all('policybindings') as readonly Binding[]
  return (all('policies') as readonly Policy[]).flatMap((policy) =>
    bindings.filter(({ spec }) => spec.policyName === policy.metadata.name).map((binding) => ({ policy, binding })),
  )
}

/** The API version in which the request matches both the policy and the binding, if it does. */
function versionFor({ policy, binding }: BoundPolicy, attrs: AdmissionAttributes): ServedKind | undefined {
  const { matchConstraints = {} } = policy.spec
  const { matchResources } = binding.spec
  const version = matchedVersion(matchCriteriaOf(matchConstraints), attrs)
  return version && (!matchResources || matchedVersion(matchCriteriaOf(matchResources), attrs)) ? version : undefined
}

/** One evaluation of a bound policy. There is one per parameter object. */
export interface PolicyInvocation extends BoundPolicy {
  readonly version: ServedKind
  readonly activation: Activation
  /** Shared by the policy's variables and its validations, messages or one mutation. */
  readonly budget: CostBudget
  readonly params: Value | undefined
}

export interface Misconfigured extends BoundPolicy {
  /** `failed to configure binding: no params found …` */
  readonly problem: string
  readonly isOfPolicy: boolean
}

export const isMisconfigured = (invocation: PolicyInvocation | Misconfigured): invocation is Misconfigured =>
  'problem' in invocation

export function invocationsFor(
  bound: BoundPolicy,
  attrs: AdmissionAttributes,
): readonly (PolicyInvocation | Misconfigured)[] {
  const version = versionFor(bound, attrs)
  if (!version) return []
  const { policy, binding } = bound
  const found = collectParams(attrs, policy.spec.paramKind, binding.spec.paramRef)
  if (isParamsError(found)) {
    const isOfPolicy = found.isOfPolicy === true
    const problem = `failed to configure ${isOfPolicy ? 'policy' : 'binding'}: ${found.problem}`
    return [{ ...bound, problem, isOfPolicy }]
  }
  const names = activationFor(attrs, version)
  const { variables } = compiledPolicyOf(policy)
  return found.map((params) => {
    const budget = newCostBudget()
    return { ...bound, version, params, budget, activation: withVariables(names, variables, params, budget) }
  })
}

export const failsClosed = ({ spec }: Policy): boolean => spec.failurePolicy !== 'Ignore'
