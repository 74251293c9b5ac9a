/**
 * Validation of Deployments.
 *
 * Upstream: pkg/apis/apps/validation/validation.go (ValidateDeployment)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type {
  Deployment,
  DeploymentSpec,
  DeploymentStatus,
  DeploymentStrategy,
  RollingUpdateDeployment,
} from '../../../api/types.generated.ts'
import { all, type Check, ifSet, join, NO_ERRORS, notNegative } from '../../../api/validate/check.ts'
import { forbidden, invalid, notSupported } from '../../../api/validate/field-errors.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import {
  isZeroIntOrPercent,
  nonNegativeIntOrPercent,
  upToHundredPercent,
} from '../../../api/validate/int-or-percent.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { validateWorkloadSelector, validateWorkloadTemplate } from '../validate-workload.ts'

/** A rolling update could not progress with both `maxSurge` and `maxUnavailable` at 0. */
const validateNotBothZero: Check<RollingUpdateDeployment> = ({ maxUnavailable = 0, maxSurge = 0 }, path) =>
  isZeroIntOrPercent(maxUnavailable) && isZeroIntOrPercent(maxSurge)
    ? [invalid(`${path}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0')]
    : NO_ERRORS

const validateRollingUpdate = all<RollingUpdateDeployment>(
  ifSet('maxUnavailable', nonNegativeIntOrPercent),
  ifSet('maxSurge', nonNegativeIntOrPercent),
  validateNotBothZero,
  ifSet('maxUnavailable', upToHundredPercent),
)

const validateStrategy: Check<DeploymentStrategy> = (value, path) => {
  const { type, rollingUpdate: rolling } = value
  if (type === 'Recreate') {
    return rolling
      ? [forbidden(`${path}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'")]
      : NO_ERRORS
  }
  if (type === 'RollingUpdate') return rolling ? validateRollingUpdate(rolling, `${path}.rollingUpdate`) : NO_ERRORS
  return [notSupported(path, internalForm('DeploymentStrategy', value, 'apps.v1'), ['Recreate', 'RollingUpdate'])]
}

const validateDeadline: Check<DeploymentSpec> = ({ progressDeadlineSeconds: seconds, minReadySeconds = 0 }, path) => {
  if (seconds === undefined) return NO_ERRORS
  const field = `${path}.progressDeadlineSeconds`
  return [
    ...notNegative(seconds, field),
    ...(seconds <= minReadySeconds ? [invalid(field, seconds, 'must be greater than minReadySeconds')] : NO_ERRORS),
  ]
}

const validateSpec = all<DeploymentSpec>(
  ifSet('replicas', notNegative),
  validateWorkloadSelector('deployment'),
  validateWorkloadTemplate('ReplicaSet'),
  (value, path) => validateStrategy(value.strategy ?? {}, `${path}.strategy`),
  ifSet('minReadySeconds', notNegative),
  ifSet('revisionHistoryLimit', notNegative),
  validateDeadline,
)

const NO_SPEC = {} as DeploymentSpec

export const validateDeployment = (object: Deployment): readonly FieldError[] =>
  validateSpec(object.spec ?? NO_SPEC, 'spec')

const validateNotMoreThan =
  (name: keyof DeploymentStatus, limit: keyof DeploymentStatus, detail: string): Check<DeploymentStatus> =>
  (status, path) => {
    const value = (status[name] as number | undefined) ?? 0
    return value > ((status[limit] as number | undefined) ?? 0)
      ? [invalid(`${path}.${name}`, value, detail)]
      : NO_ERRORS
  }

const EXCEEDS_REPLICAS = 'cannot be greater than status.replicas'

const validateStatus = all<DeploymentStatus>(
  ifSet('observedGeneration', notNegative),
  ifSet('replicas', notNegative),
  ifSet('updatedReplicas', notNegative),
  ifSet('readyReplicas', notNegative),
  ifSet('availableReplicas', notNegative),
  ifSet('unavailableReplicas', notNegative),
  ifSet('terminatingReplicas', notNegative),
  ifSet('collisionCount', notNegative),
  validateNotMoreThan('updatedReplicas', 'replicas', EXCEEDS_REPLICAS),
  validateNotMoreThan('readyReplicas', 'replicas', EXCEEDS_REPLICAS),
  validateNotMoreThan('availableReplicas', 'replicas', EXCEEDS_REPLICAS),
  validateNotMoreThan('availableReplicas', 'readyReplicas', 'cannot be greater than readyReplicas'),
)

/** `collisionCount` cannot decrease. */
const validateCollisionCount: (object: Deployment, old: Deployment) => readonly FieldError[] = (object, old) => {
  const count = object.status?.collisionCount
  const before = old.status?.collisionCount
  return before !== undefined && (count === undefined || count < before)
    ? [invalid('status.collisionCount', count, 'cannot be decremented')]
    : NO_ERRORS
}

export function validateDeploymentUpdate(
  object: Deployment,
  old: Deployment,
  subresource: string,
): readonly FieldError[] {
  if (subresource === 'status')
    return join(validateStatus(object.status ?? {}, 'status'), validateCollisionCount(object, old))
  return join(
    validateDeployment(object),
    validateImmutableField('spec.selector', object.spec?.selector, old.spec?.selector),
  )
}
