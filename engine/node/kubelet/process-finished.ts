/** A process that was not a container's first has ended: whoever wanted it to run hears how. */
import type { Process } from '../runtime/process.ts'
import { textOf } from '../runtime/process.ts'
import { containerById, withoutProcess } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import { seldom } from './late.ts'
import type { PodRecord } from './pod-record.ts'

export function processFinished(turn: Turn, record: PodRecord, instance: Process): PodRecord {
  const { purpose } = instance
  const code = instance.exiting ?? 0
  if (purpose.is === 'session') return record
  const buried = { ...record, processes: withoutProcess(record.processes, instance.id) }
  const container = containerById(buried.runtime, instance.container)
  if (!container) return buried
  const output = textOf(instance.output)
  if (purpose.is === 'probe') return seldom().onProbeProcessEnded(turn, buried, container, instance, code, output)
  if (purpose.is === 'main') return buried
  const problem = code === 0 ? undefined : `command '${instance.argv.join(' ')}' exited with ${code}: ${output}`
  return seldom().onHookFinished(turn, buried, container, purpose.hook, problem)
}
