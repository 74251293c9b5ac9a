/** Shows a search as it goes: its runs, the shrinking of a failing plan, the verdict, and the player. */
import { Fragment, type JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { CheckSource, RunPlan } from '#engine/check/model/run-plan.ts'
import { sum } from '#engine/std/lists.ts'
import { ChosenRun, type ChosenRunProps, loadPlayer, type RunChoice } from './ChosenRun.tsx'
import type { Search } from './create-search.ts'
import { FoldedDetails, Reasons } from './ResultDetails.tsx'
import { RunCells } from './RunCells.tsx'
import { Shrinking } from './Shrinking.tsx'
import styles from './search.css?inline'
import { type CheckProgress, isSearching, type SearchState, type ShownResult } from './state.ts'
import { SEARCH_STRINGS, type SearchStrings } from './strings.ts'
import { usePlayerInView } from './use-player-in-view.ts'
import { useSearchState } from './use-search.ts'

interface Props extends Pick<ChosenRunProps, 'language' | 'onApplyFix' | 'hidesCure'> {
  readonly search: Search
  /** The files or the cluster have changed since the search began. */
  readonly isStale?: boolean | undefined
}

/** Stands for the first Check until a worker has read the files. */
const UNREAD_CHECK: CheckProgress = { source: { files: {}, path: '' }, rounds: [], isDone: false }

function verdictText({ outcome, bound, summary, findings, playbacks }: ShownResult, strings: SearchStrings): string {
  if (outcome === 'broken') return strings.broken(playbacks[0]?.origin?.run)
  if (outcome === 'held' && bound) return strings.held(bound)
  if (summary !== undefined) return summary
  if (!bound && findings.length === 0) return strings.empty
  return !bound?.count && findings.some(({ severity }) => severity === 'error') ? strings.notRun : strings.inconclusive
}

function headlineOf({ result, rounds }: CheckProgress, { status, argv }: SearchState, strings: SearchStrings): string {
  if (result) return verdictText(result, strings)
  if (status === 'stopped') return strings.stopped
  if (status === 'shrinking') return strings.shrinking
  if (rounds.length > 0) return strings.searching
  return argv ? strings.working : strings.deploying
}

/** Further rounds repeat the runs of the first. */
function countText({ rounds, result, isDone }: CheckProgress, isRunning: boolean, strings: SearchStrings): string {
  const { count = 0, planned = 0 } = rounds.at(-1) ?? {}
  if (isRunning && !isDone && planned > count) return strings.runsOfPlanned(count, planned)
  const total = sum(rounds.map((round) => (round.isFurther ? 0 : round.count)))
  const isInVerdict = result?.outcome === 'broken' || (result?.outcome === 'held' && result.bound?.count === total)
  return total > 0 && !isInVerdict ? strings.runCount(total) : ''
}

/** The text of a violation has its fix, and a lint often names it too. */
const withoutCure = (result: ShownResult): ShownResult => ({
  ...result,
  findings: result.findings.filter(({ role }) => role === 'obstacle'),
})

interface CheckProps extends ChosenRunProps {
  readonly state: SearchState
  readonly onStop: () => void
}

function CheckView({ state, onStop, ...chosen }: CheckProps) {
  const { check, choice, onChoose, language } = chosen
  const { source, rounds, isDone } = check
  const result = check.result && chosen.hidesCure ? withoutCure(check.result) : check.result
  const strings = SEARCH_STRINGS[language]
  const headline = useRef<HTMLParagraphElement>(null)
  const isLive = isSearching(state) && check === (state.checks.at(-1) ?? UNREAD_CHECK)
  const played = typeof choice === 'object' ? choice.plan : undefined
  const onPlay = (plan: RunPlan, title: string): void => onChoose({ plan, title })
  // A further round ignores the broken expectation, so a green cell would play a run that fails.
  const drawn = rounds.filter(({ isFurther }) => !isFurther)
  const shrunk = drawn.find(({ runs }) => runs.at(-1)?.result === 'failed')
  const remainingWork = rounds.at(-1)?.isFurther ? strings.judgingOthers : strings.tryingFixes
  const stop = (): void => {
    headline.current?.focus()
    onStop()
  }
  return (
    <div class="search-check">
      <div class="search-card" data-outcome={result?.outcome ?? (isLive ? 'open' : 'none')}>
        <div class="search-head">
          <p class="search-verdict" role="status" tabIndex={-1} ref={headline}>
            {headlineOf(check, state, strings)}
          </p>
          {(state.checks.length > 1 || state.argv) && source.name && <code>{source.name}</code>}
          {result && isLive && <span class="search-note">{isDone ? strings.working : remainingWork}</span>}
          <span class="search-count">{countText(check, isLive && state.status === 'running', strings)}</span>
          {isLive && (
            <button type="button" class="search-button search-stop" onClick={stop}>
              {strings.stop}
            </button>
          )}
        </div>
        {drawn.map((round, index) => {
          const props = { round, isLive: isLive && !isDone && round === rounds.at(-1), played, onPlay, strings }
          return (
            <Fragment key={index}>
              <RunCells {...props} hasHint={round === drawn.at(-1)} />
              {round === shrunk && <Shrinking {...props} />}
            </Fragment>
          )
        })}
        {result && (
          <Reasons
            result={result}
            isDone={isDone}
            titles={source.titles?.map((title) => title?.[language])}
            strings={strings}
          />
        )}
      </div>
      <ChosenRun {...chosen} />
      {result && <FoldedDetails result={result} strings={strings} />}
    </div>
  )
}

export function SearchView({ search, language, isStale = false, onApplyFix, hidesCure }: Props): JSX.Element | null {
  const state = useSearchState(search)
  const { status, outcome, crash } = state
  const strings = SEARCH_STRINGS[language]
  // Only one player is open. A new search has new sources, so it forgets the choice.
  const [chosen, setChosen] = useState<{ readonly source: CheckSource; readonly choice: RunChoice }>()
  useEffect(() => {
    if (status === 'shrinking') loadPlayer().catch(() => {})
  }, [status])
  // A reader who is to find the fix stays with the files.
  const view = usePlayerInView(isSearching(state) && !hidesCure)
  if (status === 'idle') return null
  const checks = state.checks.length > 0 || status === 'done' ? state.checks : [UNREAD_CHECK]
  const open = checks.some(({ source }) => source === chosen?.source)
    ? chosen!
    : { source: checks.find(({ result }) => result?.playbacks.length)?.source, choice: 0 }
  return (
    <div
      ref={view}
      class="search-view not-content"
      data-status={status}
      data-outcome={outcome}
      data-stale={String(isStale)}
    >
      <style>{styles}</style>
      {isStale && (
        <p class="search-notice search-stale" role="status">
          <strong>{strings.stale}</strong> {strings.staleReason}
        </p>
      )}
      {crash !== undefined && (
        <p class="search-notice" role="alert">
          {strings.crashed} {crash && <code>{crash}</code>}
        </p>
      )}
      {status === 'stopped' && crash === undefined && checks.at(-1)!.result && (
        <p class="search-notice">{strings.stoppedEarly}</p>
      )}
      {checks.map((check, index) => (
        <CheckView
          key={index}
          check={check}
          state={state}
          hidesCure={hidesCure}
          language={language}
          choice={open.source === check.source ? open.choice : undefined}
          onChoose={(choice) => setChosen(choice === undefined ? undefined : { source: check.source, choice })}
          onStop={search.stop}
          // The fix is made from the earlier files, and would overwrite the changes.
          onApplyFix={isStale ? undefined : onApplyFix}
        />
      ))}
    </div>
  )
}
