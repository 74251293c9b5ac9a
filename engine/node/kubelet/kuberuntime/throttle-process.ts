/**
 * Slows down simulated processes and stops exec probes that would use too much of the real CPU. Work is counted in
 * interpreter steps. The load of a process is its recent steps, and `runtime/step-throttle.ts` defines the limit.
 */
import type { ProgramOutput } from '../../../images/program.ts'
import type { Millis } from '../../../std/time.ts'
import { processById, withProcess } from '../../runtime/cri.ts'
import type { Process } from '../../runtime/process.ts'
import { isOverloaded, OVERLOAD_MESSAGE, probeLoadAfter, throttleSleep } from '../../runtime/step-throttle.ts'
import type { PodRecord } from '../pod-record.ts'

const SLOWED = `${OVERLOAD_MESSAGE}, so this process now sleeps longer than it asks to. Use longer sleeps in its loops\n`

/** Updates the load of a process that is about to sleep, and delays its timer if it is overloaded. */
export function throttleProcess(
  instance: Process,
  output: ProgramOutput,
  now: Millis,
): readonly [Process, ProgramOutput] {
  const { steps, wakeAt, printed = [] } = output
  if (steps === undefined || wakeAt === undefined) return [instance, output]
  const { load: before = 0, ...rest } = instance
  const { load, sleep } = throttleSleep(before, steps, Math.max(0, wakeAt - now))
  const next = load === before ? instance : load === 0 ? rest : { ...rest, load }
  if (!isOverloaded(load)) return [next, output]
  const notice = isOverloaded(before) ? [] : [{ stream: 'stderr', text: SLOWED } as const]
  return [next, { ...output, wakeAt: now + sleep, printed: [...printed, ...notice] }]
}

/** Each exec probe is a new process, so its work is charged to the container's main process. */
export function chargeProbe(record: PodRecord, { purpose, container }: Process, steps: number, now: Millis): PodRecord {
  const main = purpose.kind === 'probe' ? processById(record.processes, container) : undefined
  const probeLoad = main && probeLoadAfter(main.probeLoad, steps, now)
  return probeLoad ? { ...record, processes: withProcess(record.processes, { ...main, probeLoad }) } : record
}

/** Why the exec probes of a container are no longer run. It holds until the container restarts. */
export const probeOverload = ({ processes }: PodRecord, container: string): string | undefined =>
  isOverloaded(processById(processes, container)?.probeLoad?.load)
    ? `${OVERLOAD_MESSAGE}. Use a cheaper command or a longer periodSeconds`
    : undefined
