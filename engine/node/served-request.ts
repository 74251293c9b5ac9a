/** Serves an HTTP request that has reached a Pod on this machine, and counts it for CPU metrics. */

import type { Order } from '../client/component.ts'
import type { FetchFailure } from '../images/program.ts'
import { PERIOD, periodOf } from '../images/request-period.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import type { Millis } from '../std/time.ts'
import type { MachineFact } from './fact.ts'
import { askPod } from './kubelet/container-process.ts'
import { listenerOn } from './kubelet/local-request.ts'
import type { PodRecord } from './kubelet/pod-record.ts'
import { recordIn } from './kubelet/resting-pod.ts'
import { newTurn } from './new-turn.ts'
import type { Answered } from './runtime/process.ts'
import { withProcess } from './runtime/runtime.ts'
import type { Machine } from './slice.ts'
import { type AtMachine, keepRecord, recordOf, type Turn } from './turn.ts'

function oneMore(answered: Answered | undefined, now: Millis): Answered {
  const since = periodOf(now)
  const all = (answered?.all ?? 0) + 1
  if (answered?.since === since) return { ...answered, now: answered.now + 1, all }
  return { since, now: 1, before: answered?.since === since - PERIOD ? answered.now : 0, all }
}

/** Delivers a request to the process on the port and updates its request counts. */
function askAndCount(turn: Turn, record: PodRecord, port: number, request: HttpRequest): HttpResponse | FetchFailure {
  const { record: after, answer } = askPod(turn, record, port, request)
  const server = listenerOn(after, port)
  const answered = server && oneMore(server.answered, turn.at.now)
  const processes = answered ? withProcess(after.processes, { ...server, answered }) : after.processes
  keepRecord(turn, { ...after, processes })
  return answer
}

export interface Served {
  readonly machine: Machine
  readonly orders: readonly Order<MachineFact>[]
  readonly answer: HttpResponse | FetchFailure
}

export function serveRequest(machine: Machine, pod: string, port: number, request: HttpRequest, at: AtMachine): Served {
  const turn = newTurn(machine, at)
  const record = recordOf(turn, pod)
  if (!record) return { machine, orders: [], answer: { error: 'refused' } }
  const answer = askAndCount(turn, record, port, request)
  return { machine: turn.machine, orders: turn.orders, answer }
}

/** Serves a request to a Pod on the machine that is currently handling a fact. */
export function askDuringTurn(
  turn: Turn,
  uid: string,
  port: number,
  request: HttpRequest,
): HttpResponse | FetchFailure {
  const asked = recordOf(turn, uid)
  return asked ? askAndCount(turn, asked, port, request) : { error: 'refused' }
}

/** Whether a process in a pod of this machine listens on a port. */
export function isServing(machine: Machine, pod: string, port: number): boolean {
  const record = recordIn(machine, pod)
  return record !== undefined && listenerOn(record, port) !== undefined
}
