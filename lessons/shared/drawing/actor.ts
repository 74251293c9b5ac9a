/**
 * Draws an actor, which is a component that acts in a cluster, such as a controller, the scheduler or a kubelet, or the reader's own command.
 *
 * It is a circle with an icon, followed by its name and a message, as in "Scheduler 3 chooses node-1 for web D". The number gives the
 * order of events. It is that of the step (`acts/steps.ts`), so acts that are told together share one. While the actor waits, for example
 * for a back-off, a ring around the circle shows the time that is left. `acts/drawn-actors.ts` decides what it says.
 */
import { type ComponentChildren, h } from 'preact'
import { el } from '../markup.ts'
import type { ActorLook, Box } from './model.ts'
import { CIRCLE, clamp } from './sizes.ts'

/** The icons are drawn on a grid of 16 by 16, in the middle of the circle. */
const ICON_MIDDLE = 8
const RING_RADIUS = 15.3
const DISC_RADIUS = 12.5

function circle({ icon, state, timeLeft }: ActorLook): ComponentChildren {
  const corner = ICON_MIDDLE - CIRCLE / 2
  const middle = { cx: ICON_MIDDLE, cy: ICON_MIDDLE }
  const ring = timeLeft !== undefined && [
    h('circle', { class: 'drawing-ring-track', ...middle, r: RING_RADIUS }),
    h('circle', {
      class: 'drawing-ring',
      ...middle,
      r: RING_RADIUS,
      // The ring counts as 100 long, so the length of its dash is the time left in percent. The rotation makes it start at the top.
      pathLength: 100,
      'stroke-dasharray': `${Math.round(100 * clamp(timeLeft, 0, 1))} 100`,
      transform: `rotate(-90 ${ICON_MIDDLE} ${ICON_MIDDLE})`,
    }),
  ]
  return h(
    'svg',
    { class: 'drawing-circle', 'data-state': state, viewBox: `${corner} ${corner} ${CIRCLE} ${CIRCLE}` },
    ring,
    h('circle', { class: 'drawing-disc', ...middle, r: ring ? DISC_RADIUS : RING_RADIUS }),
    h('path', { d: icon }),
  )
}

/** A name such as `web A`, `web…55dzf` or `node-1`, or a time such as `18 s`. */
const NAME = /([a-z][\w-]* [A-Z]{1,2}\b|\w+(?:[-…]\w+)+|\b\d+ (?:s\b|秒))/

/** Wraps each name in an element, so that a line does not break inside it unless it is longer than the line. */
const withWholeNames = (message: string): ComponentChildren =>
  message.split(NAME).map((part, index) => (index % 2 === 1 ? el('span.drawing-whole', part) : part))

export const actorContent = ({ name, status }: Box, look: ActorLook): ComponentChildren => [
  circle(look),
  el('span.drawing-name', name),
  ' ',
  status &&
    h(
      'span',
      { class: 'drawing-message', 'data-state': look.state },
      look.number !== undefined && [el('b', look.number), ' '],
      withWholeNames(status),
    ),
]
