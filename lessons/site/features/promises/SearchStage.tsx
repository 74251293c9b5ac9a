/** The search attacks the manifests with the learner's budget. */
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { SearchView } from '../search/SearchView.tsx'
import { Outcome, type StageProps, useTrial } from './parts.tsx'

export function SearchStage({ task, original, language, strings, work, pass, goTo }: StageProps): JSX.Element {
  const { search, start, isRunning, isStale, verdict } = useTrial(
    `${task.name}/search`,
    original,
    !work.passed.includes('search'),
  )
  const isBroken = verdict === 'broken'
  useEffect(() => void (isBroken && pass()), [isBroken])
  useEffect(() => void (work.passed.includes('search') || search.warm()), [])
  return (
    <>
      <div class="promise-row">
        <p>{strings.searchIntro}</p>
        <button
          type="button"
          class={isBroken ? '' : 'main'}
          aria-disabled={isRunning}
          onClick={() => isRunning || start()}
        >
          {isBroken ? strings.searchAgain : strings.startSearch}
        </button>
      </div>
      <Outcome text={isBroken ? strings.found : undefined} isGood={isBroken}>
        <button type="button" class="main" onClick={() => goTo('repair')}>
          {strings.toRepair}
        </button>
      </Outcome>
      <SearchView search={search} language={language} isStale={isStale} hidesCure />
    </>
  )
}
