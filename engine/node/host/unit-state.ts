/**
 * The systemd state of the kubelet and the container runtimes. It is stored only after the first change; until then the
 * services have been running since boot.
 */
import type { Millis } from '../../std/time.ts'
import type { Machine } from '../machine-state.ts'
import { runtimeOf } from '../runtime/runtimes.ts'
import type { Runtimes } from './runtime-handlers.ts'
import { RUNTIME_SERVICES, type ServiceName } from './units.ts'

export type { ServiceName }

export interface Service {
  /** Whether the service starts at boot. */
  readonly enabled: boolean
  /** Whether the service should be running. */
  readonly wanted: boolean
  /** The time of the last state change. */
  readonly since: Millis
  /** The error that makes the service exit at startup. systemd restarts it every ten seconds. */
  readonly problem?: string
  /** The dial error of a running kubelet that cannot reach the API server. */
  readonly deaf?: string
  /** The name of the CertificateSigningRequest that a bootstrapping kubelet is waiting for. */
  readonly asked?: string
  /** The runtime handlers that containerd read at its last start. */
  readonly runtimes?: Runtimes
  /** Whether containerd's CRI plugin was disabled at its last start. */
  readonly criDisabled?: boolean
}

export interface ServiceEvent {
  readonly at: Millis
  readonly service: ServiceName
  readonly became: 'started' | 'stopped' | 'failing'
  readonly why?: string
}

export interface Services extends Readonly<Partial<Record<ServiceName, Service>>> {
  readonly kubelet: Service
  readonly containerd: Service
  /** Detects a reboot when compared with the machine's boot ID. */
  readonly bootId: string
  /** Oldest first. */
  readonly history: readonly ServiceEvent[]
}

const NEVER_STARTED: Service = { enabled: false, wanted: false, since: 0 }

export function servicesOf(machine: Machine): Services {
  const { services, identity, kubelet, bare } = machine
  if (services) return services
  const since = kubelet.startedAt
  const service: Service = { enabled: true, wanted: true, since }
  const startEvent = (name: ServiceName): ServiceEvent => ({ at: since, service: name, became: 'started' })
  const started = RUNTIME_SERVICES[runtimeOf(machine)]
  return {
    bootId: identity.bootId,
    kubelet: service,
    containerd: NEVER_STARTED,
    ...Object.fromEntries(started.map((name) => [name, service])),
    history: [...started.map(startEvent), ...(bare ? [] : [startEvent('kubelet')])],
  }
}

export const serviceOn = (machine: Machine, name: ServiceName): Service => servicesOf(machine)[name] ?? NEVER_STARTED

export const isUp = ({ wanted, problem }: Service): boolean => wanted && problem === undefined

const MAX_HISTORY = 200

export const withService = (
  services: Services,
  name: ServiceName,
  service: Service,
  became?: ServiceEvent['became'],
): Services => ({
  ...services,
  [name]: service,
  ...(became && {
    history: [
      ...services.history.slice(-MAX_HISTORY),
      { at: service.since, service: name, became, ...(service.problem && { why: service.problem }) },
    ],
  }),
})

/** The RestartSec of the kubelet unit. */
export const RESTART_DELAY: Millis = 10_000
