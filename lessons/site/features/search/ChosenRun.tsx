/** The player for the chosen run of a Check, and the buttons that lead to its counterexamples. */
import type { JSX } from 'preact'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import type { CheckProgress, ShownPlayback } from './state.ts'
import { SEARCH_STRINGS } from './strings.ts'

/** The index of a counterexample, or any other run. */
export type RunChoice = number | (ShownPlayback & { readonly title: string })

export interface ChosenRunProps {
  readonly check: CheckProgress
  readonly choice: RunChoice | undefined
  readonly onChoose: (choice: RunChoice | undefined) => void
  readonly language: Language
  readonly onApplyFix?: ((source: CheckSource) => void) | undefined
}

export const loadPlayer = (): Promise<typeof import('../player/LivePlayer.tsx')> => import('../player/LivePlayer.tsx')

function LazyPlayer({ check, playback, language, onApplyFix }: ChosenRunProps & { readonly playback: ShownPlayback }) {
  const strings = SEARCH_STRINGS[language]
  const module = useLazyModule(loadPlayer)
  const { plan, origin, run } = playback
  if (typeof module !== 'object') return <p class="search-note">{module ? strings.noPlayer : strings.loadingPlayer}</p>
  const optional = {
    ...(origin && { origin }),
    ...(run && { run }),
    ...(onApplyFix && { onApplyFix }),
  }
  return <module.LivePlayer source={check.source} plan={plan} language={language} {...optional} />
}

export function ChosenRun(props: ChosenRunProps): JSX.Element {
  const { check, choice, onChoose, language } = props
  const strings = SEARCH_STRINGS[language]
  const playbacks = check.result?.playbacks ?? []
  const playback = typeof choice === 'number' ? playbacks[choice] : choice
  const offered = playbacks.length === 1 && choice === 0 ? [] : playbacks
  return (
    <>
      <div class="search-choices">
        {typeof choice === 'object' && <strong role="status">{strings.playing(choice.title)}</strong>}
        {offered.map((_playback, index) => (
          <button
            key={index}
            type="button"
            class="search-button"
            aria-pressed={choice === index}
            onClick={() => onChoose(index)}
          >
            {strings.counterexample(playbacks.length > 1 ? index + 1 : undefined)}
          </button>
        ))}
        {playback && playbacks.length === 0 && (
          <button type="button" class="search-button" onClick={() => onChoose(undefined)}>
            {strings.close}
          </button>
        )}
      </div>
      {playback && <LazyPlayer key={JSON.stringify([playback.plan, playback.origin])} {...props} playback={playback} />}
    </>
  )
}
