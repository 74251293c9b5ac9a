/** Shows the stored progress in the home page's curriculum, and points its main links at the lesson to continue. */
import { lessonToContinue } from '../../features/progress/last-lesson.ts'
import { progressIn } from '../../features/progress/progress.ts'

const all = <T extends HTMLElement>(selector: string, within: ParentNode = document): readonly T[] => [
  ...within.querySelectorAll<T>(selector),
]

/** Marks a module's solved exercises, and returns their number. */
function markModule(module: HTMLElement): number {
  const marks = all('i[data-exercise]', module)
  const solved = marks.filter(({ dataset }) => progressIn(dataset.exercise!).done)
  for (const mark of solved) mark.classList.add('is-done')
  for (const count of all('[data-solved]', module)) count.textContent = String(solved.length)
  module.classList.toggle('is-done', marks.length > 0 && solved.length === marks.length)
  return solved.length
}

export function showProgress(): void {
  const solved = all('.module').reduce((sum, module) => sum + markModule(module), 0)
  all('.curriculum-total [data-solved]')[0]!.textContent = String(solved)
  const card = lessonToContinue(all<HTMLAnchorElement>('.lesson-card'))
  if (!card) return
  card.ariaCurrent = 'step'
  card.closest('details')!.open = true
  card.closest('.module')!.classList.add('is-current')
  for (const link of all<HTMLAnchorElement>('[data-continue]')) {
    link.href = card.href
    link.textContent = `${link.dataset.continue}${card.querySelector('strong')?.textContent}`
  }
}
