/** The public types of traffic. See docs/library.md. */
import type { TrafficCause } from '../../traffic/graph.ts'
import type { ClientOptions, ImageOptions } from '../config-types.ts'
import type { Duration } from '../types.ts'

export type { TrafficCause }

/** Requests per second, or a string such as `'200/s'` or `'30/m'`. */
export type Rate = number | string

export interface TrafficOptions extends ClientOptions<Duration> {
  readonly name: string
  readonly rate: Rate
  /**
   * A label selector of the Pods that send the requests. By default, they come from outside to an Ingress, a Gateway or a
   * LoadBalancer Service, and from the nodes to any other Service.
   */
  readonly from?: string | undefined
  /** The time that the proxy takes to add or remove an endpoint. It applies only to an Ingress or a Gateway without a modelled controller. */
  readonly endpointDelay?: Duration | undefined
}

export interface RampOptions {
  /**
   * The time in which the rate moves evenly to its new value.
   * @defaultValue 0
   */
  readonly over?: Duration | undefined
}

/** The fields that are not given keep their values. */
export type ServerChange = Pick<ImageOptions, 'request' | 'paths'>

/** A step of a plan that does what `setTrafficRate` or `changeImage` does. */
export type TrafficStep =
  | ({ readonly traffic: string; readonly rate: Rate } & RampOptions)
  | ({ readonly image: string } & ServerChange)

/** What happens to the requests that were sent in a window. Counts are expected values, so they need not be whole numbers. */
export interface TrafficReport {
  readonly sent: number
  /** After all retries. A request counts from the time at which it is sent. */
  readonly failed: number
  /** From 0 to 1. It is 0 if nothing was sent. */
  readonly errorRate: number
  /** Successful requests per second. */
  readonly throughput: number
  /**
   * A quantile of the latency, in milliseconds. A failed request counts with the time until its failure. It is 0 if
   * nothing was sent.
   * @example latency(0.99)
   */
  readonly latency: (quantile: number) => number
  /** Why requests failed. The most frequent cause comes first. */
  readonly causes: readonly (TrafficCause & { readonly count: number })[]
  /** Since the source started, whatever the window. Here a request is in flight until its client has the result. */
  readonly totals: {
    readonly sent: number
    readonly served: number
    readonly failed: number
    readonly inFlight: number
  }
}

/** These methods let no time pass. */
export interface Traffic {
  /**
   * Starts a stream of users' requests. It replaces a source of the same name, and continues its statistics.
   * @example startTraffic({ name: 'shop', url: 'http://web/', rate: 200, timeout: '2s' })
   */
  readonly startTraffic: (source: TrafficOptions) => void
  /**
   * Changes the rate of a source. The rate 0 stops it.
   * @example setTrafficRate('shop', 900, { over: '1m' })
   */
  readonly setTrafficRate: (name: string, rate: Rate, options?: RampOptions) => void
  /**
   * Measures a source over the last `window`, or by default since it started.
   * @example traffic('shop', '1m').errorRate
   */
  readonly traffic: (name: string, window?: Duration) => TrafficReport
  /**
   * Changes the image rule with this `match`, also for the containers that already run.
   * @example changeImage('ghcr.io/acme/db:*', { request: { latency: '3s' } })
   */
  readonly changeImage: (match: string, change: ServerChange) => void
}
