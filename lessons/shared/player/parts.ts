/**
 * The small pieces that all parts of the player use. None of the player's markup has a `style` attribute, because the content security
 * policy of the reports forbids it. Positions are therefore percentages in SVG attributes.
 */
import { type ComponentChildren, h } from 'preact'
import type { Millis } from '#engine/std/time.ts'
import { iconOf } from '../kind-shapes.ts'

export const classes = (...names: readonly (string | false | undefined)[]): string => names.filter(Boolean).join(' ')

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

export const kindIcon = (kind: string): ComponentChildren =>
  h(
    'svg',
    { class: 'kind-icon', viewBox: '0 0 16 16', 'aria-hidden': true },
    iconOf(kind).map((d) => h('path', { d })),
  )

export const SIGNS = { holds: '✓', broken: '✕', waiting: '◔', idle: '–' } as const

/** Text beside it must say the same. */
export const sign = (type: keyof typeof SIGNS): ComponentChildren =>
  h('span', { class: `player-sign is-${type}`, 'aria-hidden': true }, SIGNS[type])
