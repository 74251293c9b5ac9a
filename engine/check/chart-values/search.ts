/**
 * Searches the values of one chart. The `Executor` renders and validates the candidates, possibly in parallel.
 * Simulation and minimisation then run on one thread with fresh caches, so that the result does not depend on how the
 * work was divided. A trial evaluates one candidate, given as a list of changes. `required` are the changes without
 * which the chart refuses to render, and every candidate starts with them.
 * `load/template-analysis/` finds what the templates read, `space/` generates the candidates, and `evaluate/` finds and grades their
 * failures.
 *
 * `--time` limits only the trying of candidates, and not the simulation and minimisation after it. Without `--time`,
 * the same chart and `--seed` always give the same result. A failure that also occurs with the user's own values is
 * left to the plain check, and failures with the same cause are reported once.
 *
 * If the chart refuses to render without some values, the search first looks for values with which it renders.
 */
import type { Batch, Executor } from '../model/executor.ts'
import type { ValuesSearch } from '../model/findings/values-result.ts'
import { preventsSimulation } from './evaluate/failure.ts'
import { indexOfBreakingChange, requiredChanges } from './render-errors.ts'
import { candidatesOf } from './space/candidates.ts'
import { type Bug, bugsAmong, type FailingCandidate, failingCandidateOf } from './triage.ts'
import { type Changes, changesKey, changesOf, failureIdOf, type Trial, type TrialRunner } from './trials.ts'

export interface SearchOptions extends Pick<Batch<unknown>, 'id' | 'timeShares'> {
  readonly executor: Executor
  /** Starts a series of trials with empty caches. */
  readonly trialsOf: (isStatic: boolean) => TrialRunner
  /** Candidates are only rendered and validated, and no workload is simulated. */
  readonly isStatic: boolean
  readonly seed: number
  readonly runs: number | undefined
  /** Ends the search after this many candidates. */
  readonly stopAfter?: number | undefined
  readonly onProgress: (text: string) => void
}

export interface ChartSearchResult {
  readonly summary: Omit<ValuesSearch, 'name' | 'environment' | 'place'>
  readonly bugs: readonly Bug[]
}

/** Without `--runs`, this many random candidates follow the systematic ones. */
const RANDOM_RUNS = 50
const MAX_DEFAULT_RUNS = 200
/** The large candidates come first, and these are enough to include them. */
const MIN_DEFAULT_RUNS = 50
/**
 * A candidate costs more in a chart with more branches than this, so the default falls in proportion, from
 * `MAX_DEFAULT_RUNS` to no less than `MIN_DEFAULT_RUNS`.
 */
const LARGE_CHART = 1500

const defaultRunsOf = ({ renderer }: TrialRunner): number =>
  Math.max(MIN_DEFAULT_RUNS, Math.round(MAX_DEFAULT_RUNS * Math.min(1, LARGE_CHART / renderer.branches.length)))

/** Limits simulating, shrinking and grading together, in the unit of `effort.ts`. */
const EFFORT_PER_RUN = 8
/** A very large chart gets fewer runs, but it has no fewer failures. */
const MIN_BUDGETED_RUNS = 150
/** Simulating comes first, and must leave the rest for shrinking. */
const SIMULATION_SHARE = 0.3

/** How many changes of a candidate may be dropped to get it rendered. */
const MAX_DROPPED_CHANGES = 6

/** One trial of a candidate. `workloads` has a digest for each new workload that can be simulated. */
interface Attempt extends Pick<Trial, 'workloads'> {
  /** The positions of the changes that were left out. */
  readonly dropped: readonly number[]
  /** The digests that identify the failures of this attempt. */
  readonly ids: readonly number[]
}

/** The result for one candidate, as a worker thread or a `--shard` job returns it. */
interface CandidateResult {
  /** The chart rejected the values on purpose, by `required`, `fail` or its schema. */
  readonly isRefused: boolean
  /** The candidate produced manifests, possibly after the changes that broke rendering were dropped. */
  readonly isRendered: boolean
  /** The ids of the template branches that it takes and the user's own values do not. */
  readonly branches: readonly number[]
  /** The attempts that had failures or new workloads. */
  readonly attempts: readonly Attempt[]
}

