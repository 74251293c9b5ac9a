/** Keeps an attack by hand within the bound of the search. */
import type { PlannedFault } from '#engine/check/model/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'

const activeInOrder = (faults: readonly PlannedFault[]): readonly PlannedFault[] =>
  faults.filter(({ isOff }) => !isOff).sort((one, other) => one.at - other.at)

const earliestAfter = (last: PlannedFault | undefined, { minInterval }: AttackBudget): Millis =>
  last ? last.at + (last.notice ?? 0) + last.duration + minInterval : 0

/** The player lets the reader move a fault anywhere. */
export function isWithinBudget(faults: readonly PlannedFault[], budget: AttackBudget): boolean {
  const active = activeInOrder(faults)
  const isInTime = ({ at }: PlannedFault, index: number): boolean =>
    at >= earliestAfter(active[index - 1], budget) && at <= budget.period
  return active.length <= budget.max && active.every(isInTime)
}

export interface NextFault {
  /** The faults that stay. If the budget or the time is used up, the next fault replaces the last. */
  readonly earlier: readonly PlannedFault[]
  readonly earliest: Millis
}

export function roomForNext(faults: readonly PlannedFault[], budget: AttackBudget): NextFault {
  const earlier = activeInOrder(faults)
    .slice(0, budget.max - 1)
    .filter((fault) => earliestAfter(fault, budget) <= budget.period)
  return { earlier, earliest: earliestAfter(earlier.at(-1), budget) }
}
