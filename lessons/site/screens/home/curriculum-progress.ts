/** Shows the learner's path and progress on the home page, and points its main links at the lesson to continue. */
import { isFinished, lessonToContinue } from '../../features/progress/last-lesson.ts'
import { elementsOnPath, showChosenPath } from '../../features/progress/path.ts'
import { progressIn } from '../../features/progress/progress.ts'

/** Marks the solved exercises in a module or in all of them, and writes their number into its first counter. */
function markProgress(part: HTMLElement): void {
  const marks = elementsOnPath('i[data-exercise]', part)
  const solved = marks.filter(({ dataset }) => progressIn(dataset.exercise!).done)
  for (const mark of solved) mark.classList.add('is-done')
  // Two lessons may show the same promise.
  const countOf = (some: readonly HTMLElement[]): number => new Set(some.map(({ dataset }) => dataset.exercise)).size
  part.querySelector('[data-solved]')!.textContent = `${countOf(solved)}/${countOf(marks)}`
  part.classList.toggle('is-done', solved.length === marks.length)
}

export function showProgress(): void {
  showChosenPath()
  for (const part of elementsOnPath('.curriculum, .module')) markProgress(part)
  const cards = elementsOnPath<HTMLAnchorElement>('.lesson-card')
  document.querySelector<HTMLElement>('[data-finished]')!.hidden = !isFinished(cards)
  document.querySelector<HTMLElement>('.curriculum [data-continue]')!.hidden = isFinished(cards)
  const card = lessonToContinue(cards)
  if (!card) return
  card.ariaCurrent = 'step'
  card.closest('details')!.open = true
  card.closest('.module')!.classList.add('is-current')
  for (const link of elementsOnPath<HTMLAnchorElement>('[data-continue]')) {
    link.href = card.href
    link.textContent = `${link.dataset.continue}${card.querySelector('strong')?.textContent}`
  }
}