const withoutPositions = (changes: Changes, dropped: readonly number[]): Changes =>
  changes.filter((_, at) => !dropped.includes(at))

const digestsOf = ({ failures, workloads }: Trial): Omit<Attempt, 'dropped'> => ({
  ids: failures.map(failureIdOf),
  workloads: failures.some(preventsSimulation) ? [] : workloads,
})

/** Evaluates a candidate. While it does not render, the change at fault is dropped, so that the others are still tested. */
function tryCandidate(trials: TrialRunner, required: Changes, changes: Changes): CandidateResult {
  const attemptWithout = (dropped: readonly number[]) => ({
    dropped,
    ...trials.trialOf([...required, ...withoutPositions(changes, dropped)]),
  })
  let last = attemptWithout([])
  const attempts = [last]
  while (last.renderError && last.dropped.length < MAX_DROPPED_CHANGES) {
    const rest = withoutPositions(changes, last.dropped)
    // Single changes and pairs are candidates of their own.
    if (rest.length <= 2) break
    const breaking = rest[indexOfBreakingChange(trials, required, rest, last)]!
    last = attemptWithout([...last.dropped, changes.indexOf(breaking)])
    attempts.push(last)
  }
  return {
    isRefused: attempts[0]!.rejection !== undefined,
    isRendered: last.hasObjects,
    branches: [...new Set(attempts.flatMap(({ branches }) => branches))],
    attempts: attempts
      .filter(({ failures, workloads }) => failures.length + workloads.length > 0)
      .map((attempt) => ({ dropped: attempt.dropped, ...digestsOf(attempt) })),
  }
}

export const notSearched = (problem: string): ChartSearchResult => ({
  summary: {
    runs: 0,
    systematic: 0,
    candidates: 0,
    refused: 0,
    simulated: 0,
    unexamined: 0,
    unfinished: 0,
    unsimulated: 0,
    branches: 0,
    branchesReached: 0,
    unreached: [],
    problem,
  },
  bugs: [],
})

interface SearchProgress {
  runs: number
  refused: number
  rendered: number
  /** The distinct candidates. */
  readonly keys: Set<string>
  /** The ids of the template branches that were taken. */
  readonly reached: Set<number>
  readonly occurrences: FailingCandidate[]
  /** For each new workload, the smallest valid candidate that has it. */
  readonly workloads: Map<number, Changes>
}

function recordAttempt(
  { occurrences, workloads }: SearchProgress,
  changes: Changes,
  attempt: Omit<Attempt, 'dropped'>,
): void {
  if (attempt.ids.length > 0) occurrences.push({ changes, ids: attempt.ids })
  for (const workload of attempt.workloads) {
    const smallest = workloads.get(workload)
    if (!smallest || changes.length < smallest.length) workloads.set(workload, changes)
  }
}

function recordResult(progress: SearchProgress, required: Changes, changes: Changes, outcome: CandidateResult): void {
  const key = changesKey(changes)
  if (changes.length === 0 || progress.keys.has(key)) return
  progress.keys.add(key)
  progress.refused += Number(outcome.isRefused)
  progress.rendered += Number(outcome.isRendered)
  for (const id of outcome.branches) progress.reached.add(id)
  for (const attempt of outcome.attempts)
    recordAttempt(progress, [...required, ...withoutPositions(changes, attempt.dropped)], attempt)
}

/** The first candidate is the required values alone. */
function initialProgress({ trialOf, baselineBranches }: TrialRunner, required: Changes): SearchProgress {
  const trial = trialOf(required)
  const progress: SearchProgress = {
    runs: 0,
    refused: 0,
    rendered: 0,
    keys: new Set(),
    occurrences: [],
    workloads: new Map(),
    reached: new Set([...baselineBranches, ...trial.branches]),
  }
  recordAttempt(progress, required, digestsOf(trial))
  return progress
}

