/**
 * The ReplicaSet kind: defaults and registry strategy. A ReplicaSet maintains a number of identical Pods, which it
 * selects by label and owns through ownerReferences.
 *
 * Upstream: pkg/registry/apps/replicaset, pkg/apis/apps/{v1/defaults.go,validation}
 */

import { defaulter, once } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { ReplicaSet, ReplicaSetSpec } from '../../../api/types.generated.ts'
import { AGE, age, CONTAINER_COLUMNS, containerCells, integer, NAME, selectorText, wide } from '../../columns.ts'
import { defaultPodTemplate } from '../../core/pod/defaults.ts'
import { workloadWithoutDisabled } from '../../core/pod/disabled-fields.ts'
import { preserveSpecOrStatus, specChanged, withoutStatus } from '../../status-strategy.ts'
import { workloadWarnings } from '../template-warnings.ts'
import { validateReplicaSet, validateReplicaSetUpdate } from './validate.ts'

export const replicaSetKind = defineKind<ReplicaSet>({
  resource: 'replicasets.apps',
  defaults: defaulter<ReplicaSet>(
    {},
    { spec: once(defaulter<ReplicaSetSpec>({ replicas: 1 }, { template: defaultPodTemplate })) },
  ),
  prepareCreate: withoutStatus<ReplicaSet>({ replicas: 0 }),
  prepareUpdate: preserveSpecOrStatus,
  bumpsGeneration: specChanged,
  withoutDisabled: workloadWithoutDisabled,
  validate: validateReplicaSet,
  validateUpdate: validateReplicaSetUpdate,
  warnings: workloadWarnings,
  columns: [
    NAME,
    integer('Desired'),
    integer('Current'),
    integer('Ready'),
    AGE,
    ...CONTAINER_COLUMNS,
    wide('Selector'),
  ],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    spec?.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    age(metadata.creationTimestamp, nowUnix),
    ...containerCells(spec?.template?.spec?.containers ?? []),
    selectorText(spec?.selector),
  ],
})
