/**
 * The random search of a Check: it performs one run for each plan with generated faults, until one fails. The first
 * plans are those of the required faults, in the same order, so one index serves both lists.
 */

import { BATCH_IDS, IN_ORDER } from '../../model/executor.ts'
import type { CheckRun } from '../run/check-run.ts'
import { countRun, observeRun, shrinkFailure } from './observe-run.ts'
import type { Plans } from './plans.ts'
import { finishedRunOf } from './progress.ts'
import { emptySearchResult, nameReferencesOfCheck, type SearchResult } from './result.ts'
import { addRunSummary, summarizeRun } from './run-summary.ts'
import type { CheckSearch } from './task.ts'
import { addTriedFaults } from './tried-faults.ts'

/**
 * Performs the runs with faults. Other threads and shards return only summaries, so a run that the report must describe
 * is repeated here.
 */
export function searchSampledFaults(task: CheckSearch, result: SearchResult, plans: Plans): SearchResult {
  const { check, executor = IN_ORDER, id = BATCH_IDS.firstSearch, timeShares = 1, stopAfter = Infinity } = task
  const required = [...result.untried]
  result.tried.required = required
  const { from: firstRepeat = 0, count: repeats = 0 } = plans.repeated ?? {}
  result.tried.missingRepeats = repeats
  const references = nameReferencesOfCheck(check).length
  let latest: { readonly index: number; readonly run: CheckRun; readonly observed: SearchResult } | undefined
  const runAt = (index: number) => {
    if (latest?.index === index) return latest
    const observed = { ...emptySearchResult(check), unmatched: new Set(result.unmatched) }
    latest = { index, run: observeRun(task, observed, plans.at(index)!), observed }
    return latest
  }
  const summaries = executor.results({
    id,
    timeShares,
    count: Math.max(0, Math.min(plans.count, stopAfter - result.runs)),
    compute: (index) => {
      const { run, observed } = runAt(index)
      task.onSearchEvent?.({ type: 'run', run: finishedRunOf(plans.at(index)!.seed, run), planned: result.plannedRuns })
      return { ...summarizeRun(check, run, observed), ...(repeats > 0 && { repeats }), references }
    },
    isLast: ({ hasFailed }) => hasFailed,
    // The shards of earlier releases lack these fields. Without the repeated faults, their indexes stand for other plans.
    // A summary gives unmatched names by position, which needs the same number of them.
    isOutdated: (summary) =>
      summary.hasTriedFault === undefined ||
      (summary.repeats ?? 0) !== repeats ||
      (result.unmatched.size > 0 && summary.references !== references),
  })
  for (const [index, summary] of summaries) {
    addRunSummary(check, result, summary)
    addTriedFaults(result.tried, summary.injected, summary.faults)
    if (summary.injected.length > 0) result.tried.seedsWithFaults.add(plans.at(index)!.seed)
    if (summary.hasFailed) result.tried.failed = required[index]
    if (summary.hasTriedFault && required[index]) result.untried.delete(required[index])
    result.tried.missingRepeats = Math.max(0, Math.min(repeats, firstRepeat + repeats - index - 1))
    countRun(task, result)
    if (summary.isIncomplete) result.incomplete ??= runAt(index).observed.incomplete!
    if (summary.hasFailed) return shrinkFailure(task, result, plans.at(index)!, runAt(index).run)
  }
  return result
}
