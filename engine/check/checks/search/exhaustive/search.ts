/**
 * Runs every case of a Check's bound, or an equivalent one, until one fails. It skips only close starts, as close-starts.ts explains.
 * case.ts says what a case is. The faults of a case are within the limits of `spec.faults`. The space divides the cases into
 * numbered items, which threads and shards run.
 *
 * Cases share a run if they differ only in interchangeable Pods or nodes, in moments between which nothing concerns the
 * fault, or in faults that can have no effect. Independent workloads are searched apart, and a settled state is explored
 * once. Traffic, autoscalers, quotas, waits, scripts and conditions that read the names of Pods turn some of these
 * reductions off. tests/exhaustive/soundness.nightly.test.ts compares the search with the plain enumeration and the random search.
 */
import type { Limit } from '../../../../std/budget.ts'
import { sum, unique } from '../../../../std/lists.ts'
import { exhaustiveNoticeText } from '../../../findings/checks/exhaustive-text.ts'
import type { Batch, Executor } from '../../../model/executor.ts'
import type { FaultCoverage } from '../../../model/runs/fault-coverage.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { type Checkpoints, latestCheckpoint } from '../../run/checkpoints.ts'
import type { Case } from './case.ts'
import { addToTally, coverageOf, type ItemCounts, type LastFault, newTally } from './coverage.ts'
import { type Item, type Space, type SpaceDefinition, STARTUP_RANGES, spaceOf, type WeightedCase } from './space.ts'

/** Collects what the runs of one item show about the expectations. */
export interface ItemObserver<Summary> {
  /** `near-deadline`: the run has passed, but with little time left. */
  readonly run: (one: Case, checkpoints: Checkpoints<CheckRun>) => 'passed' | 'near-deadline' | 'incomplete' | 'failed'
  /** Reports the latest run as progress. It is not called when a run is repeated. */
  readonly report?: (one: Case) => void
  /** Plain data. It is called after at least one run. */
  readonly summary: () => Summary
}

export interface ExhaustiveTask<Summary> extends SpaceDefinition {
  readonly executor: Executor
  readonly batch: Pick<Batch<unknown>, 'id' | 'timeShares'>
  /** The search ends after this many runs. */
  readonly maxRuns: number
  readonly newObserver: () => ItemObserver<Summary>
  /** Called for each item, in their order. */
  readonly onItem: (summary: Summary | undefined, runs: number, plannedRuns: number) => void
  readonly onNotice?: ((text: string) => void) | undefined
}

export interface ExhaustiveResult {
  /** Undefined if the search was refused before it listed any case. */
  readonly coverage?: FaultCoverage | undefined
  /** The seeds whose cases were enumerated. */
  readonly seeds: readonly number[]
  readonly failed?: Case | undefined
  /** The first case with a command that did not finish, matched nothing or is not modelled. */
  readonly incomplete?: Case | undefined
  /** Why cases are left, although none has failed. */
  readonly unfinished?: { readonly limit?: Limit } | undefined
}

/** Plain data, which a shard records. */
interface ItemResult<Summary> extends ItemCounts {
  /**
   * The digest of the space, by which a result from another numbering of the items is recognised. Only results for an
   * executor have it.
   */
  readonly digest?: string
  readonly summary?: Summary
  readonly hasFailed: boolean
  readonly isIncomplete: boolean
  /** It had more runs than were allowed. */
  readonly isCutShort: boolean
}

interface ItemRuns<Summary> extends Pick<ExhaustiveResult, 'failed' | 'incomplete'> {
  readonly result: ItemResult<Summary>
}

export const EXHAUSTIVE_RUNS: Limit = { what: 'estimated runs of an exhaustive search', max: 10_000_000 }

/**
 * Reduction: a run forks from the previous one just before its last fault, if both have the same earlier faults. Until
 * then they are the same run.
 */
function forkPoints(): (one: Case) => Checkpoints<CheckRun> {
  let latest: { readonly prefix: string; readonly checkpoints: Checkpoints<CheckRun> } | undefined
  return ({ seed, startups, faults }) => {
    const shared = faults.slice(0, -1)
    const prefix = JSON.stringify([seed, startups, shared])
    if (latest?.prefix !== prefix) latest = { prefix, checkpoints: latestCheckpoint(shared.length) }
    return latest.checkpoints
  }
}

