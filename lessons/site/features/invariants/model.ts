/** What the Invariants tab and the workspace's worker exchange. Times are those of the cluster's clock. */
import type { PropertyState } from '#engine/check/model/runs/recorded-run.ts'
import type { FaultKind } from '#engine/search/faults/kinds.ts'
import type { Millis } from '#engine/std/time.ts'

export interface Invariant {
  /** A condition that must always be true. */
  readonly text: string
  /** An example has the same in words. */
  readonly title?: string | undefined
  /** From when it is watched. Without it, the watch starts again. */
  readonly since?: Millis | undefined
}

/** The learner's invariants, and the faults that a search may use against them. */
export interface InvariantSet {
  readonly invariants: readonly Invariant[]
  readonly kinds: readonly FaultKind[]
  readonly maxFaults: number
}

/** A period in which a condition was false, after it had been true. */
export interface Breach {
  readonly from: Millis
  readonly until?: Millis
  readonly values: PropertyState['values']
}

export interface InvariantStatus {
  readonly text: string
  readonly since: Millis
  /** `not-yet`: it has never been true. `replaying`: the watch has not caught up with the cluster. */
  readonly type: 'holds' | 'broken' | 'recovered' | 'not-yet' | 'unmatched' | 'undecided' | 'invalid' | 'replaying'
  readonly values: PropertyState['values']
  readonly note?: string | undefined
  /** When it was first true of something. */
  readonly heldFrom?: Millis | undefined
  /** The latest of `breachCount`. */
  readonly breaches: readonly Breach[]
  readonly breachCount: number
}

export interface Example {
  readonly type: 'ready' | 'at-most' | 'answers'
  readonly name: string
  readonly count: number
  readonly text: string
}

/** The search tried the fix with such a request. A client-side apply warns about each object that `kubectl create` has made. */
export const APPLY_FIX = 'kubectl apply --server-side --force-conflicts -f'

export const MAX_INVARIANTS = 12
export const MAX_CONDITION_LENGTH = 2000
export const FAULT_COUNTS: readonly number[] = [1, 2, 3]

export const OFFERED_FAULTS = [
  'PodDeletion',
  'ContainerCrash',
  'NodeDrain',
  'NodeCrash',
  'NodeIsolation',
  'NetworkPartition',
  'ControllerCrash',
] as const satisfies readonly FaultKind[]
