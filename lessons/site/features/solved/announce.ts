/** Announces an achievement to screen readers, and shows it at the top of the window if its card is out of sight. */
import { type ComponentChild, render } from 'preact'

/** A screen reader only reports the changes of a live region that it already knows. */
const REGISTER_MILLIS = 100
const SHOWN_MILLIS = 7000

function isInSight(card: Element): boolean {
  const { top, bottom, height } = card.getBoundingClientRect()
  return height > 0 && top >= 0 && bottom <= innerHeight
}

/** The region is outside the lesson's text, which a phone hides while the terminal is open. */
export function announce(message: ComponentChild, card: Element): void {
  const region = document.body.appendChild(document.createElement('div'))
  region.role = 'status'
  region.className = isInSight(card) ? 'visually-hidden' : 'achievement-notice'
  setTimeout(() => render(message, region), REGISTER_MILLIS)
  setTimeout(() => region.remove(), SHOWN_MILLIS)
}
