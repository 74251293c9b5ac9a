/**
 * Updates a Job's status so that each Pod is counted exactly once: record it in `uncountedTerminatedPods`, remove its
 * finalizer, increment the counter, and finally add the terminal condition.
 *
 * Upstream: pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers)
 * Left out: the limit of 500 uncounted Pods.
 */
import { equalJson } from '../../api/equal.ts'
import { isDeleting } from '../../api/object.ts'
import type { Job, JobStatus, Pod } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { indexesText } from '../../kinds/batch/job/indexes.ts'
import { timestamp } from '../../std/time.ts'
import { type AskTerms, note, updateStatus } from '../ask.ts'
import { judge } from './failure-policy.ts'
import { conditionFor, isFailedPod, isIndexed, isTracked, JOBS, type Verdict, withCondition } from './job.ts'
import type { Management } from './pods.ts'
import { release } from './pods.ts'
import { indexIn, type Tally } from './tally.ts'

const RELEASES = -2

/** Whether the Pod's finalizer can be removed once it is recorded. */
function mayGo({ job, kept }: Tally, verdict: Verdict | undefined, pod: Pod): boolean {
  if (isDeleting(job) || verdict || pod.status?.phase === 'Succeeded') return true
  if (!isFailedPod(job, pod)) return false
  const index = indexIn(job, pod)
  return index === undefined || kept.get(index) !== pod
}

/** Whether the Pod counts as a failure. When a Job fails, all of its unfinished Pods do. */
function failsWith({ job }: Tally, verdict: Verdict | undefined, pod: Pod): boolean {
  const over = verdict?.type === 'FailureTarget' || isFailedPod(job, pod)
  const isValid = !isIndexed(job) || indexIn(job, pod) !== undefined
  return pod.status?.phase !== 'Succeeded' && over && isValid && judge(job, pod).counts
}

type Uncounted = NonNullable<JobStatus['uncountedTerminatedPods']>

const written = (uncounted: Uncounted): Uncounted => ({
  ...(uncounted.succeeded?.length && { succeeded: uncounted.succeeded }),
  ...(uncounted.failed?.length && { failed: uncounted.failed }),
})

interface Counted {
  readonly succeeded: number
  readonly failed: number
  readonly uncounted: Uncounted
}

/** Moves Pods whose finalizer is gone from the uncounted lists to the counters. */
function countGone(before: Counted, isThere: (uid: string) => boolean): Counted {
  const { succeeded = [], failed = [] } = before.uncounted
  const left = { succeeded: succeeded.filter(isThere), failed: failed.filter(isThere) }
  return {
    succeeded: before.succeeded + succeeded.length - left.succeeded.length,
    failed: before.failed + failed.length - left.failed.length,
    uncounted: left,
  }
}

/** Upstream's informer cache returns Pods in random order. */
const shuffled = ({ view }: Tally, pods: readonly Pod[]): readonly Pod[] =>
  pods.length < 2
    ? pods
    : pods
        .map((pod) => [view.draw('counted', pod.metadata.uid), pod] as const)
        .sort(([a], [b]) => a - b)
        .map(([, pod]) => pod)

/** Adds newly finished Pods to the uncounted lists. Successes of an Indexed Job are tracked by index instead. */
function noteEnded(tally: Tally, verdict: Verdict | undefined, leaving: readonly Pod[], before: Counted): Counted {
  const { succeeded = [], failed = [] } = before.uncounted
  const isNew = ({ metadata }: Pod) => !succeeded.includes(metadata.uid) && !failed.includes(metadata.uid)
  const uids = (pods: readonly Pod[]) => shuffled(tally, pods).map(({ metadata }) => metadata.uid)
  const fresh = leaving.filter(isNew)
  const done = isIndexed(tally.job) ? [] : fresh.filter(({ status }) => status?.phase === 'Succeeded')
  const lost = fresh.filter((pod) => failsWith(tally, verdict, pod))
  return { ...before, uncounted: { succeeded: [...succeeded, ...uids(done)], failed: [...failed, ...uids(lost)] } }
}

