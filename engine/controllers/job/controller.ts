/**
 * The Job controller runs Pods until enough of them succeed or too many fail. It ignores Jobs whose `managedBy` names
 * another controller.
 *
 * Upstream: pkg/controller/job/job_controller.go
 * Left out: the limit of 500 Pods per sync. A Pod that has lost its job-name label keeps its finalizer after the Job is
 * deleted.
 */
import { controllerOf, isDeleting, type Key, keyFor, nameOf, namespaceOf } from '../../api/object.ts'
import type { Job, JobStatus, OwnerReference, Pod } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { claimObjects } from '../replicaset/controller-ref.ts'
import { record } from '../requests.ts'
import type { BackoffRecord } from './backoff.ts'
import { completionCondition, deadlineIn, finishedConditionOf } from './finished-condition.ts'
import {
  conditionFor,
  conditionIn,
  isFinishedJob,
  isSuspended,
  isTracked,
  JOBS,
  TRACKING_FINALIZER,
  withCondition,
} from './job.ts'
import { deleteActivePods, type ManageResult, manageJob, removeTrackingFinalizer } from './manage-job.ts'
import { type JobSyncState, jobSyncStateOf } from './sync-state.ts'
import { trackJobStatusAndRemoveFinalizers } from './tracking.ts'

/** Pod events are batched into one sync per second. */
const SYNC_BATCH_PERIOD: Millis = seconds(1)

interface Memory {
  /** The last synced generation. */
  readonly generation: number
  /** When the batched sync is due, if Pods have changed. */
  readonly due?: Millis
  /** When a backoff or the active deadline expires. */
  readonly wake?: Millis
  readonly setbacks?: BackoffRecord
}

const JOB_NAME = 'batch.kubernetes.io/job-name'

/** Removes the tracking finalizer from the Pods that carry a Job's name but do not belong to the Job `running`. */
function releaseOrphanPods(view: View, key: Key, running?: Job): readonly Command[] {
  const isOrphan = (owner: OwnerReference | undefined): boolean =>
    !owner || (owner.kind === 'Job' && (!running || (owner.name === nameOf(key) && owner.uid !== running.metadata.uid)))
  return view
    .byIndex<Pod>('pods', 'label', `${namespaceOf(key)}/${JOB_NAME}=${nameOf(key)}`)
    .filter((pod) => isTracked(pod) && isOrphan(controllerOf(pod)))
    .map((pod) => removeTrackingFinalizer(pod, 0))
}

const SUSPENDED = { type: 'Suspended', reason: 'JobSuspended', message: 'Job suspended' }
const RESUMED = { type: 'Suspended', reason: 'JobResumed', message: 'Job resumed' }

interface StatusUpdate {
  readonly status: JobStatus
  readonly notes: readonly Command[]
}

/** A Job that was never suspended has no Suspended condition. Resuming resets `startTime`. */
function syncSuspendedCondition({ job, view }: JobSyncState, status: JobStatus): StatusUpdate {
  const before = conditionIn(status, 'Suspended')?.status
  const suspended = isSuspended(job)
  if (suspended ? before === 'True' : before !== 'True') return { status, notes: [] }
  const condition = suspended ? SUSPENDED : RESUMED
  const { startTime: _, ...stopped } = status
  const conditions = withCondition(
    status.conditions ?? [],
    conditionFor(condition, suspended ? 'True' : 'False', view.now),
  )
  return {
    status: { ...stopped, conditions, ...(!suspended && { startTime: timestamp(view.now) }) },
    notes: [record(job, 'Normal', suspended ? 'Suspended' : 'Resumed', condition.message)],
  }
}

function baseStatus({ job, view }: JobSyncState, { active, ready, terminating }: ManageResult): JobStatus {
  const { active: _, ...status } = job.status ?? {}
  const startTime = status.startTime ?? (isSuspended(job) ? undefined : timestamp(view.now))
  return { ...status, ...(startTime && { startTime }), ...(active > 0 && { active }), ready, terminating }
}

