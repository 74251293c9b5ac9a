/** The steps that led to a trial's failure, as a list. */
import type { JSX } from 'preact'
import { fillMessage, HARMFUL_STEPS, STEPS } from '#exercises/project/messages.ts'
import type { TrialFailure } from '#exercises/project/result.ts'
import { PROJECT_STRINGS } from '../../features/project/strings.ts'
import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'

interface TrialTimelineProps {
  readonly failure: TrialFailure
  readonly language: Language
}

export function TrialTimeline({ failure: { timeline }, language }: TrialTimelineProps): JSX.Element | null {
  if (!timeline) return null
  return (
    <ol class="trial-timeline" aria-label={PROJECT_STRINGS[language].timeline}>
      {timeline.map((step) => (
        <li key={JSON.stringify(step)} class={HARMFUL_STEPS.includes(step.says) ? 'harmful' : ''}>
          <span>{(step.at / 1000).toFixed(1)}s</span>
          <p>
            <InlineCode text={fillMessage(STEPS[step.says][language], step.values)} />
          </p>
        </li>
      ))}
    </ol>
  )
}
