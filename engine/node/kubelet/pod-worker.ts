/**
 * The pod worker and the PLEG (Pod lifecycle event generator). A worker runs one operation at a time: sync, terminate,
 * then clean up. An update that arrives while it is busy queues another sync, and it never acts on a relist older than
 * its last action.
 *
 * Upstream: pkg/kubelet/pod_workers.go, pkg/kubelet/container/cache.go (GetNewerThan)
 * Left out: the periodic resync every minute, which would have nothing to do.
 */

import { type Millis, seconds } from '../../std/time.ts'
import { looksTheSame } from '../runtime/runtime.ts'
import { at, lastRelist, nextRelist, type Turn } from '../turn.ts'
import { type PodRecord, withWorker } from './pod-record.ts'

function due(turn: Turn, record: PodRecord, when: Millis): PodRecord {
  at(turn, when, { type: 'pod/due', pod: record.pod.metadata.uid, at: when })
  return withWorker(record, { dueAt: when })
}

/** Requests a sync. `fresh` means that the runtime state was just relisted. */
export function wake(turn: Turn, record: PodRecord, fresh = false): PodRecord {
  const { step, syncedAt } = record.worker
  if (step) return record.worker.again ? record : withWorker(record, { again: true })
  if (!fresh && syncedAt !== null && lastRelist(turn) <= syncedAt) return due(turn, record, nextRelist(turn))
  return turn.podWorker.run(turn, record)
}

/** Ends the current operation. `requeueAfter` schedules the next sync. */
export function finished(turn: Turn, record: PodRecord, lookAfter?: Millis): PodRecord {
  const wanted = record.worker.again
  const idle = withWorker(record, { step: null, again: false, syncedAt: turn.at.now, dueAt: null })
  if (wanted) return wake(turn, idle)
  return lookAfter === undefined ? idle : due(turn, idle, turn.at.now + lookAfter)
}

/** Ends the current operation and immediately syncs again with the new runtime state. */
export function finishedInSight(turn: Turn, record: PodRecord): PodRecord {
  const { worker, runtime, seen } = record
  if (worker.again || looksTheSame(runtime, seen)) return relistNow(turn, finished(turn, record))
  const idle = { ...worker, step: null, syncedAt: turn.at.now, dueAt: null }
  return turn.podWorker.run(turn, { ...record, worker: idle, seen: runtime })
}

export const onDue = (turn: Turn, record: PodRecord, when: Millis): PodRecord =>
  record.worker.dueAt === when && !record.worker.step ? turn.podWorker.run(turn, record) : record

/** Schedules the PLEG relist that will detect a runtime change. */
export function willBeNoticed(turn: Turn, record: PodRecord): PodRecord {
  if (record.relistAt !== null || looksTheSame(record.runtime, record.seen)) return record
  const when = nextRelist(turn)
  at(turn, when, { type: 'pod/relisted', pod: record.pod.metadata.uid })
  return { ...record, relistAt: when }
}

/** Relists immediately, after a change that the kubelet made itself. */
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

/** Container garbage collection: keeps only the most recent exited container of each name. */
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

/** The retry delay after a sync error: ten to fifteen seconds. */
export const errorDelay = (turn: Turn, record: PodRecord): Millis => jittered(turn, record, seconds(10))

export const jittered = (turn: Turn, record: PodRecord, delay: Millis): Millis =>
  Math.round(delay * (1 + 0.5 * turn.at.draw('resync', record.pod.metadata.uid, turn.at.now)))
