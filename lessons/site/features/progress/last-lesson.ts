/** "Continue where you left off": the lesson that was opened last, or the next one once its exercise is solved. */

import { defineStore, readText, type Store } from '../../platform/define-store.ts'
import { progressIn } from './progress.ts'

export const lastLessonStore: Store<string> = defineStore({ key: 'last-lesson', read: readText })

export function recordLesson(): void {
  const id = document.querySelector<HTMLElement>('.lesson-links')?.dataset.lesson
  if (id !== undefined) lastLessonStore.save(id)
}

/** The link to that lesson, among the links to all lessons. Undefined if none was opened yet. */
export function lessonToContinue(cards: readonly HTMLAnchorElement[]): HTMLAnchorElement | undefined {
  const last = cards.findIndex((card) => card.dataset.lesson === lastLessonStore.load())
  if (last < 0) return undefined
  return cards.slice(last).find(({ dataset }) => !progressIn(dataset.exercise ?? '').done) ?? cards[last]
}
