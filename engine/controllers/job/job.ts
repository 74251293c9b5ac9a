/**
 * Predicates and condition helpers for Jobs and their Pods.
 *
 * Upstream: pkg/controller/job/{job_controller,utils}.go
 */

import type { Job, JobCondition, JobStatus, Pod } from '../../api/types.generated.ts'
import { JOB_TRACKING_FINALIZER } from '../../api/well-known-names.ts'
import { type Millis, timestamp } from '../../std/time.ts'

export const JOBS = 'jobs.batch'

export const CRON_JOBS = 'cronjobs.batch'

export const isTracked = ({ metadata }: Pod): boolean => metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) ?? false

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

export const isSuspended = ({ spec }: Job): boolean => spec.suspend === true

/** A terminating Pod is replaced only once it has failed. */
export const replacesOnlyFailed = ({ spec }: Job): boolean => spec.podReplacementPolicy === 'Failed'

/** Otherwise a deleted Pod counts as failed, because it may never reach a terminal phase. */
export const isFailedPod = (job: Job, { metadata, status }: Pod): boolean =>
  status?.phase === 'Failed' ||
  (!replacesOnlyFailed(job) && metadata.deletionTimestamp !== undefined && status?.phase !== 'Succeeded')

export const conditionIn = (status: JobStatus | undefined, type: string): JobCondition | undefined =>
  status?.conditions?.find((condition) => condition.type === type)

export const isTrue = (status: JobStatus | undefined, type: string): boolean =>
  conditionIn(status, type)?.status === 'True'

export const isFinishedJob = ({ status }: Job): boolean => isTrue(status, 'Complete') || isTrue(status, 'Failed')

/** A Job condition without its status and timestamps. */
export interface ConditionSpec {
  readonly type: string
  readonly reason: string
  readonly message: string
}

export function conditionFor(
  { type, reason, message }: ConditionSpec,
  status: 'True' | 'False',
  now: Millis,
): JobCondition {
  const at = timestamp(now)
  return { type, status, lastProbeTime: at, lastTransitionTime: at, reason, message }
}

/** Replaces the condition of the same type, or appends it. */
export function withCondition(conditions: readonly JobCondition[], condition: JobCondition): readonly JobCondition[] {
  const at = conditions.findIndex(({ type }) => type === condition.type)
  return at < 0 ? [...conditions, condition] : conditions.with(at, condition)
}
