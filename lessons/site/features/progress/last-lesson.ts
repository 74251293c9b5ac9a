/** "Continue where you left off": the lesson that was opened last, or the next one once its exercise is solved. */

import { load, store } from '../../platform/storage.ts'
import { progressIn } from './progress.ts'

const KEY = 'last-lesson'

export const loadLastLesson = (): string | undefined => load<string>('localStorage', KEY)

export const storeLastLesson = (id: string | undefined): void => void store('localStorage', KEY, id)

export function recordLesson(): void {
  const id = document.querySelector<HTMLElement>('.lesson-links')?.dataset.lesson
  if (id !== undefined) storeLastLesson(id)
}

/** The link to that lesson, among the links to all lessons. Undefined if none was opened yet. */
export function lessonToContinue(cards: readonly HTMLAnchorElement[]): HTMLAnchorElement | undefined {
  const last = cards.findIndex((card) => card.dataset.lesson === loadLastLesson())
  if (last < 0) return undefined
  return cards.slice(last).find(({ dataset }) => !progressIn(dataset.exercise ?? '').done) ?? cards[last]
}
