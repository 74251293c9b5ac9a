/** All that is kept of distributed traces: the calls, the rate and the latency of each path of each service. */
import type { Millis } from '../../../std/time.ts'

/** The address of a call, as far as its span gives it. An IP address is not kept. */
export interface TracedAddress {
  /** Absent for a protocol other than HTTP and gRPC. */
  readonly scheme?: 'http' | 'https' | undefined
  readonly host?: string | undefined
  readonly port?: number | undefined
}

export interface TracedCall extends TracedAddress {
  /** What answered, if it has spans too: an index of `TraceSummary.services`, and one of the paths of that service. */
  readonly callee?: { readonly service: number; readonly path: string } | undefined
  readonly perRequest: number
  /** A request succeeded although this call failed, or had not ended. */
  readonly isOptional: boolean
}

export interface TracedPath {
  /** A key of `paths` in an image rule: `/healthz`, `/items/*`. The key `*` stands for all paths that are not listed. */
  readonly path: string
  readonly requests: number
  /** Those that have the user agent of the kubelet's probes. */
  readonly probeRequests: number
  /** The mean duration, less the time in which a call was in progress. */
  readonly latency: Millis
  readonly calls: readonly TracedCall[]
}

export interface TracedService {
  /** `service.name` */
  readonly name: string
  /** These are from the attributes `k8s.*`, if the spans have them. */
  readonly namespace?: string | undefined
  readonly workloadName?: string | undefined
  readonly container?: string | undefined
  /** The busiest comes first. */
  readonly paths: readonly TracedPath[]
}

export interface TraceSummary {
  readonly spans: number
  /** From the start of the first request to the end of the last. */
  readonly period: Millis
  readonly services: readonly TracedService[]
}
