/** The resolution with which the checker measures outages in simulated time, and the format of such a duration. */
import { formatDuration } from '../../../std/duration.ts'
import { type Millis, seconds } from '../../../std/time.ts'

/** The resolution of all measurements. */
export const TICK: Millis = 100

/** Rounded to `TICK`, and to seconds from one minute on. */
export function durationText(duration: Millis): string {
  const unit = duration < seconds(60) ? TICK : seconds(1)
  const rounded = Math.round(duration / unit) * unit
  return rounded < seconds(1) ? `${rounded / 1000}s` : formatDuration(rounded).replace(/m0s$/, 'm')
}
