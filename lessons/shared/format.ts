/**
 * Formats names, times and axis ticks for the charts and diagrams of the website and the HTML report.
 * `lessons/shared/` holds what the site shares with the command and its reports. It has no JSX, because Node runs the command's sources
 * directly.
 */

export const shortKey = (key: string): string => key.replace(/^default\//, '')

export function shortDuration(millis: number): string {
  if (millis < 1000) return `${Math.round(millis)} ms`
  if (millis < 120_000) return `${Number((millis / 1000).toFixed(1))} s`
  return `${Number((millis / 60_000).toFixed(1))} min`
}

/** The time as the time bar shows it, in minutes and seconds. */
export const clockTime = (millis: number): string =>
  [Math.floor(millis / 60_000), Math.floor(millis / 1000) % 60].map((part) => String(part).padStart(2, '0')).join(':')

const TIME_STEPS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800].map((seconds) => seconds * 1000)
const COUNT_STEPS = [1, 10, 100, 1e3, 1e4, 1e5, 1e6].flatMap((power) => [power, 2 * power, 5 * power])

/** The multiples of a round step between `from` and `to`. The step is the smallest that gives at most `most` intervals. */
function ticks(steps: readonly number[], from: number, to: number, most: number): readonly number[] {
  const step = steps.find((one) => (to - from) / one <= most) ?? Math.ceil((to - from) / most)
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step)
}

/** The times to label on an axis that is `width` pixels wide, with about 64 pixels or more for each. */
export const timeTicks = (from: number, to: number, width: number): readonly number[] =>
  ticks(TIME_STEPS, from, to, Math.max(2, width / 64))

export const countTicks = (max: number): readonly number[] => ticks(COUNT_STEPS, 0, max, 7)
