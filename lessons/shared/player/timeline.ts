/** The timeline: the buttons and the numbered moments, the properties, the steps and faults, and the axis. */
import { type ComponentChildren, h } from 'preact'
import { groupBy } from '#engine/std/group-by.ts'
import { el } from '../markup.ts'
import { framePosition, ticksOf } from './axis.ts'
import { placed, row, sliderSteps, type View } from './lane.ts'
import { type EditFault, markerRows } from './marker-rows.ts'
import { classes, percent, timeText } from './parts.ts'
import { propertyRows } from './property-rows.ts'
import { lastFrameOf } from './run.ts'

/** The least distance between two labels of the axis, in percent. The style sheet shows one of the two sets. */
const TICK_GAPS = { wide: 7, narrow: 14 }

const icon = (d: string): ComponentChildren => h('svg', { viewBox: '0 0 12 12', 'aria-hidden': true }, h('path', { d }))

function buttons({ run, cursor, strings }: View): ComponentChildren {
  // A button that is `disabled` would lose the focus.
  const stepper = (moment: number, key: string, ...content: ComponentChildren[]): ComponentChildren =>
    h(
      'button',
      {
        type: 'button',
        'aria-disabled': !run.moments[moment],
        'aria-keyshortcuts': key,
        onClick: () => cursor.toMoment(moment),
      },
      ...content,
    )
  const name = cursor.isPlaying ? strings.pause : strings.play
  return el(
    'div.player-buttons',
    h(
      'button',
      { type: 'button', class: 'player-play', 'aria-label': name, title: name, onClick: cursor.togglePlay },
      icon(cursor.isPlaying ? 'M3 2h1v8H3zM8 2h1v8H8z' : 'M3.5 2 10 6l-6.5 4z'),
    ),
    stepper(cursor.previous, 'ArrowLeft', icon('M11 6H2M5 3 2 6l3 3'), strings.back),
    stepper(cursor.moment + 1, 'ArrowRight', strings.next, icon('M1 6h9M7 3l3 3-3 3')),
  )
}

/** Moments that share a frame share a pin, which has the colour of the violation, or else of the first. */
const pins = ({ run, axis, cursor }: View): ComponentChildren =>
  [...groupBy(run.moments, ({ frame }) => String(frame)).values()].map((moments) => {
    const { type, frame } = moments.find((one) => one.type === 'violation') ?? moments[0]!
    const first = run.moments.indexOf(moments[0]!) + 1
    const text = moments.length > 1 ? `${first}–${first + moments.length - 1}` : String(first)
    const width = 14 + 5 * text.length
    return placed(
      framePosition(axis, run, frame),
      h(
        'g',
        { class: classes(`player-pin is-${type}`, frame === cursor.frame && 'is-current') },
        h('rect', { x: -width / 2, y: -9.5, width, height: 19, rx: 9.5 }),
        h('text', { y: 4 }, text),
      ),
    )
  })

function axisRow(view: View, isEditable: boolean): ComponentChildren {
  const { run, axis, cursor, strings } = view
  const attributes = {
    role: 'slider',
    tabIndex: 0,
    'aria-label': strings.time,
    'aria-valuemin': 0,
    'aria-valuemax': lastFrameOf(run),
    'aria-valuenow': cursor.frame,
    'aria-valuetext': timeText(cursor.instant),
    onKeyDown(event: KeyboardEvent) {
      const steps = sliderSteps(event)
      if (steps) cursor.toFrame(cursor.frame + steps)
    },
  }
  const ticks = Object.entries(TICK_GAPS).map(([width, gap]) =>
    el(
      `g.player-ticks.is-${width}`,
      ticksOf(axis, view.before ?? run, gap).map((tick) =>
        h('text', { x: percent(axis.positionOf(tick)), y: 22 }, timeText(tick)),
      ),
    ),
  )
  return row(
    view,
    {
      name: 'axis',
      label: [el('span', isEditable && strings.editHint), el('span', strings.axis)],
      attributes: view.isStatic ? {} : attributes,
    },
    h('line', { class: 'player-rail', x2: '100%', y1: 5, y2: 5 }),
    ticks,
    h('circle', { class: 'player-thumb', cx: percent(axis.positionOf(cursor.instant)), cy: 5, r: 5 }),
  )
}

export const timeline = (view: View, onEditFault: EditFault | undefined, isJudging: boolean): ComponentChildren =>
  el(
    'div.player-timeline',
    row(view, { name: 'moments', label: buttons(view), attributes: { 'aria-hidden': true } }, pins(view)),
    propertyRows(view),
    markerRows(view, onEditFault, isJudging),
    axisRow(view, onEditFault !== undefined && view.run.markers.some(({ planIndex }) => planIndex !== undefined)),
  )