function statusWith(tally: Tally, base: JobStatus, { succeeded, failed, uncounted }: Counted): JobStatus {
  const { job, succeededIndexes, failedIndexes } = tally
  const { succeeded: _, failed: __, ...rest } = base
  const indexed = isIndexed(job)
  const completedIndexes = indexed ? indexesText(succeededIndexes) : ''
  const done = indexed ? tally.succeeded : succeeded
  return {
    ...rest,
    ...(done > 0 && { succeeded: done }),
    ...(failed > 0 && { failed }),
    ...(completedIndexes && { completedIndexes }),
    ...(failedIndexes && { failedIndexes: indexesText(failedIndexes) }),
    uncountedTerminatedPods: written(uncounted),
  }
}

/** Maps each interim condition to its terminal condition. */
const FINAL: Readonly<Record<string, string>> = { SuccessCriteriaMet: 'Complete', FailureTarget: 'Failed' }

const isEmpty = ({ succeeded = [], failed = [] }: Uncounted): boolean => succeeded.length + failed.length === 0

function finished({ view }: Tally, status: JobStatus, verdict: Verdict): JobStatus {
  const final = conditionFor({ ...verdict, type: FINAL[verdict.type]! }, 'True', view.now)
  return {
    ...status,
    conditions: withCondition(status.conditions ?? [], final),
    ...(final.type === 'Complete' && { completionTime: timestamp(view.now) }),
  }
}

const farewell = ({ job }: Tally, { type, reason, message }: Verdict): AskTerms => ({
  onSuccess:
    type === 'SuccessCriteriaMet'
      ? note(job, 'Normal', 'Completed', 'Job completed')
      : note(job, 'Warning', reason, message),
})

/** An unconditional update, because the previous step changed the resourceVersion. */
function overwrite(job: Job, status: JobStatus, terms?: AskTerms): Command {
  const { resourceVersion: _, ...metadata } = job.metadata
  return updateStatus(JOBS, { ...job, metadata, status } as Job, terms)
}

function withVerdict({ view }: Tally, status: JobStatus, verdict: Verdict | undefined): JobStatus {
  const isNew = verdict && !status.conditions?.some(({ type }) => type === verdict.type)
  if (!isNew) return status
  return { ...status, conditions: [...(status.conditions ?? []), conditionFor(verdict, 'True', view.now)] }
}

/** `base` is the status apart from the counters. */
export function count(
  tally: Tally,
  base: JobStatus,
  verdict: Verdict | undefined,
  { terminating }: Management,
): readonly Command[] {
  const { job, pods } = tally
  const held = new Set(pods.filter(isTracked).map(({ metadata }) => metadata.uid))
  const leaving = pods.filter((pod) => isTracked(pod) && mayGo(tally, verdict, pod))
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uncounted = {} } = job.status ?? {}
  const known = countGone({ succeeded, failed, uncounted }, (uid) => held.has(uid))
  const noted = noteEnded(tally, verdict, leaving, known)
  const first = statusWith(tally, withVerdict(tally, base, verdict), noted)
  const gone = new Set(leaving.map(({ metadata }) => metadata.uid))
  const counted = countGone(noted, (uid) => held.has(uid) && !gone.has(uid))
  const over = verdict && isEmpty(counted.uncounted) && terminating === 0 ? verdict : undefined
  const second = statusWith(tally, first, counted)
  const last = over ? finished(tally, second, over) : second
  return [
    ...(equalJson(first, job.status) ? [] : [updateStatus(JOBS, { ...job, status: first } as Job)]),
    ...leaving.map((pod) => release(pod, RELEASES)),
    ...(equalJson(last, first) ? [] : [overwrite(job, last, over && farewell(tally, over))]),
  ]
}
