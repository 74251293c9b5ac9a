/**
 * Runs a range of the random simulations of `kubefold explore`, and shrinks the first one that violates a property to a counterexample. The
 * executor decides which thread computes each run.
 */
import type { Executor } from '../../engine/check/model/executor.ts'
import type { ReplayRecording } from '../../engine/cluster/history.ts'
import type { Coverage } from '../../engine/properties/coverage.ts'
import {
  addTotals,
  type Counterexample,
  NO_TOTALS,
  type Searcher,
  type SearchTotals,
} from '../../engine/properties/search.ts'
import { startProgress } from '../process/progress.ts'
import type { RunRange } from './flags.ts'

export interface Target extends Searcher {
  /** Runs of one group start from related worlds, which a thread prepares once. */
  readonly groupOf?: (run: number) => number
  readonly coverage: (totals: SearchTotals) => Coverage
  readonly shared: (found: Counterexample) => ReplayRecording
}

/** Plain data, which is also the result of a shard. */
export interface Exploration {
  /** The runs that were done. */
  readonly ranges: readonly RunRange[]
  readonly facts: number
  readonly coverage: Coverage
  readonly seconds: number
  readonly found?: Counterexample
  readonly shared?: ReplayRecording
}

export function searchRange(target: Target, { first, runs }: RunRange, executor: Executor): Exploration {
  const startedAt = performance.now()
  const progress = startProgress()
  const { groupOf } = target
  const results = executor.results({
    id: 0,
    count: runs,
    timeShares: 1,
    compute: (index) => target.run(first + index),
    ...(groupOf && { groupOf: (index: number) => groupOf(first + index) }),
    isLast: ({ hasFailed }) => hasFailed,
  })
  let totals = NO_TOTALS
  let failed: number | undefined
  for (const [index, result] of results) {
    totals = addTotals(totals, result.totals)
    if (result.hasFailed) failed = first + index
    progress.update(() => `run ${totals.runs}…`)
  }
  const onAttempt = (): void => progress.update(() => `shrinking run ${failed}…`)
  const found = failed === undefined ? undefined : target.shrink(failed, onAttempt)
  progress.end()
  return {
    ranges: [{ first, runs: totals.runs }],
    facts: totals.facts,
    coverage: target.coverage(totals),
    seconds: (performance.now() - startedAt) / 1000,
    ...(found && { found, shared: target.shared(found) }),
  }
}
