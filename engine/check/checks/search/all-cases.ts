/** Connects the exhaustive search of a Check, which enumerates cases, with the runs and the result of the search. */
import { BATCH_IDS, IN_ORDER } from '../../model/executor.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failsUnderFaults } from '../run/failure.ts'
import { cameNearDeadline } from './exhaustive/close-starts.ts'
import { type ItemObserver, searchExhaustively } from './exhaustive/search.ts'
import { observeRun, shrinkFailure } from './observe-run.ts'
import { type PlanSpace, planOfCase, shortestStartupsOf } from './plans.ts'
import { finishedRunOf } from './progress.ts'
import { emptySearchResult, type SearchResult } from './result.ts'
import { addRunSummary, type RunSummary, summarizeRun } from './run-summary.ts'
import type { CheckSearch } from './task.ts'
import { triedFaultsOf } from './tried-faults.ts'

/** Sums up the runs of one item of an exhaustive search as if they were one run. */
function itemObserver(task: CheckSearch, result: SearchResult): ItemObserver<RunSummary> {
  const observed = { ...emptySearchResult(task.check), unmatched: new Set(result.unmatched) }
  const seedsWithFaults = new Set<number>()
  let latest: CheckRun
  return {
    run(one, checkpoints) {
      const plan = planOfCase(task.check, one)
      latest = observeRun({ ...task, checkpointsOf: () => checkpoints }, observed, plan)
      if (triedFaultsOf(latest).length > 0) seedsWithFaults.add(plan.seed)
      if (failsUnderFaults(latest)) return 'failed'
      if (observed.incomplete) return 'incomplete'
      return cameNearDeadline(latest) ? 'near-deadline' : 'passed'
    },
    report: ({ seed }) => task.onSearchEvent?.({ type: 'run', run: finishedRunOf(seed, latest) }),
    summary: () => ({
      ...summarizeRun(task.check, latest, observed),
      faults: [],
      seedsWithFaults: [...seedsWithFaults],
    }),
  }
}

/** Returns the result with a shrunk failure, or else marked as exhausted if no case was left out. */
export function searchAllCases(
  task: CheckSearch,
  result: SearchResult,
  { seeds, initialState }: PlanSpace,
): SearchResult {
  const { check, executor = IN_ORDER, id = BATCH_IDS.firstSearch, timeShares = 1 } = task
  const earlierRuns = result.runs
  const found = searchExhaustively({
    ...task,
    seeds,
    initialState,
    shortestStartups: shortestStartupsOf(initialState(seeds[0]!)),
    executor,
    batch: { id, timeShares },
    maxRuns: Math.max(0, Math.min(task.runs ?? Infinity, task.stopAfter ?? Infinity) - earlierRuns),
    newObserver: () => itemObserver(task, result),
    onItem(summary, runs, plannedRuns) {
      if (summary) addRunSummary(check, result, summary)
      result.runs += runs
      result.plannedRuns = earlierRuns + plannedRuns
      task.onRun?.(result.runs, result.plannedRuns)
    },
  })
  const { coverage, failed, incomplete, unfinished } = found
  // Replaces the seeds with those whose cases were enumerated. The property is read-only, so the list is changed in
  // place.
  result.tried.seeds.splice(0, Infinity, ...found.seeds)
  result.faultCoverage = coverage
  result.unfinished = unfinished
  if (incomplete) observeRun(task, result, planOfCase(check, incomplete))
  if (!failed) return unfinished ? result : { ...result, isExhausted: true }
  const plan = planOfCase(check, failed)
  result.plannedRuns = result.runs
  return shrinkFailure(task, result, plan, observeRun(task, result, plan))
}
