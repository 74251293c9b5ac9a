/** A failure under triage, and the experiments that show what causes it. */
import type { JsonObject } from '../../../std/json-value.ts'
import type { Candidate } from '../candidate.ts'
import type { Failure } from './failure.ts'
import type { Render } from './outputs.ts'

export interface Trial {
  readonly candidate: Candidate
  readonly failure: Failure
  /** The chart's defaults with the user's values. */
  readonly values: JsonObject
  readonly render: Render
  readonly failuresOf: (candidate: Candidate) => readonly Failure[]
}

/** Whether another candidate avoids the failure. One that fails earlier, or in the same object, only hides it. */
export function isCuredBy({ candidate, failure, render, failuresOf }: Trial, other: Candidate): boolean {
  if (render(other).hasFailed) return false
  const before = new Set(failuresOf(candidate).map(({ key }) => key))
  const hides = ({ key, finding }: Failure): boolean =>
    !before.has(key) &&
    finding.severity === 'error' &&
    (failure.finding.object === undefined || finding.object === failure.finding.object)
  return !failuresOf(other).some((one) => one.key === failure.key || hides(one))
}
