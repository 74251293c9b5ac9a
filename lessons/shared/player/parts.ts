/**
 * The small pieces that all parts of the player use. None of the player's markup has a `style` attribute, because the content security
 * policy of the reports forbids it. Positions are therefore percentages in SVG attributes.
 */
import type { Millis } from '#engine/std/time.ts'

export const percent = (position: number): string => `${Number(position.toFixed(2))}%`

export const withoutBackticks = (text: string): string => text.replaceAll('`', '')

/** `200ms`, `3.25s` or `2m5s` */
export function timeText(time: Millis): string {
  const millis = Math.round(time)
  if (millis > 0 && millis < 1000) return `${millis}ms`
  if (millis < 59_995) return `${Number((millis / 1000).toFixed(2))}s`
  const tenths = Math.round(millis / 100)
  const amounts = [Math.floor(tenths / 36_000), Math.floor(tenths / 600) % 60, (tenths % 600) / 10]
  return amounts.map((amount, index) => (amount > 0 ? `${amount}${'hms'[index]}` : '')).join('')
}

/** A chart names whole seconds, except in the first ten. */
export function roughTimeText(time: Millis): string {
  const unit = time < 10_000 ? 100 : 1000
  return timeText(time < 1000 ? time : Math.round(time / unit) * unit)
}
