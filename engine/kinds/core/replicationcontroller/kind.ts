/**
 * The ReplicationController kind, the predecessor of ReplicaSet.
 *
 * Upstream: pkg/registry/core/replicationcontroller, pkg/apis/core/v1/defaults.go
 */
import { composeDefaulters, defaulter, withField } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { ReplicationController, ReplicationControllerSpec } from '../../../api/types.generated.ts'
import { longName } from '../../../api/validate/formats.ts'
import { workloadWarnings } from '../../apps/template-warnings.ts'
import { AGE, age, CONTAINER_COLUMNS, containerCells, integer, labelsText, NAME, wide } from '../../columns.ts'
import { preserveSpecOrStatus, specChanged, withoutStatus } from '../../status-strategy.ts'
import { defaultPodTemplate } from '../pod/defaults.ts'
import { workloadWithoutDisabled } from '../pod/disabled-fields.ts'
import { validateReplicationController, validateReplicationControllerUpdate } from './validate.ts'

const spec = defaulter<ReplicationControllerSpec>(
  { selector: ({ template }) => template?.metadata?.labels, replicas: 1 },
  { template: defaultPodTemplate },
)

/** The labels default to those of the Pod template. */
const labels = (controller: ReplicationController): ReplicationController => {
  const templateLabels = controller.spec?.template?.metadata?.labels
  if (!templateLabels || controller.metadata.labels) return controller
  return withField(controller, 'metadata', { ...controller.metadata, labels: templateLabels })
}

export const replicationControllerKind = defineKind<ReplicationController>({
  resource: 'replicationcontrollers',
  nameFormat: longName,
  defaults: composeDefaulters(labels, defaulter<ReplicationController>({}, { spec })),
  prepareCreate: composeDefaulters(workloadWithoutDisabled, withoutStatus<ReplicationController>({ replicas: 0 })),
  prepareUpdate: (object, old, subresource) => workloadWithoutDisabled(preserveSpecOrStatus(object, old, subresource)),
  validate: validateReplicationController,
  validateUpdate: validateReplicationControllerUpdate,
  warnings: workloadWarnings,
  bumpsGeneration: specChanged,
  fields: { 'status.replicas': ({ status }) => String(status?.replicas ?? 0) },
  columns: [NAME, ...['Desired', 'Current', 'Ready'].map(integer), AGE, ...CONTAINER_COLUMNS, wide('Selector')],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    spec?.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    age(metadata.creationTimestamp, nowUnix),
    ...containerCells(spec?.template?.spec?.containers ?? []),
    labelsText(spec?.selector),
  ],
})
