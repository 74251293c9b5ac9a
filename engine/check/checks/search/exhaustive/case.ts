/**
 * A case of an exhaustive search: a seed, the start-up times of images, and a list of faults.
 * A moment is a point of a run at which a fault may begin.
 *
 * For a range of start-up times, only its two ends are tried. There are no faults on the Pods of kube-system. A case
 * has one fault, and `faults.max: 2` allows a second one after it. The search tries only a few seeds (`MAX_SEEDS` in
 * ../search.ts), so it can miss that a deadline is met by less than a second, or by less than the period of a probe.
 *
 * If the outcome changes once a fault has lasted a certain time, as when a toleration ends, `durations` needs one value
 * below that time and one above. A counterexample is not shrunk below the shortest of them.
 *
 * The field `runs` limits an exhaustive search only if the Check itself has `search: exhaustive`. The flag
 * `--exhaustive` ignores it.
 */
import { type Fault, parametersFrom, totalDurationOf } from '../../../../search/faults/catalogue.ts'
import { hasDuration } from '../../../../search/faults/kinds.ts'
import { unique } from '../../../../std/lists.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import { type CheckFile, durationOf, type FaultBudget } from '../../file/check-file.ts'
import type { GeneratedStep } from '../../run/check-run.ts'

export interface CaseFault extends Pick<Fault, 'fault' | 'target' | 'duration'> {
  /** Time since the start of the run. */
  readonly at: Millis
}

export interface Case {
  readonly seed: number
  /** By image pattern. Other images take their longest start-up time. */
  readonly startups: Readonly<Record<string, Millis>>
  readonly faults: readonly CaseFault[]
}

const SHORTEST_DURATION: Millis = seconds(1)

/** The durations that are tried for a kind of fault, in ascending order. */
export function durationsOf({ durations, maxDuration }: FaultBudget, kind: Fault['fault']): readonly Millis[] {
  if (!hasDuration(kind)) return [0]
  return unique(durations ?? [Math.min(SHORTEST_DURATION, maxDuration), maxDuration]).toSorted((a, b) => a - b)
}

/** The earliest time at which a further fault may begin. */
export function earliestAfter({ faults: budget }: CheckFile, faults: readonly CaseFault[]): Millis {
  const last = faults.at(-1)
  return last ? last.at + totalDurationOf({ ...last, notice: budget?.notice }) + (budget?.minInterval ?? 0) : 0
}

/** Whether a further fault may fit into the run. Only the run itself shows by how much the faults prolong a `wait`. */
export const mayBeFollowed = (check: CheckFile, faults: readonly CaseFault[]): boolean =>
  check.steps.some((step) => 'wait' in step) || earliestAfter(check, faults) <= durationOf(check)

export const stepsOfCase = (check: CheckFile, { startups, faults }: Case): readonly GeneratedStep[] => [
  ...Object.entries(startups).map(([image, startup]) => ({ at: 0, image, startup })),
  ...faults.map((fault) => ({ ...fault, ...parametersFrom(fault.fault, check.faults) })),
]

export const withFault = (parent: Case, { at, fault, target, duration }: CaseFault): Case => ({
  ...parent,
  faults: [...parent.faults, { at, fault, target, duration }],
})
