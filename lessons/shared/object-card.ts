/** The card for an API object. */
import { type ComponentChildren, h } from 'preact'

/** A status color. */
export type Tone = 'good' | 'warning' | 'bad' | 'neutral' | 'changed'

export interface CardProps {
  readonly kind: string
  /** Drawn before the kind. */
  readonly icon?: ComponentChildren
  readonly name: string
  readonly tone?: Tone
  readonly status?: ComponentChildren
  /** Classes that replace the card's outline and fill. */
  readonly shape?: string | undefined
  /** The object is referred to or expected, but does not exist. */
  readonly isMissing?: boolean
  readonly children?: ComponentChildren
}

export const ObjectCard = ({ kind, icon, name, tone = 'neutral', status, shape, isMissing, children }: CardProps) =>
  h(
    'div',
    { class: `object-card tone-${tone}${isMissing ? ' is-missing' : ''}${shape ? ` ${shape}` : ''}` },
    h('div', { class: 'object-kind' }, h('span', null, icon, kind), status && h('b', null, status)),
    h('div', { class: 'object-name' }, name),
    children && h('div', { class: 'object-details' }, children),
  )
