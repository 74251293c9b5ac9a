/**
 * Exec, TCP and gRPC probes, and probe results that arrive asynchronously.
 *
 * Upstream: pkg/probe/{exec,tcp}, pkg/kubelet/prober/prober.go
 */

import type { Container, Probe } from '../../../api/types.generated.ts'
import { HEALTH_CHECK, servingStatusOf, UNKNOWN_SERVICE } from '../../../images/grpc-health.ts'
import { isFetchFailure } from '../../../images/program.ts'
import { containerIdIn } from '../../../kinds/core/pod/derived-names.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { HttpRequest } from '../../../std/http.ts'
import type { Millis } from '../../../std/time.ts'
import { delayToPod } from '../../active-faults.ts'
import type { NodeContext } from '../../node-context.ts'
import { containerById } from '../../runtime/cri.ts'
import { expandReferences } from '../envvars/expansion.ts'
import { portNumber } from '../kuberuntime/container-ports.ts'
import { execInContainer, sendToPod } from '../kuberuntime/container-process.ts'
import { probeOverload } from '../kuberuntime/throttle-process.ts'
import type { PodRecord } from '../pod-record.ts'
import { kubeletHas, userAgentOf } from '../release.ts'
import { connectFromKubelet, connectionError } from './kubelet-request.ts'
import {
  addressOf,
  CANCELED,
  EXEC_IN_EXITED,
  execStartError,
  failureResult,
  invalidPortResult,
  type ProbeAttempt,
  SUCCESS,
  scheduleProbeResult,
  sourceAddressOf,
  timeoutOf,
  unknownResult,
} from './results.ts'
import { type ProbeKind, type ProbeResult, probeKey } from './worker.ts'

export const probeProcess = (container: string, kind: ProbeKind): string => `${container} ${kind} probe`

