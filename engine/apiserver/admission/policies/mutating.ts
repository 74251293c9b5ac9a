/**
 * MutatingAdmissionPolicy: mutates an object with an apply configuration or a JSON patch built in CEL.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating
 */
import { typeErrorOf } from '../../../api/apply/check-typed.ts'
import { mergeConfiguration } from '../../../api/apply/merge.ts'
import type { Shape } from '../../../api/apply/shape.ts'
import type { Operation } from '../../../api/json-patch.ts'
import type { Draft } from '../../../api/object.ts'
import { failure, isStatus, type Status } from '../../../api/status.ts'
import { isErrorValue, isList, isMap, isTaggedValue, jsonOfValue, type Value } from '../../../lang/cel/values.ts'
import type { RequestContext } from '../../request-context.ts'
import { wholeShapeOf } from '../../resources.ts'
import { applyAdmissionPatch, withMutatedObject } from './apply-mutation.ts'
import { type AdmissionAttributes, admissionAttributesOf, displayNameOf } from './attributes.ts'
import { evaluateExpression, evaluateMatchConditions } from './cel-activation.ts'
import {
  type BoundPolicy,
  compiledPolicyOf,
  failsClosed,
  invocationsFor,
  isMisconfigured,
  type PolicyInvocation,
} from './policy-bindings.ts'

function deniedStatus(attrs: AdmissionAttributes, { policy, binding }: BoundPolicy, detail: string): Status {
  const { group, plural } = attrs.ctx.resource
  const message = `policy '${policy.metadata.name}' with binding '${binding.metadata.name}' denied request: ${detail}`
  const details = { name: displayNameOf(attrs), ...(group && { group }), kind: plural, causes: [{ message }] }
  return failure(403, 'Invalid', message, details)
}

function applyConfiguration(object: Draft, configuration: unknown, shape: Shape): Draft | string {
  const typeError = typeErrorOf(configuration, shape)
  if (typeError === undefined) return mergeConfiguration(object, configuration, shape) as Draft
  return `error applying patch: failed to convert patch object to typed object: ${typeError}`
}

/** A nested object's type name must match its path, such as `Object.spec.template`. */
function checkTypeNames(value: Value, path: string): string | undefined {
  if (isList(value)) return value.map((item) => checkTypeNames(item, path)).find(Boolean)
  if (!isTaggedValue(value) || !isMap(value.value as Value)) return undefined
  if (value.type !== path)
    return `type mismatch: unexpected type name "${value.type}", expected "${path}", which matches field name path from root Object type`
  const fields = value.value as ReadonlyMap<Value, Value>
  return [...fields].map(([name, inner]) => checkTypeNames(inner, `${path}.${name}`)).find(Boolean)
}

/** Returns the mutated object or an error message. A failed `test` operation skips the patch without an error. */
function applyMutationResult(attrs: AdmissionAttributes, patchType: string, result: Value): Draft | string {
  const object = attrs.object!
  const output = jsonOfValue(result)
  if (patchType === 'ApplyConfiguration')
    return checkTypeNames(result, 'Object') ?? applyConfiguration(object, output ?? {}, wholeShapeOf(attrs.ctx.served))
  const patched = applyAdmissionPatch(object, output as readonly Operation[])
  if (typeof patched !== 'string') return patched
  return patched.startsWith('testing value') ? object : `JSON Patch: ${patched}`
}

function runMutation(attrs: AdmissionAttributes, invocation: PolicyInvocation, index: number): RequestContext | Status {
  const { policy, activation, budget } = invocation
  const result = evaluateExpression(compiledPolicyOf(policy).mutations[index]!, activation, budget)
  const output = isErrorValue(result)
    ? result.errorMessage
    : applyMutationResult(attrs, policy.spec.mutations![index]!.patchType, result)
  if (typeof output === 'string') return failsClosed(policy) ? deniedStatus(attrs, invocation, output) : attrs.ctx
  return withMutatedObject(attrs, output, 'Strict')
}

/** Each mutation sees the result of the previous one. */
function runMutations(ctx: RequestContext, bound: BoundPolicy, invocationIndex: number): RequestContext | Status {
  let current = ctx
  const count = bound.policy.spec.mutations?.length ?? 0
  for (let index = 0; index < count; index++) {
    const attrs = admissionAttributesOf(current)
    const invocation = invocationsFor(bound, attrs)[invocationIndex]
    if (!invocation || isMisconfigured(invocation)) return current
    const next = runMutation(attrs, invocation, index)
    if (isStatus(next)) return next
    current = next
  }
  return current
}

export function runMutatingPolicy(ctx: RequestContext, bound: BoundPolicy): RequestContext | Status {
  const attrs = admissionAttributesOf(ctx)
  let current = ctx
  for (const [invocationIndex, invocation] of invocationsFor(bound, attrs).entries()) {
    const isFailClosed = failsClosed(bound.policy)
    if (isMisconfigured(invocation)) {
      if (isFailClosed) return deniedStatus(attrs, bound, invocation.problem)
      continue
    }
    const matches = evaluateMatchConditions(compiledPolicyOf(bound.policy).conditions, invocation.activation)
    if (typeof matches === 'string' && isFailClosed) return deniedStatus(attrs, bound, matches)
    const next = matches === true ? runMutations(current, bound, invocationIndex) : current
    if (isStatus(next)) return next
    current = next
  }
  return current
}
