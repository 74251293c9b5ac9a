/** Draws a cluster. */
import { type ComponentChildren, h } from 'preact'
import { type Drawing, itemsOf } from './model.ts'

export interface DrawingProps {
  readonly drawing: Drawing
  /** Names the drawing for screen readers. */
  readonly label: string
  readonly language: 'en' | 'zh'
  /** Stops the requests where they are. */
  readonly isPaused?: boolean | undefined
  readonly selected?: string | undefined
  readonly onSelect?: ((id: string) => void) | undefined
  readonly onAction?: ((id: string, action: string) => void) | undefined
  /** The pointer or the focus has entered a button, or has left it. */
  readonly onPoint?: ((id: string | undefined) => void) | undefined
}

export const ClusterDrawing = ({ drawing, label }: DrawingProps): ComponentChildren =>
  h(
    'ul',
    { class: 'drawing', 'aria-label': label },
    itemsOf(drawing).map(({ name }) => h('li', null, name)),
  )
