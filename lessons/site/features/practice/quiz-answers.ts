/** Connects a lesson's questions to the stored answers. That code is loaded only if there is one to store or to restore. */
import { loadText } from '../../platform/storage.ts'
import { PRACTICE_KEY } from './storage-key.ts'

export function keepQuizAnswers(): void {
  const lesson = document.querySelector<HTMLElement>('.lesson-links')?.dataset.lesson
  if (lesson === undefined) return
  const quizzes = () => import('./quizzes.ts')
  if (loadText('localStorage', PRACTICE_KEY)?.includes(`"${lesson}"`))
    quizzes().then(({ restoreChoices }) => restoreChoices(lesson), reportError)
  document.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLInputElement && target.closest('.quiz'))
      quizzes().then(({ storeChoice }) => storeChoice(lesson, target), reportError)
  })
}
