/** Reads the boundary from the results at the values that were tried, which ascend. */
import { unique } from '../../../std/lists.ts'
import { type Boundary, failsToHold, holds, type LimitTrial } from '../../model/results/limit.ts'

const decidedTrials = (trials: readonly LimitTrial[]): readonly LimitTrial[] =>
  trials.filter(({ verdict }) => verdict !== 'undecided')

export function boundaryOf(trials: readonly LimitTrial[]): Boundary {
  const decided = decidedTrials(trials)
  const changes = decided.slice(1).filter((trial, index) => holds(trial) !== holds(decided[index]!)).length
  if (changes > 1) return { type: 'not-monotonic' }
  if (decided.length === 0) return { type: 'partly-decided' }
  if (trials.every(holds)) return { type: 'everywhere' }
  if (trials.every(failsToHold)) return { type: 'nowhere' }
  if (changes === 0) return { type: 'partly-decided' }
  // "From 4 on" claims every value above 4, so none of those may be undecided.
  const first = trials.findIndex(holds)
  const last = trials.findLastIndex(holds)
  if (trials.slice(first).every(holds)) return { type: 'from', value: trials[first]!.value }
  if (trials.slice(0, last + 1).every(holds)) return { type: 'up-to', value: trials[last]!.value }
  return { type: 'partly-decided' }
}

/** A failure next to a value that holds, or else any failure. Of several, the one that is nearest to `reference`. */
export function failureToShow(trials: readonly LimitTrial[], reference: number): LimitTrial | undefined {
  const decided = decidedTrials(trials)
  const failures = decided.filter(failsToHold)
  const isAtBoundary = (trial: LimitTrial): boolean => {
    const index = decided.indexOf(trial)
    return decided.slice(Math.max(0, index - 1), index + 2).some(holds)
  }
  const candidates = failures.some(isAtBoundary) ? failures.filter(isAtBoundary) : failures
  const distance = ({ value }: LimitTrial): number => Math.abs(value - reference)
  return candidates.toSorted((one, other) => distance(one) - distance(other))[0]
}

/** The values at which the Check only just holds: those next to one at which it does not, or else both ends of the range. */
export function marginalValuesOf(trials: readonly LimitTrial[]): readonly number[] {
  const holding = trials.filter(holds)
  const marginal = trials.filter(
    (trial, index) => holds(trial) && !trials.slice(Math.max(0, index - 1), index + 2).every(holds),
  )
  const values = (marginal.length > 0 ? marginal : holding).map(({ value }) => value)
  return unique([...values.slice(0, 1), ...values.slice(-1)])
}