function runItem<Summary>(
  item: Item,
  observer: ItemObserver<Summary>,
  forkPointsOf: ReturnType<typeof forkPoints>,
  maxRuns: number,
): ItemRuns<Summary> {
  const tried: LastFault[] = []
  const found: { failed?: Case; incomplete?: Case } = {}
  let isCutShort = false
  let decided = 0
  let skipped = 0
  let runs = 0
  /** Returns whether the case had a run that passed far from every deadline. */
  const decide = ({ weight, run, fault }: WeightedCase, checkpointsOf: typeof forkPointsOf): boolean => {
    isCutShort ||= run !== undefined && runs >= maxRuns
    if (isCutShort || found.failed) return false
    decided += weight
    if (!run) return false
    runs++
    if (fault) tried.push([fault.fault, fault.title, fault.at, fault.duration])
    const outcome = observer.run(run, checkpointsOf(run))
    if (outcome === 'failed' || outcome === 'incomplete') found[outcome] ??= run
    return outcome === 'passed'
  }
  // The next group may begin before the close starts of this one, so they must not move the checkpoint.
  const fixedForkPointsOf: typeof forkPointsOf = (one) => ({ ...forkPointsOf(one), save: () => {} })
  for (const { closeStarts = [], ...first } of item.cases()) {
    if (decide(first, forkPointsOf)) skipped += sum(closeStarts.map(({ weight }) => weight))
    else for (const one of closeStarts) decide(one, fixedForkPointsOf)
    if (found.failed || isCutShort) break
  }
  const counts = { faults: item.faults, decided: decided + skipped, ...(skipped > 0 && { skipped }), runs, tried }
  const flags = { hasFailed: found.failed !== undefined, isIncomplete: found.incomplete !== undefined, isCutShort }
  const summary = runs > 0 && { summary: observer.summary() }
  return { ...found, result: { ...counts, ...summary, ...flags } }
}

/** Reports the first `runsLeft` runs. Further ones do not count. */
function withReports<Summary>(observer: ItemObserver<Summary>, runsLeft: number): ItemObserver<Summary> {
  let made = 0
  return {
    ...observer,
    run(one, checkpoints) {
      const outcome = observer.run(one, checkpoints)
      if (made++ < runsLeft) observer.report?.(one)
      return outcome
    },
  }
}

/** Runs the first `count` items, until one fails or the runs are used up. */
function runItems<Summary>(
  task: ExhaustiveTask<Summary>,
  space: Space,
  count: number,
  plannedRuns: number,
): Omit<ExhaustiveResult, 'seeds'> {
  const { check, executor, maxRuns, newObserver } = task
  const forkPointsOf = forkPoints()
  const runAt = (index: number, allowed: number, observer = newObserver()) =>
    runItem(space.itemAt(index), observer, forkPointsOf, allowed)
  let runs = 0
  const results = executor.results({
    ...task.batch,
    count,
    compute: (index): ItemResult<Summary> => ({
      ...runAt(index, maxRuns, withReports(newObserver(), maxRuns - runs)).result,
      digest: space.digest,
    }),
    mayBeAbandoned: maxRuns < Infinity,
    isOutdated: ({ digest }) => digest !== space.digest,
    isLast: ({ hasFailed, isCutShort }) => hasFailed || isCutShort,
  })
  const tally = newTally(space)
  let incomplete: Case | undefined
  let done = 0
  for (const [index, received] of results) {
    // Other threads and shards return no cases, and do not know how many runs are left.
    const isRepeated = received.hasFailed || (received.isIncomplete && !incomplete) || runs + received.runs > maxRuns
    const { result, ...found }: ItemRuns<Summary> = isRepeated ? runAt(index, maxRuns - runs) : { result: received }
    runs += result.runs
    addToTally(tally, result, !result.isCutShort && !result.hasFailed)
    task.onItem(result.summary, result.runs, Math.max(runs, plannedRuns))
    incomplete ??= found.incomplete
    if (found.failed) return { coverage: coverageOf(check, space, tally), failed: found.failed, incomplete }
    if (result.isCutShort) break
    done++
  }
  return { coverage: coverageOf(check, space, tally), incomplete, ...(done < count && { unfinished: {} }) }
}

export function searchExhaustively<Summary>(task: ExhaustiveTask<Summary>): ExhaustiveResult {
  if (Object.keys(task.shortestStartups).length > STARTUP_RANGES.max)
    return { seeds: task.seeds, unfinished: { limit: STARTUP_RANGES } }
  const space = spaceOf(task)
  const firstRefused = space.levels.findIndex(({ runs }) => runs > EXHAUSTIVE_RUNS.max)
  const levels = firstRefused < 0 ? space.levels : space.levels.slice(0, firstRefused)
  const notice = { levels: space.levels.slice(1), mostFaults: levels.length - 1 }
  task.onNotice?.(exhaustiveNoticeText(task.check.name, notice))
  const plannedRuns = Math.min(task.maxRuns, sum(levels.map(({ runs }) => runs)))
  const result = runItems(task, space, sum(levels.map(({ items }) => items)), plannedRuns)
  const refusal = firstRefused >= 0 && !result.failed && { unfinished: { limit: EXHAUSTIVE_RUNS } }
  return { ...refusal, ...result, seeds: unique(space.roots.map(({ of }) => of.seed)) }
}
