/**
 * The state of one Job sync: its active Pods, and its succeeded and failed counts, including Pods that the status does
 * not count yet.
 *
 * Upstream: pkg/controller/job/job_controller.go
 */
import type { Job, JobStatus, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import {
  allIndexes,
  countIndexes,
  hasIndex,
  type Indexes,
  indexOf,
  readIndexes,
  withIndexes,
} from '../../kinds/batch/job/indexes.ts'
import { isPodActive, isPodReady, isPodTerminating } from '../../kinds/core/pod/pod-state.ts'
import { type BackoffRecord, newBackoffRecord, podFinishedTime } from './backoff.ts'
import { matchPodFailurePolicy } from './failure-policy.ts'
import { isFailedPod, isIndexed, isTracked } from './job.ts'

export interface JobSyncState {
  readonly view: View
  readonly job: Job
  readonly pods: readonly Pod[]
  readonly active: readonly Pod[]
  readonly ready: number
  readonly terminating: number
  /** Includes Pods that are not in the status yet. */
  readonly succeeded: number
  readonly failed: number
  /** Only for Indexed Jobs. */
  readonly succeededIndexes: Indexes
  /** Only with `backoffLimitPerIndex`. */
  readonly failedIndexes: Indexes | undefined
  /** Failed Pods that keep their finalizer until a replacement carries their index's failure count. */
  readonly podsWithDelayedDeletion: ReadonlyMap<number, Pod>
  readonly backoff: BackoffRecord | undefined
}

export const isReady = (pod: Pod): boolean => isPodReady(pod)

export const isTerminating = (pod: Pod): boolean => isPodTerminating(pod)

/** Undefined if the Pod has no index, or one beyond `completions`. */
export const indexIn = ({ spec }: Job, pod: Pod): number | undefined => indexOf(pod, spec.completions ?? 0)

const isCounted = (job: Job, pod: Pod): boolean => !isIndexed(job) || indexIn(job, pod) !== undefined

const FAILURES = 'batch.kubernetes.io/job-index-failure-count'
const IGNORED_FAILURES = 'batch.kubernetes.io/job-index-ignored-failure-count'

const countIn = ({ metadata }: Pod, annotation: string): number => Number(metadata.annotations?.[annotation] ?? 0) || 0

/** The failure count annotations for the next Pod of an index. */
export function indexFailureAnnotations(job: Job, before: Pod | undefined): Readonly<Record<string, string>> {
  if (!before) return { [FAILURES]: '0' }
  const { counts } = matchPodFailurePolicy(job, before)
  const ignored = countIn(before, IGNORED_FAILURES) + (counts ? 0 : 1)
  return {
    [FAILURES]: String(countIn(before, FAILURES) + (counts ? 1 : 0)),
    ...(ignored > 0 && { [IGNORED_FAILURES]: String(ignored) }),
  }
}

export const failuresOf = (pod: Pod): number => countIn(pod, FAILURES) + countIn(pod, IGNORED_FAILURES)

function isIndexFailed(job: Job, pod: Pod): boolean {
  if (!isFailedPod(job, pod)) return false
  const { counts, failsIndex } = matchPodFailurePolicy(job, pod)
  return failsIndex || (counts && countIn(pod, FAILURES) >= job.spec.backoffLimitPerIndex!)
}

const indexesOf = (job: Job, pods: readonly Pod[]): readonly number[] => pods.flatMap((pod) => indexIn(job, pod) ?? [])

function failedIndexesOf(job: Job, pods: readonly Pod[]): Indexes | undefined {
  if (job.spec.backoffLimitPerIndex === undefined) return undefined
  const before = readIndexes(job.status?.failedIndexes, job.spec.completions ?? 0)
  const failed = pods.filter((pod) => isTracked(pod) && isIndexFailed(job, pod))
  return withIndexes(before, indexesOf(job, failed))
}

const isLater = (one: Pod, other: Pod): boolean =>
  failuresOf(one) >= failuresOf(other) && podFinishedTime(one) >= podFinishedTime(other)

function podsWithDelayedDeletion(job: Job, failed: readonly Pod[], settledIndexes: Indexes): ReadonlyMap<number, Pod> {
  const delayed = new Map<number, Pod>()
  for (const pod of failed) {
    const index = indexIn(job, pod)
    if (index === undefined || hasIndex(settledIndexes, index)) continue
    const before = delayed.get(index)
    if (!before || isLater(pod, before)) delayed.set(index, pod)
  }
  return delayed
}

const lengthOf = (list: readonly unknown[] | undefined): number => list?.length ?? 0

function uncountedOf({ uncountedTerminatedPods }: JobStatus): ReadonlySet<string> {
  return new Set([...(uncountedTerminatedPods?.succeeded ?? []), ...(uncountedTerminatedPods?.failed ?? [])])
}

export function jobSyncStateOf(
  view: View,
  job: Job,
  pods: readonly Pod[],
  backoffRecord: BackoffRecord | undefined,
): JobSyncState {
  const status: JobStatus = job.status ?? {}
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uncounted } = status
  const recorded = uncountedOf(status)
  const tracked = pods.filter((pod) => isTracked(pod) && isCounted(job, pod))
  const unrecorded = tracked.filter((pod) => !recorded.has(pod.metadata.uid))
  const newSucceeded = unrecorded.filter((pod) => pod.status?.phase === 'Succeeded')
  const newFailed = unrecorded.filter((pod) => isFailedPod(job, pod))
  const active = pods.filter((pod) => isPodActive(pod))
  const completions = job.spec.completions ?? 0
  const succeededPods = tracked.filter((pod) => pod.status?.phase === 'Succeeded')
  const succeededIndexes = withIndexes(readIndexes(status.completedIndexes, completions), indexesOf(job, succeededPods))
  const failedIndexes = failedIndexesOf(job, pods)
  const settledIndexes = allIndexes(succeededIndexes, failedIndexes ?? [], withIndexes([], indexesOf(job, active)))
  return {
    view,
    job,
    pods,
    active,
    ready: active.filter(isReady).length,
    terminating: pods.filter(isTerminating).length,
    succeeded: isIndexed(job)
      ? countIndexes(succeededIndexes)
      : succeeded + newSucceeded.length + lengthOf(uncounted?.succeeded),
    failed:
      failed + newFailed.filter((pod) => matchPodFailurePolicy(job, pod).counts).length + lengthOf(uncounted?.failed),
    succeededIndexes,
    failedIndexes,
    podsWithDelayedDeletion: failedIndexes
      ? podsWithDelayedDeletion(
          job,
          tracked.filter((pod) => isFailedPod(job, pod)),
          settledIndexes,
        )
      : new Map(),
    backoff: newBackoffRecord(backoffRecord, newSucceeded, newFailed),
  }
}
