/** The drills that the learner has begun, each of which can be continued or discarded. */
import { useEffect, useState } from 'preact/hooks'
import { TOPIC_NAMES } from '#exercises/drills/topics.ts'
import { type Attempt, discardAttempt, unfinishedAttempts } from '../../features/drills/attempts.ts'
import { DRILL_STRINGS } from '../../features/drills/strings.ts'
import type { Language } from '../../platform/language.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'

/** It names a topic only if the learner picked it. */
export const attemptTitle = ({ code, level, topic }: Attempt, language: Language): string =>
  DRILL_STRINGS[language].title(code, level) + (topic ? ` · ${TOPIC_NAMES[topic][language]}` : '')

interface UnfinishedDrillsProps {
  readonly language: Language
  readonly resume: (code: string) => void
  readonly onDiscard: (() => void) | undefined
}

export function UnfinishedDrills({ language, resume, onDiscard }: UnfinishedDrillsProps) {
  const strings = DRILL_STRINGS[language]
  const [attempts, setAttempts] = useState<readonly Attempt[]>([])
  useEffect(() => setAttempts(unfinishedAttempts()), [onDiscard])
  const discard = (code: string) => {
    discardAttempt(code)
    setAttempts(unfinishedAttempts())
    onDiscard?.()
  }
  if (attempts.length === 0) return null
  return (
    <section class="exercise unfinished-drills">
      <h2>{strings.unfinished}</h2>
      <ul>
        {attempts.map((attempt) => (
          <li key={attempt.code}>
            <span>
              {attemptTitle(attempt, language)}
              <small>
                {new Date(attempt.startedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })}
              </small>
            </span>
            <button type="button" onClick={() => resume(attempt.code)}>
              {strings.resume}
            </button>
            <ConfirmButton
              label={strings.discard}
              question={strings.discardConfirm}
              help={strings.discardHelp}
              no={strings.cancel}
              yes={strings.discard}
              onConfirm={() => discard(attempt.code)}
            />
          </li>
        ))}
      </ul>
    </section>
  )
}
