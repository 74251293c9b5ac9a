/**
 * Validation of ReplicationControllers.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateReplicationController)
 */
import type { Problem } from '../../../api/problem.ts'
import type {
  ReplicationController,
  ReplicationControllerSpec,
  ReplicationControllerStatus,
} from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, notNegative } from '../../../api/validate/check.ts'
import { required } from '../../../api/validate/problems.ts'
import { unselected } from '../../../api/validate/selectors.ts'
import { notAbove } from '../../apps/validate-status.ts'
import { alwaysRunning } from '../../apps/validate-workload.ts'

type Labels = Readonly<Record<string, string>>

const selects = (selector: Labels, labels: Labels = {}): boolean =>
  Object.entries(selector).every(([key, value]) => labels[key] === value)

const template: Check<ReplicationControllerSpec> = ({ selector = {}, template: said }, path) => {
  const field = `${path}.template`
  if (!said) return [required(field)]
  const labels = said.metadata?.labels
  return [
    ...(selects(selector, labels) ? FINE : [unselected(field, labels)]),
    ...alwaysRunning('ReplicationController')(said, field),
  ]
}

const spec = all<ReplicationControllerSpec>(
  at('minReadySeconds', notNegative),
  ({ selector = {} }, path) => (Object.keys(selector).length > 0 ? FINE : [required(`${path}.selector`)]),
  at('replicas', notNegative),
  template,
)

export const validateReplicationController = (object: ReplicationController): readonly Problem[] =>
  spec(object.spec ?? {}, 'spec')

const status = all<ReplicationControllerStatus>(
  at('replicas', notNegative),
  at('fullyLabeledReplicas', notNegative),
  at('readyReplicas', notNegative),
  at('availableReplicas', notNegative),
  at('observedGeneration', notNegative),
  notAbove('fullyLabeledReplicas', 'replicas'),
  notAbove('readyReplicas', 'replicas'),
  notAbove('availableReplicas', 'replicas'),
  notAbove('availableReplicas', 'readyReplicas', 'readyReplicas'),
)

export const validateReplicationControllerUpdate = (
  object: ReplicationController,
  _old: ReplicationController,
  door: string,
): readonly Problem[] =>
  door === 'status' ? status(object.status ?? { replicas: 0 }, 'status') : validateReplicationController(object)