function reasonNothingWasTested({ keys, refused, rendered }: SearchProgress): string | undefined {
  if (rendered > 0) return undefined
  if (keys.size === 0) return 'the chart has no values to vary'
  return refused === keys.size ? 'the chart refused every candidate' : 'no candidate rendered an object'
}

type MinimisedBugs = Pick<ChartSearchResult, 'bugs'> &
  Pick<ValuesSearch, 'simulated' | 'unexamined' | 'unfinished' | 'unsimulated'>

/**
 * Simulates the new workloads and minimises the failures. A worker thread receives no results, so it does nothing here.
 */
function simulateAndMinimise(
  progress: SearchProgress,
  required: Changes,
  { isStatic, onProgress, trialsOf }: SearchOptions,
): MinimisedBugs {
  const toSimulate = isStatic ? [] : [...new Set(progress.workloads.values())]
  if (progress.runs === 0 || progress.occurrences.length + toSimulate.length === 0)
    return { bugs: [], simulated: 0, unexamined: 0, unfinished: 0, unsimulated: 0 }
  const trials = trialsOf(isStatic)
  const maxEffort = EFFORT_PER_RUN * Math.max(progress.runs, defaultRunsOf(trials), MIN_BUDGETED_RUNS)
  const simulated: FailingCandidate[] = []
  for (const changes of toSimulate.toSorted((a, b) => a.length - b.length)) {
    if (trials.effort() >= maxEffort * SIMULATION_SHARE) break
    onProgress(`simulating candidate ${simulated.length + 1} of ${toSimulate.length}`)
    simulated.push(failingCandidateOf(trials, changes))
  }
  const onShrink = (number: number): void => onProgress(`shrinking failure ${number}`)
  const triaged = bugsAmong(trials, [...progress.occurrences, ...simulated], required, maxEffort, onShrink)
  return { ...triaged, simulated: trials.simulations(), unsimulated: toSimulate.length - simulated.length }
}

export function searchChart(options: SearchOptions): ChartSearchResult {
  // Candidates are first tried without a simulation. `simulateAndMinimise` adds it.
  const trials = options.trialsOf(true)
  const { executor, id, timeShares, seed, stopAfter = Number.POSITIVE_INFINITY, onProgress } = options
  const ownValues = trials.trialOf([])
  if (ownValues.renderError && ownValues.rejection === undefined)
    return notSearched('the chart does not render with its own values')
  const { systematic, random } = candidatesOf(trials.renderer, seed)
  const required = ownValues.renderError ? requiredChanges(trials, systematic.map(changesOf)) : []
  if (!required) return notSearched('the chart refuses its own values, and no generated values satisfy it')
  const defaultRuns = Math.min(systematic.length + RANDOM_RUNS, defaultRunsOf(trials))
  const runs = Math.min(options.runs ?? defaultRuns, stopAfter)
  const total = options.runs === undefined ? ` of ${runs}` : ''
  const changesAt = (index: number): Changes => changesOf(systematic[index] ?? random(index - systematic.length))
  const compute = (index: number): CandidateResult => {
    onProgress(`candidate ${index + 1}${total}`)
    return tryCandidate(trials, required, changesAt(index))
  }
  const progress = initialProgress(trials, required)
  for (const [index, outcome] of executor.results({ id, count: runs, compute, ...(timeShares && { timeShares }) })) {
    progress.runs = index + 1
    recordResult(progress, required, changesAt(index), outcome)
  }
  const { bugs, ...counts } = simulateAndMinimise(progress, required, options)
  const { branches } = trials.renderer
  const unreached = branches.filter((branch) => !progress.reached.has(branch.id))
  const problem = reasonNothingWasTested(progress)
  return {
    summary: {
      runs: progress.runs,
      systematic: systematic.length,
      candidates: progress.keys.size,
      refused: progress.refused,
      ...counts,
      branches: branches.length,
      branchesReached: branches.length - unreached.length,
      unreached: unreached.map(({ place, isElse }) => ({ ...place, isElse })),
      ...(problem && { problem }),
    },
    bugs,
  }
}
