/**
 * Draws the steps and the faults of a run below its chart. Each is a small triangle at its time, with a label beside it:
 *
 *     ▲ kubectl rollout restart…        node-1 crashes ▲
 *           ▲ Pod web A is killed
 *
 * There are two rows, and labels must not overlap, so they are placed in two passes. The first gives each label a row and a modest width.
 * The second lets each label grow up to its neighbour, and shortens it if it still does not fit. All lengths here are in pixels.
 */
import { type ComponentChildren, h } from 'preact'
import type { Marker, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { boldWidth } from '../drawing/sizes.ts'
import { type Axis, instantOfMarker } from './axis.ts'
import { percent, withoutBackticks } from './parts.ts'
import { withShortNames } from './short-names.ts'
import type { PlayerStrings } from './strings.ts'

const ROWS = [0, 1] as const
const ROW_HEIGHT = 15
/** A mark for which neither row has room stands above them, on the axis, and has its label only as a tooltip. */
const ROW_OF_AXIS = -1.5
/** The most that a label gets in the first pass. */
const FIRST_WIDTH = 200
/** For the triangle, and for a gap to the next label. */
const MARGIN = 16

export const markerText = (run: RecordedRun, { label, effect }: Marker, strings: PlayerStrings): string =>
  withoutBackticks(withShortNames(label[strings.language], run)) + (effect ? strings.effects[effect] : '')

interface Mark {
  readonly marker: Marker
  readonly text: string
  /** Where its triangle is, in percent of the axis. */
  readonly position: number
  /** The same place in pixels. */
  readonly x: number
  /** Near the right edge, the label stands to the left of its triangle. */
  readonly isFlipped: boolean
}

interface PlacedMark extends Mark {
  readonly row: number | undefined
  /** As much of the text as fits. */
  readonly label: string
}

/** A part of a row that a label occupies. */
interface Span {
  readonly row: number
  readonly from: number
  readonly to: number
}

function spanOf({ x, isFlipped }: Mark, row: number, textWidth: number): Span {
  const length = textWidth + MARGIN
  return isFlipped ? { row, from: x - length, to: x } : { row, from: x, to: x + length }
}

const overlap = (one: Span, other: Span): boolean =>
  one.row === other.row && other.from <= one.to && one.from <= other.to

/** Undefined if neither row has room. An empty row is preferred, because it leaves the earlier labels room to grow. */
function freeSpanFor(mark: Mark, taken: readonly Span[]): Span | undefined {
  const candidates = ROWS.map((row) => spanOf(mark, row, Math.min(boldWidth(mark.text), FIRST_WIDTH)))
  const free = candidates.filter((candidate) => !taken.some((other) => overlap(candidate, other)))
  return free.find(({ row }) => taken.every((other) => other.row !== row)) ?? free[0]
}

/** The distance from a mark to the next label of its row, or else to the edge of the chart. */
function roomFor({ x, isFlipped }: Mark, neighbours: readonly Span[], chartWidth: number): number {
  const distances = neighbours.map(({ from, to }) => (isFlipped ? x - to : from - x))
  return Math.min(isFlipped ? x : chartWidth - x, ...distances.filter((distance) => distance > 0))
}

function shortened(text: string, room: number): string {
  let shown = text
  for (let length = text.length - 1; length > 0 && boldWidth(shown) > room; length--)
    shown = `${text.slice(0, length)}…`
  return shown
}

/** Earlier marks have the first choice in both passes. */
function placeLabels(marks: readonly Mark[], chartWidth: number): readonly PlacedMark[] {
  const taken: Span[] = []
  const withRows = marks.map((mark) => {
    const span = freeSpanFor(mark, taken)
    if (span) taken.push(span)
    return { ...mark, row: span?.row }
  })
  return withRows.map((mark) => {
    if (mark.row === undefined) return { ...mark, label: '' }
    const neighbours = taken.filter(({ row }) => row === mark.row)
    // The extra pixel keeps a rounding error from shortening a label that fits exactly.
    const label = shortened(mark.text, roomFor(mark, neighbours, chartWidth) - MARGIN + 1)
    // The room that this label has grown into is lost to one that grows towards it.
    taken.push(spanOf(mark, mark.row, boldWidth(label)))
    return { ...mark, label }
  })
}

function drawMark({ marker, text, position, isFlipped, row, label }: PlacedMark): ComponentChildren {
  const side = isFlipped ? { x: -8, 'text-anchor': 'end' } : { x: 8 }
  return h(
    'svg',
    {
      class: `player-mark is-${marker.effect ? 'idle' : marker.type}`,
      x: percent(position),
      y: (row ?? ROW_OF_AXIS) * ROW_HEIGHT,
    },
    h('title', null, text),
    h('path', { d: 'M0 3l4.5 8h-9z' }),
    row !== undefined && h('text', { ...side, y: 11 }, label),
  )
}

/** Faults get their labels before steps do. */
export function chartMarks(run: RecordedRun, axis: Axis, width: number, strings: PlayerStrings): ComponentChildren {
  const faults = run.markers.filter(({ type }) => type === 'fault')
  const steps = run.markers.filter(({ type }) => type === 'step')
  const marks = [...faults, ...steps].map((marker): Mark => {
    const text = markerText(run, marker, strings)
    const position = axis.positionOf(instantOfMarker(run, marker))
    const x = (position * width) / 100
    return { marker, text, position, x, isFlipped: x + boldWidth(text) + MARGIN > width && position > 50 }
  })
  return h('svg', { height: ROWS.length * ROW_HEIGHT }, placeLabels(marks, width).map(drawMark))
}
