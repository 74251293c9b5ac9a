/**
 * The result of a search for a limit. A Check's `spec.vary` names one number, such as the replicas of a Deployment, and a range for it.
 * The Check is run with values from that range, to find the boundary between those at which it holds and those at which it fails.
 */
import type { Counterexample, RecordedCounterexample } from './check-result.ts'

/** A duration is in milliseconds, and a rate in requests per second. */
export type VariedUnit = 'integer' | 'duration' | 'rate'

export interface VariedSubject {
  readonly type: 'replicas' | 'value' | 'startup' | 'rate' | 'field'
  /** As it is written: an object such as `deployment/web`, the key of a Helm value, an image pattern, a source or a step. */
  readonly name: string
  /** For `field`, its path. */
  readonly field?: string
}

export interface Variation {
  readonly subject: VariedSubject
  readonly unit: VariedUnit
  readonly from: number
  readonly to: number
  readonly step: number
}

/** `not ready`: the manifests did not render, or did not become ready. Like `step failed`, it counts as not holding. */
export type TrialVerdict = 'held' | 'broken' | 'not ready' | 'step failed' | 'undecided'

/** The result of the Check with one value. */
export interface LimitTrial {
  readonly value: number
  readonly verdict: TrialVerdict
  /** Absent if it held. */
  readonly reason?: string
  readonly runs: number
  /** A step or a controller replaced the value in the run without faults, so the verdict covers it only until then. */
  readonly isReplaced?: true
}

/**
 * Where the Check holds, among the values that were tried. `from` and `up-to` include `value`. `not-monotonic`: the result changes more
 * than once. `partly-decided`: undecided values leave no simpler statement.
 */
export type Boundary =
  | { readonly type: 'from' | 'up-to'; readonly value: number }
  | { readonly type: 'everywhere' | 'nowhere' | 'not-monotonic' | 'partly-decided' }

/** How the Check fails just beyond the boundary. */
export interface LimitFailure {
  readonly value: number
  readonly message: string
  /** The timeline and the steps, as a finding would print them. */
  readonly details: readonly string[]
  readonly counterexample?: Counterexample
  readonly playback?: RecordedCounterexample
}

/**
 * The trials of the search run the plain stand-ins. This is the result with every ordinary program, at a value where the Check only just holds.
 * It is `undecided` if the time budget ended first.
 */
export interface ProgramTrial extends Pick<LimitTrial, 'value' | 'verdict' | 'reason'> {
  /** What the programs must do for the verdict `held`, although no image rule states it. */
  readonly onlyIf?: readonly string[]
}

/** The whole result of the search. It is only information, and affects no verdict and no exit code. */
export interface Limit extends Variation {
  /** The value that the files have, if they have one. */
  readonly written?: number
  /** In ascending order. */
  readonly trials: readonly LimitTrial[]
  /** False if the range has values that were not tried. */
  readonly isEveryValueTried: boolean
  /** The time budget ended before the search did. */
  readonly isOutOfTime?: true
  readonly boundary: Boundary
  readonly failure?: LimitFailure
  /** Absent if the Check holds nowhere, or if its programs make no difference because none of them is a stand-in. */
  readonly programTrials?: readonly ProgramTrial[]
}

export const holds = ({ verdict }: LimitTrial): boolean => verdict === 'held'

export const failsToHold = ({ verdict }: Pick<LimitTrial, 'verdict'>): boolean =>
  verdict !== 'held' && verdict !== 'undecided'
