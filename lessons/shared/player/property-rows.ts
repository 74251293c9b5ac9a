/** The track of each property: when it held, a plot of what it measured, and its values at the cursor. */
import { type ComponentChildren, h } from 'preact'
import type { PropertyTrack, RecordedRun } from '#engine/check/model/recorded-run.ts'
import { el, prose } from '../markup.ts'
import { framePosition } from './axis.ts'
import { row, sourceButton, type View } from './lane.ts'
import { percent, SIGNS, sign, timeText, withoutBackticks } from './parts.ts'
import { expectationsOf, lastFrameOf, type Period, periodsOf, propertyStateAt } from './run.ts'

const MAX_UNFOLDED = 4
const MAX_SPOKEN_PERIODS = 8
/** In percent of the axis. */
const LEAST_WIDTH = 0.7
/** In pixels. */
const PLOT = { top: 13, bottom: 31 }

interface Shown {
  readonly run: RecordedRun
  readonly property: PropertyTrack
  readonly frame: number
}

/** The last state reaches a little beyond the last frame, but not as far as a longer run beside it. */
function endOf({ axis }: View, run: RecordedRun, until: number | undefined): number {
  if (until !== undefined) return framePosition(axis, run, until)
  return framePosition(axis, run, lastFrameOf(run)) + 100 - axis.positionOf(axis.knots.at(-1)!)
}

function band(view: View, { run }: Shown, { type, from, until }: Period, y: number): ComponentChildren {
  const x = framePosition(view.axis, run, from)
  const width = Math.max(endOf(view, run, until) - x, type === 'broken' ? LEAST_WIDTH : 0)
  const length = type === 'broken' && until !== undefined ? run.frames.times[until]! - run.frames.times[from]! : 0
  const words = [SIGNS[type], view.strings.states[type], ...(length > 0 ? [timeText(length)] : [])]
  return h(
    'foreignObject',
    { x: percent(x), y, width: percent(width), height: 18 },
    el(`div.player-band.is-${type}`, width > 2 && words.map((word) => el('span', word))),
  )
}

/** A value that cannot be plotted, such as a list, gets a band for each of its changes. */
const valueBands = (view: View, { run, property }: Shown): ComponentChildren =>
  property.changes.map(({ frame, state }, index, all) => {
    const x = framePosition(view.axis, run, frame)
    const width = Math.max(endOf(view, run, all[index + 1]?.frame) - x, LEAST_WIDTH)
    const text = state.values[0]?.text
    return h(
      'foreignObject',
      { x: percent(x), y: 4, width: percent(width), height: 18 },
      h('div', { class: 'player-band is-idle is-value', title: text }, text),
    )
  })

/** The first number that the property measures. Both runs of a comparison have the same scale. */
function plot(view: View, { run, property }: Shown, scale: readonly PropertyTrack[]): ComponentChildren {
  const values = scale.flatMap(({ changes }) => changes.flatMap(({ state }) => state.values))
  const name = values.find(({ number }) => Number.isFinite(number))?.label.en
  const numbers = values.flatMap(({ label, number }) => (label.en === name && Number.isFinite(number) ? number! : []))
  if (new Set(numbers).size < 2) return undefined
  const least = Math.min(0, ...numbers)
  const most = Math.max(...numbers)
  const steps = property.changes
    .map(({ frame, state }) => ({ frame, value: state.values.find(({ label }) => label.en === name) }))
    .filter(({ value }, index, all) => index === 0 || value?.number !== all[index - 1]!.value?.number)
    .flatMap(({ frame, value }, index, all) => {
      if (!Number.isFinite(value?.number)) return []
      const y = Math.round(PLOT.bottom - ((PLOT.bottom - PLOT.top) * (value!.number! - least)) / (most - least))
      return {
        from: framePosition(view.axis, run, frame),
        to: endOf(view, run, all[index + 1]?.frame),
        y,
        text: value!.text,
      }
    })
  const line = steps.map(
    ({ from, to, y }, index) => `${steps[index - 1]?.to === from ? 'V' : `M${from.toFixed(2)} `}${y}H${to.toFixed(2)}`,
  )
  const area = steps.map(
    ({ from, to, y }) => `M${from.toFixed(2)} ${PLOT.bottom}V${y}H${to.toFixed(2)}V${PLOT.bottom}z`,
  )
  return [
    h(
      'svg',
      { viewBox: `0 0 100 ${PLOT.bottom}`, height: PLOT.bottom, preserveAspectRatio: 'none' },
      h('path', { class: 'player-area', d: area.join('') }),
      h('path', { class: 'player-plot', d: line.join('') }),
    ),
    steps
      .filter(({ from, to, text }) => to - from > 1.5 + 1.8 * text.length)
      .map(({ from, y, text }) => h('text', { x: percent(from), dx: 4, y: y - 3 }, text)),
  ]
}

