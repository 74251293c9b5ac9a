/** Turns a plan into the steps that a run adds to those of its Check. */
import { hasDuration } from '../../../../search/faults/kinds.ts'
import type { RunPlan } from '../../../model/runs/run-plan.ts'
import type { Step } from '../../file/check-file.ts'
import type { GeneratedStep } from '../../run/check-run.ts'

type PlannedStep = GeneratedStep & { readonly planIndex?: number }

export const stepsOfPlan = ({ startups = {}, faults }: RunPlan): readonly PlannedStep[] => [
  ...Object.entries(startups).map(([image, startup]) => ({ at: 0, image, startup })),
  ...faults.flatMap(({ isOff, ...fault }, planIndex) =>
    isOff ? [] : { ...fault, duration: hasDuration(fault.fault) ? fault.duration : 0, planIndex },
  ),
]

/** The index in `RunPlan.faults` of a fault that a run has injected. */
export const planIndexOf = (step: Step): number | undefined => (step as PlannedStep).planIndex
