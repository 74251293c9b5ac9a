/**
 * The Job controller runs Pods until enough of them succeed or too many fail. It ignores Jobs whose `managedBy` names
 * another controller.
 *
 * Upstream: pkg/controller/job/job_controller.go
 * Left out: the limit of 500 Pods per sync. A Pod that has lost its job-name label keeps its finalizer after the Job is
 * deleted.
 */
import { controllerOf, isDeleting, type Key, keyFor, nameOf, namespaceOf } from '../../api/object.ts'
import type { Job, JobStatus, Pod } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { record } from '../ask.ts'
import { claim } from '../replicaset/claim.ts'
import type { Setbacks } from './backoff.ts'
import { count } from './counting.ts'
import {
  conditionFor,
  conditionIn,
  isFinishedJob,
  isSuspended,
  isTracked,
  JOBS,
  TRACKING,
  withCondition,
} from './job.ts'
import { endAll, type Management, manage, release } from './pods.ts'
import { type Tally, tallyOf } from './tally.ts'
import { completion, deadlineIn, verdictOn } from './verdict.ts'

/** Pod events are batched into one sync per second. */
const BATCH: Millis = seconds(1)

interface Memory {
  /** The last synced generation. */
  readonly generation: number
  /** When the batched sync is due, if Pods have changed. */
  readonly due?: Millis
  /** When a backoff or the active deadline expires. */
  readonly wake?: Millis
  readonly setbacks?: Setbacks
}

/** Removes the tracking finalizer from the Pods of a deleted or finished Job. */
function letGo(view: View, key: Key): readonly Command[] {
  const label = `${namespaceOf(key)}/batch.kubernetes.io/job-name=${nameOf(key)}`
  return view
    .by<Pod>('pods', 'label', label)
    .filter((pod) => isTracked(pod) && controllerOf(pod)?.kind === 'Job')
    .map((pod) => release(pod, 0))
}

const SUSPENDED = { type: 'Suspended', reason: 'JobSuspended', message: 'Job suspended' }
const RESUMED = { type: 'Suspended', reason: 'JobResumed', message: 'Job resumed' }

interface Told {
  readonly status: JobStatus
  readonly notes: readonly Command[]
}

/** A Job that was never suspended has no Suspended condition. Resuming resets `startTime`. */
function tellSuspension({ job, view }: Tally, status: JobStatus): Told {
  const before = conditionIn(status, 'Suspended')?.status
  const is = isSuspended(job)
  if (is ? before === 'True' : before !== 'True') return { status, notes: [] }
  const verdict = is ? SUSPENDED : RESUMED
  const { startTime: _, ...stopped } = status
  const conditions = withCondition(status.conditions ?? [], conditionFor(verdict, is ? 'True' : 'False', view.now))
  return {
    status: { ...stopped, conditions, ...(!is && { startTime: timestamp(view.now) }) },
    notes: [record(job, 'Normal', is ? 'Suspended' : 'Resumed', verdict.message)],
  }
}

function baseStatus({ job, view }: Tally, { active, ready, terminating }: Management): JobStatus {
  const { active: _, ...status } = job.status ?? {}
  const startTime = status.startTime ?? (isSuspended(job) ? undefined : timestamp(view.now))
  return { ...status, ...(startTime && { startTime }), ...(active > 0 && { active }), ready, terminating }
}

interface Look {
  readonly commands: readonly Command[]
  /** The time until a backoff or deadline expires. */
  readonly wait: Millis | undefined
}

/** Updates the status without the Pods that could not be created, and retries. */
const tryAgain = (tally: Tally, unchanged: Management): readonly Command[] => [
  ...count(tally, baseStatus(tally, unchanged), undefined, unchanged),
  { do: 'retry' },
]

function look(tally: Tally): Look {
  const { job, view } = tally
  const ending = verdictOn(tally)
  const management = ending ? endAll(tally) : manage(tally, (unchanged) => tryAgain(tally, unchanged))
  const base = baseStatus(tally, management)
  const verdict = ending ?? completion(tally, management.active)
  const told: Told = verdict || isDeleting(job) ? { status: base, notes: [] } : tellSuspension(tally, base)
  const waits = [management.wait, verdict ? undefined : deadlineIn({ ...job, status: base } as Job, view.now)]
  const wait = Math.min(...waits.filter((one) => one !== undefined))
  return {
    commands: [...management.commands, ...count(tally, told.status, verdict, management), ...told.notes],
    wait: wait > 0 && wait < Number.POSITIVE_INFINITY ? wait : undefined,
  }
}

const remember = (value: Memory): Command => ({ do: 'remember', value })

/** A spec change is synced immediately. Other changes are batched. */
function patience(job: Job, memory: Memory | undefined, now: Millis): readonly Command[] | undefined {
  if (memory?.generation !== job.metadata.generation || now >= (memory?.wake ?? Number.POSITIVE_INFINITY))
    return undefined
  if (memory?.due === undefined) return [remember({ ...memory!, due: now + BATCH }), { do: 'lookAgain', after: BATCH }]
  return now < memory.due ? [] : undefined
}

function reconcile(view: View, key: Key, remembered: unknown): readonly Command[] {
  const job = view.get<Job>(JOBS, key)
  const memory = remembered as Memory | undefined
  if (!job || isFinishedJob(job)) return [{ do: 'remember', value: undefined }, ...letGo(view, key)]
  if (job.spec.managedBy !== undefined && job.spec.managedBy !== 'kubernetes.io/job-controller') return []
  const waiting = patience(job, memory, view.now)
  if (waiting) return waiting
  const claimed = claim<Pod>(view, 'pods', job, job.spec.selector!, () => true, [TRACKING])
  if (claimed.commands.length > 0) return [...claimed.commands, { do: 'lookAgain', after: 0 }]
  const tally = tallyOf(view, job, claimed.mine, memory?.setbacks)
  const { commands, wait } = look(tally)
  // A sync for a spec change does not postpone a pending batched sync.
  const due = memory?.due !== undefined && memory.due > view.now ? memory.due : undefined
  const after: Memory = {
    generation: job.metadata.generation ?? 0,
    ...(due !== undefined && { due }),
    ...(tally.setbacks && { setbacks: tally.setbacks }),
    ...(wait !== undefined && { wake: view.now + wait }),
  }
  const later: readonly Command[] = wait === undefined ? [] : [{ do: 'lookAgain', after: wait }]
  return [remember(after), ...commands, ...later]
}

function keysOfPod({ before, after }: Change): readonly Key[] {
  const pod = (after ?? before)!
  const owner = controllerOf(pod) ?? (before && controllerOf(before))
  return owner?.kind === 'Job' ? [keyFor(pod.metadata.namespace, owner.name)] : []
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
