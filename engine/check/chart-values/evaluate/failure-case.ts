/** A failure together with the candidate that causes it, and the test of whether another candidate avoids it. `grade.ts` works on this. */

import type { Chart } from '../../../helm/chart/chart.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { RenderCandidate } from '../../load/unused-values/outputs.ts'
import { startsWith } from '../../load/unused-values/overrides.ts'
import type { Candidate } from '../../model/findings/values-candidate.ts'
import type { CandidateFailure } from './failure.ts'
import { faultyFieldOf } from './faulty-field.ts'

export interface FailureCase {
  readonly candidate: Candidate
  readonly failure: CandidateFailure
  readonly chart: Chart
  /** The chart's defaults with the user's values. */
  readonly values: JsonObject
  readonly render: RenderCandidate
  readonly failuresOf: (candidate: Candidate) => readonly CandidateFailure[]
}

/**
 * Whether the candidate `changed` avoids the failure. A candidate that does not render, or that causes a new error in the same object,
 * only hides the failure.
 *
 * @param filledField New errors inside this field are ignored, because `changed` fills it with a guess.
 */
export function isFixedBy(failureCase: FailureCase, changed: Candidate, filledField: readonly string[] = []): boolean {
  const { candidate, failure, render, failuresOf } = failureCase
  if (render(changed).hasFailed) return false
  const earlierKeys = new Set(failuresOf(candidate).map(({ key }) => key))
  const hidesFailure = ({ key, finding }: CandidateFailure): boolean => {
    if (earlierKeys.has(key) || finding.severity !== 'error') return false
    const isSameObject = failure.finding.object === undefined || finding.object === failure.finding.object
    const isInFilledField = filledField.length > 0 && startsWith(faultyFieldOf(finding), filledField)
    return isSameObject && !isInFilledField
  }
  return !failuresOf(changed).some((remaining) => remaining.key === failure.key || hidesFailure(remaining))
}
