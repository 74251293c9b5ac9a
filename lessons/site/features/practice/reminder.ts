/** Shows the header's link to the review on a day when one is due. Only a learner with stored answers loads this. */
import type { Language } from '../../platform/language.ts'
import { fetchLearner } from './download.ts'
import { reviewStep } from './next-step.ts'

export async function showReminder(link: HTMLElement): Promise<void> {
  link.hidden = reviewStep(await fetchLearner(link.dataset.language as Language)) === undefined
}
