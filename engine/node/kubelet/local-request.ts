/**
 * Requests to servers in pods: a probe that asks its container, a process that asks its neighbour in the pod, a packet that
 * has found its way here. The server is a program; what the request changes in it stays changed.
 */
import type { FetchFailure } from '../../images/program.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { isStandIn, type Process } from '../runtime/process.ts'
import { containerById, readySandbox } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import type { PodRecord } from './pod-record.ts'

/** The process of a pod that serves a port. A modelled server takes precedence over a stand-in. */
export function listenerOn(record: PodRecord, port: number): Process | undefined {
  let standIn: Process | undefined
  for (const instance of record.processes) {
    if (!instance.ports.includes(port) || instance.exiting !== undefined) continue
    if (containerById(record.runtime, instance.container)?.state !== 'running') continue
    if (!isStandIn(instance)) return instance
    standIn ??= instance
  }
  return standIn
}

export interface Answered {
  readonly record: PodRecord
  readonly answer: HttpResponse | FetchFailure
  readonly steady: boolean
}

const isLocal = (record: PodRecord, host: string): boolean =>
  host === 'localhost' || host.startsWith('127.') || host === readySandbox(record.runtime)?.ip

/** A process of the pod asks a host and port. Others than its own pod are reached by way of the cluster. */
export function answerFor(
  turn: Turn,
  record: PodRecord,
  host: string,
  port: number,
  request: HttpRequest,
  askPod: (turn: Turn, record: PodRecord, port: number, request: HttpRequest) => Answered,
): readonly [PodRecord, HttpResponse | FetchFailure] {
  const isElsewhere = record.pod.spec.hostNetwork && !listenerOn(record, port)
  if (isLocal(record, host) && !isElsewhere) {
    const { record: asked, answer } = askPod(turn, record, port, request)
    return [asked, answer]
  }
  const from = { machine: turn.machine.name, pod: record.pod.metadata.uid }
  return [record, turn.at.outside?.().dial(from, host, port, request, turn) ?? { error: 'unreachable' }]
}
