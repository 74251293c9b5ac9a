/** What the runs of a search have shown about the expectations of a Check. The verdicts are made from it. */

import type { World } from '../../../cluster/world.ts'
import type { NameReference } from '../../../conditions/name-reference.ts'
import type { CheckProblemText } from '../../../conditions/problems/problem-text.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { MisleadingReadiness } from '../../findings/checks/check-wording.ts'
import { describeUnmodelled } from '../../findings/checks/unmodelled.ts'
import type { SeenCount, ToleratedFailure } from '../../model/results/check-result.ts'
import type { FaultCoverage } from '../../model/runs/fault-coverage.ts'
import type { RunOrigin } from '../../model/runs/recorded-run.ts'
import type { RunSeries, TrafficResult } from '../../model/runs/run-metrics.ts'
import { type CheckFile, conditionsOf, type Expectation } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'
import type { NotModelledNotice } from '../run/not-modelled-events.ts'
import type { StepProblem } from '../run/step-problem.ts'
import { trafficResultsOf, worstTrafficResults } from '../verdicts/metrics/traffic-measurements.ts'
import type { ExhaustiveResult } from './exhaustive/search.ts'
import type { RequiredFault } from './required-faults.ts'
import { noTriedFaults, type TriedFaults } from './tried-faults.ts'

export interface FailedRun {
  readonly seed: number
  readonly run: CheckRun
  /** Set for the failure with which a search ends, unless that is a step without a target. */
  readonly origin?: RunOrigin
}

/** What the runs have shown. The search fills it in. */
export interface SearchResult {
  runs: number
  /** The number of runs after which the search ends at the latest. */
  plannedRuns: number
  /** The number of runs up to the last required fault. */
  requiredRuns: number
  failure?: FailedRun
  /** A seed with which the manifests did not become ready. */
  unreadySeed?: number
  /** The first run with a command that did not finish, matched nothing or is not modelled. */
  incomplete?: FailedRun & { readonly problem: StepProblem }
  /** The expectations that some run has tested. */
  readonly reached: Set<Expectation>
  /** What each expectation examined in the first run. */
  readonly seen: Map<Expectation, readonly SeenCount[]>
  /** What an expectation depends on that is not simulated. It is text, as in the files of shards. */
  readonly unmodelled: Map<Expectation, CheckProblemText>
  /** For an expectation that reads the API's view, a workload that was reported as ready and could not serve. */
  readonly misleadingReadiness: Map<Expectation, MisleadingReadiness>
  /** The `wait` steps with `mayFail` that have timed out in some run. */
  readonly timedOut: Set<Expectation>
  /** The names and selectors in conditions that have matched nothing in any run so far. */
  readonly unmatched: Set<NameReference>
  /** The kinds of generated fault that took effect in some run. */
  readonly injected: Set<FaultKind>
  /** The required faults that have not hit their target, because their run was not made or did not get that far. */
  readonly untried: Set<RequiredFault>
  readonly tried: TriedFaults
  /** Set by an exhaustive search. That of a random search follows from `tried`. */
  faultCoverage?: FaultCoverage | undefined
  unfinished?: ExhaustiveResult['unfinished']
  /** Nothing was left to try. */
  isExhausted?: true
  /** What the cluster has reported as not modelled in any run. */
  readonly notices: Map<string, NotModelledNotice>
  toleratedFailures?: readonly ToleratedFailure[]
  /** The worst that each source has seen in a run without a violation. */
  traffic?: readonly TrafficResult[]
  series?: RunSeries | undefined
  /** It has no generated fault. */
  firstRun?: CheckRun
  /** The state at the end of the first run. */
  finalWorld?: World
}

export const nameReferencesOfCheck = ({ expect }: CheckFile): readonly NameReference[] =>
  expect.flatMap(conditionsOf).flatMap(({ references }) => references)

export const emptySearchResult = (check: CheckFile): SearchResult => ({
  runs: 0,
  plannedRuns: 0,
  requiredRuns: 0,
  reached: new Set(),
  seen: new Map(),
  unmodelled: new Map(),
  misleadingReadiness: new Map(),
  timedOut: new Set(),
  unmatched: new Set(nameReferencesOfCheck(check)),
  injected: new Set(),
  untried: new Set(),
  tried: noTriedFaults(),
  notices: new Map(),
})

export function addToleratedFailures(result: SearchResult, failures: readonly ToleratedFailure[] | undefined): void {
  if (failures)
    result.toleratedFailures = distinctBy([...(result.toleratedFailures ?? []), ...failures], ({ step }) =>
      String(step),
    )
}

export const toleratedFailuresOf = ({ toleratedFailures }: SearchResult): Pick<SearchResult, 'toleratedFailures'> =>
  toleratedFailures ? { toleratedFailures } : {}

/** Adds what a finished run shows. A failure is not recorded here, because it is shrunk first. */
export function recordRun(result: SearchResult, seed: number, run: CheckRun): void {
  const problem = run.problems.find(({ kind }) => kind !== 'failed' && kind !== 'no target')
  if (problem) result.incomplete ??= { seed, run, problem }
  addToleratedFailures(result, run.toleratedFailures)
  const traffic = !run.violation && trafficResultsOf(run)
  if (traffic) result.traffic = worstTrafficResults(result.traffic, traffic)
  for (const step of run.injected) if ('fault' in step) result.injected.add(step.fault)
  recordMonitors(result, run)
}

function recordMonitors(result: SearchResult, run: CheckRun): void {
  for (const { expectation, isReached, unmodelled, unconfirmed, misleadingReadiness, hasTimedOut } of run.monitors) {
    if (hasTimedOut) result.timedOut.add(expectation)
    if (misleadingReadiness) result.misleadingReadiness.set(expectation, misleadingReadiness)
    if (isReached) result.reached.add(expectation)
    const doubt = unmodelled ?? unconfirmed
    if (doubt) result.unmodelled.set(expectation, describeUnmodelled(doubt))
  }
}
