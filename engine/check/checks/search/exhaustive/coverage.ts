/**
 * Adds up what the items of an exhaustive search have decided. A case is decided once it, or an equivalent one, has been run, or once it
 * has been skipped as a close start.
 */

import { type FaultKind, hasDuration } from '../../../../search/faults/kinds.ts'
import { uniqueSorted } from '../../../../std/lists.ts'
import type { Millis } from '../../../../std/time.ts'
import type { CaseCount, FaultCoverage, KindCoverage } from '../../../model/runs/fault-coverage.ts'
import type { CheckFile } from '../../file/check-file.ts'
import { targetTitlesOf } from './next-faults.ts'
import type { Level, Space } from './space.ts'

/** The last fault of a run, with the title of its target. It is a tuple, because a shard records one for each run. */
export type LastFault = readonly [kind: FaultKind, title: string, at: Millis, duration: Millis]

export interface ItemCounts {
  /** The number of faults in each case of the item. */
  readonly faults: number
  readonly decided: number
  /** The close starts among `decided` that were not run. */
  readonly skipped?: number
  readonly runs: number
  readonly tried: readonly LastFault[]
}

interface KindTally {
  runs: number
  /** The items with no other fault that have had a run. */
  firstItems: number
  readonly titles: Set<string>
  readonly moments: Set<Millis>
  readonly durations: Set<Millis>
}

export interface Tally {
  /** By the number of faults. */
  readonly levels: readonly { decided: number; skipped: number; runs: number; items: number }[]
  readonly kinds: Map<FaultKind, KindTally>
}

export const newTally = ({ levels }: Space): Tally => ({
  levels: levels.map(() => ({ decided: 0, skipped: 0, runs: 0, items: 0 })),
  kinds: new Map(),
})

const newKindTally = (): KindTally => ({
  runs: 0,
  firstItems: 0,
  titles: new Set(),
  moments: new Set(),
  durations: new Set(),
})

export function addToTally({ levels, kinds }: Tally, item: ItemCounts, isComplete: boolean): void {
  const level = levels[item.faults]!
  level.decided += item.decided
  level.skipped += item.skipped ?? 0
  level.runs += item.runs
  if (isComplete) level.items++
  for (const [index, [kind, title, at, duration]] of item.tried.entries()) {
    const own = kinds.get(kind) ?? newKindTally()
    kinds.set(kind, own)
    own.runs++
    if (item.faults === 1 && index === 0) own.firstItems++
    own.titles.add(title)
    own.moments.add(at)
    if (hasDuration(kind)) own.durations.add(duration)
  }
}

/**
 * For several faults, the total is known only once all items are done. Until then, it is estimated from the share of
 * the items that are left.
 */
function caseCountOf({ faults, cases, items }: Level, { decided, runs, items: done }: Tally['levels'][0]): CaseCount {
  if (faults === 1) return { faults, decided, total: cases, runs }
  if (done === items) return { faults, decided, total: decided, runs }
  const remaining = Math.ceil((cases * (items - done)) / items)
  return { faults, decided, total: Math.max(cases, decided + Math.max(1, remaining)), isTotalEstimated: true, runs }
}

export const ascendingTimes = (times: Iterable<Millis> = []): readonly Millis[] => [...times].sort((a, b) => a - b)

/**
 * Once all runs with a single fault of the kind are done, every target counts as tried, including those for which an
 * interchangeable one was run.
 */
function kindCoverageOf({ roots, firstFaults }: Space, tally: Tally, kind: FaultKind): KindCoverage {
  const { runs, firstItems, titles, moments, durations } = tally.kinds.get(kind) ?? newKindTally()
  const all = uniqueSorted(roots.flatMap((root) => [...targetTitlesOf(root, kind)]))
  const isComplete = firstItems === firstFaults.filter(({ fault }) => fault === kind).length
  return {
    kind,
    targets: uniqueSorted(isComplete ? [...all, ...titles] : titles),
    untriedTargets: isComplete ? [] : all.filter((title) => !titles.has(title)),
    moments: ascendingTimes(moments),
    durations: ascendingTimes(durations),
    runs,
  }
}

export function coverageOf({ faults }: CheckFile, space: Space, tally: Tally): FaultCoverage {
  const counts = space.levels.map((level, index): CaseCount => {
    const own = tally.levels[index]!
    return { ...caseCountOf(level, own), ...(own.skipped > 0 && { skipped: own.skipped }) }
  })
  return {
    search: 'exhaustive',
    kinds: faults!.kinds.map((kind) => kindCoverageOf(space, tally, kind)),
    // The run may be too short for as many faults as `max` allows.
    cases: counts.filter(({ faults: count, total }) => count === 1 || (count > 1 && total > 0)),
  }
}
