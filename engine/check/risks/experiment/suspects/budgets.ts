/** The suspects for a drain that a PodDisruptionBudget blocks. */

import { matchesSelector } from '../../../../api/selector.ts'
import { JOB_NAME_LABEL } from '../../../../api/well-known-names.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import { budgetsOf } from '../../../fixes/remedies/related-objects.ts'
import type { Target } from '../../../fixes/remedies/remedy.ts'
import { setField } from '../../../model/applications/remedy.ts'
import { isBatchWorkload, type Workload } from '../../../model/objects/workload.ts'
import type { CandidateFix } from '../experiment.ts'
import type { Blame, CauseOfType, Refinement } from './blame.ts'
import { fixesFor } from './fixes.ts'

/** The Jobs and CronJobs whose Pods a budget of the workload selects too. */
export const jobsUnderBudgetOf = (target: Target): readonly Workload[] =>
  budgetsOf(target).flatMap(({ namespace, object }) =>
    target.index.workloads
      .filter((other) => isBatchWorkload(other) && other.namespace === namespace)
      .filter(({ labels }) => matchesSelector(object.spec?.selector, labels)),
  )

const NO_JOB = { key: JOB_NAME_LABEL, operator: 'DoesNotExist' }

/** A Job has no scale subresource, so the disruption controller cannot compute a budget that is relative to the replicas. */
function selectedJobRisk({ target, at: { manifest } }: Blame, budget: string): Refinement | undefined {
  const [job] = jobsUnderBudgetOf(target)
  if (!job) return undefined
  const path = ['spec', 'selector', 'matchExpressions']
  const changes = [setField(manifest, path, [...jsonListAt(manifest.object, ...path), NO_JOB])]
  return {
    type: 'budget-selects-job',
    field: ['spec', 'selector'],
    cause: `the PodDisruptionBudget ${budget} also selects the ${job.kind} ${job.name}, so it allows no eviction`,
    fixes: [{ summary: `exclude the Pods of Jobs from PodDisruptionBudget "${budget}"`, changes }],
    suggestion: `Give the Pods of ${job.name} labels of their own.`,
  }
}

const allowDowntime = ({ at: { manifest }, workload }: Blame, budget: string): CandidateFix => ({
  summary: `set maxUnavailable: 1 in PodDisruptionBudget "${budget}"`,
  changes: [setField(manifest, ['spec', 'maxUnavailable'], 1), setField(manifest, ['spec', 'minAvailable'], undefined)],
  caveat: `A drain can then take ${workload.model.name} down.`,
  needsDecision: true,
})

export function refineStrictBudget(blame: Blame, { budget, field, value }: CauseOfType<'strict-budget'>): Refinement {
  const isRelative = field === 'maxUnavailable' || typeof value === 'string'
  const ofJob = isRelative && selectedJobRisk(blame, budget)
  if (ofJob) return ofJob
  const safeFixes = fixesFor(blame.target, { type: 'strict-budget', expectedPods: blame.workload.replicas }).slice(0, 1)
  return { fixes: [...safeFixes, allowDowntime(blame, budget)] }
}
