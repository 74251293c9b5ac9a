/** Decides from two runs of one experiment whether a fix has passed its trial. */

import type { StepEffect } from '../../checks/advice/step-effects.ts'
import type { Harm } from '../../model/risks/risk-report.ts'
import { isClearlySmaller } from '../run/harm.ts'

export interface MeasuredHarm {
  readonly harm: Harm
  /** For a watch of requests, the source that suffered most. */
  readonly source?: string | undefined
  /** Requests fail only for a moment, and only if they lose a race. */
  readonly isRace: boolean
  /** It is a part of the harm that another watch has seen. */
  readonly isCovered?: boolean | undefined
}

export interface Measured {
  /** For each watch. Undefined if it was not violated. */
  readonly harms: readonly (MeasuredHarm | undefined)[]
  readonly failed: readonly { readonly source: string; readonly count: number }[]
  readonly doubt?: string | undefined
  /** The indexes of the watches that `doubt` does not concern. */
  readonly undoubted?: readonly number[]
  /** The same for the sources of traffic, which share one watch. */
  readonly undoubtedSources?: readonly string[]
  readonly effects: readonly StepEffect[]
  /** Undefined if the run could not start. */
  readonly isReady: boolean | undefined
}

/** `harms`: the run is worse in some way, whether or not the symptom is gone. */
export type TrialVerdict = 'cures' | 'fails' | 'harms'

export const failedIn = ({ failed }: Measured, source: string): number =>
  failed.find((one) => one.source === source)?.count ?? 0

/** @param awaiting The watches that expect a drain or a rollout to finish. */
export function judgeTrial(
  before: Measured,
  after: Measured,
  watch: number,
  awaiting: readonly number[],
): TrialVerdict {
  const { harm, source } = before.harms[watch]!
  const remaining = after.harms[watch]
  if (after.isReady === undefined || (before.isReady && !after.isReady)) return 'harms'
  if (after.doubt !== undefined && after.doubt !== before.doubt) return 'harms'
  // A blocked operation stops no Pod, so it hides that a Pod stops before its endpoint is removed. That race is a risk of its own.
  const isUnblocked = awaiting.some((index) => before.harms[index] && !after.harms[index])
  const wasHidden = (one: MeasuredHarm): boolean => isUnblocked && one.isRace && one.harm.type === 'outage'
  if (after.harms.some((one, index) => one && !one.isCovered && !before.harms[index] && !wasHidden(one))) return 'harms'
  const isUndoubted = source === undefined ? after.undoubted?.includes(watch) : after.undoubtedSources?.includes(source)
  if (!remaining) return after.doubt === undefined || isUndoubted ? 'cures' : 'fails'
  const hasFewerFailures = source !== undefined && failedIn(after, source) + 1 < failedIn(before, source)
  return hasFewerFailures && isClearlySmaller(remaining.harm, harm) ? 'cures' : 'fails'
}
