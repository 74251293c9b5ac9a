/** A search for a case that breaks a promise. */
import type { JSX } from 'preact'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { sum } from '#engine/std/lists.ts'
import type { PromiseVerdict } from '#exercises/promises/task.ts'
import type { CardProps } from '#shared/player/card.ts'
import type { Language } from '../../platform/language.ts'
import type { Search } from '../search/create-search.ts'
import { isSearching, type ShownFinding, type ShownPlayback, type ShownResult } from '../search/state.ts'
import { useSearch } from '../search/use-search.ts'
import { findingText } from './finding-text.ts'
import { PROMISE_STRINGS } from './strings.ts'

export interface Trial {
  readonly search: Search
  readonly start: () => void
  readonly isRunning: boolean
  /** These are undefined unless a search of the present source has given them. */
  readonly verdict?: PromiseVerdict | undefined
  readonly result?: ShownResult | undefined
  readonly counterexample?: ShownPlayback | undefined
}

function verdictOf({ state: { outcome, checks, crash } }: Search): PromiseVerdict | undefined {
  if (outcome !== 'held') return outcome ?? (crash === undefined ? undefined : 'inconclusive')
  const bound = checks[0]?.result?.bound?.type
  return bound === 'all-cases' || bound === 'tried-cases' ? 'kept' : 'inconclusive'
}

/** With a `key`, the search is stored. */
export function useTrial(source: CheckSource, key?: string): Trial {
  const search = useSearch({ storageKey: key && `promise/${key}` })
  const { state } = search
  const start = (): void => search.start(source, { stopsAtFirstViolation: true, isStrict: true })
  if (JSON.stringify(state.source?.files) !== JSON.stringify(source.files)) return { search, start, isRunning: false }
  const verdict = verdictOf(search)
  const result = state.checks[0]?.result
  return {
    search,
    start,
    isRunning: isSearching(state) && !verdict,
    verdict,
    result,
    counterexample: result?.playbacks[0],
  }
}

export function progressOf({ search: { state }, isRunning }: Trial, language: Language): JSX.Element {
  const count = sum(state.checks[0]?.rounds.map((round) => round.count) ?? [])
  // A screen reader would announce every number.
  return <small aria-hidden="true">{isRunning && count > 1 && PROMISE_STRINGS[language].runsSoFar(count)}</small>
}

/** The finding that has kept the search from a verdict. */
export const obstacleOf = ({ verdict, result }: Trial): ShownFinding | undefined =>
  verdict && verdict !== 'kept' ? result?.findings.find(({ role }) => role === 'obstacle') : undefined

/** What a card says about a search that has nothing to play. */
export function headingOfTrial(trial: Trial, language: Language): Pick<CardProps, 'verdict' | 'lead'> | undefined {
  const { isRunning, verdict, result } = trial
  const { state } = trial.search
  const strings = PROMISE_STRINGS[language]
  if (isRunning) {
    const doing = state.status === 'shrinking' ? strings.shrinking : strings.trying
    return { verdict: { look: 'idle', text: strings.searching }, lead: [doing, progressOf(trial, language)] }
  }
  if (!verdict || verdict === 'kept') return undefined
  const finding = obstacleOf(trial)
  const reason = finding
    ? `${finding.file}:${finding.line}: ${findingText(finding, language)}`
    : (state.crash ?? result?.expectations.find((one) => one.verdict !== 'held')?.reason)
  const details = <small lang={finding ? undefined : 'en'}>{reason}</small>
  return {
    verdict: { look: 'waiting', text: strings.noVerdict },
    lead: [result ? strings.undecided : strings.crashed, details],
  }
}
