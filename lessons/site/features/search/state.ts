/** What the page knows about a search, and how each update from its workers changes that. */

import type { FinishedRun, SearchEvent } from '#engine/check/checks/search/progress.ts'
import type { Severity } from '#engine/check/model/findings/finding.ts'
import type { ExpectationResult } from '#engine/check/model/results/check-result.ts'
import type { RecordedRun, RunOrigin } from '#engine/check/model/runs/recorded-run.ts'
import type { CheckSource, RunPlan } from '#engine/check/model/runs/run-plan.ts'
import type { InputDigests } from '#engine/check/terminal/input-digests.ts'
import type { SearchCommandOutput } from '#engine/check/terminal/search-command.ts'

/** `held` needs a Check whose expectations have all held, and no error. */
export type SearchOutcome = 'held' | 'broken' | 'inconclusive'

export interface ShownFinding {
  readonly severity: Severity
  /** `violation`: the text of a counterexample. `obstacle`: an error, or the reason why there is no verdict. */
  readonly role: 'violation' | 'obstacle' | 'advice'
  readonly file: string
  readonly line: number
  readonly headline: string
  readonly details: readonly string[]
  readonly fix?: string
  readonly isFixUntried?: boolean
}

/** What was tried. `tried-cases` is an exhaustive search that has left cases out, and `steps` had no generated fault. */
export interface Bound {
  readonly type: 'all-cases' | 'tried-cases' | 'random' | 'steps'
  /** The number of cases, or else of runs. */
  readonly count: number
  readonly maxFaults: number
  readonly kinds: readonly string[]
}

export interface ShownPlayback {
  readonly plan: RunPlan
  readonly origin?: RunOrigin | undefined
  /** It is not stored, because the plan gives it again. */
  readonly run?: RecordedRun
}

/** Its secrets are masked. */
export interface ShownResult {
  readonly outcome: SearchOutcome
  /** Set for manifests without a Check. */
  readonly summary?: string
  readonly bound?: Bound
  readonly expectations: readonly Pick<ExpectationResult, 'name' | 'says' | 'verdict' | 'reason'>[]
  readonly findings: readonly ShownFinding[]
  /** What the runs have measured and tried. */
  readonly details: readonly string[]
  readonly assumptions: readonly { readonly subject: string; readonly message: string }[]
  readonly playbacks: readonly ShownPlayback[]
}

export interface ShownRun extends FinishedRun {
  /** Set if a target has a secret in its name. The plan keeps the name, so that it can be played. */
  readonly maskedTargets?: readonly string[]
}

/** The runs from one `search` event to the next. */
export interface Round {
  readonly values: readonly string[]
  readonly isFurther: boolean
  readonly count: number
  readonly planned?: number | undefined
  /** The last of the `count` runs. */
  readonly runs: readonly ShownRun[]
}

export interface CheckProgress {
  readonly source: CheckSource
  readonly rounds: readonly Round[]
  /** Until `isDone`, this is the first counterexample, and the other expectations are undecided. */
  readonly result?: ShownResult
  readonly isDone: boolean
}

export interface SearchState {
  readonly status: 'idle' | 'running' | 'shrinking' | 'stopped' | 'done'
  /** What `start` was given. */
  readonly source?: CheckSource
  /** What `startCommand` was given. */
  readonly argv?: readonly string[]
  /** What that command has read. */
  readonly inputs?: InputDigests
  readonly checks: readonly CheckProgress[]
  /** `broken` is set with the first counterexample, and the others when the search is done. */
  readonly outcome?: SearchOutcome
  readonly output?: SearchCommandOutput
  /** A worker failed with this message, which may be empty. The status is `stopped`. */
  readonly crash?: string
}

export type SearchUpdate =
  | SearchEvent
  | { readonly type: 'check'; readonly source: CheckSource; readonly inputs?: InputDigests }
  | { readonly type: 'result'; readonly result: ShownResult; readonly isDone: boolean }
  | { readonly type: 'end'; readonly output?: SearchCommandOutput | undefined }
  | { readonly type: 'crash'; readonly message: string }

export const IDLE: SearchState = { status: 'idle', checks: [] }

export const MAX_SHOWN_RUNS = 300

/** Earlier runs leave in blocks, so that the cells do not move with every run. */
const DROPPED_RUNS = 100

export const isSearching = ({ status }: SearchState): boolean => status === 'running' || status === 'shrinking'

const withLast = <Item>(items: readonly Item[], change: (last: Item) => Item): readonly Item[] =>
  items.map((item, index) => (index === items.length - 1 ? change(item) : item))

function roundsAfter(rounds: readonly Round[], event: SearchEvent): readonly Round[] {
  if (event.type === 'search')
    return [...rounds, { values: event.values, isFurther: event.isFurther, count: 0, runs: [] }]
  const { run } = event
  return withLast(rounds, (round) => {
    const earlier = round.runs.slice(round.runs.length < MAX_SHOWN_RUNS ? 0 : DROPPED_RUNS)
    return { ...round, count: round.count + 1, planned: event.planned, runs: [...earlier, run] }
  })
}

function finalOutcomeOf({ checks }: SearchState): SearchOutcome {
  if (checks.some(({ result }) => result?.outcome === 'broken')) return 'broken'
  return checks.length > 0 && checks.every(({ result }) => result?.outcome === 'held') ? 'held' : 'inconclusive'
}

export function stateAfter(state: SearchState, update: SearchUpdate): SearchState {
  switch (update.type) {
    case 'check': {
      const { source, inputs } = update
      return { ...state, ...(inputs && { inputs }), checks: [...state.checks, { source, rounds: [], isDone: false }] }
    }
    case 'result': {
      const { result, isDone } = update
      const checks = withLast(state.checks, (check) => ({ ...check, result, isDone }))
      return { ...state, status: 'running', checks, ...(result.outcome === 'broken' && { outcome: result.outcome }) }
    }
    case 'end':
      return {
        ...state,
        status: 'done',
        outcome: finalOutcomeOf(state),
        ...(update.output && { output: update.output }),
      }
    case 'crash':
      return { ...state, status: 'stopped', crash: update.message }
    default: {
      const isShrinking = update.type === 'run' && update.run.result === 'failed'
      const checks = withLast(state.checks, (check) => ({ ...check, rounds: roundsAfter(check.rounds, update) }))
      return { ...state, status: isShrinking ? 'shrinking' : 'running', checks }
    }
  }
}
