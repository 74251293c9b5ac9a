/**
 * The events with which a caller watches a search. They are plain data, and their secrets are not masked. The thread that makes a run
 * reports it, so a caller that spreads the runs puts the events back in order.
 */
import { parametersFrom } from '../../../search/faults/catalogue.ts'
import type { PlannedFault, RunPlan } from '../../model/runs/run-plan.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failsUnderFaults } from '../run/failure.ts'

export interface FinishedRun {
  readonly plan: RunPlan
  /** `incomplete`: a step did not finish, matched nothing or is not modelled. */
  readonly result: 'passed' | 'failed' | 'incomplete'
}

export type SearchEvent =
  /** A Check has one search for each value of `forEach`, and a further one after each broken expectation. */
  | { readonly type: 'search'; readonly values: readonly string[]; readonly isFurther: boolean }
  /** `planned` is the number of runs that a random search expects to make, once it has begun those with faults. An exhaustive search learns its size only as it goes. */
  | { readonly type: 'run'; readonly run: FinishedRun; readonly planned?: number }

/** The plan that repeats a run. It has the faults that took effect, with the targets that they hit. */
export function runPlanOf(seed: number, { injected, check: { values } }: CheckRun): RunPlan {
  const faults = injected.flatMap((step): readonly PlannedFault[] => {
    if (!('fault' in step)) return []
    const { at, fault, target, duration } = step
    return [
      { at, fault, target, duration, ...parametersFrom(fault, step), ...('mayBeLate' in step && { mayBeLate: true }) },
    ]
  })
  const startups = injected.flatMap((step) =>
    'image' in step && step.startup !== undefined ? [[step.image, step.startup] as const] : [],
  )
  return {
    seed,
    faults,
    ...(startups.length > 0 && { startups: Object.fromEntries(startups) }),
    ...(values && { values }),
  }
}

export function finishedRunOf(seed: number, run: CheckRun): FinishedRun {
  const plan = runPlanOf(seed, run)
  if (failsUnderFaults(run)) return { plan, result: 'failed' }
  return { plan, result: run.problems.length > 0 ? 'incomplete' : 'passed' }
}
