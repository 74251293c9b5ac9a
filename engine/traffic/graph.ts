/**
 * The call graph: where requests go at one instant, as plain data. `engine/cluster/traffic/graph/` reads it from a
 * cluster. Every ID that it mentions is in it, and no handler leads back to itself.
 */
import type { Millis } from '../std/time.ts'
import type { CallSettings, RequestCost, ServerSettings } from './settings.ts'

/** Why requests fail or are slow. */
export type TrafficReason =
  /** The name has no address. */
  | 'unknown-host'
  /** No DNS server answers. */
  | 'dns-unavailable'
  /** The Service has no endpoint that may be used. */
  | 'no-endpoints'
  /** The load balancer of the Service has no node that it may send to. */
  | 'no-backend-nodes'
  /** No rule of an Ingress or a Gateway matches, or its backend does not exist. */
  | 'no-route'
  /** The endpoint does not listen: not yet, or no longer. */
  | 'refused'
  /** The endpoint's node is down or cut off, or its Pod is gone. */
  | 'unreachable'
  /** A NetworkPolicy drops the packets. */
  | 'denied'
  /** The Pod's mesh proxy does not run. */
  | 'proxy-down'
  /** The calls lead back to the path that sends them. */
  | 'call-cycle'
  /** The server answers with an error status. */
  | 'status'
  /** The server stopped while it handled the request. */
  | 'aborted'
  /** Connections that are kept open have used up the server's `maxConnections`. */
  | 'too-many-connections'
  | 'hung'
  /** The request waits for CPU, or is rejected because too many do. */
  | 'cpu-saturated'
  /** The same, for one of the server's `concurrency` workers. */
  | 'workers-busy'
  | 'slow-network'
  /** The request's own cost. */
  | 'slow-server'

export type TrafficPolicyField = 'internalTrafficPolicy' | 'externalTrafficPolicy'

/** One reason why requests failed. */
export interface TrafficCause {
  /**
   * What went wrong. For example, `no-endpoints` means that the Service has no usable endpoint, and `refused` that the Pod does not listen
   * on the port. `unreachable` means that the Pod is gone, or that its node is down or cut off. `unknown-host` means that the host name has
   * no address, `denied` that a NetworkPolicy drops the packets, and `cpu-saturated` that the server has too little CPU for its requests.
   */
  readonly reason: TrafficReason
  /** The workload or destination at which the failure begins: `Deployment shop/db`, `Service shop/db` or a host name. */
  readonly subject: string
  /** If `reason` is `'status'`, the server answered with an HTTP error, and this is its status code. */
  readonly status?: number
  /**
   * Is set if the Service has ready endpoints on other nodes, but a traffic policy of `Local` keeps the connection from reaching them. It
   * names that policy: `internalTrafficPolicy` or `externalTrafficPolicy`.
   */
  readonly localPolicy?: TrafficPolicyField
  /** The workloads through which the failure spread, starting with the one that the client calls. */
  readonly via?: readonly string[]
}

/**
 * A process that listens, in a container that runs on a node that is up. Its ID is that of the container. The proxy that is
 * assumed for an Ingress or a Gateway without a controller is a server too: its `node` and `pod` are '', and it uses no CPU.
 */
export interface Server extends Pick<ServerSettings, 'concurrency' | 'queue' | 'maxConnections' | 'warmup'> {
  readonly node: string
  /** The Pod's UID. */
  readonly pod: string
  /** `Deployment shop/web` */
  readonly workload: string
  /** When it began to listen. */
  readonly startedAt: Millis
  /** It does nothing until then. */
  readonly hungUntil?: Millis
  /** The ID of its mesh proxy's container, while that runs. */
  readonly proxy?: string
}

export interface Call extends Omit<CallSettings, 'url'> {
  readonly route: string
}

/** What one server does for one path. Its ID stays the same for as long as the server runs. */
export interface Handler extends Required<RequestCost> {
  readonly server: string
  /**
   * Set for a stand-in: the key in `paths`, or '' for every path that is not listed. Single requests to that path, such as
   * probes, get a response that is drawn from this handler's outcome.
   */
  readonly path?: string
  readonly calls: readonly Call[]
  /** See `PathSettings`. */
  readonly bypassesQueue?: boolean
  /** Set if it fails although its calls succeed. */
  readonly failure?: TrafficCause
}

/** A share of the new connections of a route. One with neither `handler` nor `failure` is assumed to be answered. */
export interface Branch {
  readonly share: number
  /** The time that the network adds, or the time until the failure. It is finite. */
  readonly delay: Millis
  /** The cause of the delay of a branch that does not fail. */
  readonly delayCause?: TrafficCause
  readonly handler?: string
  readonly failure?: TrafficCause
  /** The backend of a proxy, or the target of a redirect, that is assumed to answer. */
  readonly assumed?: string
  /** The UID of the Pod that a failing connection was sent to, if any. */
  readonly pod?: string
}

/** Where the new connections of a client go. The shares add up to 1. Clients whose branches are equal share a route. */
export type Route = readonly Branch[]

export interface CallGraph {
  readonly servers: Readonly<Record<string, Server>>
  readonly handlers: Readonly<Record<string, Handler>>
  readonly routes: Readonly<Record<string, Route>>
  /** The route of each source, by its name. A source without a client has none, and sends nothing. */
  readonly sources: Readonly<Record<string, string>>
  /** The workload that last served each Ingress class. Only the next graph reads it. */
  readonly ingressControllers?: Readonly<Record<string, object>>
}
