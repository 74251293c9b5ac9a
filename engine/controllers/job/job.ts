/** What the parts of the Job controller ask of a Job and of its Pods. Upstream: pkg/controller/job/{job_controller,utils}.go */
import type { Job, JobCondition, JobStatus, Pod } from '../../api/types.generated.ts'
import { type Millis, timestamp } from '../../std/time.ts'

export const JOBS = 'jobs.batch'

/** Keeps a Pod until the Job has counted it. */
export const TRACKING = 'batch.kubernetes.io/job-tracking'

export const isTracked = ({ metadata }: Pod): boolean => metadata.finalizers?.includes(TRACKING) ?? false

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

export const isSuspended = ({ spec }: Job): boolean => spec.suspend === true

/** A Pod that was told to stop is replaced only when it has stopped. */
export const replacesOnlyFailed = ({ spec }: Job): boolean => spec.podReplacementPolicy === 'Failed'

/** Deleted Pods count as failed where nobody waits for their end, because they may never tell of it. */
export const isFailedPod = (job: Job, { metadata, status }: Pod): boolean =>
  status?.phase === 'Failed' ||
  (!replacesOnlyFailed(job) && metadata.deletionTimestamp !== undefined && status?.phase !== 'Succeeded')

export const conditionIn = (status: JobStatus | undefined, type: string): JobCondition | undefined =>
  status?.conditions?.find((condition) => condition.type === type)

export const isTrue = (status: JobStatus | undefined, type: string): boolean =>
  conditionIn(status, type)?.status === 'True'

export const isFinishedJob = ({ status }: Job): boolean => isTrue(status, 'Complete') || isTrue(status, 'Failed')

/** Why a Job ends, or is in some state. */
export interface Verdict {
  readonly type: string
  readonly reason: string
  readonly message: string
}

export function conditionFor({ type, reason, message }: Verdict, status: 'True' | 'False', now: Millis): JobCondition {
  const at = timestamp(now)
  return { type, status, lastProbeTime: at, lastTransitionTime: at, reason, message }
}

/** The conditions with this one, in its place if there was one of its type. */
export function withCondition(conditions: readonly JobCondition[], condition: JobCondition): readonly JobCondition[] {
  const at = conditions.findIndex(({ type }) => type === condition.type)
  return at < 0 ? [...conditions, condition] : conditions.with(at, condition)
}
