/** The recommended next step, with its reason. */

import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { pagesOf } from './catalogue.ts'
import { type NextStep, reviewStep, stepAfter } from './next-step.ts'
import { PRACTICE_STRINGS, reasonFor } from './strings.ts'
import { useLearner } from './use-download.ts'

export function NextStepLink({ step, language }: { readonly step: NextStep; readonly language: Language }) {
  const { nextStep, steps } = PRACTICE_STRINGS[language]
  return (
    <a class="next-step" href={pathTo(language, 'page' in step ? step.page.id : step.type)}>
      <small>{nextStep}</small>
      <strong>{'page' in step ? step.page.title : steps[step.type]}</strong>
      <span>{reasonFor(step, language)}</span>
    </a>
  )
}

/** For the card of a solved exercise. If the catalogue cannot be loaded, the page still links to the next lesson. */
export function StepAfterExercise({ exercise, language }: { readonly exercise: string; readonly language: Language }) {
  const learner = useLearner(language).value
  if (!learner) return null
  const page = pagesOf(learner.catalogue).find((one) => one.exercise === exercise)
  const step = stepAfter(learner, page?.id)
  const review = reviewStep(learner)
  const strings = PRACTICE_STRINGS[language]
  return (
    <>
      <NextStepLink step={step} language={language} />
      {page?.isLesson && step.type !== 'review' && (
        <p class="review-note">
          <a href={pathTo(language, 'review')}>{review ? strings.reviewWaits : strings.joinsReview}</a>
        </p>
      )}
    </>
  )
}
