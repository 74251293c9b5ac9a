/** Probe results, and the helpers that the HTTP, TCP, gRPC and exec probes share. */
import type { Probe } from '../../api/types.generated.ts'
import type { Millis } from '../../std/time.ts'
import { readySandbox } from '../runtime/runtime.ts'
import { at, type Turn } from '../turn.ts'
import type { PodRecord } from './pod-record.ts'
import type { ProbeAnswer, ProbeKind } from './probe-worker.ts'

export const timeoutOf = (probe: Probe): Millis => (probe.timeoutSeconds ?? 1) * 1000

export interface Asked {
  readonly record: PodRecord
  /** Undefined if the result arrives later. */
  readonly answer: ProbeAnswer | undefined
  readonly steady: boolean
}

export const addressOf = (turn: Turn, record: PodRecord): string =>
  readySandbox(record.runtime)?.ip || turn.machine.identity.address

export const unknown = (output: string): ProbeAnswer => ({ result: 'unknown', output })
export const failure = (output: string): ProbeAnswer => ({ result: 'failure', output })
export const SUCCESS: ProbeAnswer = { result: 'success', output: '' }

export function answerLater(
  turn: Turn,
  record: PodRecord,
  name: string,
  kind: ProbeKind,
  when: Millis,
  answer: ProbeAnswer,
): void {
  const { uid } = record.pod.metadata
  at(turn, when, { type: 'probe/answered', pod: uid, container: name, probe: kind, askedAt: turn.at.now, answer })
}

export const USER_AGENT = ['User-Agent', 'kube-probe/1.36'] as const

export const notANumber = (port: string | number): ProbeAnswer =>
  unknown(`strconv.Atoi: parsing "${port}": invalid syntax`)
