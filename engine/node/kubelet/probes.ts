/**
 * The prober: schedules liveness, readiness and startup probes, runs HTTP probes and applies the results. A successful
 * probe whose result cannot change is suspended until something happens in its Pod, so an idle machine costs nothing.
 *
 * Upstream: pkg/kubelet/prober
 * Left out: TLS for HTTPS probes, redirects to other hosts.
 */

import type { Container, ContainerStatus, Probe } from '../../api/types.generated.ts'
import { isFetchFailure } from '../../images/program.ts'
import { containerIdIn, statusOfContainer } from '../../kinds/core/pod/own-names.ts'
import { instantOf, type Millis, timestamp } from '../../std/time.ts'
import type { Process } from '../runtime/process.ts'
import { type ContainerRecord, containerById, withoutProcess } from '../runtime/runtime.ts'
import { record as recordEvent, type Turn } from '../turn.ts'
import { containerNamed, fieldPathOf } from './container-kind.ts'
import { portNumber } from './container-ports.ts'
import { askPod } from './container-process.ts'
import type { Phase } from './phase.ts'
import { containersReady, podReady, withCondition } from './pod-conditions.ts'
import type { PodRecord } from './pod-record.ts'
import { wake } from './pod-worker.ts'
import {
  type Asked,
  addressOf,
  answerLater,
  failure,
  notANumber,
  SUCCESS,
  timeoutOf,
  USER_AGENT,
} from './probe-answer.ts'
import { schedule, withWorker } from './probe-schedule.ts'
import { answered, isReady, nextBeat, type ProbeAnswer, type ProbeKind, probeKey, probeOf } from './probe-worker.ts'
import { askByCommand, askByConnection, probeProcess } from './seldom-probes.ts'
import { tellStatus } from './tell-status.ts'
import { unmetNeedOf } from './unmet-needs.ts'

export function onProbeDue(turn: Turn, record: PodRecord, name: string, kind: ProbeKind, when: Millis): PodRecord {
  const key = probeKey(kind, name)
  const worker = record.probes[key]
  const container = containerNamed(record.pod, name)
  const probe = container && probeOf(container, kind)
  if (!worker || !probe || worker.dueAt !== when) return record
  const idle = withWorker(record, key, { ...worker, dueAt: null })
  const verdict = mayAsk(turn, idle, kind, name, probe)
  if (verdict === 'stop') return idle
  const again = nextBeat(worker, probe, turn.at.now)
  if (verdict === 'later') return schedule(turn, idle, kind, name, again)
  return ask(turn, idle, container, kind, probe)
}

function mayAsk(turn: Turn, record: PodRecord, kind: ProbeKind, name: string, probe: Probe): 'ask' | 'later' | 'stop' {
  const status = statusOfContainer(record.status, name)
  const startedAt = status?.state?.running?.startedAt
  if (!status || startedAt === undefined || startedAt === null || record.removed) return 'stop'
  const { phase } = record.worker
  if (
    phase === 'terminated' ||
    phase === 'ended' ||
    (kind !== 'readiness' && (phase === 'terminating' || isDeleting(record)))
  )
    return 'stop'
  const age = Math.floor((turn.at.now - (instantOf(startedAt as string) ?? 0)) / 1000)
  if (age < (probe.initialDelaySeconds ?? 0)) return 'later'
  return (kind === 'startup') === (status.started ?? false) ? 'stop' : 'ask'
}

const isDeleting = ({ pod }: PodRecord): boolean => pod.metadata.deletionTimestamp !== undefined

function ask(turn: Turn, record: PodRecord, container: Container, kind: ProbeKind, probe: Probe): PodRecord {
  const running = runningContainer(record, container.name)
  if (!running) return record
  const unmetNeed = kind === 'readiness' && unmetNeedOf(record, container.name)
  if (unmetNeed) return digest(turn, record, container, kind, failure(unmetNeed), false)
  const asked = probe.exec
    ? askByCommand(turn, record, running, kind, probe)
    : probe.httpGet
      ? askByRequest(turn, record, container, kind, probe)
      : askByConnection(turn, record, container, kind, probe)
  if (!asked.answer) return waitForAnswer(turn, asked.record, container.name, kind)
  return digest(turn, asked.record, container, kind, asked.answer, asked.steady)
}

const runningContainer = (record: PodRecord, name: string): ContainerRecord | undefined =>
  record.runtime.containers.find((container) => container.name === name && container.state === 'running')

function waitForAnswer(turn: Turn, record: PodRecord, name: string, kind: ProbeKind): PodRecord {
  const key = probeKey(kind, name)
  return withWorker(record, key, { ...record.probes[key]!, askedAt: turn.at.now })
}

function headersOf(probe: Probe): readonly (readonly [string, string])[] {
  const own = (probe.httpGet?.httpHeaders ?? []).map(({ name, value }) => [name, value] as const)
  const has = (header: string) => own.some(([name]) => name.toLowerCase() === header)
  return [
    ...own,
    ...(has('user-agent') ? [] : [USER_AGENT]),
    ...(has('accept') ? [] : [['Accept', '*/*'] as const]),
    ['Connection', 'close'],
  ]
}

