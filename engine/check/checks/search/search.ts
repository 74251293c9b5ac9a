/**
 * Searches for a failing run of a Check: first without faults under a few random seeds, then with generated faults. The
 * search stops at the first failure and shrinks its `Plan` (the seed, faults and start-up times) to a minimal one. The
 * required faults must all be tried before an expectation can hold.
 */

import { interruptsWrites } from '../../../search/faults/catalogue.ts'
import { CHECK_DEFAULTS } from '../file/schema.ts'
import { hasWaitedLong } from '../run/await-jobs.ts'
import type { CheckRun, InitialState } from '../run/check-run.ts'
import { checkpointStore } from '../run/checkpoints.ts'
import { failureKey, lacksTarget } from '../run/failure.ts'
import { hasExceededLoopLimit } from '../run/loop-limit.ts'
import { watchRun } from '../verdicts/metrics/run-watch.ts'
import { searchAllCases } from './all-cases.ts'
import { performCountedRun, shrinkFailure } from './observe-run.ts'
import { MIN_FURTHER_RUNS, type PlanSpace, plansFor, type Write } from './plans.ts'
import { podHistoryFrom } from './pod-history.ts'
import { finishedRunOf } from './progress.ts'
import { type RequiredFault, repeatedFaultsOf, requiredFaultsOf } from './required-faults.ts'
import { emptySearchResult, type FailedRun, type SearchResult } from './result.ts'
import { searchSampledFaults } from './sampled-faults.ts'
import { judgesOnlyStaticState } from './static-rules.ts'
import { type CheckSearch, isExhaustiveSearch, type SearchTask } from './task.ts'

/** The number of seeds that are tried. Further runs differ in their faults. */
const MAX_SEEDS = 4

/** Beyond this, the user decides whether the search is worth its time. */
export const MAX_DEFAULT_RUNS = 1000

function defaultRuns(requiredFaults: number): number {
  const needed = MAX_SEEDS + requiredFaults + MIN_FURTHER_RUNS
  return Math.min(Math.max(CHECK_DEFAULTS.runs, needed), MAX_DEFAULT_RUNS)
}

const seedCountAfter = ({ runs, hasOneSeed }: CheckSearch, passed: CheckRun): number =>
  hasOneSeed || hasWaitedLong(passed) || (runs === undefined && judgesOnlyStaticState(passed)) ? 1 : MAX_SEEDS

/** The required faults are planned for the first seed that passes. */
const podHistoryIfNeeded = (task: CheckSearch, initial: InitialState, passed: readonly number[]) =>
  task.check.faults && !isExhaustiveSearch(task) && passed.length === 0 ? podHistoryFrom(initial) : undefined

const runWatchIfNeeded = ({ recordsSeries }: CheckSearch, initial: InitialState, passed: readonly number[]) =>
  recordsSeries && passed.length === 0 ? watchRun(initial) : undefined

/**
 * Performs the runs without faults, and returns what the others are planned from, or else the result of the search. A Pod
 * that a step names exists with one seed only, so a missing target is an error only if it is missing with every seed.
 */
function searchWithoutFaults(task: CheckSearch, result: SearchResult): PlanSpace | SearchResult {
  const { check } = task
  const seeds: number[] = []
  const writes: Write[] = []
  const records = { writes: check.faults?.kinds.some(interruptsWrites) ? writes : undefined }
  let withoutTarget: FailedRun | undefined
  let required: readonly RequiredFault[] = []
  let repeated: readonly RequiredFault[] = []
  let seedCount = MAX_SEEDS
  // Further seeds get only the runs that the required faults leave.
  while (result.runs < Math.min(seedCount, result.plannedRuns - required.length)) {
    const seed = task.seed + result.runs
    const initial = task.initialState(seed)
    if (!initial) return { ...result, unreadySeed: seed }
    const pods = podHistoryIfNeeded(task, initial, seeds)
    const plan = { seed, faults: [], startups: {} }
    const watch = runWatchIfNeeded(task, initial, seeds)
    const run = performCountedRun(task, result, plan, { ...records, pods, watch })
    task.onSearchEvent?.({ type: 'run', run: finishedRunOf(seed, run) })
    result.firstRun ??= run
    result.finalWorld ??= run.world
    result.tried.seeds.push(seed)
    if (lacksTarget(run)) {
      withoutTarget ??= { seed, run }
      continue
    }
    if (failureKey(run)) return shrinkFailure(task, result, plan, run)
    // Every further run would take as long, and prove as little.
    if (hasExceededLoopLimit(run)) return result
    seeds.push(seed)
    if (pods) {
      required = requiredFaultsOf(run, pods.periods)
      repeated = repeatedFaultsOf(run, pods.periods)
    }
    result.plannedRuns = task.runs ?? defaultRuns(required.length + repeated.length)
    seedCount = seedCountAfter(task, run)
  }
  if (seeds.length === 0) return { ...result, failure: withoutTarget! }
  return { check, seeds, writes, required, repeated, initialState: (seed) => task.initialState(seed)! }
}

export function search(given: SearchTask): SearchResult {
  const task: CheckSearch = { ...given, checkpointsOf: checkpointStore() }
  const result = { ...emptySearchResult(task.check), plannedRuns: task.runs ?? CHECK_DEFAULTS.runs }
  const { values = [], alreadyBroken = [] } = task.check
  task.onSearchEvent?.({ type: 'search', values, isFurther: alreadyBroken.length > 0 })
  const space = searchWithoutFaults(task, result)
  if (!('seeds' in space)) return space
  if (isExhaustiveSearch(task)) return searchAllCases(task, result, space)
  result.requiredRuns = result.runs + space.required.length
  for (const fault of space.required) result.untried.add(fault)
  const runsLeft = result.plannedRuns - result.runs
  const plans = plansFor(space, runsLeft)
  if (plans.count === 0 && runsLeft > 0) result.isExhausted = true
  const limit = task.endsAfterRequiredFaults && { stopAfter: result.requiredRuns }
  return searchSampledFaults({ ...task, ...limit }, result, plans)
}
