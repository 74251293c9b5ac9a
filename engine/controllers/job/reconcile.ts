/**
 * One sync of a Job: it counts the Pods, creates or deletes some, and updates the status.
 *
 * Upstream: pkg/controller/job/job_controller.go
 */

import { controllerOf, isDeleting, type Key, nameOf, namespaceOf } from '../../api/object.ts'
import type { Job, JobStatus, OwnerReference, Pod } from '../../api/types.generated.ts'
import { JOB_NAME_LABEL, JOB_TRACKING_FINALIZER } from '../../api/well-known-names.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import type { Command, View } from '../../client/controller.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { claimObjects } from '../replicaset/controller-ref.ts'
import { createsPod, record } from '../requests.ts'
import type { BackoffRecord } from './backoff.ts'
import { completionCondition, deadlineIn, finishedConditionOf } from './finished-condition.ts'
import { conditionFor, conditionIn, isFinishedJob, isSuspended, isTracked, JOBS, withCondition } from './job.ts'
import { deleteActivePods, type ManageResult, manageJob, removeTrackingFinalizer } from './manage-job.ts'
import { type JobSyncState, jobSyncStateOf } from './sync-state.ts'
import { trackJobStatusAndRemoveFinalizers } from './tracking.ts'

/** Pod events are batched into one sync per second. */
const SYNC_BATCH_PERIOD: Millis = seconds(1)

interface SavedState {
  /** The last synced generation. */
  readonly generation: number
  /** When the batched sync is due, if Pods have changed. */
  readonly batchedSyncAt?: Millis
  /** When a backoff or the active deadline expires. */
  readonly timerAt?: Millis
  readonly backoffRecord?: BackoffRecord
  /** How many syncs in a row have tried to create Pods, and how many Pods the Job had each time. */
  readonly creations?: { readonly attempts: number; readonly pods: number }
}

/** Removes the tracking finalizer from the Pods that carry a Job's name but do not belong to the Job `running`. */
function releaseOrphanPods(view: View, key: Key, running?: Job): readonly Command[] {
  const isOrphan = (owner: OwnerReference | undefined): boolean =>
    !owner || (owner.kind === 'Job' && (!running || (owner.name === nameOf(key) && owner.uid !== running.metadata.uid)))
  return view
    .byIndex<Pod>('pods', 'label', `${namespaceOf(key)}/${JOB_NAME_LABEL}=${nameOf(key)}`)
    .filter((pod) => isTracked(pod) && isOrphan(controllerOf(pod)))
    .map((pod) => removeTrackingFinalizer(pod, 0))
}

/**
 * Appends `releases` to a sync, and to what follows each failed request, which ends the sync with a retry. Upstream has a
 * separate queue for orphans, so a Job that cannot create Pods does not block them, and they do not block the Job.
 */
function withOrphanReleases(commands: readonly Command[], releases: readonly Command[]): readonly Command[] {
  if (releases.length === 0) return commands
  const sync = commands.map((command): Command => {
    if (command.kind !== 'request') return command
    const beforeRetry = (command.fallback ?? []).filter(({ kind }) => kind !== 'requeue')
    return { ...command, fallback: [...withOrphanReleases(beforeRetry, releases), { kind: 'requeue' }] }
  })
  return [...sync, ...releases]
}

const SUSPENDED = { type: 'Suspended', reason: 'JobSuspended', message: 'Job suspended' }
const RESUMED = { type: 'Suspended', reason: 'JobResumed', message: 'Job resumed' }

interface StatusUpdate {
  readonly status: JobStatus
  readonly events: readonly Command[]
}

