/** One trial in the list: what it does, why it failed, its replay and its hints. */

import { fillMessage, REASONS } from '#exercises/project/messages.ts'
import { causeText, outcomeOf, type TrialFailure } from '#exercises/project/result.ts'
import type { TrialId } from '#exercises/project/stages.ts'
import { TRIAL_TEXTS } from '#exercises/project/trial-texts.ts'
import { RunButton } from '../../features/failed-run/RunButton.tsx'
import type { ReplayedResult } from '../../features/project/replay/replay.ts'
import { PROJECT_STRINGS } from '../../features/project/strings.ts'
import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { ICONS } from '../../ui/icons.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { TrialTimeline } from './TrialTimeline.tsx'

interface FailureProps {
  readonly failure: TrialFailure
  readonly hasReplay: boolean
  readonly language: Language
}

function Failure({ failure, hasReplay, language }: FailureProps) {
  const { reason, values, causes = [], output } = failure
  const causeLines = causes.map((cause) => (
    <p key={JSON.stringify(cause)} class="trial-cause">
      <InlineCode text={causeText(cause, language)} />
    </p>
  ))
  return (
    <>
      <p class="trial-reason">
        <InlineCode text={fillMessage(REASONS[reason][language], values)} />
      </p>
      <div>
        {causes.length > 0 && <div class="trial-causes">{causeLines}</div>}
        {!hasReplay && <TrialTimeline failure={failure} language={language} />}
      </div>
      {output && (
        <details open={causes.length === 0}>
          <summary>{PROJECT_STRINGS[language].output}</summary>
          <pre lang="en">{output.trim()}</pre>
        </details>
      )}
    </>
  )
}

interface TrialItemProps {
  readonly trial: TrialId
  readonly result: ReplayedResult | undefined
  readonly language: Language
  /** The files have changed since the result. */
  readonly isOutdated: boolean
  /** The number of hints that are shown. */
  readonly opened: number
  readonly openHint: () => void
}

const loadRunPanel = async () => (await import('../../features/project/replay/TrialRunPanel.tsx')).TrialRunPanel

export function TrialItem({ trial, result, language, isOutdated, opened, openHint }: TrialItemProps) {
  const { title, text, hints } = TRIAL_TEXTS[trial][language]
  const state = result ? outcomeOf(result) : 'pending'
  return (
    <li class={`task ${state}`} data-trial={trial}>
      <span class="task-sign" role="img" aria-label={PROJECT_STRINGS[language].states[isOutdated ? 'pending' : state]}>
        {state === 'met' && ICONS.check}
        {state === 'failed' && '!'}
        {state === 'skipped' && '–'}
      </span>
      <div>
        <p>
          <strong>{title}</strong> <InlineCode text={text} />
        </p>
        {result?.failure && (
          <Failure failure={result.failure} hasReplay={result.replay !== undefined} language={language} />
        )}
        {result?.replay && (
          <RunButton
            load={loadRunPanel}
            props={{ replay: result.replay, isOutdated, language }}
            label={result.failure ? undefined : PROJECT_STRINGS[language].showReplay}
          />
        )}
        {hints.slice(0, opened).map((hint) => (
          <p key={hint} class="hint">
            <InlineCode text={hint} />
          </p>
        ))}
        {state !== 'met' && opened < hints.length && (
          <button type="button" class="quiet-button" onClick={openHint}>
            {opened === 0 ? STRINGS[language].hint : STRINGS[language].moreHint}
          </button>
        )}
      </div>
    </li>
  )
}
