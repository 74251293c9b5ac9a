/** Converts what the verdicts of a Check cover to JSON, with times in seconds. Programs rely on these fields. */

import type { Millis } from '../../../std/time.ts'
import { shortfallText } from '../../findings/checks/fault-coverage-text.ts'
import type { CheckCoverage, KindCoverage, Omission } from '../../model/runs/fault-coverage.ts'

const inSeconds = (time: Millis): number => time / 1000

const kindJson = ({ kind, runs, targets, untriedTargets, moments, durations }: KindCoverage) => ({
  kind,
  runs,
  targets,
  untriedTargets,
  momentsSeconds: moments.map(inSeconds),
  durationsSeconds: durations.map(inSeconds),
})

function omissionJson(omission: Omission) {
  const { type } = omission
  if (type === 'longer-faults') return { type, maxDurationSeconds: inSeconds(omission.maxDuration) }
  return type === 'overlapping-faults' ? { type, minIntervalSeconds: inSeconds(omission.minInterval) } : omission
}

export const faultCoverageJson = ({
  search,
  seeds,
  seedsWithFaults,
  runsWithFaults,
  kinds,
  cases,
  leftOut,
  shortfalls,
}: CheckCoverage) => ({
  /** Whether the faults were chosen at `random` or by an `exhaustive` search. */
  search,
  seeds,
  seedsWithFaults,
  runsWithFaults,
  kinds: kinds.map(kindJson),
  ...(cases && { cases }),
  /**
   * What was not tried, by `type`:
   * - `no-faults-field`: the Check has no `faults`, so none was generated.
   * - `faults-not-reached`: the search stopped in a run that had only the Check's own steps.
   * - `untried-targets`: `count` targets were never hit by a kind of fault.
   * - `kinds-without-target`: the faults in `kinds` had no target in the cluster.
   * - `unlisted-kinds`: the Check does not ask for the faults in `kinds`.
   * - `more-faults`: no run had more generated faults than `most`.
   * - `overlapping-faults`: the faults were at least `minIntervalSeconds` apart.
   * - `longer-faults`: no fault lasted longer than `maxDurationSeconds`.
   * - `other-durations`, `other-moments`, `other-seeds`: only some of the possible values were tried.
   */
  leftOut: leftOut.map(omissionJson),
  ...(shortfalls && { shortfalls: shortfalls.map((one) => ({ type: one.type, message: shortfallText(one) })) }),
})
