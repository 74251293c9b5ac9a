/** The chart of one property, with its threshold or deadline, and the periods in which it is broken. It is also the slider for the time. */
import { type ComponentChildren, h } from 'preact'
import { useRef } from 'preact/hooks'
import type { PropertyTrack, RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'
import { clamp, textWidth } from '../drawing/sizes.ts'
import { el, prose } from '../markup.ts'
import { useWidth } from '../use-width.ts'
import { type Axis, frameAtInstant, framePosition, ticksOf } from './axis.ts'
import { chartMarks } from './chart-marks.ts'
import { percent, roughTimeText, timeText, withoutBackticks } from './parts.ts'
import { periodsOf, violationPeriodOf } from './run.ts'
import { type Level, type Series, seriesOf } from './series.ts'
import { type Scrubber, sliderAttributes } from './slider.ts'
import type { PlayerStrings } from './strings.ts'

interface RunChartProps {
  readonly run: RecordedRun
  /** The same plan before a change, whose line is dotted. */
  readonly before?: RecordedRun | undefined
  readonly property: PropertyTrack
  readonly axis: Axis
  readonly instant: Millis
  readonly strings: PlayerStrings
  /** The line ends at the cursor. */
  readonly hidesFuture?: boolean
  readonly scrubber?: Scrubber
}

interface Plot extends RunChartProps {
  readonly y: (value: number) => number
  /** The position at which the line ends. */
  readonly end: number
  readonly width: number
}

// In pixels. The room above the top is for the labels of periods.
const TOP = 20
const BOTTOM = 66
const HEIGHT = 86
const LEVEL_GAP = 13
const TICK_GAP = 48
const USUAL_WIDTH = 560

/** `shows` selects the points, by their index. */
function line(
  { axis, y, end }: Plot,
  run: RecordedRun,
  { points }: Series,
  name: string,
  shows = (_index: number): boolean => true,
): ComponentChildren {
  const last = Math.min(end, 100 - axis.positionOf(axis.knots.at(-1)!) + axis.positionOf(run.frames.times.at(-1)! + 1))
  const steps = points.map(({ frame, value }, index) => {
    const from = frame === 0 ? 0 : framePosition(axis, run, frame)
    const to = Math.min(last, points[index + 1] ? framePosition(axis, run, points[index + 1]!.frame) : last)
    if (value === undefined || from > last || !shows(index)) return ''
    return `${points[index - 1]?.value === undefined || !shows(index - 1) ? 'M' : 'L'}${from.toFixed(2)} ${y(value)}H${to.toFixed(2)}`
  })
  const stretched = { viewBox: `0 0 100 ${HEIGHT}`, preserveAspectRatio: 'none' }
  return h('svg', stretched, h('path', { class: name, d: steps.join('') }))
}

/** The violation always has a label. A wait has one if there is room. */
function periods({ run, property, axis, end, width, strings, hidesFuture }: Plot): ComponentChildren {
  const { times } = run.frames
  const { deadline } = property
  const violation = violationPeriodOf(run, property)
  return periodsOf(property).map(({ type, from, until }) => {
    const x = framePosition(axis, run, from)
    if (x > end || (type !== 'broken' && (type !== 'waiting' || !deadline))) return undefined
    const to = Math.min(end, until === undefined ? end : framePosition(axis, run, until))
    const length = until === undefined || hidesFuture ? 0 : times[until]! - times[from]!
    const name = deadline ? strings.late : strings.states.broken
    const broken = length > 0 && !deadline ? strings.lasting(name, roughTimeText(length)) : name
    const text = type === 'broken' ? broken : strings.deadline(timeText(deadline!))
    const half = (50 * textWidth(text)) / width
    const middle = clamp((x + to) / 2, half, 100 - half)
    const hasLabel = from === violation?.from || to - x > 2 * half
    return el(
      `g.player-period.is-${type}`,
      h('rect', { x: percent(x), width: percent(Math.max(to - x, 0.5)), height: BOTTOM + 4 }),
      hasLabel && h('text', { x: percent(middle), y: 13 }, text),
    )
  })
}

function axes({ run, before, axis, y, end, width }: Plot, levels: readonly Level[]): ComponentChildren {
  const named: Level[] = []
  for (const level of levels)
    if (named.every(({ value }) => Math.abs(y(value) - y(level.value)) >= LEVEL_GAP)) named.push(level)
  const ticks = ticksOf(axis, before ?? run, (100 * TICK_GAP) / width).filter((tick) => axis.positionOf(tick) <= end)
  return [
    named.map(({ value, text }) => [
      h('line', { class: 'player-grid', x2: '100%', y1: y(value), y2: y(value) }),
      h('text', { x: -8, y: y(value) + 4, 'text-anchor': 'end' }, text),
    ]),
    ticks.map((tick) =>
      h('text', { class: 'player-tick', x: percent(axis.positionOf(tick)), y: HEIGHT - 3 }, roughTimeText(tick)),
    ),
  ]
}

export function RunChart(props: RunChartProps): ComponentChildren {
  const { run, before, property, axis, instant, strings, hidesFuture, scrubber } = props
  const lane = useRef<HTMLDivElement>(null)
  const width = useWidth(lane, USUAL_WIDTH)
  const formerProperty = before?.properties[run.properties.indexOf(property)]
  const series = seriesOf(property, strings, formerProperty)
  const { label, points, threshold } = series
  const formerSeries = formerProperty && seriesOf(formerProperty, strings)
  const former = formerSeries?.label === label ? formerSeries : undefined
  const levels = [...series.levels, ...(former?.levels ?? [])]
  const values = [...levels.map(({ value }) => value), threshold?.value ?? 0]
  const least = Math.min(...values)
  const most = Math.max(...values)
  const y = (value: number): number => Math.round(BOTTOM - ((BOTTOM - TOP) * (value - least)) / (most - least || 1))
  const position = axis.positionOf(instant)
  const plot = { ...props, y, width, end: hidesFuture ? position : 100 }
  const frame = frameAtInstant(run, instant)
  const now = points.findLast((point) => point.frame <= frame)
  const spoken = `${timeText(instant)}: ${now?.text || strings.states.idle}`
  const name = `${withoutBackticks(label)} · ${strings.time}`
  const role = scrubber ? sliderAttributes(scrubber, position, spoken) : { role: 'img' }
  return el(
    'div.player-chart',
    el(
      'p.player-legend',
      el('span', prose(label), ' ', el('b.player-value', now?.text)),
      former && el('span.is-former', strings.before),
      threshold && el('span.is-threshold', threshold.text),
    ),
    h(
      'div',
      { class: 'player-lane', ref: lane, title: strings.time, 'aria-label': name, ...role },
      h(
        'svg',
        { height: HEIGHT },
        periods(plot),
        axes(plot, levels),
        threshold &&
          h('line', { class: 'player-threshold', x2: '100%', y1: y(threshold.value), y2: y(threshold.value) }),
        former && line(plot, before!, former, 'player-line is-former'),
        line(plot, run, series, 'player-line'),
        !property.isWatch &&
          ['waiting', 'broken'].map((type) =>
            line(
              plot,
              run,
              series,
              `player-stretch is-${type}`,
              (index) => property.changes[index]!.state.type === type,
            ),
          ),
        h('circle', { class: 'player-thumb', cx: percent(position), cy: y(now?.value ?? least), r: 6 }),
      ),
      !property.isWatch && chartMarks(run, axis, width, strings),
    ),
  )
}
