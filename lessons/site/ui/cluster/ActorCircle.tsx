/** The circle of an actor in a diagram that is made of text. `icon` is a path on a grid of 16 by 16. */
import type { JSX } from 'preact'

export const ActorCircle = ({ icon }: { readonly icon: string }): JSX.Element => (
  <svg class="actor-circle" viewBox="-6 -6 28 28" aria-hidden="true">
    <circle cx="8" cy="8" r="13" />
    <path d={icon} />
  </svg>
)
