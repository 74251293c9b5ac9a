/** Handles the exit of a process other than the main one, by passing the result to its probe or hook. */

import type { Millis } from '../../std/time.ts'
import type { Process } from '../runtime/process.ts'
import { textOf } from '../runtime/process.ts'
import { containerById, processById, withoutProcess } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import { containerExited, give } from './container-process.ts'
import { onHookFinished } from './hook-result.ts'
import type { PodRecord } from './pod-record.ts'
import { wake } from './pod-worker.ts'
import { onProbeProcessEnded } from './probes.ts'

export function processFinished(turn: Turn, record: PodRecord, instance: Process): PodRecord {
  const { purpose } = instance
  const code = instance.exiting ?? 0
  if (purpose.is === 'session') return record
  const buried = { ...record, processes: withoutProcess(record.processes, instance.id) }
  const container = containerById(buried.runtime, instance.container)
  if (!container) return buried
  const output = textOf(instance.output)
  if (purpose.is === 'probe') return onProbeProcessEnded(turn, buried, container, instance, code, output)
  if (purpose.is === 'main') return buried
  const problem = code === 0 ? undefined : `command '${instance.argv.join(' ')}' exited with ${code}: ${output}`
  return onHookFinished(turn, buried, container, purpose.hook, problem)
}

/** The Pod's status is computed again when a stand-in gains or loses a dependency. */
function resumeProcess(turn: Turn, record: PodRecord, { id, unmetNeed }: Process): PodRecord {
  const next = give(turn, record, id, { type: 'woke' })
  const hasChanged = !unmetNeed !== !processById(next.processes, id)?.unmetNeed
  return hasChanged && turn.machine.kubelet.running && next.worker.phase === 'syncing' ? wake(turn, next) : next
}

/** Handles a process's timer, which may be its scheduled exit. */
export function onProcessWoke(turn: Turn, record: PodRecord, id: string, when: Millis): PodRecord {
  const instance = processById(record.processes, id)
  if (instance?.wakeAt !== when) return record
  if (instance.exiting === undefined) return resumeProcess(turn, record, instance)
  const container = containerById(record.runtime, instance.container)
  if (instance.purpose.is !== 'main') return processFinished(turn, record, instance)
  if (container?.state !== 'running') return record
  const reason = instance.killedBy === 'OOM' ? 'OOMKilled' : instance.exiting === 0 ? 'Completed' : 'Error'
  return containerExited(turn, record, container, instance.exiting, reason)
}
