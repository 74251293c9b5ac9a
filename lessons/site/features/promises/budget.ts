/** Keeps an attack by hand within the bound of the search. */
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'

export const earliestAfter = (last: PlannedFault | undefined, { minInterval }: AttackBudget): Millis =>
  last ? last.at + (last.notice ?? 0) + last.duration + minInterval : 0

/** Stored faults may come from a release in which the promise had another budget. */
export function playableFaults(stored: readonly PlannedFault[], budget: AttackBudget): readonly PlannedFault[] {
  const faults = stored.filter(({ isOff }) => !isOff).sort((one, other) => one.at - other.at)
  const isAllowed = ({ at, fault, duration }: PlannedFault, index: number): boolean =>
    at >= earliestAfter(faults[index - 1], budget) &&
    at <= budget.period &&
    duration <= budget.durations.at(-1)! &&
    budget.kinds.some(({ kind }) => kind === fault)
  return faults.length <= budget.max && faults.every(isAllowed) ? faults : []
}

interface NextFault {
  /** The faults that stay. The next one replaces those that have not started. */
  readonly earlier: readonly PlannedFault[]
  readonly at: Millis
}

/** A fault that comes too soon after another is put off. Undefined if the faults or the time are used up. */
export function roomAt(time: Millis, faults: readonly PlannedFault[], budget: AttackBudget): NextFault | undefined {
  const earlier = faults.filter(({ at }) => at <= time)
  const at = Math.max(time, earliestAfter(earlier.at(-1), budget))
  return earlier.length < budget.max && at <= budget.period ? { earlier, at } : undefined
}
