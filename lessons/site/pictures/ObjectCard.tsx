/** Cards for API objects, joined by arrows, and the banner that states a picture's result. */
import type { ComponentChildren } from 'preact'
import './object-card.css'

export type Tone = 'good' | 'warning' | 'bad' | 'neutral'

interface CardProps {
  readonly kind: string
  readonly name: string
  readonly tone?: Tone
  readonly status?: string
  /** The object is referred to or expected, but does not exist. */
  readonly isMissing?: boolean
  readonly children?: ComponentChildren
}

export const ObjectCard = ({ kind, name, tone = 'neutral', status, isMissing, children }: CardProps) => (
  <div class={`object-card tone-${tone}${isMissing ? ' is-missing' : ''}`}>
    <div class="object-kind">
      <span>{kind}</span>
      {status && <b>{status}</b>}
    </div>
    <div class="object-name">{name}</div>
    {children && <div class="object-details">{children}</div>}
  </div>
)

export const Arrow = ({ isBroken = false }: { readonly isBroken?: boolean }) => (
  <span class={isBroken ? 'object-arrow is-broken' : 'object-arrow'} aria-hidden="true" />
)

export const Banner = ({ tone, children }: { readonly tone: Tone; readonly children: ComponentChildren }) => (
  <div class={`picture-banner tone-${tone}`}>{children}</div>
)
