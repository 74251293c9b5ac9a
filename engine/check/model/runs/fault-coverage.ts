/**
 * What the runs of a Check or a scenario have tried, and what they have left out. A verdict claims no more than this.
 *
 * A "generated" fault is chosen by the search, at random or exhaustively, and is not written in the steps of the Check.
 */
import type { FaultKind } from '../../../search/faults/kinds.ts'
import type { Millis } from '../../../std/time.ts'

export type SearchMode = 'random' | 'exhaustive'

/** The cases of an exhaustive search with this many faults. A case is a list of faults, each with a target, a moment and a duration. */
export interface CaseCount {
  readonly faults: number
  /** The cases that were run, that an equivalent one stands for, or that were skipped. */
  readonly decided: number
  /** Those of `decided` that were not tried, because one that begins less than a second earlier passed far from every deadline. */
  readonly skipped?: number
  readonly total: number
  /** Set if the search ended early, and `total` depends on runs that were not made. */
  readonly isTotalEstimated?: true
  /** The runs that decided them. */
  readonly runs: number
}

/** What was tried with one kind of fault. */
export interface KindCoverage {
  readonly kind: FaultKind
  /** The titles of the targets that it hit: `Deployment default/web`, `node-1`. Interchangeable targets have one title. */
  readonly targets: readonly string[]
  readonly untriedTargets: readonly string[]
  /** The distinct times at which it began, in ascending order, since the start of the run. */
  readonly moments: readonly Millis[]
  /** The distinct durations, in ascending order. Empty for a fault without a duration. */
  readonly durations: readonly Millis[]
  /** The runs in which it took effect. */
  readonly runs: number
}

export interface FaultCoverage {
  readonly search: SearchMode
  readonly kinds: readonly KindCoverage[]
  /** Set by an exhaustive search, for one fault, for two, and so on. */
  readonly cases?: readonly CaseCount[]
}

/** Something that the runs of a Check have not tried. */
export type Omission =
  /** Only the steps ran: the Check has no `faults`, or the search stopped in a run without generated faults. */
  | { readonly type: 'no-faults-field' | 'faults-not-reached' }
  /** The sum of the `untriedTargets` of all kinds. */
  | { readonly type: 'untried-targets'; readonly count: number }
  | { readonly type: 'kinds-without-target'; readonly kinds: readonly FaultKind[] }
  /** The kinds that the Check does not ask for. */
  | { readonly type: 'unlisted-kinds'; readonly kinds: readonly FaultKind[] }
  /** No run had more generated faults than `most`. */
  | { readonly type: 'more-faults'; readonly most: number }
  | { readonly type: 'overlapping-faults'; readonly minInterval: Millis }
  | { readonly type: 'longer-faults'; readonly maxDuration: Millis }
  /** A seed decides the delays of messages, and the scheduler's choice among equally good nodes. */
  | { readonly type: 'other-durations' | 'other-moments' | 'other-seeds' }

/** Something that a Check asks for, and that its runs did not do because of another setting. */
export type Shortfall =
  /** No run had more than `most` faults. With `period`, that time had no room for another; otherwise the runs were too few. */
  | {
      readonly type: 'fewer-faults'
      readonly max: number
      readonly most: number
      readonly minInterval: Millis
      readonly period?: Millis
    }
  | { readonly type: 'interval-without-second-fault' | 'duration-of-instant-faults' | 'api-server-not-partitioned' }
  | { readonly type: 'fault-ends-before-deadline'; readonly longest: Millis; readonly within: Millis }
  | { readonly type: 'fault-ends-before-eviction'; readonly longest: Millis; readonly eviction: Millis }
  | { readonly type: 'step-after-faults'; readonly period: Millis; readonly at: Millis }
  | { readonly type: 'unrepeated-faults'; readonly count: number }
  | { readonly type: 'runs-without-faults'; readonly runs: number; readonly made: number }

/** What the verdicts of a Check cover. `kinds` has only those with a target. */
export interface CheckCoverage extends FaultCoverage {
  readonly seeds: readonly number[]
  /** Those of `seeds` with which a generated fault took effect. */
  readonly seedsWithFaults: readonly number[]
  /** The runs with a generated fault, apart from those that shrank a counterexample. */
  readonly runsWithFaults: number
  readonly leftOut: readonly Omission[]
  /** Absent if there are none. */
  readonly shortfalls?: readonly Shortfall[]
  /** The search had nothing left to try, so more time or runs would not change its result. */
  readonly isExhausted?: true
}

/** The targets that a scenario has tried, each on its own and from the steady state. */
export interface ScenarioCoverage {
  readonly targetType: 'node' | 'zone' | 'Pod' | 'workload' | 'pair of nodes' | 'controller' | 'target'
  readonly targets: readonly string[]
  /** How many of this type there are. */
  readonly total: number
}
