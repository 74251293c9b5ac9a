/** Divides a run into a bounded number of equal intervals. */
import { type Millis, seconds } from '../../../../std/time.ts'
import type { TrafficPeriod } from '../../../../traffic/statistics.ts'
import { SERIES_LIMITS } from '../../../model/runs/run-metrics.ts'

/** A whole number of seconds. */
export const intervalLengthOf = ({ from, until }: TrafficPeriod): Millis =>
  seconds(Math.max(1, Math.ceil((until - from) / seconds(SERIES_LIMITS.intervals))))

export function intervalsOf(run: TrafficPeriod): readonly TrafficPeriod[] {
  const length = intervalLengthOf(run)
  const intervals: TrafficPeriod[] = []
  for (let from = run.from; from < run.until; from += length)
    intervals.push({ from, until: Math.min(from + length, run.until) })
  return intervals
}
