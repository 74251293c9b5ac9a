/**
 * The clock above a drawing, as in `0:05 after “Delete a Pod”`, with two buttons that go to the previous and the next act. An act is one
 * thing that a part of Kubernetes has done, such as the scheduler binding a Pod.
 */
import { type ComponentChildren, h } from 'preact'
import type { Millis } from '#engine/std/time.ts'
import { el } from '../../markup.ts'
import type { DrawingLanguage } from '../descriptions.ts'
import type { Activity } from './drawn-actors.ts'
import { ACT_STRINGS } from './strings.ts'
import { stopwatchText } from './wording.ts'

export interface ActClockProps {
  readonly language: DrawingLanguage
  readonly activity: Activity
  /** The time at which the clock shows zero. */
  readonly origin: Millis
  /** What the reader did at that time, such as the label of a button or a command. */
  readonly input: string | undefined
  /** The input is a setting with which a new cluster has started, and not a change to the one that ran before. */
  readonly isNewRun?: boolean | undefined
  /** Each is undefined if there is no act in its direction. */
  readonly onPrevious: (() => void) | undefined
  readonly onNext: (() => void) | undefined
}

const ICONS = {
  clock: 'M1.5 8a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M8 4.5V8l2.5 2',
  previous: 'M10.5 3l-5 5 5 5',
  next: 'M5.5 3l5 5-5 5',
}

const icon = (name: keyof typeof ICONS): ComponentChildren =>
  h('svg', { viewBox: '0 0 16 16', 'aria-hidden': true }, h('path', { d: ICONS[name] }))

export function ActClock(props: ActClockProps): ComponentChildren {
  const { language, activity, origin, input, isNewRun, onPrevious, onNext } = props
  const strings = ACT_STRINGS[language]
  // A button that is `disabled` would lose the focus.
  const stepper = (name: 'previous' | 'next', onClick: (() => void) | undefined): ComponentChildren =>
    h(
      'button',
      { type: 'button', title: strings[name], 'aria-label': strings[name], 'aria-disabled': !onClick, onClick },
      icon(name),
    )
  const elapsed = Math.max(0, activity.now - origin)
  // Acts that cause each other are milliseconds apart, and the clock would seem to stand still. So during the first second, it shows the
  // exact time of each.
  const actAt = activity.isActing ? activity.steps.at(-1)?.acts[0]?.at : undefined
  const isPrecise = actAt !== undefined && elapsed < 1000
  return el(
    'div.act-clock',
    icon('clock'),
    input === undefined && strings.sinceStart.before,
    el('b', stopwatchText(isPrecise ? Math.max(0, actAt - origin) : elapsed, isPrecise)),
    ' ',
    el('span', input === undefined ? strings.sinceStart.after : strings[isNewRun ? 'inNewRun' : 'after'](input)),
    stepper('previous', onPrevious),
    stepper('next', onNext),
  )
}
