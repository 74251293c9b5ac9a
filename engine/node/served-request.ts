/** Serves an HTTP request that has reached a Pod on this machine, and counts it for CPU metrics. */

import type { Effect } from '../client/component.ts'
import type { FetchFailure } from '../images/program.ts'
import { METRICS_PERIOD, metricsPeriodStart } from '../images/request-period.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import type { Millis } from '../std/time.ts'
import type { MachineFact } from './fact.ts'
import { recordIn } from './kubelet/compact-pod.ts'
import { askPod } from './kubelet/kuberuntime/container-process.ts'
import type { PodRecord } from './kubelet/pod-record.ts'
import { listenerOn } from './kubelet/prober/local-request.ts'
import type { Machine } from './machine-state.ts'
import { newTurn } from './new-turn.ts'
import { type AtMachine, type NodeContext, recordOf, storeRecord } from './node-context.ts'
import { withProcess } from './runtime/cri.ts'
import type { RequestCounts } from './runtime/process.ts'

function countRequest(answered: RequestCounts | undefined, now: Millis): RequestCounts {
  const since = metricsPeriodStart(now)
  const all = (answered?.all ?? 0) + 1
  if (answered?.since === since) return { ...answered, now: answered.now + 1, all }
  return { since, now: 1, before: answered?.since === since - METRICS_PERIOD ? answered.now : 0, all }
}

/** Delivers a request to the process on the port and updates its request counts. */
function serveAndCount(
  ctx: NodeContext,
  record: PodRecord,
  port: number,
  request: HttpRequest,
): HttpResponse | FetchFailure {
  const { record: after, response } = askPod(ctx, record, port, request)
  const server = listenerOn(after, port)
  const answered = server && countRequest(server.answered, ctx.at.now)
  const processes = answered ? withProcess(after.processes, { ...server, answered }) : after.processes
  storeRecord(ctx, { ...after, processes })
  return response
}

export interface ServeResult {
  readonly machine: Machine
  readonly effects: readonly Effect<MachineFact>[]
  readonly response: HttpResponse | FetchFailure
}

export function serveRequest(
  machine: Machine,
  pod: string,
  port: number,
  request: HttpRequest,
  at: AtMachine,
): ServeResult {
  const ctx = newTurn(machine, at)
  const record = recordOf(ctx, pod)
  if (!record) return { machine, effects: [], response: { error: 'refused' } }
  const response = serveAndCount(ctx, record, port, request)
  return { machine: ctx.machine, effects: ctx.effects, response }
}

/** Serves a request to a Pod on the machine that is currently handling a fact. */
export function serveInContext(
  ctx: NodeContext,
  uid: string,
  port: number,
  request: HttpRequest,
): HttpResponse | FetchFailure {
  const record = recordOf(ctx, uid)
  return record ? serveAndCount(ctx, record, port, request) : { error: 'refused' }
}

/** Whether a process in a pod of this machine listens on a port. */
export function isServing(machine: Machine, pod: string, port: number): boolean {
  const record = recordIn(machine, pod)
  return record !== undefined && listenerOn(record, port) !== undefined
}
