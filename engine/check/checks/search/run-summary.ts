/** Turns what a run has shown into plain data, which a thread returns or a shard records, and adds such data to a result. */
import type { CheckProblemText } from '../../../conditions/problems/problem-text.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import type { MisleadingReadiness } from '../../findings/checks/check-wording.ts'
import type { ToleratedFailure } from '../../model/results/check-result.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failsUnderFaults } from '../run/failure.ts'
import { addNotices, type NotModelledNotice } from '../run/not-modelled-events.ts'
import { worstTrafficResults } from '../verdicts/metrics/traffic-measurements.ts'
import { addToleratedFailures, nameReferencesOfCheck, type SearchResult, toleratedFailuresOf } from './result.ts'
import { type TriedFault, triedFaultsOf } from './tried-faults.ts'

/** What one run has shown, as plain data. Expectations and references are named by their position in the Check. */
export interface RunSummary {
  readonly hasFailed: boolean
  readonly isIncomplete: boolean
  readonly reached: readonly number[]
  readonly unmodelled: readonly (readonly [expectation: number, problem: CheckProblemText])[]
  /**
   * The entries of `misleadingReadiness`: workloads that were reported as ready and could not serve. The shards of
   * earlier releases have no cause.
   */
  readonly downWorkloads?: readonly (readonly [
    expectation: number,
    workload: string,
    cause?: MisleadingReadiness['cause'],
  ])[]
  readonly unmatched: readonly number[]
  readonly injected: readonly FaultKind[]
  /** A generated fault hit its target, and the run went on to its end. Absent in the shards of earlier releases. */
  readonly hasTriedFault?: boolean
  /** Absent in the shards of earlier releases. */
  readonly faults?: readonly TriedFault[]
  /** Set for an item of an exhaustive search: the seeds with which a generated fault took effect. */
  readonly seedsWithFaults?: readonly number[]
  readonly timedOut?: readonly number[]
  readonly toleratedFailures?: readonly ToleratedFailure[]
  readonly traffic?: readonly TrafficResult[]
  readonly notices?: readonly NotModelledNotice[]
}

export function summarizeRun(check: CheckFile, run: CheckRun, observed: SearchResult): RunSummary {
  const references = nameReferencesOfCheck(check)
  return {
    hasFailed: failsUnderFaults(run),
    isIncomplete: observed.incomplete !== undefined,
    reached: [...observed.reached].map((expectation) => check.expect.indexOf(expectation)),
    unmodelled: [...observed.unmodelled].map(([expectation, problem]) => [check.expect.indexOf(expectation), problem]),
    downWorkloads: [...observed.misleadingReadiness].map(([expectation, { workload, cause }]) => [
      check.expect.indexOf(expectation),
      workload,
      cause,
    ]),
    unmatched: [...observed.unmatched].map((reference) => references.indexOf(reference)),
    injected: [...observed.injected],
    hasTriedFault: observed.injected.size > 0 && !run.violation,
    faults: triedFaultsOf(run),
    ...(observed.timedOut.size > 0 && { timedOut: [...observed.timedOut].map((wait) => check.expect.indexOf(wait)) }),
    ...toleratedFailuresOf(observed),
    ...(observed.traffic && { traffic: observed.traffic }),
    ...(observed.notices.size > 0 && { notices: [...observed.notices.values()] }),
  }
}

export function addRunSummary(check: CheckFile, result: SearchResult, summary: RunSummary): void {
  for (const index of summary.reached) result.reached.add(check.expect[index]!)
  for (const [index, problem] of summary.unmodelled) result.unmodelled.set(check.expect[index]!, problem)
  for (const [index, workload, cause = 'nodes-down'] of summary.downWorkloads ?? [])
    result.misleadingReadiness.set(check.expect[index]!, { workload, cause })
  for (const index of summary.timedOut ?? []) result.timedOut.add(check.expect[index]!)
  for (const seed of summary.seedsWithFaults ?? []) result.tried.seedsWithFaults.add(seed)
  if (summary.traffic) result.traffic = worstTrafficResults(result.traffic, summary.traffic)
  for (const kind of summary.injected) result.injected.add(kind)
  addToleratedFailures(result, summary.toleratedFailures)
  addNotices(result.notices, summary.notices ?? [])
  const references = nameReferencesOfCheck(check)
  const unmatched = new Set(summary.unmatched.map((index) => references[index]))
  for (const reference of result.unmatched) if (!unmatched.has(reference)) result.unmatched.delete(reference)
}
