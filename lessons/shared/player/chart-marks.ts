/** The steps and the faults below the chart of a run. */
import { type ComponentChildren, h } from 'preact'
import type { Marker, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { boldWidth } from '../drawing/sizes.ts'
import { type Axis, instantOfMarker } from './axis.ts'
import { percent, withoutBackticks } from './parts.ts'
import { withShortNames } from './short-names.ts'
import type { PlayerStrings } from './strings.ts'

const ROWS = [0, 1] as const
const ROW_HEIGHT = 15
/** In pixels. Each label first claims at most this much, and then grows into the room that the others leave. */
const FIRST_WIDTH = 200
const MARGIN = 16

export const markerText = (run: RecordedRun, { label, effect }: Marker, strings: PlayerStrings): string =>
  withoutBackticks(withShortNames(label[strings.language], run)) + (effect ? strings.effects[effect] : '')

interface Span {
  readonly row: number
  readonly from: number
  readonly to: number
}

function shortened(text: string, room: number): string {
  let shown = text
  for (let length = text.length - 1; length > 0 && boldWidth(shown) > room; length--)
    shown = `${text.slice(0, length)}…`
  return shown
}

/** The distance from `x` to the next label of the row, or else to the edge of the chart. */
function roomAt(x: number, isFlipped: boolean, neighbours: readonly Span[], width: number): number {
  const distances = neighbours.map(({ from, to }) => (isFlipped ? x - to : from - x))
  return Math.min(isFlipped ? x : width - x, ...distances.filter((distance) => distance > 0))
}

/** Faults get their labels first. A mark without room for its label has it as a tooltip. `width` is in pixels. */
export function chartMarks(run: RecordedRun, axis: Axis, width: number, strings: PlayerStrings): ComponentChildren {
  const taken: Span[] = []
  const faultsFirst = run.markers.toSorted((one, other) => Number(one.type === 'step') - Number(other.type === 'step'))
  const placed = faultsFirst.map((marker) => {
    const text = markerText(run, marker, strings)
    const position = axis.positionOf(instantOfMarker(run, marker))
    const x = (position * width) / 100
    const length = Math.min(boldWidth(text), FIRST_WIDTH) + MARGIN
    const isFlipped = x + boldWidth(text) + MARGIN > width && position > 50
    const [from, to] = isFlipped ? [x - length, x] : [x, x + length]
    const free = ROWS.filter((one) => !taken.some((other) => other.row === one && other.from <= to && from <= other.to))
    // A row that is still empty leaves the earlier labels their room.
    const row = free.find((one) => taken.every((other) => other.row !== one)) ?? free[0]
    if (row !== undefined) taken.push({ row, from, to })
    return { marker, text, position, x, isFlipped, row }
  })
  const marks = placed.map(({ marker, text, position, x, isFlipped, row }) => {
    const room = roomAt(
      x,
      isFlipped,
      taken.filter((other) => other.row === row),
      width,
    )
    const shown = shortened(text, room - MARGIN + 1)
    // The room that this label has grown into is lost to one that grows towards it.
    const length = boldWidth(shown) + MARGIN
    if (row !== undefined) taken.push(isFlipped ? { row, from: x - length, to: x } : { row, from: x, to: x + length })
    const side = isFlipped ? { x: -8, 'text-anchor': 'end' } : { x: 8 }
    return h(
      'svg',
      {
        class: `player-mark is-${marker.effect ? 'idle' : marker.type}`,
        x: percent(position),
        y: (row ?? -1.5) * ROW_HEIGHT,
      },
      h('title', null, text),
      h('path', { d: 'M0 3l4.5 8h-9z' }),
      row !== undefined && h('text', { ...side, y: 11 }, shown),
    )
  })
  return h('svg', { height: ROWS.length * ROW_HEIGHT }, marks)
}
