/**
 * Validation of PodDisruptionBudgets: either `minAvailable` or `maxUnavailable`, as a number or a percentage.
 *
 * Upstream: pkg/apis/policy/validation/validation.go
 */
import type { Problem } from '../../../api/problem.ts'
import type {
  PodDisruptionBudget,
  PodDisruptionBudgetSpec,
  PodDisruptionBudgetStatus,
} from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, notNegative, oneOf } from '../../../api/validate/check.ts'
import { conditions } from '../../../api/validate/conditions.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { invalid } from '../../../api/validate/problems.ts'
import { labelSelector } from '../../../api/validate/selectors.ts'
import { shareOrCount, upToHundredPercent } from '../../../api/validate/shares.ts'

const share = all(shareOrCount, upToHundredPercent)

const oneSide: Check<PodDisruptionBudgetSpec> = (spec, path) => {
  if (spec.minAvailable === undefined || spec.maxUnavailable === undefined) return FINE
  const shown = internalForm('PodDisruptionBudgetSpec', spec, 'policy.v1')
  return [invalid(path, shown, 'minAvailable and maxUnavailable cannot be both set')]
}

const spec = all<PodDisruptionBudgetSpec>(
  oneSide,
  at('minAvailable', share),
  at('maxUnavailable', share),
  at('selector', labelSelector),
  at('unhealthyPodEvictionPolicy', oneOf('AlwaysAllow', 'IfHealthyBudget')),
)

export const validateBudget = (object: PodDisruptionBudget): readonly Problem[] => spec(object.spec ?? {}, 'spec')

const status = all<PodDisruptionBudgetStatus>(
  at('disruptionsAllowed', notNegative),
  at('currentHealthy', notNegative),
  at('desiredHealthy', notNegative),
  at('expectedPods', notNegative),
  at('conditions', conditions),
)

export const validateBudgetUpdate = (
  object: PodDisruptionBudget,
  _old: PodDisruptionBudget,
  subresource: string,
): readonly Problem[] =>
  subresource === 'status'
    ? status(object.status ?? ({} as PodDisruptionBudgetStatus), 'status')
    : validateBudget(object)
