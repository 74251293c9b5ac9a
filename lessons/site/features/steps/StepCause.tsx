/** The first line of the "Why?" panel if the reader has left the essay's path, which the diagnosis of the cluster cannot know. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import type { WhyQuestion } from '../../session/messages.ts'
import { AdviceView } from './AdviceView.tsx'
import { causeOf } from './advice.ts'
import { useGuide } from './guide.ts'
import { STEP_STRINGS } from './strings.ts'

export function StepCause({
  question,
  language,
}: {
  readonly question: WhyQuestion
  readonly language: Language
}): JSX.Element | null {
  const advice = causeOf(useGuide().progress, question.type === 'terminal', STEP_STRINGS[language])
  return advice ? <AdviceView {...advice} isWarning /> : null
}
