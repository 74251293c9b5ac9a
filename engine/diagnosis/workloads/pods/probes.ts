/** Why a probe fails: it is compared with what the program listens on and answers. */

import type { FieldPath } from '../../../api/pod-template.ts'
import type { Event } from '../../../api/types.generated.ts'
import { secondsAllowedBy } from '../../../kinds/core/pod/lifecycle.ts'
import { portNumber } from '../../../node/kubelet/kuberuntime/container-ports.ts'
import { isCertainlyRefusedLogin } from '../../applications/complaints.ts'
import { killsOf } from '../../lookup/container-kills.ts'
import type { ProbeCause, ProbeField } from '../../model/causes/workloads.ts'
import type { Link } from '../../model/chain.ts'
import type { ProbeFaultType } from '../../readiness/container-fault.ts'
import { parseExecFailure, parseProbeFailure } from '../../reports/container-failures.ts'
import { symptomsIn } from '../../reports/symptoms.ts'
import {
  containerLink,
  containerWarnings,
  listeningPorts,
  machineOf,
  type PodContainer,
  podDescriptionShows,
  revealsSecret,
} from './pod-container.ts'
import { lacksPath, requiresTls } from './served-paths.ts'

export const PROBE_FIELDS: Readonly<Record<ProbeFaultType, ProbeField>> = {
  'startup-probe': 'startupProbe',
  'liveness-probe': 'livenessProbe',
  'readiness-probe': 'readinessProbe',
}

/** The Events about failures of one probe, the latest first. */
export const probeWarnings = (subject: PodContainer, type: ProbeFaultType): readonly Event[] =>
  containerWarnings(subject).filter(
    ({ reason, message = '' }) => reason === 'Unhealthy' && symptomsIn(message).has(type),
  )

/** The probe for which the kubelet has last restarted the container. The kubelet drops Events in a long series of restarts. */
export function restartingProbe({ world, pod, container }: PodContainer): ProbeFaultType | undefined {
  const reason = killsOf(world, pod, container.name).at(-1)?.reason
  return reason === 'change' ? undefined : reason
}

interface ProbeFinding {
  readonly cause: ProbeCause
  /** It starts at the probe. */
  readonly field: FieldPath
  readonly shows: string
}

function commandFinding(
  subject: PodContainer,
  probe: ProbeField,
  command: readonly string[],
  message: string,
): ProbeFinding {
  const container = subject.container.name
  const field = ['exec', 'command']
  const notStarted = parseExecFailure(message, machineOf(subject.world, subject.pod)?.notices)
  if (notStarted?.type === 'not-found')
    return {
      cause: { type: 'probe-command-not-found', container, probe, executable: notStarted.executable },
      field,
      shows: notStarted.text,
    }
  const printed = parseProbeFailure(message).text.trim().split('\n').at(-1)
  const output = printed && !revealsSecret(subject, printed) ? printed : undefined
  const cause = { type: 'probe-command-fails', container, probe, command: command.join(' '), output } as const
  const isLoginRefused = isCertainlyRefusedLogin(printed ?? '')
  return { cause: { ...cause, ...(isLoginRefused && { isLoginRefused }) }, field, shows: output ?? 'Unhealthy' }
}

function probeFinding(subject: PodContainer, probe: ProbeField, message: string): ProbeFinding | undefined {
  const settings = subject.container[probe]!
  const about = { container: subject.container.name, probe }
  const failure = parseProbeFailure(message)
  const shows = failure.text
  const timeout = {
    cause: { ...about, type: 'probe-times-out', seconds: settings.timeoutSeconds ?? 1 },
    field: ['timeoutSeconds'],
    shows,
  } as const
  if (settings.exec)
    return failure.type === 'timeout' ? timeout : commandFinding(subject, probe, settings.exec.command ?? [], message)

  const handler = (['httpGet', 'tcpSocket', 'grpc'] as const).find((name) => settings[name])
  if (!handler) return undefined
  const field = [handler, 'port']
  const written = settings[handler]!.port
  const port = portNumber(subject.container, written)
  if (port === undefined) {
    const portNames = (subject.container.ports ?? []).flatMap(({ name }) => name ?? [])
    return { cause: { ...about, type: 'probe-port-name-unknown', port: String(written), portNames }, field, shows }
  }
  const isPlainToTls =
    failure.type === 'status' &&
    failure.status === 400 &&
    settings.httpGet?.scheme !== 'HTTPS' &&
    requiresTls(subject, port)
  if (isPlainToTls || failure.type === 'lacks-tls') {
    const served = isPlainToTls ? 'HTTPS' : 'HTTP'
    return { cause: { ...about, type: 'probe-wrong-scheme', port, served }, field: [handler, 'scheme'], shows }
  }
  if (failure.type === 'status') {
    const { status } = failure
    const path = settings.httpGet?.path ?? '/'
    const cause: ProbeCause =
      status === 404
        ? { ...about, type: 'probe-path-not-found', path }
        : { ...about, type: 'probe-gets-error-status', path, status }
    return { cause, field: [handler, 'path'], shows }
  }
  if (failure.type === 'other' || settings.httpGet?.host || settings.tcpSocket?.host) return undefined
  const listening = listeningPorts(subject)
  if (listening.length > 0 && !listening.includes(port)) {
    const { path, scheme, httpHeaders = [] } = settings.httpGet ?? {}
    const isPlain = path?.startsWith('/') && scheme !== 'HTTPS' && httpHeaders.length === 0
    const missing =
      path && isPlain && listening.every((open) => lacksPath(subject, open, path)) ? { missingPath: path } : {}
    return { cause: { ...about, type: 'probe-wrong-port', port, listening, ...missing }, field, shows }
  }
  if (failure.type === 'timeout') return timeout
  if (probe === 'readinessProbe') return { cause: { ...about, type: 'probe-finds-no-listener', port }, field, shows }
  return {
    cause: { ...about, type: 'probe-ends-slow-start', port, seconds: secondsAllowedBy(settings) },
    field: [],
    shows,
  }
}

/** Undefined if the Events do not show why the probe fails. */
export function probeLink(subject: PodContainer, type: ProbeFaultType): Link | undefined {
  const probe = PROBE_FIELDS[type]
  const [latest] = probeWarnings(subject, type)
  const finding = latest && probeFinding(subject, probe, latest.message ?? '')
  return (
    finding &&
    containerLink(subject, finding.cause, [probe, ...finding.field], [podDescriptionShows(subject.pod, finding.shows)])
  )
}

/** Whether a program that is still starting would make the probe fail in this way too. */
export function mayPassLater({ cause }: Link): boolean {
  if (cause.type === 'probe-gets-error-status') return cause.status >= 500
  return ['probe-finds-no-listener', 'probe-ends-slow-start', 'probe-command-fails', 'probe-times-out'].includes(
    cause.type,
  )
}
