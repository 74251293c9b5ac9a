/** The traffic and the time series of a Check in the JSON report. Programs rely on these fields. */
import type { Millis } from '../../../std/time.ts'
import type { RunSeries, TrafficFailures, TrafficResult } from '../../model/runs/run-metrics.ts'

/** Drops the noise of floating-point sums. */
const toSixDecimals = (value: number): number => Number(value.toFixed(6))

const secondsOrNull = (time: Millis | null): number | null => (time === null ? null : toSixDecimals(time / 1000))

const trafficFailuresJson = ({ from, until, periods, duration, errorRate, hasEnded }: TrafficFailures) => ({
  fromSeconds: secondsOrNull(from),
  untilSeconds: secondsOrNull(until),
  periods,
  seconds: secondsOrNull(duration),
  errorRate: toSixDecimals(errorRate),
  ended: hasEnded,
})

export const trafficResultJson = ({ name, sent, failed, peakRate, latency, failures, mayFail }: TrafficResult) => ({
  name,
  sent: toSixDecimals(sent),
  failed: toSixDecimals(failed),
  peakRate: toSixDecimals(peakRate),
  /**
   * The 99th percentile of latency in the worst of the equal intervals of the run (see `SERIES_LIMITS`). The latency of
   * a failed request is the time that it took to fail.
   */
  worstP99Seconds: secondsOrNull(latency?.worst ?? null),
  ...(failures && { failures: trafficFailuresJson(failures) }),
  ...(mayFail && { mayFail: true }),
})

export const runSeriesJson = ({ duration, interval, traffic, workloads, nodes, markers, omitted }: RunSeries) => ({
  seconds: duration / 1000,
  intervalSeconds: interval / 1000,
  traffic: traffic.map(({ name, rate, errorRate, median, p99 }) => ({
    name,
    rate: rate.map(toSixDecimals),
    errorRate: errorRate.map(toSixDecimals),
    medianSeconds: median.map(secondsOrNull),
    p99Seconds: p99.map(secondsOrNull),
  })),
  workloads,
  nodes,
  /** The events that the chart marks. The `type` is `step`, `fault` or `violation`. */
  markers: markers.map(({ type, at, until, message }) => ({
    type,
    atSeconds: at / 1000,
    ...(until !== undefined && { untilSeconds: until / 1000 }),
    message,
  })),
  /** The numbers of sources, workloads and markers for which the chart has no room. */
  omitted,
})
