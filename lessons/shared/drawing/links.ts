/**
 * Draws the links of a drawing, such as the one from a Service to a Pod, in two layers. The wire lies below the boxes: it is the line, with
 * an arrowhead or with moving dots for requests. The handle lies above them, in the middle of the link: it has a label such as `deny-all`,
 * a sign such as a barrier, and the element that a reader can click or a screen reader can describe.
 */
import { type ComponentChildren, h } from 'preact'
import { type Attributes, type Canvas, described, percentOf, placed, sign } from './canvas.ts'
import { describeLink } from './descriptions.ts'
import type { Layout } from './layout.ts'
import type { Link, LinkType, Tone } from './model.ts'
import { type Point, pathOf, type Rectangle, type Route } from './routes.ts'
import { clamp, textWidth } from './sizes.ts'

const TONES: Readonly<Record<LinkType, Tone>> = {
  flowing: 'good',
  failing: 'bad',
  open: 'good',
  idle: 'idle',
  broken: 'bad',
  blocked: 'bad',
  mount: 'idle',
  grant: 'good',
  reference: 'idle',
  act: 'normal',
  wait: 'warning',
}

const HANDLE = 28
const ARROW = 7
const LABEL_HEIGHT = 12

const paintOf = ({ id, type, tone = TONES[type], emphasis }: Link): Attributes => ({
  key: id,
  'data-link': type,
  'data-ink': tone,
  'data-emphasis': emphasis,
})

function arrowhead(points: readonly Point[]): string {
  const tip = points.at(-1)!
  const before = points.findLast(({ x, y }) => Math.hypot(x - tip.x, y - tip.y) > ARROW / 2) ?? points[0]!
  const angle = Math.atan2(before.y - tip.y, before.x - tip.x)
  const barb = (turn: number): Point => ({
    x: tip.x + ARROW * Math.cos(angle + turn),
    y: tip.y + ARROW * Math.sin(angle + turn),
  })
  return pathOf([barb(-0.55), tip, barb(0.55)])
}

/**
 * Draws the line of a link. Requests go downwards as a rule, so their link gets an arrowhead only if it runs upwards or across. A grant and
 * an act always have one, and a mount and a wait never do.
 */
export function drawWire({ link, points }: Route): ComponentChildren {
  const d = pathOf(points)
  const isUndirected = link.type === 'mount' || link.type === 'wait'
  const hasArrow = link.type === 'grant' || link.type === 'act' || (!isUndirected && points.at(-1)!.y <= points[0]!.y)
  return h(
    'g',
    { class: 'drawing-wire', ...paintOf(link) },
    h('path', { d }),
    link.type === 'act' && h('path', { class: 'drawing-message-dot', d, pathLength: 1 }),
    hasArrow && h('path', { d: arrowhead(points) }),
    (link.type === 'flowing' || link.type === 'failing') && h('path', { class: 'drawing-requests', d }),
  )
}

export const handleOf = ({ middle: { x, y } }: Route): Rectangle => ({
  x: x - HANDLE / 2,
  y: y - HANDLE / 2,
  width: HANDLE,
  height: HANDLE,
})

/** A label moves aside for the sign on its link. It moves away from the middle of the drawing, unless it would not fit on the left. */
function besideSign({ width }: Layout, signX: number, halfOfText: number): number {
  const goesLeft = signX < width / 2 - 1 && signX > 2 * halfOfText + HANDLE / 2
  return signX + (goesLeft ? -1 : 1) * (halfOfText + HANDLE / 2)
}

/** The middle of a label. It is above a link that runs across, and otherwise on the link or beside its sign. */
function labelPosition(layout: Layout, { link, points, middle, span }: Route, hasSign: boolean): Point {
  const y = middle.y - (hasSign ? 7 : 0)
  const runsAcross = span !== undefined
  if (runsAcross) return { x: middle.x, y: y - 11 }
  if (hasSign) return { x: besideSign(layout, middle.x, textWidth(link.label) / 2), y }
  // Links that fan out from one box are furthest apart at their ends.
  const fansOut = layout.routes.some(({ link: other }) => other !== link && other.label && other.from === link.from)
  return { x: fansOut ? points.at(-1)!.x : middle.x, y }
}

function labelInView(layout: Layout, route: Route): Point {
  const { x, y } = labelPosition(layout, route, signOf(route.link) !== undefined)
  const halfOfText = textWidth(route.link.label) / 2
  return { x: clamp(x, halfOfText, layout.width - halfOfText), y }
}

/** Two links that run side by side share a label if they have the same one, such as `refused`, and its copies would overlap. */
function sharesEarlierLabel(layout: Layout, route: Route): boolean {
  const { x, y } = labelInView(layout, route)
  const text = route.link.label
  return layout.routes
    .slice(0, layout.routes.indexOf(route))
    .filter(({ link }) => link.label === text)
    .map((earlier) => labelInView(layout, earlier))
    .some((other) => Math.abs(other.x - x) < textWidth(text) && Math.abs(other.y - y) < LABEL_HEIGHT)
}

/** Where the labels of links are, so that what is drawn above the drawing can keep clear of them. */
export const labelAreasOf = (layout: Layout): readonly Rectangle[] =>
  layout.routes
    .filter((route) => route.link.label && !sharesEarlierLabel(layout, route))
    .map((route) => {
      const { x, y } = labelInView(layout, route)
      const width = textWidth(route.link.label)
      return { x: x - width / 2, y: y - LABEL_HEIGHT / 2, width, height: LABEL_HEIGHT }
    })

function label({ layout }: Canvas, route: Route): ComponentChildren {
  if (sharesEarlierLabel(layout, route)) return null
  const { x, y } = labelInView(layout, route)
  return h('text', { class: 'drawing-label', x: percentOf(layout, x), y, 'aria-hidden': true }, route.link.label)
}

function signOf({ type, to, actions }: Link): 'barrier' | 'failure' | 'menu' | undefined {
  if (type === 'blocked') return 'barrier'
  if (type === 'failing' || (type === 'broken' && to === undefined)) return 'failure'
  return actions?.length ? 'menu' : undefined
}

export function drawHandle(canvas: Canvas, route: Route): ComponentChildren {
  const { layout, language } = canvas
  const { link, middle } = route
  const type = signOf(link)
  const attributes = { class: 'drawing-handle', 'data-type': link.type }
  const handle = described(canvas, link, describeLink(layout, link, language), attributes)
  return h(
    'g',
    paintOf(link),
    link.label && label(canvas, route),
    h('foreignObject', placed(layout, handleOf(route)), handle),
    type && sign(layout, middle, type),
  )
}
