/**
 * The systemd state of the kubelet and the container runtimes. It is stored only after the first change; until then the
 * services have been running since boot.
 */

import type { Millis } from '../../std/time.ts'
import type { Machine } from '../machine-state.ts'
import { runtimeOf } from '../runtime/runtimes.ts'
import type { Service, ServiceEvent, Services } from './services-state.ts'
import { RUNTIME_SERVICES, type ServiceName } from './units.ts'

export type { ServiceName }

const NEVER_STARTED: Service = { enabled: false, shouldRun: false, since: 0 }

export function servicesOf(machine: Machine): Services {
  const { services, identity, kubelet, bare } = machine
  if (services) return services
  const since = kubelet.startedAt
  const service: Service = { enabled: true, shouldRun: true, since }
  const startEvent = (name: ServiceName): ServiceEvent => ({ at: since, service: name, newState: 'started' })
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

export const isUp = ({ shouldRun, problem }: Service): boolean => shouldRun && problem === undefined

const MAX_HISTORY = 200

export const withService = (
  services: Services,
  name: ServiceName,
  service: Service,
  newState?: ServiceEvent['newState'],
): Services => ({
  ...services,
  [name]: service,
  ...(newState && {
    history: [
      ...services.history.slice(-MAX_HISTORY),
      { at: service.since, service: name, newState, ...(service.problem && { cause: service.problem }) },
    ],
  }),
})

/** The RestartSec of the kubelet unit. */
export const RESTART_DELAY: Millis = 10_000
