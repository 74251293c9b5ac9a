/** The hints of a stage, which a button shows one at a time. */
import type { ComponentChildren } from 'preact'
import type { CardProps } from '#shared/player/card.ts'
import type { PromiseStrings } from './strings.ts'

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })

/** Returns the parts of a card that show the first `shown` hints, and offer the next. */
export function hintsOfCard(
  hints: readonly ComponentChildren[],
  shown: number,
  show: (count: number) => void,
  strings: PromiseStrings,
): Pick<CardProps, 'chart' | 'controls' | 'status'> {
  const left = Math.max(0, hints.length - shown)
  return {
    chart: (
      <div class="promise-hints" aria-live="polite" tabIndex={shown > 0 ? 0 : -1}>
        {hints.slice(0, shown).map((hint, index) => (
          <div key={index} ref={reveal}>
            {hint}
          </div>
        ))}
      </div>
    ),
    controls: (
      <button type="button" aria-disabled={left === 0} onClick={() => left > 0 && show(shown + 1)}>
        {strings.hint}
      </button>
    ),
    status: strings.hintsLeft(left),
  }
}
