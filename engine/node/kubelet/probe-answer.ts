/** Probe results, and the helpers that the HTTP, TCP, gRPC and exec probes share. */
import type { Probe } from '../../api/types.generated.ts'
import type { Millis } from '../../std/time.ts'
import { type NodeContext, scheduleAt } from '../node-context.ts'
import { readySandbox } from '../runtime/cri.ts'
import type { PodRecord } from './pod-record.ts'
import type { ProbeKind, ProbeResult } from './prober/worker.ts'

export const timeoutOf = (probe: Probe): Millis => (probe.timeoutSeconds ?? 1) * 1000

export interface ProbeAttempt {
  readonly record: PodRecord
  /** Undefined if the result arrives later. */
  readonly result: ProbeResult | undefined
  readonly steady: boolean
}

export const addressOf = (ctx: NodeContext, record: PodRecord): string =>
  readySandbox(record.runtime)?.ip || ctx.machine.identity.address

export const unknownResult = (output: string): ProbeResult => ({ result: 'unknown', output })
export const failureResult = (output: string): ProbeResult => ({ result: 'failure', output })
export const SUCCESS: ProbeResult = { result: 'success', output: '' }

export function scheduleProbeResult(
  ctx: NodeContext,
  record: PodRecord,
  name: string,
  kind: ProbeKind,
  when: Millis,
  answer: ProbeResult,
): void {
  const { uid } = record.pod.metadata
  scheduleAt(ctx, when, {
    type: 'probe/answered',
    pod: uid,
    container: name,
    probe: kind,
    askedAt: ctx.at.now,
    answer,
  })
}

export const USER_AGENT = ['User-Agent', 'kube-probe/1.36'] as const

export const invalidPortResult = (port: string | number): ProbeResult =>
  unknownResult(`strconv.Atoi: parsing "${port}": invalid syntax`)
