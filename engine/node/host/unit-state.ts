/**
 * The systemd state of the kubelet and containerd. It is stored only after the first change; until then both have been
 * running since boot.
 */
import type { Millis } from '../../std/time.ts'
import type { Machine } from '../machine-state.ts'
import type { Runtimes } from './runtime-handlers.ts'

export type ServiceName = 'kubelet' | 'containerd'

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
}

export interface ServiceEvent {
  readonly at: Millis
  readonly service: ServiceName
  readonly became: 'started' | 'stopped' | 'failing'
  readonly why?: string
}

export interface Services extends Readonly<Record<ServiceName, Service>> {
  /** Detects a reboot when compared with the machine's boot ID. */
  readonly bootId: string
  /** Oldest first. */
  readonly history: readonly ServiceEvent[]
}

export function servicesOf({ services, identity, kubelet, bare }: Machine): Services {
  if (services) return services
  const since = kubelet.startedAt
  const service: Service = { enabled: true, wanted: true, since }
  const startEvent = (name: ServiceName): ServiceEvent => ({ at: since, service: name, became: 'started' })
  return {
    bootId: identity.bootId,
    kubelet: service,
    containerd: service,
    history: [startEvent('containerd'), ...(bare ? [] : [startEvent('kubelet')])],
  }
}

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