function askByRequest(turn: Turn, record: PodRecord, container: Container, kind: ProbeKind, probe: Probe): Asked {
  const { path = '/', port: wanted, scheme = 'HTTP', host } = probe.httpGet!
  const port = portNumber(container, wanted)
  if (port === undefined) return { record, answer: notANumber(wanted), steady: false }
  const ip = host || addressOf(turn, record)
  const request = {
    method: 'GET',
    path,
    headers: headersOf(probe),
    body: '',
    remote: `${turn.machine.identity.address}:${40_000 + (turn.at.now % 20_000)}`,
    local: `${ip}:${port}`,
  }
  const { record: asked, answer, steady } = askPod(turn, record, port, request)
  const url = `${scheme.toLowerCase()}://${ip}:${port}${path}`
  if (isFetchFailure(answer))
    return {
      record: asked,
      answer: failure(`Get "${url}": dial tcp ${ip}:${port}: connect: connection refused`),
      steady,
    }
  const judged = judge(answer.code)
  const delay = answer.after ?? 0
  if (delay === 0) return { record: asked, answer: judged, steady }
  const late = delay > timeoutOf(probe)
  const told = late
    ? failure(`Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`)
    : judged
  answerLater(turn, record, container.name, kind, turn.at.now + Math.min(delay, timeoutOf(probe)), told)
  return { record: asked, answer: undefined, steady: false }
}

const judge = (code: number): ProbeAnswer =>
  code >= 200 && code < 400 ? SUCCESS : failure(`HTTP probe failed with statuscode: ${code}`)

const TITLE: Readonly<Record<ProbeKind, string>> = { liveness: 'Liveness', readiness: 'Readiness', startup: 'Startup' }

function complain(turn: Turn, record: PodRecord, name: string, kind: ProbeKind, { result, output }: ProbeAnswer): void {
  const what = result === 'unknown' ? 'errored and resulted in unknown state' : 'failed'
  recordEvent(
    turn,
    record.pod,
    'Warning',
    'Unhealthy',
    `${TITLE[kind]} probe ${what}: ${output}`,
    fieldPathOf(record.pod, name),
  )
}

/** Applies a probe result: records the Event, schedules the next probe, and updates readiness or triggers a restart. */
export function digest(
  turn: Turn,
  record: PodRecord,
  container: Container,
  kind: ProbeKind,
  answer: ProbeAnswer,
  steady: boolean,
): PodRecord {
  const { name } = container
  const key = probeKey(kind, name)
  const before = record.probes[key]!
  const probe = probeOf(container, kind)!
  if (answer.result !== 'success') complain(turn, record, name, kind, answer)
  const worker =
    answer.result === 'unknown'
      ? { ...before, askedAt: null }
      : answered(before, probe, kind, answer.result === 'success')
  const rests = steady && answer.result === 'success' && worker.result === 'success'
  const kept = withWorker(record, key, worker)
  const scheduled =
    rests || worker.onHold ? kept : schedule(turn, kept, kind, name, nextBeat(worker, probe, turn.at.now))
  return worker.result === before.result ? scheduled : resultChanged(turn, scheduled, container, kind)
}

function resultChanged(turn: Turn, record: PodRecord, container: Container, kind: ProbeKind): PodRecord {
  const told = kind === 'liveness' ? record : tellStatus(turn, record, withResult(turn, record, container, kind))
  const isTrouble = record.worker.phase === 'syncing'
  return isTrouble ? wake(turn, told) : told
}

/** Updates only one container's `ready` or `started` and the readiness conditions, ahead of the next sync. */
function withResult(turn: Turn, record: PodRecord, container: Container, kind: ProbeKind): PodRecord['status'] {
  const change = (status: ContainerStatus): ContainerStatus => {
    if (status.name !== container.name) return status
    if (kind === 'startup')
      return { ...status, started: record.probes[probeKey(kind, container.name)]!.result === 'success' }
    const ready = (status.started ?? false) && isReady(record.probes, container, status.containerID)
    return ready === status.ready ? status : { ...status, ready }
  }
  const { status } = record
  const regular = status.containerStatuses?.map(change) ?? []
  const inits = status.initContainerStatuses?.map(change)
  const changed = { ...status, containerStatuses: regular, ...(inits && { initContainerStatuses: inits }) }
  if (kind === 'startup') return changed
  const now = timestamp(turn.at.now)
  const { generation } = record.pod.metadata
  const observed = Math.min(status.observedGeneration ?? 1, generation ?? 1)
  const containers = containersReady(record.pod, inits ?? [], regular, status.phase as Phase)
  let conditions = withCondition(
    status.conditions ?? [],
    podReady(record.pod, status.conditions ?? [], containers),
    observed,
    now,
  )
  conditions = withCondition(conditions, containers, observed, now)
  return { ...changed, conditions }
}

/** Handles an exec probe that exited before its timeout. */
export function onProbeProcessEnded(
  turn: Turn,
  record: PodRecord,
  running: ContainerRecord,
  instance: Process,
  code: number,
  output: string,
): PodRecord {
  if (instance.purpose.is !== 'probe') return record
  const kind = instance.purpose.probe
  const worker = record.probes[probeKey(kind, running.name)]
  const container = containerNamed(record.pod, running.name)
  if (!container || !worker || worker.askedAt === null) return record
  return digest(turn, record, container, kind, code === 0 ? SUCCESS : failure(output), !instance.askedTime)
}

export function onProbeAnswered(
  turn: Turn,
  record: PodRecord,
  name: string,
  kind: ProbeKind,
  askedAt: Millis,
  answer: ProbeAnswer,
): PodRecord {
  const worker = record.probes[probeKey(kind, name)]
  const container = containerNamed(record.pod, name)
  if (!container || worker?.askedAt !== askedAt) return record
  const id = containerIdIn(record.pod, name, worker.containerId)
  const running = containerById(record.runtime, id)
  const given = running ? { ...record, processes: withoutProcess(record.processes, probeProcess(id, kind)) } : record
  return digest(turn, given, container, kind, answer, false)
}
