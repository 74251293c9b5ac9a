/** Counts what the runs of a random search have tried. It reads only plain data, so that threads and shards give the same count. */

import { type FaultKind, hasDuration } from '../../../search/faults/kinds.ts'
import { unique, uniqueSorted } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import type { KindCoverage } from '../../model/runs/fault-coverage.ts'
import type { CheckRun } from '../run/check-run.ts'
import { ascendingTimes } from './exhaustive/coverage.ts'
import type { RequiredFault } from './required-faults.ts'

/** A generated fault that took effect. It is a tuple, because a shard records one for each fault of each run. */
export type TriedFault = readonly [kind: FaultKind, target: string, at: Millis, duration: Millis]

interface TriedKind {
  runs: number
  readonly targets: Set<string>
  readonly moments: Set<Millis>
  readonly durations: Set<Millis>
}

/** The search fills it in. The runs that shrink a counterexample do not count. */
export interface TriedFaults {
  /** The seeds of the runs without generated faults. */
  readonly seeds: number[]
  /** The seeds with which a generated fault took effect. The planned faults all use the first seed. */
  readonly seedsWithFaults: Set<number>
  /** The runs in which a generated fault took effect. */
  runs: number
  /** The most faults that took effect in one run. */
  mostInOneRun: number
  readonly kinds: Map<FaultKind, TriedKind>
  /** Undefined if the search ended before it planned them. */
  required?: readonly RequiredFault[]
  /** The runs that were not made, and would have repeated a required fault at another moment. */
  missingRepeats?: number
  /** The required fault whose run failed. */
  failed?: RequiredFault | undefined
}

export const noTriedFaults = (): TriedFaults => ({
  seeds: [],
  seedsWithFaults: new Set(),
  runs: 0,
  mostInOneRun: 0,
  kinds: new Map(),
})

export const triedFaultsOf = ({ injected }: CheckRun): readonly TriedFault[] =>
  injected.flatMap((step) => ('fault' in step ? [[step.fault, step.target, step.at, step.duration] as const] : []))

/** Adds one run. The shards of earlier releases recorded its `kinds`, and not its `faults`. */
export function addTriedFaults(
  tried: TriedFaults,
  kinds: readonly FaultKind[],
  faults: readonly TriedFault[] = [],
): void {
  if (kinds.length > 0) tried.runs++
  tried.mostInOneRun = Math.max(tried.mostInOneRun, kinds.length, faults.length)
  for (const kind of kinds) {
    const own = tried.kinds.get(kind) ?? { runs: 0, targets: new Set(), moments: new Set(), durations: new Set() }
    tried.kinds.set(kind, own)
    own.runs++
    for (const [, target, at, duration] of faults.filter(([faultKind]) => faultKind === kind)) {
      own.targets.add(target)
      own.moments.add(at)
      if (hasDuration(kind)) own.durations.add(duration)
    }
  }
}

/** The targets are those of the required faults, each of which stands for the interchangeable ones. */
export function triedKindCoverage(
  tried: TriedFaults,
  untried: ReadonlySet<RequiredFault>,
  kind: FaultKind,
): KindCoverage {
  const own = tried.kinds.get(kind)
  const required = (tried.required ?? []).filter(({ fault }) => fault === kind)
  const missed = required.filter((fault) => untried.has(fault) && fault !== tried.failed)
  const untriedTargets = unique(missed.map(({ title }) => title))
  // A kind without required faults may still have hit something, such as a Pod of an add-on.
  const titles = required.length > 0 ? required.map(({ title }) => title) : (own?.targets ?? [])
  return {
    kind,
    targets: uniqueSorted(titles).filter((title) => !untriedTargets.includes(title)),
    untriedTargets: uniqueSorted(untriedTargets),
    moments: ascendingTimes(own?.moments),
    durations: ascendingTimes(own?.durations),
    runs: own?.runs ?? 0,
  }
}
