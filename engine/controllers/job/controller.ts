/**
 * Runs Pods until enough of them have succeeded, or too many have failed.
 *
 * Upstream: pkg/controller/job/job_controller.go
 * Left out: Jobs that are looked after by somebody else by way of `managedBy` are left alone and not counted; the limit of 500 Pods per look;
 * a Pod that has lost the label with its Job's name keeps its finalizer when the Job is gone.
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

/** What a Job's Pods do is looked at together, once a second. */
const BATCH: Millis = seconds(1)

interface Memory {
  /** The wishes that were looked at last. */
  readonly generation: number
  /** When the next look is due, if Pods have changed since. */
  readonly due?: Millis
  /** When something will change by itself: a pause ends, or the time that the Job may take. */
  readonly wake?: Millis
  readonly setbacks?: Setbacks
}

/** Pods of a Job that is gone or over are held by nobody. */
function letGo(view: View, key: Key): readonly Command[] {
  const label = `${namespaceOf(key)}/batch.kubernetes.io/job-name=${nameOf(key)}`
  return view
    .by<Pod>('pods', 'label', label)
    .filter((pod) => isTracked(pod) && controllerOf(pod)?.kind === 'Job')
    .map((pod) => release(pod, 0))
}

// ---- suspending ----

const SUSPENDED = { type: 'Suspended', reason: 'JobSuspended', message: 'Job suspended' }
const RESUMED = { type: 'Suspended', reason: 'JobResumed', message: 'Job resumed' }

interface Told {
  readonly status: JobStatus
  readonly notes: readonly Command[]
}

/** A Job that was never suspended says nothing of it. The time counts from when it was resumed. */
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

// ---- one look ----

function baseStatus({ job, view }: Tally, { active, ready, terminating }: Management): JobStatus {
  const { active: _, ...status } = job.status ?? {}
  const startTime = status.startTime ?? (isSuspended(job) ? undefined : timestamp(view.now))
  return { ...status, ...(startTime && { startTime }), ...(active > 0 && { active }), ready, terminating }
}

interface Look {
  readonly commands: readonly Command[]
  /** Until something changes by itself. */
  readonly wait: Millis | undefined
}

/** Says how the Job stands without the Pods that were refused, and tries again. */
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

/** New wishes are looked at at once, everything else with what else happens in the same second. */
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
  // A look at new wishes does not put off the one that is due anyway.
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