/** Commands that look for a file, a process or an open port. A hung application still has all of those. */
const PASSIVE_COMMAND =
  /^(?:\/usr)?(?:\/bin\/)?(?:cat|ls|stat|test|\[\[?|grep|pgrep|pidof|ps|kill -0|nc -v?zv?|echo|true|exit)(?:\s|$)/

/** The probe of a stand-in cannot run. Any command that is not passive is assumed to ask the application. */
export function mayNoticeHang(argv: readonly string[]): boolean {
  const script = argv
    .join(' ')
    .replace(/^\S*sh -\w*c /, '')
    .replaceAll('>&', '>')
  return script.split(/[;&|(`\n]/).some((command) => command.trim() !== '' && !PASSIVE_COMMAND.test(command.trim()))
}

/** Only variables with a literal value are expanded in the command of a probe. */
const commandOf = ({ env = [] }: Container, { exec }: Probe): readonly string[] =>
  (exec?.command ?? []).map((word) =>
    expandReferences(word, (name) => {
      const variable = env.findLast((one) => one.name === name)
      return variable && (variable.value ?? '')
    }),
  )

export function runExecProbe(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  kind: ProbeKind,
  probe: Probe,
): ProbeAttempt {
  const isDeleted = record.pod.metadata.deletionTimestamp !== undefined
  if (isDeleted && !kubeletHas(ctx.machine, 'exec-probes-during-termination'))
    return { record, result: CANCELED, isRepeatable: false }
  const { containerId } = record.probes[probeKey(kind, container.name)]!
  const running = containerById(record.runtime, containerIdIn(record.pod, container.name, containerId))
  if (running?.state !== 'running') return { record, result: unknownResult(EXEC_IN_EXITED), isRepeatable: false }
  const overload = probeOverload(record, running.id)
  if (overload) return { record, result: failureResult(overload), isRepeatable: false }
  const command = commandOf(container, probe)
  const { now } = ctx.env
  const deadline = now + timeoutOf(probe)
  const purpose = { kind: 'probe', probe: kind, deadline } as const
  const waitsForHang = running.standIn !== undefined && (running.hungUntil ?? 0) > deadline && mayNoticeHang(command)
  const execution = waitsForHang
    ? record
    : execInContainer(ctx, record, running, probeProcess(running.id, kind), purpose, command)
  if ('problem' in execution)
    return { record, result: unknownResult(execStartError(ctx, running.id, execution.problem)), isRepeatable: false }
  const timeoutMessage = `command timed out: "${command.join(' ')}" timed out after ${formatDuration(timeoutOf(probe))}`
  scheduleProbeResult(ctx, record, running.name, kind, deadline, failureResult(timeoutMessage))
  return { record: execution, result: undefined, isRepeatable: false }
}

export function runSocketProbe(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  kind: ProbeKind,
  probe: Probe,
): ProbeAttempt {
  if (probe.grpc) return runGrpcProbe(ctx, record, container.name, kind, probe)
  const portRef = probe.tcpSocket?.port ?? 0
  const port = portNumber(container, portRef)
  if (port === undefined) return { record, result: invalidPortResult(ctx, portRef), isRepeatable: false }
  const ip = probe.tcpSocket?.host || addressOf(ctx, record)
  if (delayToPod(ctx.env.faults, record.pod.metadata.uid) > timeoutOf(probe)) {
    const timedOut = failureResult(`dial tcp ${ip}:${port}: i/o timeout`)
    scheduleProbeResult(ctx, record, container.name, kind, ctx.env.now + timeoutOf(probe), timedOut)
    return { record, result: undefined, isRepeatable: false }
  }
  const target = { host: probe.tcpSocket?.host, port }
  const { failure, isRepeatable } = connectFromKubelet(ctx, record, target)
  return {
    record,
    result: failure ? failureResult(connectionError(ctx, record, target, failure)) : SUCCESS,
    isRepeatable,
  }
}

const NOT_FOUND = 'error: health rpc probe failed: rpc error: code = NotFound desc = unknown service'

/** The times after the start of a probe at which gRPC dials again. Its back-off starts at 1 s and grows by 60 %. */
const REDIALS: readonly Millis[] = [1000, 2600, 5160, 9256, 15_810, 26_295]

/** Not a result: the probe that is in flight dials again. */
export const REDIAL: ProbeResult = unknownResult('redial')

/** A server that does not speak gRPC fails the probe by timing out. One that starts listening in time passes it. */
export function runGrpcProbe(
  ctx: NodeContext,
  record: PodRecord,
  name: string,
  kind: ProbeKind,
  probe: Probe,
  startedAt: Millis = ctx.env.now,
): ProbeAttempt {
  const { port, service } = probe.grpc!
  const address = `${addressOf(ctx, record)}:${port}`
  const request: HttpRequest = {
    method: 'POST',
    path: HEALTH_CHECK,
    headers: [
      ['User-Agent', userAgentOf(ctx.machine, 'probe')],
      ['Content-Type', 'application/grpc'],
    ],
    body: service ?? '',
    remote: `${sourceAddressOf(ctx, record)}:40000`,
    local: address,
  }
  const { record: updated, response, isRepeatable } = sendToPod(ctx, record, port, request, addressOf(ctx, record))
  const isLate = (response.after ?? 0) + delayToPod(ctx.env.faults, record.pod.metadata.uid) > timeoutOf(probe)
  const health = isFetchFailure(response) || isLate ? undefined : servingStatusOf(response)
  if (health === 'SERVING') return { record: updated, result: SUCCESS, isRepeatable }
  if (health === UNKNOWN_SERVICE) return { record: updated, result: failureResult(NOT_FOUND), isRepeatable }
  if (health)
    return { record: updated, result: failureResult(`service unhealthy (responded with "${health}")`), isRepeatable }
  const timeout = timeoutOf(probe)
  const timeoutMessage = `timeout: failed to connect service "${address}" within ${formatDuration(timeout)}: context deadline exceeded`
  const redial = isFetchFailure(response) && REDIALS.find((after) => startedAt + after > ctx.env.now && after < timeout)
  const result = redial ? REDIAL : failureResult(timeoutMessage)
  scheduleProbeResult(ctx, record, name, kind, startedAt + (redial || timeout), result, startedAt)
  return { record: updated, result: undefined, isRepeatable: false }
}