interface SyncResult {
  readonly commands: readonly Command[]
  /** The time until a backoff or deadline expires. */
  readonly wait: Millis | undefined
}

/** Updates the status without the Pods that could not be created, and retries. */
const onCreateFailure = (state: JobSyncState, unchanged: ManageResult): readonly Command[] => [
  ...trackJobStatusAndRemoveFinalizers(state, baseStatus(state, unchanged), undefined, unchanged),
  { kind: 'requeue' },
]

function syncJob(state: JobSyncState): SyncResult {
  const { job, view } = state
  const ending = finishedConditionOf(state)
  const result = ending ? deleteActivePods(state) : manageJob(state, (unchanged) => onCreateFailure(state, unchanged))
  const base = baseStatus(state, result)
  const condition = ending ?? completionCondition(state, result.active)
  const update: StatusUpdate =
    condition || isDeleting(job) ? { status: base, notes: [] } : syncSuspendedCondition(state, base)
  const waits = [result.wait, condition ? undefined : deadlineIn({ ...job, status: base } as Job, view.now)]
  const wait = Math.min(...waits.filter((one) => one !== undefined))
  return {
    commands: [
      ...result.commands,
      ...trackJobStatusAndRemoveFinalizers(state, update.status, condition, result),
      ...update.notes,
    ],
    wait: wait > 0 && wait < Number.POSITIVE_INFINITY ? wait : undefined,
  }
}

const remember = (value: Memory): Command => ({ kind: 'saveState', value })

/** A spec change is synced immediately. Other changes are batched. */
function deferSync(job: Job, memory: Memory | undefined, now: Millis): readonly Command[] | undefined {
  if (memory?.generation !== job.metadata.generation || now >= (memory?.wake ?? Number.POSITIVE_INFINITY))
    return undefined
  if (memory?.due === undefined)
    return [remember({ ...memory!, due: now + SYNC_BATCH_PERIOD }), { kind: 'requeueAfter', after: SYNC_BATCH_PERIOD }]
  return now < memory.due ? [] : undefined
}

function reconcile(view: View, key: Key, saved: unknown): readonly Command[] {
  const job = view.get<Job>(JOBS, key)
  const memory = saved as Memory | undefined
  if (!job || isFinishedJob(job)) return [{ kind: 'saveState', value: undefined }, ...releaseOrphanPods(view, key)]
  if (job.spec.managedBy !== undefined && job.spec.managedBy !== 'kubernetes.io/job-controller') return []
  const deferred = deferSync(job, memory, view.now)
  if (deferred) return deferred
  const claimed = claimObjects<Pod>(view, 'pods', job, job.spec.selector!, () => true, [TRACKING_FINALIZER])
  if (claimed.commands.length > 0) return [...claimed.commands, { kind: 'requeueAfter', after: 0 }]
  const state = jobSyncStateOf(view, job, claimed.owned, memory?.setbacks)
  const { commands, wait } = syncJob(state)
  // A sync for a spec change does not postpone a pending batched sync.
  const due = memory?.due !== undefined && memory.due > view.now ? memory.due : undefined
  const after: Memory = {
    generation: job.metadata.generation ?? 0,
    ...(due !== undefined && { due }),
    ...(state.backoff && { setbacks: state.backoff }),
    ...(wait !== undefined && { wake: view.now + wait }),
  }
  const requeue: readonly Command[] = wait === undefined ? [] : [{ kind: 'requeueAfter', after: wait }]
  return [remember(after), ...commands, ...releaseOrphanPods(view, key, job), ...requeue]
}

function keysOfPod({ before, after }: Change): readonly Key[] {
  const pod = (after ?? before)!
  const owner = controllerOf(pod) ?? (before && controllerOf(before))
  const name = owner ? owner.kind === 'Job' && owner.name : isTracked(pod as Pod) && pod.metadata.labels?.[JOB_NAME]
  return name ? [keyFor(pod.metadata.namespace, name)] : []
}

export const jobController: Controller = {
  name: 'job-controller',
  workers: 5,
  watches: {
    [JOBS]: ({ key }) => [key],
    pods: keysOfPod,
  },
  reconcile,
}