function propertyRow(
  view: View,
  shown: Shown,
  name: ComponentChildren,
  scale: readonly PropertyTrack[],
): ComponentChildren {
  const { states, language } = view.strings
  const { run, property, frame } = shown
  const { type, values } = propertyStateAt(property, frame)
  const periods = periodsOf(property)
  const drawing = plot(view, shown, scale)
  // Every frame has as many lines as the fullest one, so the rows below stay in place.
  const lineCount = Math.max(0, ...property.changes.map(({ state }) => state.values.length))
  const lines = Array.from({ length: lineCount }, (_, index) => values[index]).map((value) =>
    h(
      'p',
      { class: `player-value is-${type}`, title: value && `${withoutBackticks(value.label[language])}: ${value.text}` },
      value && [el('span', prose(value.label[language])), ' ', el('b', value.text)],
    ),
  )
  const label = [
    h(
      'p',
      { class: 'player-name', title: property.says },
      sign(type),
      el('span', name),
      el('span.player-spoken', states[type]),
      run === view.run &&
        !property.isWatch &&
        sourceButton(view, { expectation: run.properties.indexOf(property) }, property.says),
    ),
    lines,
  ]
  const course = periods
    .slice(0, MAX_SPOKEN_PERIODS)
    .map((one) => `${timeText(run.frames.times[one.from]!)} ${states[one.type]}`)
  const isPlainValue = property.isWatch && periods.every((one) => one.type === 'idle')
  const brokenLast = periods.toSorted((one, other) => Number(one.type === 'broken') - Number(other.type === 'broken'))
  return row(
    view,
    {
      name: drawing ? 'plotted' : 'property',
      label,
      attributes: { role: 'img', 'aria-label': course.join(', ') || states.idle },
    },
    drawing ?? (isPlainValue && valueBands(view, shown)),
    !isPlainValue && brokenLast.map((period) => band(view, shown, period, drawing ? PLOT.bottom + 2 : 4)),
  )
}

function rowsOf(view: View, property: PropertyTrack, former: PropertyTrack | undefined): ComponentChildren {
  const { run, before, cursor, strings } = view
  const isAlone = expectationsOf(run).length === 1 && !property.isWatch
  const title = prose(property.title[strings.language])
  const now = { run, property, frame: cursor.frame }
  // The heading already has the title of an only property.
  if (!before || !former)
    return propertyRow(view, now, isAlone && property.says ? el('code', property.says) : title, [property])
  const then = { run: before, property: former, frame: cursor.frameBefore }
  const named = (side: string): ComponentChildren => [el('b', side), !isAlone && [' · ', title]]
  return [
    propertyRow(view, then, named(strings.before), [former, property]),
    propertyRow(view, now, named(strings.after), [former, property]),
  ]
}

/** Of many properties, the broken ones come first, and the rest are folded. */
function expectationRows(view: View): ComponentChildren {
  const all = expectationsOf(view.run).map((property, index) => {
    const former = view.before?.properties[index]
    const isBroken = property.verdict === 'broken' || former?.verdict === 'broken'
    return {
      isBroken,
      rows: rowsOf(view, property, isBroken || expectationsOf(view.run).length === 1 ? former : undefined),
    }
  })
  if (all.length <= MAX_UNFOLDED) return all.map(({ rows }) => rows)
  const sorted = all.toSorted((one, other) => Number(other.isBroken) - Number(one.isBroken)).map(({ rows }) => rows)
  const rest = sorted.slice(MAX_UNFOLDED - 1)
  return [
    sorted.slice(0, MAX_UNFOLDED - 1),
    el('details.player-more', el('summary', view.strings.moreProperties(rest.length)), rest),
  ]
}

export const propertyRows = (view: View): ComponentChildren => [
  expectationRows(view),
  view.run.properties.map((property) => property.isWatch && rowsOf(view, property, undefined)),
]
