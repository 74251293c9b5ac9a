/** 16×16 SVG icons that use the current text colour. */
import type { JSX } from 'preact'

const icon = (drawing: JSX.Element) => (
  <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" class="icon">
    {drawing}
  </svg>
)

export const ICONS = {
  play: icon(<path d="M4.5 2.8v10.4l8.7-5.2z" fill="currentColor" />),
  pause: icon(<path d="M4 3h2.8v10H4zM9.2 3H12v10H9.2z" fill="currentColor" />),
  step: icon(<path d="M3 3v10l6.5-5zM11 3h2v10h-2z" fill="currentColor" />),
  undo: icon(<path d="M3 6.5h6.2a3.6 3.6 0 0 1 0 7.2H6M3 6.5 6 3.4M3 6.5l3 3.1" class="stroked" />),
  quiet: icon(<path d="M2 3.2v9.6L8 8zM8 3.2v9.6L14 8z" fill="currentColor" />),
  fold: icon(<path d="m4 10 4-4 4 4" class="stroked" />),
  close: icon(<path d="m4 4 8 8m0-8-8 8" class="stroked" />),
  check: icon(<path d="m3.2 8.4 3.2 3.3 6.4-7" class="stroked" stroke-width={2} />),
} as const
