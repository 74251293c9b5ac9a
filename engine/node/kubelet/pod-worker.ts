/**
 * Each pod has a worker that does one thing at a time: it synchronises, later ends the pod, and at last clears up. News
 * that comes while it is busy makes it look once more; and it never acts on a listing older than its own last deed.
 *
 * Upstream: pkg/kubelet/pod_workers.go, pkg/kubelet/container/cache.go (GetNewerThan)
 * Left out: the periodic look every minute when nothing has changed, which would find nothing to do.
 */

import { type Millis, seconds } from '../../std/time.ts'
import { looksTheSame } from '../runtime/runtime.ts'
import { at, lastRelist, nextRelist, type Turn } from '../turn.ts'
import { type PodRecord, withWorker } from './pod-record.ts'

function due(turn: Turn, record: PodRecord, when: Millis): PodRecord {
  at(turn, when, { type: 'pod/due', pod: record.pod.metadata.uid, at: when })
  return withWorker(record, { dueAt: when })
}

/** There is a reason to look at the pod. `fresh`: it has just been listed. */
export function wake(turn: Turn, record: PodRecord, fresh = false): PodRecord {
  const { step, syncedAt } = record.worker
  if (step) return record.worker.again ? record : withWorker(record, { again: true })
  if (!fresh && syncedAt !== null && lastRelist(turn) <= syncedAt) return due(turn, record, nextRelist(turn))
  return turn.podWorker.run(turn, record)
}

/** The worker has done what it began. `again`: when to look next, if nothing happens before. */
export function finished(turn: Turn, record: PodRecord, lookAfter?: Millis): PodRecord {
  const wanted = record.worker.again
  const idle = withWorker(record, { step: null, again: false, syncedAt: turn.at.now, dueAt: null })
  if (wanted) return wake(turn, idle)
  return lookAfter === undefined ? idle : due(turn, idle, turn.at.now + lookAfter)
}

/** The worker has done what it began, and sees at once what has come of it. */
export function finishedInSight(turn: Turn, record: PodRecord): PodRecord {
  const { worker, runtime, seen } = record
  if (worker.again || looksTheSame(runtime, seen)) return relistNow(turn, finished(turn, record))
  const idle = { ...worker, step: null, syncedAt: turn.at.now, dueAt: null }
  return turn.podWorker.run(turn, { ...record, worker: idle, seen: runtime })
}

export const onDue = (turn: Turn, record: PodRecord, when: Millis): PodRecord =>
  record.worker.dueAt === when && !record.worker.step ? turn.podWorker.run(turn, record) : record

/** The runtime has changed: the next listing will notice. */
export function willBeNoticed(turn: Turn, record: PodRecord): PodRecord {
  if (record.relistAt !== null || looksTheSame(record.runtime, record.seen)) return record
  const when = nextRelist(turn)
  at(turn, when, { type: 'pod/relisted', pod: record.pod.metadata.uid })
  return { ...record, relistAt: when }
}

/** What the kubelet itself did it sees at once. */
export function relistNow(turn: Turn, record: PodRecord): PodRecord {
  if (looksTheSame(record.runtime, record.seen)) return record
  return wake(turn, { ...record, seen: record.runtime }, true)
}

export function onRelisted(turn: Turn, record: PodRecord): PodRecord {
  const listed = { ...record, relistAt: null }
  if (looksTheSame(record.runtime, record.seen)) return listed
  const pruned = withoutOldContainers({ ...listed, seen: record.runtime })
  return wake(turn, pruned, true)
}

/** Of each name the newest container and one that ended before it are kept. */
function withoutOldContainers(record: PodRecord): PodRecord {
  const dead = new Map<string, number>()
  const containers = record.runtime.containers.filter(({ name, state }) => {
    if (state !== 'exited') return true
    const count = (dead.get(name) ?? 0) + 1
    dead.set(name, count)
    return count <= 1
  })
  if (containers.length === record.runtime.containers.length) return record
  const runtime = { ...record.runtime, containers }
  const kept = new Set(containers.map(({ id }) => id))
  return {
    ...record,
    runtime,
    seen: runtime,
    processes: record.processes.filter(({ container }) => kept.has(container)),
    layers: Object.fromEntries(Object.entries(record.layers).filter(([id]) => kept.has(id))),
  }
}

/** After an error: ten to fifteen seconds. */
export const errorDelay = (turn: Turn, record: PodRecord): Millis => jittered(turn, record, seconds(10))

export const jittered = (turn: Turn, record: PodRecord, delay: Millis): Millis =>
  Math.round(delay * (1 + 0.5 * turn.at.draw('resync', record.pod.metadata.uid, turn.at.now)))
