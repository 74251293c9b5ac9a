/** Probe results, and the helpers that the HTTP, TCP, gRPC and exec probes share. */

import type { HTTPGetAction, HTTPHeader, Probe } from '../../../api/types.generated.ts'
import { hexId } from '../../../std/hex-id.ts'
import type { Millis } from '../../../std/time.ts'
import { gatewayOf } from '../../network/cni/flannel.ts'
import { type NodeContext, scheduleAt } from '../../node-context.ts'
import { readySandbox } from '../../runtime/cri.ts'
import type { PodRecord } from '../pod-record.ts'
import { unknownPortError } from '../release.ts'
import type { ProbeKind, ProbeResult } from './worker.ts'

export const timeoutOf = (probe: Probe): Millis => (probe.timeoutSeconds ?? 1) * 1000

export interface ProbeAttempt {
  readonly record: PodRecord
  /** Undefined if the result arrives later. */
  readonly result: ProbeResult | undefined
  /** Whether the same probe would give the same result until something changes in the Pod. */
  readonly isRepeatable: boolean
}

export const addressOf = (ctx: NodeContext, record: PodRecord): string =>
  readySandbox(record.runtime)?.ip || ctx.machine.identity.address

/** The address from which the kubelet connects to a Pod: that of the Pod's bridge, or else the node's. */
export function sourceAddressOf({ machine: { network, identity } }: NodeContext, { pod }: PodRecord): string {
  const { podCidr, calico } = network
  return podCidr === undefined || calico || pod.spec.hostNetwork ? identity.address : gatewayOf(podCidr)
}

/** The kubelet's end of the connection for an HTTP probe. */
export const probeSourceOf = (ctx: NodeContext, record: PodRecord, startedAt: Millis): string =>
  `${sourceAddressOf(ctx, record)}:${40_000 + (startedAt % 20_000)}`

export const unknownResult = (output: string): ProbeResult => ({ result: 'unknown', output })
export const failureResult = (output: string): ProbeResult => ({ result: 'failure', output })
export const SUCCESS: ProbeResult = { result: 'success', output: '' }

/** Before v1.37, deletion cancels the context with which the probe workers call the runtime. */
export const CANCELED = unknownResult('rpc error: code = Canceled desc = context canceled')

export function scheduleProbeResult(
  ctx: NodeContext,
  record: PodRecord,
  name: string,
  kind: ProbeKind,
  when: Millis,
  result: ProbeResult,
  startedAt: Millis = ctx.env.now,
): void {
  const { uid } = record.pod.metadata
  scheduleAt(ctx, when, {
    type: 'probe/finished',
    pod: uid,
    container: name,
    probe: kind,
    startedAt,
    result,
  })
}

/** The path of an httpGet probe or hook, which may be written without its leading slash. */
export const requestPath = (ctx: NodeContext, path = '/'): string =>
  path.startsWith('/') || ctx.env.cluster?.().isReplayingWith('relative-probe-paths') ? path : `/${path}`

export const probeUrl = (
  ctx: NodeContext,
  record: PodRecord,
  { scheme = 'HTTP', host, path }: HTTPGetAction,
  port: number,
): string => `${scheme.toLowerCase()}://${host || addressOf(ctx, record)}:${port}${requestPath(ctx, path)}`

type Header = readonly [name: string, value: string]

/** The headers of an httpGet probe or hook. Those in the spec replace the defaults, and an empty Accept is not sent. */
export function requestHeaders(
  fromSpec: readonly HTTPHeader[] | undefined,
  userAgent: string,
  transport: Header,
): readonly Header[] {
  const defaults: readonly Header[] = [['User-Agent', userAgent], ['Accept', '*/*'], transport]
  if (!fromSpec) return defaults
  const headers = fromSpec.map(({ name, value }): Header => [name, value])
  return [
    ...headers.filter(([name, value]) => value !== '' || name.toLowerCase() !== 'accept'),
    ...defaults.filter(([header]) => !headers.some(([name]) => name.toLowerCase() === header.toLowerCase())),
  ]
}

export const EXEC_IN_EXITED =
  'rpc error: code = Unknown desc = failed to exec in container: container is in CONTAINER_EXITED state'

/** containerd's error for a command that cannot be started in a container. */
export const execStartError = (ctx: NodeContext, container: string, problem: string): string =>
  `rpc error: code = Unknown desc = failed to exec in container: failed to start exec "${hexId(ctx.env.draw, 'exec', container, ctx.env.now)}": OCI runtime exec failed: exec failed: unable to start container process: ${problem}`

export const invalidPortResult = ({ machine }: NodeContext, port: string | number): ProbeResult =>
  unknownResult(unknownPortError(machine, port))
