/**
 * ValidatingAdmissionPolicy: evaluates CEL validations and denies the request or adds warnings.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/{dispatcher,validator}.go
 * Left out: the Audit validation action and auditAnnotations.
 */
import type { Expression } from '../../../api/expressions/policy.ts'
import { failure, type Reason, type Status } from '../../../api/status.ts'
import type { Validation } from '../../../api/types.generated.ts'
import { isFailed } from '../../../lang/cel/values.ts'
import { type Exchange, warned } from '../../exchange.ts'
import { forbidden } from '../../refusals.ts'
import { answerOf, conditionsHold, type Names } from './asked.ts'
import { type Asking, askingsFor, type Bound, boundPolicies, isMisconfigured, isStrict, readingOf } from './bound.ts'
import { calledName, type Told } from './told.ts'

interface Objection extends Bound {
  readonly message: string
  readonly reason?: string
  /** Set if the policy or binding is misconfigured. The request is then denied regardless of validationActions. */
  readonly wrong?: 'policy' | 'binding'
}

const MOST_LETTERS = 5 * 1024

/** Evaluates a messageExpression. Multi-line and overlong results are ignored. */
function saidBy(expression: Expression, names: Names): string {
  const said = expression.program ? answerOf(expression, names) : undefined
  if (typeof said !== 'string' || said.includes('\n') || said.length > MOST_LETTERS) return ''
  return said.trim()
}

type ReadValidation = ReturnType<typeof readingOf>['validations'][number]

function objectionOf(asking: Asking, read: ReadValidation, { message, reason }: Validation): readonly Objection[] {
  const { policy, binding, names } = asking
  const answer = answerOf(read, names)
  if (answer === true) return []
  if (isFailed(answer)) return isStrict(policy) ? [{ policy, binding, message: answer.mistake }] : []
  const said = saidBy(read.message, names) || message?.trim() || `failed expression: ${read.text.trim()}`
  return [{ policy, binding, message: said, ...(reason && { reason }) }]
}

function objectionsOf(asking: Asking): readonly Objection[] {
  const { policy, binding, names } = asking
  const { conditions, validations } = readingOf(policy)
  const holds = conditionsHold(conditions, names)
  if (typeof holds === 'string') return isStrict(policy) ? [{ policy, binding, message: holds }] : []
  return holds ? validations.flatMap((read, index) => objectionOf(asking, read, policy.spec.validations![index]!)) : []
}

function objectionsTo(told: Told, bound: Bound): readonly Objection[] {
  return askingsFor(bound, told).flatMap((asking): readonly Objection[] => {
    if (!isMisconfigured(asking)) return objectionsOf(asking)
    if (!isStrict(asking.policy)) return []
    return [{ ...bound, message: asking.problem, wrong: asking.isOfPolicy ? 'policy' : 'binding' }]
  })
}

const acts = ({ binding, wrong }: Objection, action: 'Deny' | 'Warn'): boolean =>
  wrong ? action === 'Deny' : binding.spec.validationActions?.includes(action) === true

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, RequestEntityTooLarge: 413, Unauthorized: 401 }

const called = ({ policy, binding, wrong }: Objection): string =>
  `ValidatingAdmissionPolicy '${policy.metadata.name}'${wrong === 'policy' ? '' : ` with binding '${binding.metadata.name}'`}`

function refusal(told: Told, objection: Objection): Status {
  const { message } = objection
  const reason = (objection.reason ?? 'Invalid') as Reason
  const said = `${called(objection)} denied request: ${message}`
  const { message: whole = '', details } = forbidden(told.exchange.resource, calledName(told), said)
  return failure(CODES[reason] ?? 422, reason, whole, { ...details, causes: [{ message: said }] })
}

export function heldAgainstPolicies(exchange: Exchange, told: Told): Exchange | Status {
  const objections = boundPolicies(told, 'validating').flatMap((bound) => objectionsTo(told, bound))
  const warnings = objections
    .filter((one) => acts(one, 'Warn'))
    .map((one) => `Validation failed for ${called(one)}: ${one.message}`)
  const denied = objections.find((one) => acts(one, 'Deny'))
  const after = warned(exchange, warnings)
  return denied ? { ...after, refused: refusal(told, denied) } : after
}
