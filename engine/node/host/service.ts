/**
 * The services of a machine that an administrator may start and stop, as systemd keeps them. A machine whose services nobody ever touched
 * keeps nothing of it: they run, and have done so since it was switched on.
 */
import type { Millis } from '../../std/time.ts'
import type { Machine } from '../slice.ts'
import type { Runtimes } from './runtimes.ts'

export type ServiceName = 'kubelet' | 'containerd'

export interface Service {
  /** Whether it is started with the machine. */
  readonly enabled: boolean
  /** Whether it is to run. */
  readonly wanted: boolean
  /** Since when it runs or not, or fails. */
  readonly since: Millis
  /** Why it ends right after each start. It is started again every ten seconds. */
  readonly problem?: string
  /** It runs, and nobody answers where it looks for the API server. */
  readonly deaf?: string
  /** It runs, and waits for the certificate that it asked for under this name. */
  readonly asked?: string
  /** The runtimes that containerd knew of when it started, if anybody has told it since the machine was set up. */
  readonly runtimes?: Runtimes
}

/** What happened to a service. */
export interface ServiceEvent {
  readonly at: Millis
  readonly service: ServiceName
  readonly became: 'started' | 'stopped' | 'failing'
  readonly why?: string
}

export interface Services extends Readonly<Record<ServiceName, Service>> {
  /** Another boot has begun when the machine has another. */
  readonly bootId: string
  /** Oldest first. */
  readonly history: readonly ServiceEvent[]
}

export function servicesOf({ services, identity, kubelet, bare }: Machine): Services {
  if (services) return services
  const since = kubelet.startedAt
  const service: Service = { enabled: true, wanted: true, since }
  const began = (name: ServiceName): ServiceEvent => ({ at: since, service: name, became: 'started' })
  return {
    bootId: identity.bootId,
    kubelet: service,
    containerd: service,
    history: [began('containerd'), ...(bare ? [] : [began('kubelet')])],
  }
}

export const isUp = ({ wanted, problem }: Service): boolean => wanted && problem === undefined

/** As much as a journal remembers. */
const MOST_EVENTS = 200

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
      ...services.history.slice(-MOST_EVENTS),
      { at: service.since, service: name, became, ...(service.problem && { why: service.problem }) },
    ],
  }),
})

/** How long systemd waits before it starts a kubelet again. */
export const RESTARTED_AFTER: Millis = 10_000
