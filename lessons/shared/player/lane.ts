/** A row of the timeline: a label, and a lane on the time axis. Pressing or dragging in any lane moves the cursor. */
import { type ComponentChildren, h } from 'preact'
import type { MomentSubject, RecordedRun } from '#engine/check/model/recorded-run.ts'
import { el } from '../markup.ts'
import { type Axis, instantOf, nearestFrame } from './axis.ts'
import { percent } from './parts.ts'
import type { PlayerStrings } from './strings.ts'
import type { Cursor } from './use-cursor.ts'

/** An object, or the index of an expectation. */
export type SourceTarget = MomentSubject | { readonly expectation: number }

/** What every part of the player draws from. */
export interface View {
  readonly run: RecordedRun
  readonly before: RecordedRun | undefined
  readonly axis: Axis
  readonly cursor: Cursor
  readonly strings: PlayerStrings
  /** No script has run yet, so nothing may claim to be a control. */
  readonly isStatic: boolean
  /** Absent if no pane has the files. */
  readonly showSource: ((target: SourceTarget) => void) | undefined
}

export const sourceButton = ({ showSource, strings }: View, target: SourceTarget, name: string): ComponentChildren =>
  showSource &&
  h(
    'button',
    {
      type: 'button',
      class: 'player-jump',
      'aria-label': `${strings.source}: ${name}`,
      onClick: () => showSource({ ...target }),
    },
    strings.source,
  )

export function pointerPosition({ currentTarget, clientX }: PointerEvent): number {
  const { left, width } = (currentTarget as Element).closest('.player-lane')!.getBoundingClientRect()
  return (100 * (clientX - left)) / width
}

export const capture = (event: PointerEvent): void =>
  (event.currentTarget as Element).setPointerCapture(event.pointerId)

export const isCaptured = (event: PointerEvent): boolean =>
  (event.currentTarget as Element).hasPointerCapture(event.pointerId)

/** By how many units a key moves a slider. It consumes the keys that do, so that the player does not also go to another moment. */
export function sliderSteps(event: KeyboardEvent): number | undefined {
  const far = Number.POSITIVE_INFINITY
  const steps = {
    ArrowLeft: -1,
    ArrowDown: -1,
    ArrowRight: 1,
    ArrowUp: 1,
    PageDown: -10,
    PageUp: 10,
    Home: -far,
    End: far,
  }[event.key]
  if (!steps || event.altKey || event.metaKey || event.ctrlKey) return undefined
  event.preventDefault()
  return steps
}

/** The origin of its children is at the position, halfway down the lane. */
export const placed = (position: number, ...children: ComponentChildren[]): ComponentChildren =>
  h('svg', { x: percent(position), y: '50%' }, ...children)

interface Row {
  readonly name: string
  readonly label: ComponentChildren
  /** What a screen reader is told about the lane. */
  readonly attributes?: object
}

export function row(
  { run, axis, cursor }: View,
  { name, label, attributes }: Row,
  ...drawing: ComponentChildren[]
): ComponentChildren {
  const scrub = (event: PointerEvent): void => cursor.toFrame(nearestFrame(axis, run, pointerPosition(event)))
  const line = (type: string, instant: number): ComponentChildren => {
    const x = percent(axis.positionOf(instant))
    return h('line', {
      class: type,
      x1: x,
      x2: x,
      y1: name === 'moments' ? '50%' : 0,
      y2: name === 'axis' ? 5 : '100%',
    })
  }
  const lane = {
    class: 'player-lane',
    ...attributes,
    onPointerDown(event: PointerEvent) {
      capture(event)
      scrub(event)
    },
    onPointerMove: (event: PointerEvent) => isCaptured(event) && scrub(event),
  }
  const guides = run.moments.map(({ frame }) => line('player-guide', instantOf(run, frame)))
  return el(
    `div.player-row.is-${name}`,
    el('div.player-label', label),
    h('div', lane, h('svg', null, guides, line('player-cursor', cursor.instant), ...drawing)),
  )
}
