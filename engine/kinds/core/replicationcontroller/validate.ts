/**
 * Validation of ReplicationControllers.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateReplicationController)
 */

import type { FieldError } from '../../../api/field-error.ts'
import type {
  ReplicationController,
  ReplicationControllerSpec,
  ReplicationControllerStatus,
} from '../../../api/types.generated.ts'
import { all, type Check, ifSet, NO_ERRORS, notNegative } from '../../../api/validate/check.ts'
import { required } from '../../../api/validate/field-errors.ts'
import { selectorMismatchError } from '../../../api/validate/selectors.ts'
import { own } from '../../../std/own.ts'
import { notAbove } from '../../apps/validate-status.ts'
import { alwaysRunning } from '../../apps/validate-workload.ts'

type Labels = Readonly<Record<string, string>>

const selects = (selector: Labels, labels: Labels = {}): boolean =>
  Object.entries(selector).every(([key, value]) => own(labels, key) === value)

const template: Check<ReplicationControllerSpec> = ({ selector = {}, template: podTemplate }, path) => {
  const field = `${path}.template`
  if (!podTemplate) return [required(field)]
  const labels = podTemplate.metadata?.labels
  return [
    ...(selects(selector, labels) ? NO_ERRORS : [selectorMismatchError(field, labels)]),
    ...alwaysRunning('ReplicationController')(podTemplate, field),
  ]
}

const spec = all<ReplicationControllerSpec>(
  ifSet('minReadySeconds', notNegative),
  ({ selector = {} }, path) => (Object.keys(selector).length > 0 ? NO_ERRORS : [required(`${path}.selector`)]),
  ifSet('replicas', notNegative),
  template,
)

export const validateReplicationController = (object: ReplicationController): readonly FieldError[] =>
  spec(object.spec ?? {}, 'spec')

const status = all<ReplicationControllerStatus>(
  ifSet('replicas', notNegative),
  ifSet('fullyLabeledReplicas', notNegative),
  ifSet('readyReplicas', notNegative),
  ifSet('availableReplicas', notNegative),
  ifSet('observedGeneration', notNegative),
  notAbove('fullyLabeledReplicas', 'replicas'),
  notAbove('readyReplicas', 'replicas'),
  notAbove('availableReplicas', 'replicas'),
  notAbove('availableReplicas', 'readyReplicas', 'readyReplicas'),
)

export const validateReplicationControllerUpdate = (
  object: ReplicationController,
  _old: ReplicationController,
  subresource: string,
): readonly FieldError[] =>
  subresource === 'status' ? status(object.status ?? { replicas: 0 }, 'status') : validateReplicationController(object)
