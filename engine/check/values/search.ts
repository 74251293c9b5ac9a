/**
 * Searches the values of one chart. The candidates are one batch of the `Executor`, in which each is rendered and validated. Simulating
 * and shrinking follow on one thread and with caches of their own, so nothing depends on which candidates that thread has computed.
 */
import type { Batch, Executor } from '../executor.ts'
import { culpritOf, requiredParts } from './render-errors.ts'
import type { ValuesSearch } from './result.ts'
import { candidatesOf } from './space/candidates.ts'
import { type Bug, bugsAmong, type Occurrence } from './triage.ts'
import { idOf, type Parts, partsKey, partsOf, type Trial, type Trials } from './trials.ts'

export interface SearchOptions extends Pick<Batch<unknown>, 'id' | 'timeShares'> {
  readonly executor: Executor
  /** Starts a series of trials with empty caches. */
  readonly trialsOf: (isStatic: boolean) => Trials
  readonly isStatic: boolean
  readonly seed: number
  readonly runs: number | undefined
  readonly stopAfter?: number | undefined
  readonly onProgress: (text: string) => void
}

export interface Searched {
  readonly summary: Omit<ValuesSearch, 'name' | 'environment' | 'place'>
  readonly bugs: readonly Bug[]
}

/** Without `--runs`, this many random candidates follow the systematic ones. */
const RANDOM_RUNS = 50
const MAX_DEFAULT_RUNS = 200
/** The large candidates come first, and these are enough to include them. */
const MIN_DEFAULT_RUNS = 50
/** A candidate costs more in a chart with more branches than this, so the default is lower in proportion. */
const LARGE_CHART = 1500

const defaultRunsOf = ({ renderer }: Trials): number =>
  Math.max(MIN_DEFAULT_RUNS, Math.round(MAX_DEFAULT_RUNS * Math.min(1, LARGE_CHART / renderer.branches.length)))

/** Limits the trials that shrinking may take in all. */
const EFFORT_PER_RUN = 6

/** How many parts of a candidate may be dropped to get it rendered. */
const MAX_CULPRITS = 6

interface Attempt extends Pick<Trial, 'workloads'> {
  /** The positions of the parts that were left out. */
  readonly dropped: readonly number[]
  readonly ids: readonly number[]
}

/** What a thread or a shard says about a candidate. */
interface Outcome {
  readonly isRefused: boolean
  /** It gave manifests, if only after its culprits were dropped. */
  readonly isRendered: boolean
  readonly branches: readonly number[]
  /** Those that had failures or new workloads. */
  readonly attempts: readonly Attempt[]
}

const without = (parts: Parts, dropped: readonly number[]): Parts => parts.filter((_, at) => !dropped.includes(at))

function outcomeOf(trials: Trials, required: Parts, parts: Parts): Outcome {
  const attempts = [{ dropped: [] as readonly number[], ...trials.trialOf([...required, ...parts]) }]
  for (let last = attempts[0]!; last.renderError && last.dropped.length < MAX_CULPRITS; last = attempts.at(-1)!) {
    const rest = without(parts, last.dropped)
    if (rest.length <= 2) break
    const dropped = [...last.dropped, parts.indexOf(rest[culpritOf(trials, required, rest, last.renderError)]!)]
    attempts.push({ dropped, ...trials.trialOf([...required, ...without(parts, dropped)]) })
  }
  return {
    isRefused: attempts[0]!.rejection !== undefined,
    isRendered: attempts.at(-1)!.hasObjects,
    branches: [...new Set(attempts.flatMap(({ branches }) => branches))],
    attempts: attempts
      .filter(({ failures, workloads }) => failures.length + workloads.length > 0)
      .map(({ dropped, failures, workloads }) => ({ dropped, ids: failures.map(idOf), workloads })),
  }
}

