/**
 * The PodDisruptionBudget kind, which limits how many Pods voluntary evictions can take down at once.
 *
 * Upstream: pkg/registry/policy/poddisruptionbudget
 */
import { defineKind } from '../../../api/kind.ts'
import type { PodDisruptionBudget } from '../../../api/types.generated.ts'
import { AGE, age, integer, NAME, text } from '../../columns.ts'
import { preserveSpecOrStatus, specChanged, withoutStatus } from '../../status-strategy.ts'
import { validateBudget, validateBudgetUpdate } from './validate.ts'

const intOrPercentText = (value: number | string | undefined): string => (value === undefined ? 'N/A' : String(value))

export const podDisruptionBudgetKind = defineKind<PodDisruptionBudget>({
  resource: 'poddisruptionbudgets.policy',
  needsResourceVersion: true,
  metadataLast: true,
  validate: validateBudget,
  validateUpdate: validateBudgetUpdate,
  prepareCreate: withoutStatus<PodDisruptionBudget>({
    currentHealthy: 0,
    desiredHealthy: 0,
    disruptionsAllowed: 0,
    expectedPods: 0,
  }),
  prepareUpdate: preserveSpecOrStatus,
  bumpsGeneration: specChanged,
  columns: [NAME, text('Min Available'), text('Max Unavailable'), integer('Allowed Disruptions'), AGE],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    intOrPercentText(spec?.minAvailable),
    intOrPercentText(spec?.maxUnavailable),
    status?.disruptionsAllowed ?? 0,
    age(metadata.creationTimestamp, nowUnix),
  ],
})
