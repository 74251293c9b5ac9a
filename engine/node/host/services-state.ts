/** The stored systemd state of the kubelet and the container runtimes. unit-state.ts reads and changes it. */

import type { Millis } from '../../std/time.ts'
import type { ServiceName } from './units.ts'

/** Runtime types, such as `io.containerd.runsc.v1`, by handler name. */
export type Runtimes = Readonly<Record<string, string>>

export interface Service {
  /** Whether the service starts at boot. */
  readonly enabled: boolean
  /** Whether the service should be running. */
  readonly shouldRun: boolean
  /** The time of the last state change. */
  readonly since: Millis
  /** The error that makes the service exit at startup. systemd restarts it every ten seconds. */
  readonly problem?: string
  /** The error of a running kubelet that cannot reach the API server, or that the API server rejects. */
  readonly dialError?: string
  /** The name of the CertificateSigningRequest that a bootstrapping kubelet is waiting for. */
  readonly pendingCsr?: string
  /** The runtime handlers that containerd read at its last start. */
  readonly runtimes?: Runtimes
  /** Whether containerd's CRI plugin was disabled at its last start. */
  readonly criDisabled?: boolean
}

export interface ServiceEvent {
  readonly at: Millis
  readonly service: ServiceName
  readonly newState: 'started' | 'stopped' | 'failing'
  readonly cause?: string
}

export interface Services extends Readonly<Partial<Record<ServiceName, Service>>> {
  readonly kubelet: Service
  readonly containerd: Service
  /** Detects a reboot when compared with the machine's boot ID. */
  readonly bootId: string
  /** Oldest first. */
  readonly history: readonly ServiceEvent[]
}
