/** Shows a search as it goes: its runs and its verdict, or the player with its counterexample. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { CheckSource, RunPlan } from '#engine/check/model/runs/run-plan.ts'
import { sum } from '#engine/std/lists.ts'
import { ChosenRun, type ChosenRunProps, loadPlayer, type RunChoice } from './ChosenRun.tsx'
import type { Search } from './create-search.ts'
import { FoldedDetails, Reasons } from './ResultDetails.tsx'
import { RunCells } from './RunCells.tsx'
import styles from './search.css?inline'
import { type CheckProgress, isSearching, type Round, type SearchState, type ShownResult } from './state.ts'
import { SEARCH_STRINGS, type SearchStrings } from './strings.ts'
import { usePlayerInView } from './use-player-in-view.ts'
import { useSearchState } from './use-search.ts'

interface Props extends Pick<ChosenRunProps, 'language' | 'onApplyFix'> {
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
const runCountOf = (rounds: readonly Round[]): number => sum(rounds.map((round) => (round.isFurther ? 0 : round.count)))

function countText({ rounds, result, isDone }: CheckProgress, isRunning: boolean, strings: SearchStrings): string {
  const { count = 0, planned = 0 } = rounds.at(-1) ?? {}
  if (isRunning && !isDone && planned > count) return strings.runsOfPlanned(count, planned)
  const origin = result?.playbacks[0]?.origin
  if (origin && origin.faults < origin.faultsBeforeShrinking)
    return strings.shrunk(origin.faultsBeforeShrinking, origin.faults)
  const total = runCountOf(rounds)
  const isInVerdict = result?.outcome === 'broken' || (result?.outcome === 'held' && result.bound?.count === total)
  return total > 0 && !isInVerdict ? strings.runCount(total) : ''
}

interface CheckProps extends ChosenRunProps {
  readonly state: SearchState
  readonly onStop: () => void
}

/** The runs that the reader can play. A single run gets no square. */
function Runs({
  check,
  choice,
  onChoose,
  language,
  isLive,
}: ChosenRunProps & { readonly isLive: boolean }): JSX.Element | null {
  const { rounds, isDone } = check
  const strings = SEARCH_STRINGS[language]
  const onPlay = (plan: RunPlan, title: string): void => onChoose({ plan, title })
  if (runCountOf(rounds) <= 1) {
    const only = rounds[0]?.runs[0]
    if (!only || isLive || choice !== undefined || check.result?.playbacks.length) return null
    return (
      <button type="button" class="search-button" onClick={() => onPlay(only.plan, strings.run(1))}>
        {strings.playOnlyRun}
      </button>
    )
  }
  // A further round ignores the broken expectation, so a green cell would play a run that fails.
  const drawn = rounds.filter(({ isFurther }) => !isFurther)
  return (
    <>
      {drawn.map((round, index) => (
        <RunCells
          key={index}
          round={round}
          isLive={isLive && !isDone && round === rounds.at(-1)}
          played={typeof choice === 'object' ? choice.plan : undefined}
          onPlay={onPlay}
          strings={strings}
          hasHint={round === drawn.at(-1)}
        />
      ))}
    </>
  )
}

function CheckView({ state, onStop, ...chosen }: CheckProps): JSX.Element {
  const { check, choice, language } = chosen
  const { source, rounds, result, isDone } = check
  const strings = SEARCH_STRINGS[language]
  const headline = useRef<HTMLParagraphElement>(null)
  const isLive = isSearching(state) && check === (state.checks.at(-1) ?? UNREAD_CHECK)
  // Among several Checks, the verdict comes first, because it says which one the player shows.
  const startsWithPlayer = state.checks.length === 1 && choice !== undefined && Boolean(result?.playbacks.length)
  const isToldByPlayer = startsWithPlayer && !isLive && runCountOf(rounds) <= 1
  const remainingWork = rounds.at(-1)?.isFurther ? strings.judgingOthers : strings.tryingFixes
  const stop = (): void => {
    headline.current?.focus()
    onStop()
  }
  const player = <ChosenRun key="player" {...chosen} />
  return (
    <div class="search-check">
      {startsWithPlayer && player}
      <div class="search-summary" data-outcome={result?.outcome ?? (isLive ? 'open' : 'none')}>
        <div class={isToldByPlayer ? 'sr-only' : 'search-head'}>
          <p class="search-verdict" role="status" tabIndex={-1} ref={headline}>
            {headlineOf(check, state, strings)}
          </p>
          {state.checks.length > 1 && source.name && <code>{source.name}</code>}
          {result && isLive && <span class="search-note">{isDone ? strings.working : remainingWork}</span>}
          <span class="search-count">{countText(check, isLive && state.status === 'running', strings)}</span>
          {isLive && (
            <button type="button" class="search-button search-stop" onClick={stop}>
              {strings.stop}
            </button>
          )}
        </div>
        <Runs {...chosen} isLive={isLive} />
        {result && (
          <Reasons
            result={result}
            isDone={isDone}
            titles={source.titles?.map((title) => title?.[language])}
            strings={strings}
          />
        )}
      </div>
      {!startsWithPlayer && player}
      {result && <FoldedDetails result={result} strings={strings} />}
    </div>
  )
}

export function SearchView({ search, language, isStale = false, onApplyFix }: Props): JSX.Element | null {
  const state = useSearchState(search)
  const { status, outcome, crash } = state
  const strings = SEARCH_STRINGS[language]
  // Only one player is open. A new search has new sources, so it forgets the choice.
  const [chosen, setChosen] = useState<{ readonly source: CheckSource; readonly choice: RunChoice }>()
  useEffect(() => {
    if (status === 'shrinking') loadPlayer().catch(() => {})
  }, [status])
  const view = usePlayerInView(isSearching(state))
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