/** A Job that was never suspended has no Suspended condition. Resuming resets `startTime`. */
function syncSuspendedCondition({ job, view }: JobSyncState, status: JobStatus): StatusUpdate {
  const before = conditionIn(status, 'Suspended')?.status
  const suspended = isSuspended(job)
  if (suspended ? before === 'True' : before !== 'True') return { status, events: [] }
  const condition = suspended ? SUSPENDED : RESUMED
  const { startTime: _, ...stopped } = status
  const conditions = withCondition(
    status.conditions ?? [],
    conditionFor(condition, suspended ? 'True' : 'False', view.now),
  )
  return {
    status: { ...stopped, conditions, ...(!suspended && { startTime: timestamp(view.now) }) },
    events: [record(job, 'Normal', suspended ? 'Suspended' : 'Resumed', condition.message)],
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
  readonly requeueAfter: Millis | undefined
}

const MAX_RETRY_DELAY: Millis = seconds(60)

/** A failed creation is retried after 1, 2, 4 seconds and so on. The first retry is an ordinary batched sync. */
function retryDelayAfter(view: View, job: Job, earlierFailures: number): Millis | undefined {
  if (earlierFailures === 0 || wasRecordedWith(view, 'controller-timing', view.now)) return undefined
  return Math.min(seconds(2 ** earlierFailures), MAX_RETRY_DELAY, deadlineIn(job, view.now) ?? MAX_RETRY_DELAY)
}

/** Updates the status without the Pods that could not be created, and retries. */
const onCreateFailure = (
  state: JobSyncState,
  unchanged: ManageResult,
  after: Millis | undefined,
): readonly Command[] => [
  ...trackJobStatusAndRemoveFinalizers(state, baseStatus(state, unchanged), undefined, unchanged),
  after === undefined ? { kind: 'requeue' } : { kind: 'requeueAfter', after },
]

function syncJob(state: JobSyncState, retryDelay: Millis | undefined): SyncResult {
  const { job, view } = state
  const finishedCondition = finishedConditionOf(state)
  const result = finishedCondition
    ? deleteActivePods(state)
    : manageJob(state, (unchanged) => onCreateFailure(state, unchanged, retryDelay))
  const base = baseStatus(state, result)
  const condition = finishedCondition ?? completionCondition(state, result.active)
  const update: StatusUpdate =
    condition || isDeleting(job) ? { status: base, events: [] } : syncSuspendedCondition(state, base)
  const waits = [result.requeueAfter, condition ? undefined : deadlineIn({ ...job, status: base } as Job, view.now)]
  const requeueAfter = Math.min(...waits.filter((one) => one !== undefined))
  return {
    commands: [
      ...result.commands,
      ...trackJobStatusAndRemoveFinalizers(state, update.status, condition, result),
      ...update.events,
    ],
    requeueAfter: requeueAfter > 0 && requeueAfter < Number.POSITIVE_INFINITY ? requeueAfter : undefined,
  }
}

const saveState = (value: SavedState): Command => ({ kind: 'saveState', value })

/** A spec change is synced immediately. Other changes are batched. */
function deferSync(job: Job, savedState: SavedState | undefined, now: Millis): readonly Command[] | undefined {
  if (savedState?.generation !== job.metadata.generation || now >= (savedState?.timerAt ?? Number.POSITIVE_INFINITY))
    return undefined
  if (savedState?.batchedSyncAt === undefined)
    return [
      saveState({ ...savedState!, batchedSyncAt: now + SYNC_BATCH_PERIOD }),
      { kind: 'requeueAfter', after: SYNC_BATCH_PERIOD },
    ]
  return now < savedState.batchedSyncAt ? [] : undefined
}

export function reconcileJob(view: View, key: Key, saved: unknown): readonly Command[] {
  const job = view.get<Job>(JOBS, key)
  const savedState = saved as SavedState | undefined
  if (!job || isFinishedJob(job)) return [{ kind: 'saveState', value: undefined }, ...releaseOrphanPods(view, key)]
  if (job.spec.managedBy !== undefined && job.spec.managedBy !== 'kubernetes.io/job-controller')
    return releaseOrphanPods(view, key, job)
  const deferred = deferSync(job, savedState, view.now)
  if (deferred) return deferred
  const claimed = claimObjects<Pod>(view, 'pods', job, job.spec.selector!, () => true, [JOB_TRACKING_FINALIZER])
  if (claimed.commands.length > 0) return [...claimed.commands, { kind: 'requeueAfter', after: 0 }]
  const state = jobSyncStateOf(view, job, claimed.owned, savedState?.backoffRecord)
  const pods = state.pods.length
  const earlierFailures = savedState?.creations?.pods === pods ? savedState.creations.attempts : 0
  const retryDelay = retryDelayAfter(view, job, earlierFailures)
  const { commands, requeueAfter } = syncJob(state, retryDelay)
  const isCreating = commands.some(createsPod)
  const timerIn = (isCreating ? retryDelay : undefined) ?? requeueAfter
  // A sync for a spec change does not postpone a pending batched sync.
  const batchedSyncAt =
    savedState?.batchedSyncAt !== undefined && savedState.batchedSyncAt > view.now
      ? savedState.batchedSyncAt
      : undefined
  const nextState: SavedState = {
    generation: job.metadata.generation ?? 0,
    ...(batchedSyncAt !== undefined && { batchedSyncAt }),
    ...(isCreating && { creations: { attempts: earlierFailures + 1, pods } }),
    ...(state.backoff && { backoffRecord: state.backoff }),
    ...(timerIn !== undefined && { timerAt: view.now + timerIn }),
  }
  const requeue: readonly Command[] = requeueAfter === undefined ? [] : [{ kind: 'requeueAfter', after: requeueAfter }]
  return [saveState(nextState), ...withOrphanReleases(commands, releaseOrphanPods(view, key, job)), ...requeue]
}