export const notSearched = (problem: string): Searched => ({
  summary: {
    runs: 0,
    systematic: 0,
    candidates: 0,
    refused: 0,
    simulated: 0,
    unexamined: 0,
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
  readonly keys: Set<string>
  readonly reached: Set<number>
  readonly occurrences: Occurrence[]
  /** For each new workload, the smallest valid candidate that has it. */
  readonly workloads: Map<number, Parts>
}

function recordAttempt(
  { occurrences, workloads }: SearchProgress,
  parts: Parts,
  attempt: Omit<Attempt, 'dropped'>,
): void {
  if (attempt.ids.length > 0) occurrences.push({ parts, ids: attempt.ids })
  else
    for (const workload of attempt.workloads)
      if (parts.length < (workloads.get(workload)?.length ?? Number.POSITIVE_INFINITY)) workloads.set(workload, parts)
}

function count(progress: SearchProgress, required: Parts, parts: Parts, outcome: Outcome): void {
  const key = partsKey(parts)
  if (parts.length === 0 || progress.keys.has(key)) return
  progress.keys.add(key)
  progress.refused += Number(outcome.isRefused)
  progress.rendered += Number(outcome.isRendered)
  for (const id of outcome.branches) progress.reached.add(id)
  for (const attempt of outcome.attempts)
    recordAttempt(progress, [...required, ...without(parts, attempt.dropped)], attempt)
}

/** The first candidate is the required values alone. */
function startTally({ trialOf, ownBranches }: Trials, required: Parts): SearchProgress {
  const { branches, failures, workloads } = trialOf(required)
  const progress: SearchProgress = {
    ...{ runs: 0, refused: 0, rendered: 0, keys: new Set(), occurrences: [], workloads: new Map() },
    reached: new Set([...ownBranches, ...branches]),
  }
  recordAttempt(progress, required, { ids: failures.map(idOf), workloads })
  return progress
}

function problemOf({ keys, refused, rendered }: SearchProgress): string | undefined {
  if (rendered > 0) return undefined
  if (keys.size === 0) return 'the chart has no values to vary'
  return refused === keys.size ? 'the chart refused every candidate' : 'no candidate rendered an object'
}

type FollowUp = Pick<Searched, 'bugs'> & Pick<ValuesSearch, 'simulated' | 'unexamined'>

/** A worker thread gets no results, so it has nothing to follow up. */
function followUp(
  progress: SearchProgress,
  required: Parts,
  { isStatic, onProgress, trialsOf }: SearchOptions,
): FollowUp {
  const toSimulate = isStatic ? [] : [...new Set(progress.workloads.values())]
  if (progress.runs === 0 || progress.occurrences.length + toSimulate.length === 0)
    return { bugs: [], simulated: 0, unexamined: 0 }
  const trials = trialsOf(isStatic)
  const simulated = toSimulate
    .toSorted((one, other) => one.length - other.length)
    .map((parts, index): Occurrence => {
      onProgress(`simulating candidate ${index + 1} of ${toSimulate.length}`)
      return { parts, ids: trials.trialOf(parts).failures.map(idOf) }
    })
  const onShrink = (number: number): void => onProgress(`shrinking failure ${number}`)
  const maxEffort = EFFORT_PER_RUN * Math.max(progress.runs, defaultRunsOf(trials))
  const triaged = bugsAmong(trials, [...progress.occurrences, ...simulated], required, maxEffort, onShrink)
  return { ...triaged, simulated: trials.simulations() }
}

export function searchChart(options: SearchOptions): Searched {
  const trials = options.trialsOf(true)
  const { executor, id, timeShares, seed, stopAfter = Number.POSITIVE_INFINITY, onProgress } = options
  const own = trials.trialOf([])
  if (own.renderError && own.rejection === undefined)
    return notSearched('the chart does not render with its own values')
  const { systematic, random } = candidatesOf(trials.renderer, seed)
  const required = own.renderError ? requiredParts(trials, systematic.map(partsOf)) : []
  if (!required) return notSearched('the chart refuses its own values, and no generated values satisfy it')
  const runs = Math.min(options.runs ?? Math.min(systematic.length + RANDOM_RUNS, defaultRunsOf(trials)), stopAfter)
  const partsAt = (index: number): Parts => partsOf(systematic[index] ?? random(index - systematic.length))
  const compute = (index: number): Outcome => {
    onProgress(`candidate ${index + 1}${options.runs === undefined ? ` of ${runs}` : ''}`)
    return outcomeOf(trials, required, partsAt(index))
  }
  const progress = startTally(trials, required)
  for (const [index, outcome] of executor.results({ id, count: runs, compute, ...(timeShares && { timeShares }) })) {
    progress.runs = index + 1
    count(progress, required, partsAt(index), outcome)
  }
  const { bugs, simulated, unexamined } = followUp(progress, required, options)
  const { branches } = trials.renderer
  const unreached = branches.filter((branch) => !progress.reached.has(branch.id))
  const problem = problemOf(progress)
  return {
    summary: {
      ...{ runs: progress.runs, systematic: systematic.length, candidates: progress.keys.size },
      ...{ refused: progress.refused, simulated, unexamined, branches: branches.length },
      branchesReached: branches.length - unreached.length,
      unreached: unreached.map(({ place, isElse }) => ({ ...place, isElse })),
      ...(problem && { problem }),
    },
    bugs,
  }
}
