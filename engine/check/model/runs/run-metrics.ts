/** What users and operators would have measured in a run of a Check. Times count from when the manifests were ready. */
import type { Millis } from '../../../std/time.ts'

/** The periods in which requests of a source failed, taken together. */
export interface TrafficFailures {
  /** The start of the first period. */
  readonly from: Millis
  /** The end of the last period, or of the observation. */
  readonly until: Millis
  readonly periods: number
  /** The sum of their lengths. */
  readonly duration: Millis
  /** Of the requests that were sent in them. */
  readonly errorRate: number
  readonly hasEnded: boolean
  /** Set if the run ended in what may be only another pause between two periods. */
  readonly isRecurring?: true
}

/** What happened to the requests of one source. Counts are expected values, so they have fractions. */
export interface TrafficResult {
  readonly name: string
  readonly sent: number
  readonly failed: number
  /** Requests per second, without retries. */
  readonly peakRate: number
  /** The 99th percentile in the first, the worst and the last interval that had requests. */
  readonly latency?: { readonly first: Millis; readonly worst: Millis; readonly last: Millis }
  readonly failures?: TrafficFailures
  /**
   * Requests fail only by chance, which may or may not have hit the simulated run: if they lose a race with a Pod that starts or stops, or if
   * one of a few kept connections is on a Pod that fails.
   */
  readonly mayFail?: 'race' | 'connections'
}

/** Each list has one value for each interval. A latency is null if no request was sent. */
export interface TrafficSeries {
  readonly name: string
  readonly rate: readonly number[]
  readonly errorRate: readonly number[]
  readonly median: readonly (Millis | null)[]
  readonly p99: readonly (Millis | null)[]
}

/** For each interval, the fewest Pods or nodes that were Ready, and the most that existed. */
export interface CountSeries {
  readonly ready: readonly number[]
  readonly total: readonly number[]
}

export interface RunMarker {
  readonly type: 'step' | 'fault' | 'violation'
  readonly at: Millis
  /** Set for a fault that lasts. */
  readonly until?: Millis
  readonly message: string
}

/** One run, divided into equal intervals. The last one ends at `duration`. */
export interface RunSeries {
  readonly duration: Millis
  readonly interval: Millis
  readonly traffic: readonly TrafficSeries[]
  readonly workloads: readonly (CountSeries & { readonly workload: string })[]
  readonly nodes: CountSeries
  readonly markers: readonly RunMarker[]
  /** How many exceed `SERIES_LIMITS`. */
  readonly omitted: { readonly traffic: number; readonly workloads: number; readonly markers: number }
}

export const SERIES_LIMITS = { intervals: 240, traffic: 5, workloads: 6, markers: 30 } as const
