/**
 * The component that draws a cluster, on the server or in the browser. It takes the plain data of `model.ts`, places it with `layout.ts`,
 * and handles the focus, the selection and the menu of actions. It is as wide as its parent, and as high as its content.
 */
import { type ComponentChildren, h, type RefObject } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { useWidth } from '../use-width.ts'
import { type Attributes, type Canvas, stretched } from './canvas.ts'
import type { DrawingLanguage } from './descriptions.ts'
import { drawDivision } from './division.ts'
import { moveFocus } from './focus.ts'
import { areaGround, drawItem } from './items.ts'
import { type Layout, layoutOf } from './layout.ts'
import { drawHandle, drawWire } from './links.ts'
import { ActionMenu } from './menu.ts'
import { type Drawing, isArea, type Target } from './model.ts'
import { useMotion } from './use-motion.ts'

export interface DrawingProps {
  readonly drawing: Drawing
  /** Names the drawing for screen readers. */
  readonly label: string
  readonly language: DrawingLanguage
  /** The width in pixels for which it is laid out until a script has measured it. */
  readonly expectedWidth?: number | undefined
  /** Stops the moving dots that stand for requests. */
  readonly isPaused?: boolean | undefined
  readonly selected?: string | undefined
  readonly onSelect?: ((id: string) => void) | undefined
  readonly onAction?: ((id: string, action: string) => void) | undefined
  /** The pointer or the focus has entered a button, or has left it. */
  readonly onPoint?: ((id: string | undefined) => void) | undefined
  /** Returns further content, which is drawn on top of the drawing. */
  readonly overlay?: ((layout: Layout) => ComponentChildren) | undefined
}

const USUAL_WIDTH = 640

/** An action can remove its own button. The focus then stays in the drawing. */
function useKeptFocus(element: RefObject<HTMLElement>): void {
  const hadFocus = element.current?.contains(document.activeElement)
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) element.current!.focus({ preventScroll: true })
  })
}

export function ClusterDrawing(props: DrawingProps): ComponentChildren {
  const { drawing, label, language, isPaused, selected, onSelect, onAction, onPoint, overlay } = props
  const element = useRef<HTMLDivElement>(null)
  const width = useWidth(element, props.expectedWidth ?? USUAL_WIDTH)
  const layout = useMemo(() => layoutOf(drawing, width), [drawing, width])
  const [opened, setOpened] = useState<string>()
  const [focused, setFocused] = useState<string>()
  useKeptFocus(element)
  useMotion(element, layout)

  const places = [...layout.places.values()].filter(({ item }) => item.emphasis !== 'hidden' && item.kind !== 'Row')
  const targets: readonly Target[] = [...places.map(({ item }) => item), ...layout.routes.map(({ link }) => link)]
  const open = targets.find(({ id, actions }) => id === opened && actions?.length)
  const close = (): void => setOpened(undefined)
  if (opened !== undefined && !open) close()
  // There can be hundreds of objects to select, so they share one stop of the Tab key.
  const selectable = targets.filter(({ isSelectable, actions }) => isSelectable && !actions?.length)
  const tabStop = selectable.find(({ id }) => id === focused) ?? selectable[0]

  const behaviourOf = ({ id, actions: [action] = [] }: Target): Attributes => {
    if (!action)
      return { tabIndex: id === tabStop?.id ? 0 : -1, 'aria-pressed': id === selected, onClick: () => onSelect?.(id) }
    if (action.isImmediate) return { onClick: () => onAction?.(id, action.id) }
    const isOpen = id === opened
    return { 'aria-haspopup': 'menu', 'aria-expanded': isOpen, onClick: isOpen ? close : () => setOpened(id) }
  }
  const buttonFor = (target: Target): Attributes | undefined => {
    if (!target.isSelectable && !target.actions?.length) return undefined
    const onPointerEnter = (): void => onPoint?.(target.id)
    const onPointerLeave = (): void => onPoint?.(undefined)
    const onFocus = (): void => {
      if (selectable.includes(target)) setFocused(target.id)
      onPointerEnter()
    }
    return { type: 'button', onPointerEnter, onPointerLeave, onFocus, onBlur: onPointerLeave, ...behaviourOf(target) }
  }

  const canvas: Canvas = { layout, language, buttonFor }
  const { height, routes } = layout
  const onChoose = (action: string): void => onAction?.(opened!, action)
  return h(
    'div',
    {
      class: isPaused ? 'drawing is-paused' : 'drawing',
      role: 'group',
      'aria-label': label,
      tabIndex: -1,
      ref: element,
    },
    h(
      'svg',
      { width: '100%', height, role: 'none', onKeyDown: moveFocus },
      drawDivision(canvas),
      places.filter(({ item }) => isArea(item)).map((place) => areaGround(canvas, place)),
      stretched(layout, { x: 0, y: 0, width, height }, routes.map(drawWire)),
      places.map((place) => drawItem(canvas, place)),
      routes.map((route) => drawHandle(canvas, route)),
    ),
    overlay?.(layout),
    open && h(ActionMenu, { key: open.id, layout, target: open, onChoose, onClose: close }),
  )
}
