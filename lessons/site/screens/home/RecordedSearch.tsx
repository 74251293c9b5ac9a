/** Replays a recorded search once it comes into view: the runs appear, one fails, and its plan shrinks. Each of them opens in the player. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { RunPlan } from '#engine/check/model/run-plan.ts'
import { ChosenRun, type RunChoice } from '../../features/search/ChosenRun.tsx'
import { RunCells } from '../../features/search/RunCells.tsx'
import { Shrinking } from '../../features/search/Shrinking.tsx'
import type { Language } from '../../platform/language.ts'
import '../../features/search/search.css'
import type { CheckProgress } from '../../features/search/state.ts'
import { SEARCH_STRINGS } from '../../features/search/strings.ts'

interface Props {
  readonly check: CheckProgress
  readonly language: Language
  readonly watchLabel: string
}

/** Motion that lasts longer than five seconds would need a button that pauses it. */
const REPLAY_MILLIS = 4500

export function RecordedSearch({ check, language, watchLabel }: Props): JSX.Element {
  const strings = SEARCH_STRINGS[language]
  const whole = check.rounds[0]!
  const total = whole.runs.length + whole.attempts.length
  const [shown, setShown] = useState(total)
  const [choice, setChoice] = useState<RunChoice>()
  const card = useRef<HTMLDivElement>(null)
  const isLive = shown < total
  useEffect(() => {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
    // The page below it must not move.
    card.current!.style.minHeight = `${card.current!.offsetHeight}px`
    setShown(1)
  }, [])
  useEffect(() => {
    const timer = isLive ? setTimeout(setShown, REPLAY_MILLIS / total, shown + 1) : undefined
    return () => clearTimeout(timer)
  }, [shown])
  const runs = whole.runs.slice(0, shown)
  const isBroken = runs.length === whole.runs.length
  const props = {
    round: { ...whole, runs, count: runs.length, attempts: whole.attempts.slice(0, shown - runs.length) },
    isLive,
    played: typeof choice === 'object' ? choice.plan : undefined,
    onPlay: (plan: RunPlan, title: string) => setChoice({ plan, title }),
    strings,
  }
  return (
    <div class="search-view">
      <div class="search-check">
        <div class="search-card" data-outcome={isBroken ? 'broken' : 'open'} ref={card}>
          <div class="search-head">
            <p class="search-verdict">{check.source.titles?.[0]?.[language]}</p>
            <span class="search-count">{isBroken ? strings.broken(whole.count) : strings.searching}</span>
            <button type="button" class="search-button" onClick={() => setChoice(0)}>
              {watchLabel}
            </button>
          </div>
          <RunCells {...props} hasHint />
          {isBroken && <Shrinking {...props} />}
        </div>
        {choice !== undefined && <ChosenRun check={check} choice={choice} onChoose={setChoice} language={language} />}
      </div>
    </div>
  )
}
