/** Handles the exit of a process other than the main one, by passing the result to its probe or hook. */

import type { Millis } from '../../../std/time.ts'
import type { NodeContext } from '../../node-context.ts'
import { containerById, processById, withoutProcess } from '../../runtime/cri.ts'
import { outputText } from '../../runtime/output.ts'
import type { Process } from '../../runtime/process.ts'
import { finishExecHook } from '../lifecycle/hook-outcome.ts'
import type { PodRecord } from '../pod-record.ts'
import { requestSync } from '../pod-worker.ts'
import { onProbeProcessEnded } from '../prober/prober.ts'
import { containerExited, deliverInput } from './container-process.ts'

export function onExecFinished(ctx: NodeContext, record: PodRecord, instance: Process): PodRecord {
  const { purpose } = instance
  const code = instance.exitCode ?? 0
  if (purpose.kind === 'session') return record
  const reaped = { ...record, processes: withoutProcess(record.processes, instance.id) }
  const container = containerById(reaped.runtime, instance.container)
  if (!container) return reaped
  const output = outputText(instance.output)
  if (purpose.kind === 'probe') return onProbeProcessEnded(ctx, reaped, container, instance, code, output)
  finishExecHook(ctx, reaped, container, instance)
  return reaped
}

/**
 * Delivers the timer to the process. If one of its network dependencies has become unreachable or reachable again
 * (`unmetNeed`), the container's readiness changes, so the Pod is synced.
 */
function resumeProcess(ctx: NodeContext, record: PodRecord, { id, unmetNeed }: Process): PodRecord {
  const next = deliverInput(ctx, record, id, { type: 'timer' })
  const hasChanged = !unmetNeed !== !processById(next.processes, id)?.unmetNeed
  return hasChanged && ctx.machine.kubelet.running && next.worker.phase === 'syncing' ? requestSync(ctx, next) : next
}

/** Handles a process's timer, which may be its scheduled exit. */
export function onProcessTimer(ctx: NodeContext, record: PodRecord, id: string, when: Millis): PodRecord {
  const instance = processById(record.processes, id)
  if (instance?.wakeAt !== when) return record
  if (instance.exitCode === undefined) return resumeProcess(ctx, record, instance)
  const container = containerById(record.runtime, instance.container)
  if (instance.purpose.kind !== 'main') return onExecFinished(ctx, record, instance)
  if (container?.state !== 'running') return record
  const reason = instance.killedBy === 'OOM' ? 'OOMKilled' : instance.exitCode === 0 ? 'Completed' : 'Error'
  return containerExited(ctx, record, container, instance.exitCode, reason)
}
