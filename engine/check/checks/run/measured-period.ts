/** Decides which requests an expectation counts, and when a run must pause to measure them. */

import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { memoize } from '../../../std/cache.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { TrafficPeriod } from '../../../traffic/statistics.ts'
import { type Expectation, START_POINTS, trafficQueriesOf } from '../file/check-file.ts'
import type { ExpectationMonitor } from './expectations.ts'

/** Windows also move while no source sends, when the traffic has no updates. */
const MAX_MEASUREMENT_INTERVAL: Millis = seconds(5)

/**
 * An expectation counts requests from the time at which it starts to apply, because earlier ones would let `eventually`
 * hold at once after the step that breaks everything. One that applies from the end of the steps counts those of the
 * whole run.
 */
const firstCountedTime = ({ expectation, openedAt }: ExpectationMonitor, { from }: TrafficPeriod): Millis =>
  expectation.appliesFrom === START_POINTS.end ? from : (openedAt ?? from)

export function withMeasuredPeriod(snapshot: Snapshot, monitor: ExpectationMonitor): Snapshot {
  const period = snapshot.trafficPeriod
  if (!period) return snapshot
  const from = firstCountedTime(monitor, period)
  return from === period.from ? snapshot : { ...snapshot, trafficPeriod: { from, until: Math.max(from, period.until) } }
}

const windowsOf = memoize((expectation: Expectation): readonly Millis[] =>
  trafficQueriesOf(expectation).flatMap(({ window }) => window ?? []),
)

/**
 * When the run must measure next. It also pauses just when a window is first full, because no later window contains the
 * first requests.
 */
export function nextMeasurementOf(monitors: readonly ExpectationMonitor[], period: TrafficPeriod): Millis {
  let next = period.until + MAX_MEASUREMENT_INTERVAL
  for (const monitor of monitors)
    for (const window of windowsOf(monitor.expectation)) {
      const fullAt = firstCountedTime(monitor, period) + window
      if (fullAt > period.until) next = Math.min(next, fullAt)
    }
  return next
}
