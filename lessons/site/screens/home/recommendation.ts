/** Points the home page's primary action at the recommended next step. Only a returning learner loads this. */

import { fetchLearner } from '../../features/practice/download.ts'
import { nextStepFor } from '../../features/practice/next-step.ts'
import { PRACTICE_STRINGS, reasonFor } from '../../features/practice/strings.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { LANDING_TEXT } from './landing-text.ts'

export async function showRecommendation(actions: HTMLElement): Promise<void> {
  const language = actions.dataset.language as Language
  const learner = await fetchLearner(language)
  const step = nextStepFor(learner)
  if (step.type === 'begin') return
  const text = LANDING_TEXT[language]
  const { steps } = PRACTICE_STRINGS[language]
  const [primary, second] = actions.querySelectorAll('a')
  primary!.href = pathTo(language, 'page' in step ? step.page.id : step.type)
  primary!.textContent = 'page' in step ? `${text.continue}${step.page.title}` : steps[step.type]
  actions.querySelector('.note')!.textContent = reasonFor(step, language)
  const hasResults = learner.practice.placement?.start || [...learner.exercises.values()].some(({ done }) => done)
  if (!hasResults) return
  second!.href = pathTo(language, 'skills')
  second!.textContent = text.skills
}
