/**
 * Puts shapes and HTML at their places in a drawing. The reports' content security policy forbids `style` attributes, so places
 * are SVG attributes. Horizontal ones are percentages, so that a drawing from the server fits any width without a script.
 */
import { type ComponentChildren, h } from 'preact'
import type { DrawingLanguage } from './descriptions.ts'
import type { Layout } from './layout.ts'
import type { Target } from './model.ts'
import type { Point, Rectangle } from './routes.ts'

export type Attributes = Readonly<Record<string, unknown>>

/** What every part of a drawing gets. */
export interface Canvas {
  readonly layout: Layout
  readonly language: DrawingLanguage
  /** The attributes that make a box, an area or a link a button. Undefined if the reader cannot click it. */
  readonly buttonFor: (target: Target) => Attributes | undefined
}

export const percentOf = ({ width }: Layout, pixels: number): string =>
  `${Number(((100 * pixels) / width).toFixed(3))}%`

export const placed = (layout: Layout, { x, y, width, height }: Rectangle): Attributes => ({
  x: percentOf(layout, x),
  y,
  width: percentOf(layout, width),
  height,
})

/** Shapes in the coordinates of a rectangle, which stretch with it. */
export function stretched(layout: Layout, rectangle: Rectangle, ...shapes: ComponentChildren[]): ComponentChildren {
  const viewBox = `0 0 ${rectangle.width} ${rectangle.height}`
  return h(
    'svg',
    { ...placed(layout, rectangle), viewBox, preserveAspectRatio: 'none', 'aria-hidden': true },
    ...shapes,
  )
}

const SIGNS = {
  menu: 'M-4 0h.01M0 0h.01M4 0h.01',
  remove: 'M-2.5-2.5l5 5m0-5l-5 5',
  failure: 'M-3-3l6 6m0-6l-6 6',
  barrier: 'M-5 0H5',
}

/**
 * A small round sign, such as the cross on a failing link. If it sticks out of a button, pass that `button`, so that a click on it counts.
 */
export const sign = (
  layout: Layout,
  { x, y }: Point,
  type: keyof typeof SIGNS,
  button?: Attributes,
): ComponentChildren =>
  h(
    'svg',
    {
      class: 'drawing-sign',
      'data-sign': type,
      x: percentOf(layout, x),
      y,
      'aria-hidden': true,
      onClick: button?.onClick,
    },
    h('circle', { r: type === 'barrier' ? 10 : 8.5 }),
    h('path', { d: SIGNS[type] }),
  )

/** An element that screen readers read as one, and that is a button if its target is. */
export function described(
  { buttonFor }: Canvas,
  target: Target,
  description: string,
  attributes: Attributes,
  ...content: ComponentChildren[]
): ComponentChildren {
  const button = buttonFor(target)
  const action = target.actions?.find(({ isImmediate }) => isImmediate)
  const label = action ? `${action.label}: ${description}` : description
  const common = { ...attributes, 'data-id': target.id, 'aria-label': label, title: label }
  return button ? h('button', { ...common, ...button }, ...content) : h('div', { ...common, role: 'img' }, ...content)
}
