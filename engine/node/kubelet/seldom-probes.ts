/**
 * Exec, TCP and gRPC probes, and probe results that arrive asynchronously.
 *
 * Upstream: pkg/probe/{exec,tcp}, pkg/kubelet/prober/prober.go
 * Left out: the `service` field of gRPC probes.
 */
import type { Container, Probe } from '../../api/types.generated.ts'
import { HEALTH_CHECK, healthIn } from '../../images/grpc-health.ts'
import { isFetchFailure } from '../../images/program.ts'
import { formatDuration } from '../../std/duration.ts'
import { hexId } from '../../std/hex-id.ts'
import type { ContainerRecord } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import { portNumber } from './container-ports.ts'
import { askPod, execute } from './container-process.ts'
import { listenerOn } from './local-request.ts'
import type { PodRecord } from './pod-record.ts'
import {
  type Asked,
  addressOf,
  answerLater,
  failure,
  notANumber,
  SUCCESS,
  timeoutOf,
  USER_AGENT,
  unknown,
} from './probe-answer.ts'
import type { ProbeKind } from './probe-worker.ts'

export const probeProcess = (container: string, kind: ProbeKind): string => `${container} ${kind} probe`

export function askByCommand(
  turn: Turn,
  record: PodRecord,
  running: ContainerRecord,
  kind: ProbeKind,
  probe: Probe,
): Asked {
  const command = probe.exec?.command ?? []
  const { now } = turn.at
  const deadline = now + timeoutOf(probe)
  const purpose = { is: 'probe', probe: kind, deadline } as const
  const begun = execute(turn, record, running, probeProcess(running.id, kind), purpose, command)
  if ('problem' in begun) {
    const id = hexId(turn.at.draw, 'exec', running.id, now)
    const output = `rpc error: code = Unknown desc = failed to exec in container: failed to start exec "${id}": OCI runtime exec failed: exec failed: unable to start container process: ${begun.problem}`
    return { record, answer: unknown(output), steady: false }
  }
  const late = `command timed out: "${command.join(' ')}" timed out after ${formatDuration(timeoutOf(probe))}`
  answerLater(turn, record, running.name, kind, deadline, failure(late))
  return { record: begun, answer: undefined, steady: false }
}

export function askByConnection(
  turn: Turn,
  record: PodRecord,
  container: Container,
  kind: ProbeKind,
  probe: Probe,
): Asked {
  if (probe.grpc) return askForHealth(turn, record, container.name, kind, probe)
  const wanted = probe.tcpSocket?.port ?? 0
  const port = portNumber(container, wanted)
  if (port === undefined) return { record, answer: notANumber(wanted), steady: false }
  if (listenerOn(record, port)) return { record, answer: SUCCESS, steady: true }
  const ip = probe.tcpSocket?.host || addressOf(turn, record)
  return { record, answer: failure(`dial tcp ${ip}:${port}: connect: connection refused`), steady: true }
}

/** A server that does not speak gRPC fails the probe by timing out. */
function askForHealth(turn: Turn, record: PodRecord, name: string, kind: ProbeKind, probe: Probe): Asked {
  const { port } = probe.grpc!
  const address = `${addressOf(turn, record)}:${port}`
  const {
    record: asked,
    answer,
    steady,
  } = askPod(turn, record, port, {
    method: 'POST',
    path: HEALTH_CHECK,
    headers: [USER_AGENT, ['Content-Type', 'application/grpc']],
    body: '',
    remote: `${turn.machine.identity.address}:40000`,
    local: address,
  })
  const health = isFetchFailure(answer) ? undefined : healthIn(answer)
  if (health === 'SERVING') return { record: asked, answer: SUCCESS, steady }
  if (health) return { record: asked, answer: failure(`service unhealthy (responded with "${health}")`), steady }
  const patience = timeoutOf(probe)
  const late = `timeout: failed to connect service "${address}" within ${formatDuration(patience)}: context deadline exceeded`
  answerLater(turn, record, name, kind, turn.at.now + patience, failure(late))
  return { record: asked, answer: undefined, steady: false }
}
