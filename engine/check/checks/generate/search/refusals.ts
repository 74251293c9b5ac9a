/**
 * Examines a refused object. The API server stops at the first refusal, so each plugin and policy is asked again here.
 *
 * Parses text from: the API server, whose refusal must contain the reason that the user expects.
 */
import { isStatus } from '../../../../api/status.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { chargeQuotas, checkLimits } from '../../../../apiserver/admission/limits.ts'
import { validatePodSecurity } from '../../../../apiserver/admission/pod-security/pod-security.ts'
import { violationsOf } from '../../../../apiserver/admission/pod-security/standards.ts'
import { admissionAttributesOf } from '../../../../apiserver/admission/policies/attributes.ts'
import { invocationsFor, isMisconfigured } from '../../../../apiserver/admission/policies/policy-bindings.ts'
import { allPolicyDenials } from '../../../../apiserver/admission/policies/validating.ts'
import type { RequestContext, Stage } from '../../../../apiserver/request-context.ts'
import { spend } from '../../../../std/budget.ts'
import { jsonKeysAt, jsonListAt } from '../../../../std/json-value.ts'
import { podSecurityOf } from '../admission/built-in-reads.ts'
import type { Answer, Endpoint } from '../admission/submit.ts'
import { type Distance, distanceTo, distanceToAll, distanceToAny } from '../cel/distance.ts'
import type { ObjectSpace } from './object-space.ts'

const resourceStagesFor = ({ resource, request }: RequestContext): readonly Stage[] => {
  if (request.subresource) return []
  return ['pods', 'persistentvolumeclaims'].includes(resource.name) ? [checkLimits, chargeQuotas] : [chargeQuotas]
}

const refusalsBy = (stages: readonly Stage[], ctx: RequestContext, { server, env }: Endpoint) =>
  stages.map((stage) => stage(ctx, server, env)).filter(isStatus)

interface FailedValidation extends Distance {
  readonly message: string | undefined
}

function failedValidations({ policies, work }: ObjectSpace, ctx: RequestContext): readonly FailedValidation[] {
  const attrs = admissionAttributesOf(ctx)
  return policies.flatMap((parsed) =>
    invocationsFor(parsed, attrs).flatMap((invocation) => {
      if (isMisconfigured(invocation)) return []
      const scope = { names: invocation.activation, variables: parsed.variables, budget: invocation.budget }
      const exemptions = parsed.matchConditions.map((condition) => distanceTo(condition, false, scope))
      const distances = parsed.validations.map((validation, index) => {
        const own = distanceTo(validation, true, scope)
        const { message } = parsed.policy.spec.validations![index]!
        return { amount: distanceToAny([own, ...exemptions]).amount, obstacles: own.obstacles, message }
      })
      spend(work, invocation.budget.steps.spent)
      return distances.filter(({ amount }) => amount > 0)
    }),
  )
}

/** A quota may ask for several requests and limits at once, so each one that is set counts as progress. */
function resourceDistance(ctx: RequestContext, endpoint: Endpoint): number {
  const set = ['requests', 'limits'].flatMap((name) =>
    jsonKeysAt(jsonListAt(ctx.object, 'spec', 'containers').at(-1), 'resources', name),
  )
  return refusalsBy(resourceStagesFor(ctx), ctx, endpoint).length * (1 + 1 / (1 + set.length))
}

/** How far a refused object is from being admitted. The obstacles leave out exemptions, such as match conditions. */
export function distanceToAdmission(space: ObjectSpace, ctx: RequestContext): Distance {
  const amount = violationsOf(podSecurityOf(ctx), ctx.object as Pod).length + resourceDistance(ctx, space.endpoint)
  return distanceToAll([{ amount, obstacles: amount > 0 ? space.builtInReads : [] }, ...failedValidations(space, ctx)])
}

/** Whether any of the refusals has the text. A validation that cannot be evaluated counts with its own message too. */
export function isRefusedWith(space: ObjectSpace, { status, validated: ctx }: Answer, reason: string): boolean {
  const hasReason = ({ message }: { readonly message?: string | undefined }) => message?.includes(reason) === true
  if (status && hasReason(status)) return true
  if (!ctx) return false
  return (
    refusalsBy([validatePodSecurity, ...resourceStagesFor(ctx)], ctx, space.endpoint).some(hasReason) ||
    allPolicyDenials(admissionAttributesOf(ctx)).some(hasReason) ||
    failedValidations(space, ctx).some(hasReason)
  )
}
