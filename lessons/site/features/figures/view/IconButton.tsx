/** The buttons that play, pause and restart a figure. */
import type { JSX } from 'preact'
import type { FigureStrings } from './strings.ts'

const ICONS = {
  play: 'M5 3l8 5-8 5z',
  pause: 'M5.5 3v10M10.5 3v10',
  reset: 'M2.8 9.5A5.4 5.4 0 1 0 3.4 5M3 2v3.3h3.3',
} as const

interface IconButtonProps {
  readonly name: keyof typeof ICONS
  readonly strings: FigureStrings
  readonly onClick: () => void
}

export const IconButton = ({ name, strings, onClick }: IconButtonProps): JSX.Element => (
  <button type="button" aria-label={strings[name]} title={strings[name]} onClick={onClick}>
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  </button>
)
