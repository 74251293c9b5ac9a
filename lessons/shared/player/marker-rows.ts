/** The steps and faults on the time axis. The reader can switch a planned fault off, and move it with the pointer or the keyboard. */
import { type ComponentChildren, h } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Marker } from '#engine/check/model/recorded-run.ts'
import type { Millis } from '#engine/std/time.ts'
import { el } from '../markup.ts'
import { instantOfMarker, roundTimeAt } from './axis.ts'
import { capture, isCaptured, placed, pointerPosition, row, sliderSteps, type View } from './lane.ts'
import { classes, percent, timeText, withoutBackticks } from './parts.ts'
import { proseWithPods } from './pod-names.ts'

interface FaultEdit {
  readonly at?: Millis
  readonly isOff?: boolean
}

export type EditFault = (planIndex: number, edit: FaultEdit) => void

/** More markers of one type share a row, unless they can be edited. */
const MAX_ROWS = 3
const KEY_STEP: Millis = 1000
const FINE_STEP: Millis = 100
/** In pixels. A shorter drag is a click. */
const LEAST_DRAG = 3

const SHAPES = { step: 'M0-6 6 0 0 6-6 0z', fault: 'M2-8-5 1.5h4L-2 8 5-1.5H1z' }

function markerDrawing(
  { run, axis, strings }: View,
  marker: Marker,
  isAlone: boolean,
  handle?: object,
): ComponentChildren {
  const { type, at, until, label, effect } = marker
  const x = axis.positionOf(instantOfMarker(run, marker))
  const period = until === undefined ? timeText(at) : `${timeText(at)} – ${timeText(until)}`
  const side = x > 60 ? { x: -15, 'text-anchor': 'end' } : { x: 15 }
  return h(
    'g',
    { class: classes(`player-marker is-${type}`, effect && 'is-off') },
    h('title', null, `${period}: ${withoutBackticks(label[strings.language])}`),
    until !== undefined && h('line', { x1: percent(x), x2: percent(axis.positionOf(until)), y1: '50%', y2: '50%' }),
    placed(
      x,
      isAlone && h('text', { ...side, y: 4 }, period, effect && ` · ${strings.effects[effect]}`),
      h('g', handle ?? null, handle && h('circle', { r: 11.5 }), h('path', { d: SHAPES[type] })),
    ),
  )
}

function markerLabel({ strings }: View, { type, label }: Marker): ComponentChildren {
  const text = label[strings.language]
  return h(
    'span',
    { title: withoutBackticks(text) },
    el(`b.player-kind.is-${type}`, strings.markers[type]),
    ' ',
    proseWithPods(text),
  )
}

interface FaultProps {
  readonly view: View
  readonly marker: Marker
  readonly onEdit: EditFault
  readonly isJudging: boolean
}

/** It shows the reader's edit at once, until the run has been judged again. */
function EditableFault({ view, marker, onEdit, isJudging }: FaultProps): ComponentChildren {
  const [draft, setDraft] = useState<FaultEdit>({})
  const gesture = useRef<{ startX?: number; at?: Millis }>({})
  useEffect(() => {
    if (!isJudging && gesture.current.at === undefined) setDraft({})
  }, [marker, isJudging])
  const { at = marker.at, isOff = marker.effect === 'off' } = draft
  const end = Math.floor(view.axis.knots.at(-1)!)

  function moveTo(time: Millis): void {
    gesture.current.at = Math.max(0, Math.min(end, Math.round(time)))
    setDraft({ ...draft, at: gesture.current.at })
  }

  function release(): void {
    if (gesture.current.at !== undefined) onEdit(marker.planIndex!, { at: gesture.current.at })
    gesture.current = {}
  }

  function toggle(): void {
    setDraft({ ...draft, isOff: !isOff })
    onEdit(marker.planIndex!, { isOff: !isOff })
  }

  const handle = {
    class: 'player-handle',
    role: 'slider',
    tabindex: 0,
    'aria-label': view.strings.startOf(withoutBackticks(marker.label[view.strings.language])),
    'aria-valuemin': 0,
    'aria-valuemax': end,
    'aria-valuenow': at,
    'aria-valuetext': timeText(at),
    onPointerDown(event: PointerEvent) {
      event.stopPropagation()
      capture(event)
      gesture.current = { startX: event.clientX }
    },
    onPointerMove(event: PointerEvent) {
      const isDrag = gesture.current.at !== undefined || Math.abs(event.clientX - gesture.current.startX!) >= LEAST_DRAG
      if (isCaptured(event) && isDrag) moveTo(roundTimeAt(view.axis, pointerPosition(event)))
    },
    onKeyDown(event: KeyboardEvent) {
      const steps = sliderSteps(event)
      if (steps) moveTo(at + steps * (event.shiftKey ? FINE_STEP : KEY_STEP))
    },
    onPointerUp: release,
    // The browser takes over a touch that turns out to scroll the page.
    onPointerCancel() {
      gesture.current = {}
      setDraft({})
    },
    onKeyUp: release,
  }
  const moved = { ...marker, at, ...(marker.until !== undefined && { until: marker.until + at - marker.at }) }
  const box = h('input', { type: 'checkbox', checked: !isOff, onChange: toggle })
  const label = el('label.player-name', box, markerLabel(view, marker))
  return row(view, { name: 'marker', label }, markerDrawing(view, moved, true, handle))
}

function fixedRows(view: View, type: Marker['type'], markers: readonly Marker[]): ComponentChildren {
  const rowOf = (name: ComponentChildren, shown: readonly Marker[]): ComponentChildren =>
    row(
      view,
      { name: 'marker', label: el('p.player-name', el('span.player-sign'), name) },
      shown.map((one) => markerDrawing(view, one, shown.length === 1)),
    )
  if (markers.length > MAX_ROWS)
    return rowOf(el(`b.player-kind.is-${type}`, view.strings.markerCounts[type](markers.length)), markers)
  return markers.map((marker) => rowOf(markerLabel(view, marker), [marker]))
}

/** Planned faults keep the order of the plan, so a row stays in place when its fault moves. */
export function markerRows(view: View, onEdit: EditFault | undefined, isJudging: boolean): ComponentChildren {
  const editable = view.run.markers.filter(({ planIndex }) => onEdit && planIndex !== undefined)
  const fixed = view.run.markers.filter((marker) => !editable.includes(marker))
  return [
    (['step', 'fault'] as const).map((type) =>
      fixedRows(
        view,
        type,
        fixed.filter((marker) => marker.type === type),
      ),
    ),
    editable
      .sort((one, other) => one.planIndex! - other.planIndex!)
      .map((marker) => h(EditableFault, { key: marker.planIndex, view, marker, onEdit: onEdit!, isJudging })),
  ]
}
