/** The endpoints through which `kubefold ctl` controls a server. Errors are Status objects. */

export const CONTROL_PATH = '/kubefold/v1/'

/** The answer of each endpoint that has no result of its own, such as `pause`. */
export interface ClusterStatus {
  readonly kind: 'ClusterStatus'
  /** The simulated time, in RFC 3339. */
  readonly time: string
  readonly paused: boolean
}

/** Set on every response of these endpoints, so that a client can tell a refusal by kubefold from one by another server. */
export const CONTROL_HEADER = 'kubefold-control'
