/** The places that a request passes. The call graph has only their effect, so an observer of its builder is told of each. */
import type { ProxyPlan } from '../../../images/proxy-plan.ts'
import type { HttpRequest } from '../../../std/http.ts'
import type { Destination } from './destination.ts'
import type { Entry } from './entries.ts'
import type { Caller, Listener } from './listeners.ts'
import type { IsolatedBackend } from './proxy-policies.ts'

/** An Ingress controller or a Gateway applies its rules. */
export interface ProxyHop {
  readonly type: 'proxy'
  readonly api: 'ingress' | 'gateway'
  readonly request: HttpRequest
  readonly plan: ProxyPlan
  /** Absent for an assumed proxy. */
  readonly listener?: Listener
}

export type Hop =
  /** The request enters the cluster. */
  | { readonly type: 'entry'; readonly entry: Entry; readonly destination: Destination }
  /** A container sends it. */
  | { readonly type: 'call'; readonly caller: Caller; readonly destination: Destination }
  /** A container receives it. */
  | { readonly type: 'server'; readonly listener: Listener; readonly port: number }
  /** An assumed proxy connects to a Pod that NetworkPolicies isolate. */
  | { readonly type: 'isolated-backend'; readonly backend: IsolatedBackend }
  | ProxyHop
