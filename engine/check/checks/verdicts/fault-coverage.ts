/** Works out what the verdicts of a Check cover: what its search has tried, and what it has left out. */

import { FAULT_KINDS, hasDuration } from '../../../search/faults/kinds.ts'
import { sum } from '../../../std/lists.ts'
import type { CheckCoverage, FaultCoverage, KindCoverage, Omission } from '../../model/runs/fault-coverage.ts'
import type { CheckFile, FaultBudget } from '../file/check-file.ts'
import type { SearchResult } from '../search/result.ts'
import { triedKindCoverage } from '../search/tried-faults.ts'
import { shortfallsOf } from './shortfalls.ts'

const hasTargets = ({ targets, untriedTargets, runs }: KindCoverage): boolean =>
  targets.length + untriedTargets.length + runs > 0

/** The most faults of one run. An exhaustive search may have stopped before it came to `faults.max`. */
const mostFaultsOf = ({ cases }: FaultCoverage, { tried }: SearchResult): number =>
  cases ? Math.max(0, ...cases.flatMap(({ faults, decided }) => (decided > 0 ? faults : []))) : tried.mostInOneRun

function omissionsOf(budget: FaultBudget, coverage: FaultCoverage, result: SearchResult): readonly Omission[] {
  const tried = coverage.kinds.filter(({ runs }) => runs > 0)
  const untriedTargets = sum(coverage.kinds.map(({ untriedTargets }) => untriedTargets.length))
  const withTargets = coverage.kinds.filter(hasTargets).map(({ kind }) => kind)
  const withoutTarget = budget.kinds.filter((kind) => !withTargets.includes(kind))
  const unlisted = FAULT_KINDS.filter((kind) => !budget.kinds.includes(kind))
  const omissions: Omission[] = []
  if (untriedTargets > 0) omissions.push({ type: 'untried-targets', count: untriedTargets })
  if (withoutTarget.length > 0) omissions.push({ type: 'kinds-without-target', kinds: withoutTarget })
  if (unlisted.length > 0) omissions.push({ type: 'unlisted-kinds', kinds: unlisted })
  if (tried.length === 0) return omissions
  const most = mostFaultsOf(coverage, result)
  omissions.push({ type: 'more-faults', most })
  if (most > 1) omissions.push({ type: 'overlapping-faults', minInterval: budget.minInterval })
  if (tried.some(({ kind }) => hasDuration(kind)))
    omissions.push({ type: 'longer-faults', maxDuration: budget.maxDuration })
  const hasDurationsBetween = coverage.search === 'exhaustive' && tried.some(({ kind }) => hasDuration(kind))
  if (hasDurationsBetween) omissions.push({ type: 'other-durations' })
  return [...omissions, { type: 'other-moments' }]
}

/** An exhaustive search also hits the Pods of add-ons that kubefold installed, which are no targets of the user's. */
function withoutAddedTargets(coverage: FaultCoverage, addedNamespaces: readonly string[]): FaultCoverage {
  const isOwn = (title: string): boolean => !addedNamespaces.some((namespace) => title.includes(` ${namespace}/`))
  const kinds = coverage.kinds.map((kind) => ({
    ...kind,
    targets: kind.targets.filter(isOwn),
    untriedTargets: kind.untriedTargets.filter(isOwn),
  }))
  return { ...coverage, kinds }
}

const OTHER_SEEDS: Omission = { type: 'other-seeds' }

function coverageOfRuns(
  { faults }: CheckFile,
  result: SearchResult,
  addedNamespaces: readonly string[] = [],
): CheckCoverage | undefined {
  const { tried, untried, isExhausted } = result
  const faultCoverage = result.faultCoverage && withoutAddedTargets(result.faultCoverage, addedNamespaces)
  const { seeds } = tried
  if (seeds.length === 0) return undefined
  if (!faults || !(faultCoverage || tried.required)) {
    const omission: Omission = { type: faults ? 'faults-not-reached' : 'no-faults-field' }
    return {
      search: faults?.search ?? 'random',
      kinds: [],
      seeds,
      seedsWithFaults: [],
      runsWithFaults: 0,
      leftOut: [omission, OTHER_SEEDS],
      ...(isExhausted && { isExhausted }),
    }
  }
  const coverage: FaultCoverage = faultCoverage ?? {
    search: 'random',
    kinds: faults.kinds.map((kind) => triedKindCoverage(tried, untried, kind)),
  }
  return {
    ...coverage,
    kinds: coverage.kinds.filter(hasTargets),
    seeds,
    seedsWithFaults: seeds.filter((seed) => tried.seedsWithFaults.has(seed)),
    runsWithFaults: coverage.cases ? sum(coverage.cases.map(({ runs }) => runs)) : tried.runs,
    leftOut: [...omissionsOf(faults, coverage, result), OTHER_SEEDS],
    ...(isExhausted && { isExhausted }),
  }
}

/** Undefined if no run was made. */
export function checkCoverageOf(
  check: CheckFile,
  result: SearchResult,
  addedNamespaces?: readonly string[],
): CheckCoverage | undefined {
  const coverage = coverageOfRuns(check, result, addedNamespaces)
  const shortfalls = coverage ? shortfallsOf(check, result, coverage) : []
  return coverage && { ...coverage, ...(shortfalls.length > 0 && { shortfalls }) }
}
