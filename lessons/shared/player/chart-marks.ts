/** The steps and the faults below the chart of a run. */
import { type ComponentChildren, h } from 'preact'
import type { Marker, RecordedRun } from '#engine/check/model/recorded-run.ts'
import { textWidth } from '../drawing/sizes.ts'
import { type Axis, instantOfMarker } from './axis.ts'
import { percent, withoutBackticks } from './parts.ts'
import { withShortNames } from './short-names.ts'
import type { PlayerStrings } from './strings.ts'

const ROWS = [0, 1] as const
const ROW_HEIGHT = 15
const MAX_LENGTH = 30

export const markerText = (run: RecordedRun, { label, effect }: Marker, strings: PlayerStrings): string =>
  withoutBackticks(withShortNames(label[strings.language], run)) + (effect ? strings.effects[effect] : '')

/** Faults get their labels first. A mark without room for its label has it as a tooltip. `width` is in pixels. */
export function chartMarks(run: RecordedRun, axis: Axis, width: number, strings: PlayerStrings): ComponentChildren {
  const taken: { readonly row: number; readonly from: number; readonly to: number }[] = []
  const faultsFirst = run.markers.toSorted((one, other) => Number(one.type === 'step') - Number(other.type === 'step'))
  const marks = faultsFirst.map((marker) => {
    const whole = markerText(run, marker, strings)
    const text = whole.length > MAX_LENGTH ? `${whole.slice(0, MAX_LENGTH - 1)}…` : whole
    const position = axis.positionOf(instantOfMarker(run, marker))
    const x = (position * width) / 100
    const length = textWidth(text) + 16
    const isFlipped = x + length > width && position > 50
    const [from, to] = isFlipped ? [x - length, x] : [x, x + length]
    const row = ROWS.find((one) => !taken.some((other) => other.row === one && other.from <= to && from <= other.to))
    if (row !== undefined) taken.push({ row, from, to })
    const side = isFlipped ? { x: -8, 'text-anchor': 'end' } : { x: 8 }
    return h(
      'svg',
      {
        class: `player-mark is-${marker.effect ? 'idle' : marker.type}`,
        x: percent(position),
        y: (row ?? -1.5) * ROW_HEIGHT,
      },
      h('title', null, whole),
      h('path', { d: 'M0 3l4.5 8h-9z' }),
      row !== undefined && h('text', { ...side, y: 11 }, text),
    )
  })
  return h('svg', { height: ROWS.length * ROW_HEIGHT }, marks)
}
