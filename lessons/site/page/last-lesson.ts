/** "Continue where you left off": the lesson that was opened last, or the next one once its exercise is solved. */
import { progressIn } from './progress.ts'
import { load, store } from './storage.ts'

const KEY = 'last-lesson'

export function recordLesson(): void {
  const id = document.querySelector<HTMLElement>('.lesson-links')?.dataset.lesson
  if (id !== undefined) store('localStorage', KEY, id)
}

/** Points the home page's main link at that lesson. */
export function offerToContinue(): void {
  const cards = [...document.querySelectorAll<HTMLAnchorElement>('.lesson-card')]
  const last = cards.findIndex((card) => card.dataset.lesson === load<string>('localStorage', KEY))
  const link = document.querySelector<HTMLAnchorElement>('.primary-action')
  if (last < 0 || !link) return
  const card = cards.slice(last).find(({ dataset }) => !progressIn(dataset.exercise ?? '').done) ?? cards[last]!
  link.href = card.href
  link.textContent = `${link.dataset.continue}${card.querySelector('strong')?.textContent}`
}
