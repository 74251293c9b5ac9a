/** The types of the faults that a served cluster injects into its real clients. */
import type { ClientFaultKind } from '../search/faults/client-faults.ts'

/** A fault that hits the requests of a real client, for `injectFault`. */
export interface ClientFault {
  /**
   * The name of a fault of a real client, from docs/faults.md.
   * @example fault: 'ResponseLoss'
   */
  readonly fault: ClientFaultKind
  /**
   * The authenticated user whose requests are hit.
   * @example user: 'system:serviceaccount:default:operator'
   */
  readonly user: string
  /**
   * Hits only writes with this verb.
   * @example verb: 'create'
   */
  readonly verb?: 'create' | 'update' | 'patch' | 'delete' | 'deletecollection' | undefined
  /**
   * Hits only this resource. Writes of Events and Leases are hit only if you name them here.
   * @example resource: 'deployments/status'
   */
  readonly resource?: string | undefined
  /**
   * Hits only writes of this object, given as `name` or `namespace/name`.
   * @example name: 'shop/web'
   */
  readonly name?: string | undefined
  /**
   * Which of the matching writes is hit, counted from 1.
   * @defaultValue 1
   * @example occurrence: 2
   */
  readonly occurrence?: number | undefined
  /**
   * The simulated time until the fault ends. Only `ControllerCrash`, `WatchDelay`, `WatchDrop` and `StaleControllerRestart` have a
   * duration.
   * @defaultValue '10s'
   * @example duration: '1m'
   */
  readonly duration?: number | string | undefined
  /**
   * When a `WatchDelay` ends, sends only the latest state of each object instead of every event.
   * @example merge: true
   */
  readonly merge?: boolean | undefined
}

/** A fault that was injected into a client, as `listFaults` returns it. */
export interface InjectedFault extends ClientFault {
  /** The number by which `clearFaults` refers to it. */
  readonly id: number
  /**
   * A fault that hits a write is `waiting` until the client sends that write. A fault with a `duration` is `active` from its start until
   * that time has passed. Afterwards, a fault is `done`.
   */
  readonly state: 'waiting' | 'active' | 'done'
  /**
   * The number of writes that have matched the fault so far. For `StaleControllerRestart`, it is the number of stale answers that the
   * client has received.
   */
  readonly matches: number
}

/** The methods of a server that inject faults into its real clients. */
export interface ClientFaults {
  /**
   * Injects a fault into the real clients that authenticate as one user, and returns its id.
   * @example server.injectFault({ fault: 'ServerError', user: 'ci', verb: 'create' })
   */
  readonly injectFault: (fault: ClientFault) => number
  /**
   * Returns the faults that were injected into clients and not cleared.
   * @example server.listFaults().every((fault) => fault.state === 'done')
   */
  readonly listFaults: () => InjectedFault[]
  /**
   * Ends and removes the fault with this id. Without an id, it removes all faults.
   * @example server.clearFaults()
   */
  readonly clearFaults: (id?: number) => void
}
