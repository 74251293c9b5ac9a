/** Ends the probes that are in flight when their container exits or their Pod is deleted. From v1.37 on, an exec probe survives the deletion. */
import type { Container, Probe } from '../../../api/types.generated.ts'
import type { Millis } from '../../../std/time.ts'
import { type NodeContext, scheduleAfter } from '../../node-context.ts'
import { type ContainerRecord, statusContainerId } from '../../runtime/cri.ts'
import { portNumber } from '../kuberuntime/container-ports.ts'
import type { PodRecord } from '../pod-record.ts'
import { addressOf, CANCELED, failureResult, probeSourceOf, probeUrl } from './results.ts'
import { probesIn } from './schedule.ts'
import type { ProbeResult } from './worker.ts'

interface ProbeInFlight {
  readonly container: Container
  readonly probe: Probe
  readonly containerId: string
  readonly startedAt: Millis
}

function endProbes(
  ctx: NodeContext,
  record: PodRecord,
  resultOf: (inFlight: ProbeInFlight) => ProbeResult | undefined,
): void {
  for (const { container, kind, key, probe } of probesIn(record)) {
    const { containerId = '', probeStartedAt: startedAt = null } = record.probes[key] ?? {}
    if (startedAt === null) continue
    const result = resultOf({ container, probe, containerId, startedAt })
    const target = { pod: record.pod.metadata.uid, container: container.name, probe: kind }
    if (result) scheduleAfter(ctx, 0, { type: 'probe/finished', ...target, startedAt, result })
  }
}

/** The command of an exec probe is killed with its container. A connection that the server has not read from is reset. */
export function failProbesInFlight(ctx: NodeContext, record: PodRecord, exited: ContainerRecord): void {
  endProbes(ctx, record, ({ container, probe: { exec, httpGet }, containerId, startedAt }) => {
    if (container.name !== exited.name || containerId !== statusContainerId(exited)) return undefined
    if (exec) return failureResult('')
    const port = httpGet && portNumber(container, httpGet.port)
    if (!httpGet || port === undefined || httpGet.host) return undefined
    const connection = `${probeSourceOf(ctx, record, startedAt)}->${addressOf(ctx, record)}:${port}`
    const error = exited.hungUntil === undefined ? 'EOF' : `read tcp ${connection}: read: connection reset by peer`
    return failureResult(`Get "${probeUrl(ctx, record, httpGet, port)}": ${error}`)
  })
}

export const cancelExecProbes = (ctx: NodeContext, record: PodRecord): void =>
  endProbes(ctx, record, ({ probe }) => probe.exec && CANCELED)
