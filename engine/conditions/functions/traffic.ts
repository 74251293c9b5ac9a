/**
 * The CEL functions that measure a source of traffic. A window has no value until it is full, so
 * that the failures of an early fault are compared with as many requests as those of a late one.
 *
 * Errors and latency also have no value if the window has no requests. Without a value, a measurement neither satisfies
 * nor violates an expectation, so a `within` that is shorter than the window is inconclusive. Such conditions are
 * evaluated at least once in each `MAX_MEASUREMENT_INTERVAL` (check/checks/run/measured-period.ts).
 */
import type { FunctionTable } from '../../lang/cel/functions.ts'
import { durationValue, errorValue, type Value } from '../../lang/cel/values.ts'
import { latencyQuantile, summarize, type TrafficSummary } from '../../traffic/statistics.ts'
import type { Snapshot } from './objects.ts'
import { type TrafficMetric, type TrafficQuery, trafficQueryOf } from './traffic-queries.ts'

/** Why a query has no value. */
export interface MissingMeasurement {
  readonly source: string
  readonly reason: 'nothing-sent' | 'partial-window' | 'empty-window'
}

export interface Measurement {
  /** A latency is in milliseconds. */
  readonly value: number
  /** The requests that were sent in the window. */
  readonly summary: TrafficSummary
}

/** Counts are expected values, so the tail of a distribution leaves a trace of failures in a healthy system. */
const NEGLIGIBLE_REQUESTS = 0.001
/** At a low rate, that many requests can be all that were sent. */
const NEGLIGIBLE_SHARE = 0.00001

/** From this share of failures on, at least one request counts as failed, however few were sent. */
const NOTICEABLE_SHARE = 0.01

const wholeFailures = (failed: number, sent: number): number =>
  Math.max(Math.round(failed), failed / sent >= NOTICEABLE_SHARE ? 1 : 0)

export function measure(snapshot: Snapshot, query: TrafficQuery): Measurement | MissingMeasurement {
  const { metric, source, window, quantile } = query
  const { traffic } = snapshot.world
  if (!traffic || !snapshot.trafficPeriod) return { source, reason: 'nothing-sent' }
  const { from: start, until } = snapshot.trafficPeriod
  const from = window === undefined ? start : until - window
  const summary = summarize(traffic, source, Math.max(from, start), until)
  const { sent } = summary
  if (sent === 0 && summarize(traffic, source, 0, until).sent === 0) return { source, reason: 'nothing-sent' }
  if (from < start) return { source, reason: 'partial-window' }
  const negligible = Math.min(NEGLIGIBLE_REQUESTS, sent * NEGLIGIBLE_SHARE)
  const failed = summary.failed <= negligible ? 0 : summary.failed
  // Sums of fractions are inexact, and `throughput(…) >= 200` must hold at 200/s.
  const rounded = (value: number): Measurement => ({ value: Number(value.toPrecision(9)), summary })
  if (metric === 'throughput') return rounded(sent - failed <= negligible ? 0 : (1000 * (sent - failed)) / window!)
  if (sent === 0) return { source, reason: 'empty-window' }
  if (metric === 'failedRequests') return { value: wholeFailures(failed, sent), summary }
  return rounded(
    metric === 'errorRate' ? failed / sent : latencyQuantile(traffic, source, quantile!, from, until)!.time,
  )
}

/** The part of the state of an evaluation that these functions read and add to. */
export interface MeasuringContext {
  readonly snapshot: Snapshot
  missingMeasurement?: MissingMeasurement
}

/** A missing value is a CEL error, so `&&` and `||` still have a result if their other operand decides it. */
function measuredValue(context: MeasuringContext, query: TrafficQuery): Value {
  const measured = measure(context.snapshot, query)
  if ('reason' in measured) {
    context.missingMeasurement ??= measured
    return errorValue(`${query.metric}('${query.source}') has no value`)
  }
  if (query.metric === 'latency') return durationValue(BigInt(Math.round(measured.value * 1e6)))
  return query.metric === 'failedRequests' ? BigInt(measured.value) : measured.value
}

export function trafficFunctions(context: () => MeasuringContext): FunctionTable {
  const measuring =
    (metric: TrafficMetric) =>
    (...values: readonly Value[]): Value =>
      measuredValue(context(), trafficQueryOf(metric, values) as TrafficQuery)
  return {
    'errorRate(string, string): double': measuring('errorRate'),
    'latency(string, double, string): duration': measuring('latency'),
    'throughput(string, string): double': measuring('throughput'),
    'failedRequests(string): int': measuring('failedRequests'),
  }
}
