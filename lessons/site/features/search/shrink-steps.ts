/** Works out what each attempt of the shrinker changed, by comparing its plan with the smallest one so far. */
import type { RunPlan } from '#engine/check/model/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { Round, ShownRun } from './state.ts'

export interface PlanChange {
  readonly type: 'removed' | 'earlier' | 'shorter' | 'startup'
  /** The position of the fault in the earlier plan. */
  readonly index: number
  /** The kind of fault, or the image. */
  readonly subject: string
  readonly time: Millis
}

export interface ShrinkStep {
  /** The position among the attempts. */
  readonly attempt: number
  readonly run: ShownRun
  readonly isKept: boolean
  readonly change: PlanChange
}

function changeBetween(before: RunPlan, after: RunPlan): PlanChange | undefined {
  const startup = Object.entries(after.startups ?? {}).find(([image, time]) => before.startups?.[image] !== time)
  if (startup) return { type: 'startup', index: -1, subject: startup[0], time: startup[1] }
  for (const [index, { fault: subject, at, duration }] of before.faults.entries()) {
    const other = after.faults[index]
    if (other?.fault !== subject || other.at > at) return { type: 'removed', index, subject, time: at }
    if (other.at < at) return { type: 'earlier', index, subject, time: other.at }
    if (other.duration < duration) return { type: 'shorter', index, subject, time: other.duration }
  }
  return undefined
}

/** An attempt is left out if it changed only a fault that the run never came to. */
export function shrinkStepsOf(found: ShownRun, attempts: Round['attempts']): readonly ShrinkStep[] {
  let smallest = found
  return attempts.flatMap(({ run, isKept }, attempt) => {
    const change = changeBetween(smallest.plan, run.plan)
    if (isKept) smallest = run
    return change ? { attempt, run, isKept, change } : []
  })
}

const isRefinedBy = (one: PlanChange, next: PlanChange | undefined): boolean =>
  one.type !== 'removed' && one.type === next?.type && one.index === next.index && one.subject === next.subject

/** The kept steps. Of a bisection, only its result is left. */
export const mainStepsOf = (steps: readonly ShrinkStep[]): readonly ShrinkStep[] =>
  steps
    .filter(({ isKept }) => isKept)
    .filter(({ change }, index, kept) => !isRefinedBy(change, kept[index + 1]?.change))
