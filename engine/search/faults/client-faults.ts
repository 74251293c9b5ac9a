/** The part of the fault catalogue that applies to a real client of a served cluster. docs/faults.md is generated from this table. */
import type { FaultKind } from './kinds.ts'

/** A fault has the name of its counterpart for a simulated controller, if there is one. */
export type ClientFaultKind =
  | Extract<
      FaultKind,
      'ControllerCrash' | 'WatchDelay' | 'WatchDrop' | 'RequestLoss' | 'ResponseLoss' | 'StaleControllerRestart'
    >
  | 'WriteConflict'
  | 'ServerError'

export interface ClientFaultDefinition {
  readonly description: string
  /** It waits for a write. The other faults start at once, and act on reads. */
  readonly hitsWrite: boolean
  readonly hasDuration: boolean
}

const failedWrite = (description: string): ClientFaultDefinition => ({
  description,
  hitsWrite: true,
  hasDuration: false,
})

const staleReads = (description: string): ClientFaultDefinition => ({
  description,
  hitsWrite: false,
  hasDuration: true,
})

export const CLIENT_FAULTS: Readonly<Record<ClientFaultKind, ClientFaultDefinition>> = {
  WriteConflict: failedWrite('A write with a precondition, such as a resourceVersion, fails with 409 Conflict.'),
  ServerError: failedWrite('A write fails with 500 InternalError, and has no effect.'),
  RequestLoss: failedWrite('A write fails with 504 Timeout, and has no effect.'),
  ResponseLoss: failedWrite('A write takes effect, but the client gets 504 Timeout.'),
  ControllerCrash: {
    description:
      'A write takes effect and gets no response. Every connection of the client is cut until the fault ends.',
    hitsWrite: true,
    hasDuration: true,
  },
  WatchDelay: staleReads('Watch events are held back, and are sent when the fault ends.'),
  WatchDrop: staleReads(
    'Watch events are held back. The watches then end with 410 Expired, so the client lists again.',
  ),
  StaleControllerRestart: staleReads(
    'The connections are cut once. Lists that may be stale show the state before the latest creation or deletion.',
  ),
}

/** The fault points of `explore` for the faults that only a client has. */
export const CLIENT_EXPLORE_POINTS: Readonly<Record<Exclude<ClientFaultKind, FaultKind>, readonly string[]>> = {
  WriteConflict: ['conflict'],
  ServerError: ['serverError'],
}

export const CLIENT_FAULT_KINDS = Object.keys(CLIENT_FAULTS) as readonly ClientFaultKind[]

export const isClientFaultKind = (name: unknown): name is ClientFaultKind =>
  CLIENT_FAULT_KINDS.includes(name as ClientFaultKind)
