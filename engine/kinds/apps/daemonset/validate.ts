/**
 * Validation of DaemonSets. A rolling update uses exactly one of `maxUnavailable` and `maxSurge`.
 *
 * Upstream: pkg/apis/apps/validation/validation.go (ValidateDaemonSet)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type {
  DaemonSet,
  DaemonSetSpec,
  DaemonSetStatus,
  DaemonSetUpdateStrategy,
  RollingUpdateDaemonSet,
} from '../../../api/types.generated.ts'
import { all, type Check, ifSet, NO_ERRORS, notNegative } from '../../../api/validate/check.ts'
import { invalid, notSupported, required } from '../../../api/validate/field-errors.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { type IntOrPercent, nonNegativeIntOrPercent, upToHundredPercent } from '../../../api/validate/int-or-percent.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { labelSelector } from '../../../api/validate/selectors.ts'
import { emptySelector, validateSelectorAndPodTemplate } from '../validate-workload.ts'

/** An unparsable value counts as zero. */
const isNonZero = (value: IntOrPercent): boolean =>
  typeof value === 'number' ? value !== 0 : /^\d+%?$/.test(value) && Number.parseInt(value, 10) !== 0

const validateSurgeOrUnavailable: Check<RollingUpdateDaemonSet> = ({ maxUnavailable = 0, maxSurge = 0 }, path) => {
  const hasUnavailable = isNonZero(maxUnavailable)
  const hasSurge = isNonZero(maxSurge)
  if (hasUnavailable && hasSurge)
    return [invalid(`${path}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero')]
  return hasUnavailable || hasSurge ? NO_ERRORS : [required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0')]
}

const validateRollingUpdate = all<RollingUpdateDaemonSet>(
  ifSet('maxUnavailable', nonNegativeIntOrPercent),
  ifSet('maxSurge', nonNegativeIntOrPercent),
  ifSet('maxUnavailable', upToHundredPercent),
  ifSet('maxSurge', upToHundredPercent),
  validateSurgeOrUnavailable,
)

const validateStrategy: Check<DaemonSetUpdateStrategy> = (updateStrategy, path) => {
  if (updateStrategy.type === 'OnDelete') return NO_ERRORS
  if (updateStrategy.type === 'RollingUpdate')
    return updateStrategy.rollingUpdate
      ? validateRollingUpdate(updateStrategy.rollingUpdate, `${path}.rollingUpdate`)
      : [required(`${path}.rollingUpdate`)]
  const badValue = internalForm('DaemonSetUpdateStrategy', updateStrategy, 'apps.v1')
  return [notSupported(path, badValue, ['RollingUpdate', 'OnDelete'])]
}

const validateSpec = all<DaemonSetSpec>(
  ifSet('selector', labelSelector),
  validateSelectorAndPodTemplate('DaemonSet', emptySelector('daemonset')),
  ifSet('minReadySeconds', notNegative),
  (value, path) => validateStrategy(value.updateStrategy ?? {}, `${path}.updateStrategy`),
  ifSet('revisionHistoryLimit', notNegative),
)

const NO_SPEC = {} as DaemonSetSpec

export const validateDaemonSet = (set: DaemonSet): readonly FieldError[] => validateSpec(set.spec ?? NO_SPEC, 'spec')

const COUNTS = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const

const validateStatus = all<DaemonSetStatus>(
  ...COUNTS.map((name) => ifSet<DaemonSetStatus, typeof name>(name, notNegative)),
)

export function validateDaemonSetUpdate(set: DaemonSet, old: DaemonSet, subresource: string): readonly FieldError[] {
  if (subresource === 'status') return validateStatus(set.status ?? ({} as DaemonSetStatus), 'status')
  return [...validateImmutableField('spec.selector', set.spec?.selector, old.spec?.selector), ...validateDaemonSet(set)]
}
