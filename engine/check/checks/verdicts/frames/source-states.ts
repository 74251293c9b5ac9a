/**
 * Measures the requests of a traffic source for a frame, as a dashboard would show them at that moment. The numbers of a frame
 * cover the `WINDOW` before it.
 */

import type { World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { measure } from '../../../../conditions/functions/traffic.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import { latencyQuantile, type TrafficPeriod } from '../../../../traffic/statistics.ts'
import type { SourceState } from '../../../model/runs/run-frames.ts'
import { incidentPeriods, periodOfRun } from '../metrics/traffic-measurements.ts'

const WINDOW: Millis = seconds(1)

/** Noise in later digits would count as a change. */
const rounded = (value: number): number => Number(value.toPrecision(3))

/** What the frames need of a run, which need not be that of a Check. `world` is its last state. */
export interface FramedRun {
  readonly check: { readonly traffic?: readonly { readonly name: string }[] }
  readonly initial: Snapshot
  readonly world: World
}

export interface MeasuredSource {
  readonly name: string
  /** The periods in which the text of the report says that its requests failed. */
  readonly incidents: readonly TrafficPeriod[]
}

export const measuredSource = (run: FramedRun, name: string): MeasuredSource => ({
  name,
  incidents: incidentPeriods(run.world.traffic!, name, periodOfRun(run)),
})

/** The times, from the start of the run, at which the window no longer contains an incident. */
export const recoveryTimesOf = ({ initial, world }: FramedRun, { incidents }: MeasuredSource): readonly Millis[] =>
  incidents.flatMap(({ until }) => (until + WINDOW < world.now ? until + WINDOW - initial.world.now : []))

/** `at` counts from the start of the run. */
export function sourceStateAt({ initial, world }: FramedRun, source: MeasuredSource, at: Millis): SourceState {
  const { name, incidents } = source
  const traffic = world.traffic!
  const until = initial.world.now + at
  const from = until - Math.min(at, WINDOW)
  const snapshot = { ...initial, world, trafficPeriod: { from, until } }
  const errors = measure(snapshot, { metric: 'errorRate', source: name })
  if ('reason' in errors) return { rate: 0, errorRate: 0 }
  const { sent, causes } = errors.summary
  const latencyAt = (quantile: number): Millis =>
    rounded(latencyQuantile(traffic, name, quantile, from, until)?.time ?? 0)
  // Outside an incident, a fraction of a request counts as none, as it does for `failedRequests`.
  const failed = measure(snapshot, { metric: 'failedRequests', source: name })
  const isInIncident = incidents.some((period) => period.from <= until && from < period.until)
  const errorRate = isInIncident || ('value' in failed && failed.value > 0) ? errors.value : 0
  const failure = errorRate > 0 && causes[0]?.cause.reason
  return {
    rate: rounded((seconds(1) * sent) / (until - from)),
    errorRate: rounded(errorRate),
    latency: { median: latencyAt(0.5), p99: latencyAt(0.99) },
    ...(failure && { failure }),
  }
}
