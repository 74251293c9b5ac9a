/**
 * MutatingAdmissionPolicy: mutates an object with an apply configuration or a JSON patch built in CEL.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating
 */
import { typedMistake } from '../../../api/apply/check-typed.ts'
import { merged } from '../../../api/apply/merge.ts'
import type { Shape } from '../../../api/apply/shape.ts'
import type { Operation } from '../../../api/json-patch.ts'
import type { Draft } from '../../../api/object.ts'
import { failure, isStatus, type Status } from '../../../api/status.ts'
import { isFailed, isList, isMap, isSpecial, jsonOfValue, type Value } from '../../../lang/cel/values.ts'
import type { Exchange } from '../../exchange.ts'
import { wholeShapeOf } from '../../resources.ts'
import { answerOf, conditionsHold } from './asked.ts'
import { type Asking, askingsFor, type Bound, isMisconfigured, isStrict, readingOf } from './bound.ts'
import { changedTo, patchedBy } from './changes.ts'
import { calledName, type Told, toldOf } from './told.ts'

function refusal(told: Told, { policy, binding }: Bound, why: string): Status {
  const { group, plural } = told.exchange.resource
  const message = `policy '${policy.metadata.name}' with binding '${binding.metadata.name}' denied request: ${why}`
  const details = { name: calledName(told), ...(group && { group }), kind: plural, causes: [{ message }] }
  return failure(403, 'Invalid', message, details)
}

function appliedTo(object: Draft, configuration: unknown, shape: Shape): Draft | string {
  const wrong = typedMistake(configuration, shape)
  if (wrong === undefined) return merged(object, configuration, shape) as Draft
  return `error applying patch: failed to convert patch object to typed object: ${wrong}`
}

/** A nested object's type name must match its path, such as `Object.spec.template`. */
function misnamed(value: Value, place: string): string | undefined {
  if (isList(value)) return value.map((item) => misnamed(item, place)).find(Boolean)
  if (!isSpecial(value) || !isMap(value.is as Value)) return undefined
  if (value.type !== place)
    return `type mismatch: unexpected type name "${value.type}", expected "${place}", which matches field name path from root Object type`
  const fields = value.is as ReadonlyMap<Value, Value>
  return [...fields].map(([name, inner]) => misnamed(inner, `${place}.${name}`)).find(Boolean)
}

/** Returns the mutated object or an error message. A failed `test` operation skips the patch without an error. */
function madeBy(told: Told, patchType: string, answer: Value): Draft | string {
  const object = told.object!
  const made = jsonOfValue(answer)
  if (patchType === 'ApplyConfiguration')
    return misnamed(answer, 'Object') ?? appliedTo(object, made ?? {}, wholeShapeOf(told.exchange.served))
  const patched = patchedBy(object, made as readonly Operation[])
  if (typeof patched !== 'string') return patched
  return patched.startsWith('testing value') ? object : `JSON Patch: ${patched}`
}

function mutated(told: Told, asking: Asking, index: number): Exchange | Status {
  const { policy, names } = asking
  const answer = answerOf(readingOf(policy).mutations[index]!, names)
  const made = isFailed(answer) ? answer.mistake : madeBy(told, policy.spec.mutations![index]!.patchType, answer)
  if (typeof made === 'string') return isStrict(policy) ? refusal(told, asking, made) : told.exchange
  return changedTo(told, made, 'Strict')
}

/** Each mutation sees the result of the previous one. */
function changedAsAsked(exchange: Exchange, bound: Bound, which: number): Exchange | Status {
  let current = exchange
  const count = bound.policy.spec.mutations?.length ?? 0
  for (let index = 0; index < count; index++) {
    const told = toldOf(current)
    const asking = askingsFor(bound, told)[which]
    if (!asking || isMisconfigured(asking)) return current
    const next = mutated(told, asking, index)
    if (isStatus(next)) return next
    current = next
  }
  return current
}

export function changedByPolicy(exchange: Exchange, bound: Bound): Exchange | Status {
  const told = toldOf(exchange)
  let current = exchange
  for (const [which, asking] of askingsFor(bound, told).entries()) {
    const isSure = isStrict(bound.policy)
    if (isMisconfigured(asking)) {
      if (isSure) return refusal(told, bound, asking.problem)
      continue
    }
    const holds = conditionsHold(readingOf(bound.policy).conditions, asking.names)
    if (typeof holds === 'string' && isSure) return refusal(told, bound, holds)
    const next = holds === true ? changedAsAsked(current, bound, which) : current
    if (isStatus(next)) return next
    current = next
  }
  return current
}
